package datafile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync/atomic"

	"github.com/go-json-experiment/json/jsontext"

	"nervix/runtime/text/jsonpath"
)

// EachOf reads the place of a list: a path, whose $ and last [*] may be left out.
func EachOf(text string) (jsonpath.Path, error) {
	if !strings.HasPrefix(text, "$") && !strings.HasPrefix(text, "[") {
		text = "." + text
	}
	path, fault := jsonpath.Parse("$" + strings.TrimSuffix(strings.TrimPrefix(text, "$"), "[*]"))
	switch {
	case fault != nil:
		return nil, errors.New(fault.Reason)
	case len(path) == 0 || path[0].Index != jsonpath.Member || path.Every() >= 0:
		return nil, errors.New("it begins with a member and leads to one list")
	}
	return path, nil
}

// elements reads the elements of a list in each JSON value of a stream, as lines. It holds one element at a time.
type elements struct {
	name    string
	path    jsonpath.Path
	decoder *jsontext.Decoder
	lines   bytes.Buffer
	// top is the depth of the values: 1 inside of an array that holds them.
	top int
	// values counts them, and lists those that have the list. inList tells that an element or its end is next.
	values, lists int
	inList        bool
	// first is the number of the first value without the list. lacking is that too, once another has had one; any goroutine may read it.
	first   int
	lacking atomic.Int64
}

func newElements(name string, path jsonpath.Path, from io.Reader) *elements {
	return &elements{name: name, path: path, decoder: jsontext.NewDecoder(from, lenient...)}
}

func (e *elements) Read(to []byte) (int, error) {
	for e.lines.Len() == 0 {
		err := e.advance()
		if syntax, is := errors.AsType[*jsontext.SyntacticError](err); is {
			return 0, unusable(e.name, fmt.Sprintf("--each needs valid JSON, which it is not at byte %d", syntax.ByteOffset))
		} else if err == io.EOF && e.values > 0 && e.lists == 0 {
			return 0, unusable(e.name, fmt.Sprintf("it has no list at %s, which --each names", e.path))
		} else if err != nil {
			return 0, err
		}
	}
	return e.lines.Read(to)
}

// tell names the first value that gives no record, as a page with an error among those of an API does.
func (e *elements) tell(in *Input) {
	if e != nil && e.lacking.Load() > 0 {
		in.notice(signValueWithoutList, e.lacking.Load(), e.path)
	}
}

// advance reads an element, or what lies between two.
func (e *elements) advance() (err error) {
	switch next, depth := e.decoder.PeekKind(), e.decoder.StackDepth(); {
	case e.inList && next != ']':
		var value jsontext.Value
		if value, err = e.decoder.ReadValue(); err == nil {
			for line := range bytes.Lines(value) {
				e.lines.Write(bytes.Trim(line, " \t\r\n"))
			}
			e.lines.WriteByte('\n')
		}
	case depth > e.top:
		e.inList = false
		_, err = e.decoder.ReadToken()
	case next == '[' && depth == 0, next == ']', next == 0:
		_, err = e.decoder.ReadToken()
		e.top = e.decoder.StackDepth()
	default:
		e.values++
		if err = e.descend(); !e.inList {
			e.first = cmp.Or(e.first, e.values)
		}
		if e.lists > 0 {
			e.lacking.Store(int64(e.first))
		}
	}
	return err
}

// descend reads a value up to the first element of its list, or until it is known to have none.
func (e *elements) descend() error {
	for _, step := range e.path {
		if found, err := e.enter(step); !found {
			return err
		}
	}
	token, err := e.decoder.ReadToken()
	switch e.inList = token.Kind() == '['; {
	case err != nil:
	case e.inList:
		e.lists++
	case token.Kind() != 'n':
		return unusable(e.name, fmt.Sprintf("its value %d has no list at %s, which --each names", e.values, e.path))
	}
	return err
}

// enter reads the next value up to where a step leads, and reports whether it leads anywhere.
func (e *elements) enter(step jsonpath.Step) (bool, error) {
	token, err := e.decoder.ReadToken()
	if kind := token.Kind(); err != nil || step.Index == jsonpath.Member && kind != '{' || step.Index != jsonpath.Member && kind != '[' {
		return false, err
	}
	for index := 0; err == nil && e.decoder.PeekKind() != '}' && e.decoder.PeekKind() != ']'; index++ {
		if step.Index == jsonpath.Member {
			if token, err = e.decoder.ReadToken(); err != nil || token.String() == step.Name {
				return err == nil, err
			}
		} else if index == step.Index {
			return true, nil
		}
		err = e.decoder.SkipValue()
	}
	return false, err
}
