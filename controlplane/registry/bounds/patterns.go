package bounds

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unicode"

	"github.com/itchyny/gojq"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/runtime/text/pattern"
)

// jaqSearches are the functions of jaq programs whose first argument is a pattern. So is that of split with two.
var jaqSearches = []string{"test", "match", "capture", "scan", "splits", "sub", "gsub"}

// mostUnrolled bounds the instructions that counted repetitions add to all patterns of a statement.
const mostUnrolled = 1 << 20

// largePatterns returns a failure for every literal pattern of a statement that compiles too large. Other faults of a
// pattern fail the rows that meet it.
func largePatterns(s statement.Statement) (faults []error) {
	unrolled := 0
	walk(rootOf(s), nil, func(path []any, part any) {
		judge := func(text string, compile func(string) (*pattern.Pattern, error), below ...any) {
			if unrolled > mostUnrolled {
				return
			}
			compiled, err := compile(text)
			requirement := unmet(compiled, err)
			if err == nil {
				unrolled += compiled.Unrolled()
			}
			if unrolled > mostUnrolled {
				requirement = fmt.Sprintf("must not exceed %d instructions for counted repetitions together with the others of its statement", mostUnrolled)
			}
			if requirement != "" {
				place := failure.AtPath(pathText(slices.Concat(path, below)))
				faults = append(faults, &failure.OutOfRange{Subject: "a regular expression", Requirement: requirement, Place: place})
			}
		}
		switch part := part.(type) {
		case *model.Call:
			if strings.HasPrefix(part.Function, "regexp_") && len(part.Arguments) > 1 {
				if literal, is := part.Arguments[1].(*model.StringLiteral); is {
					judge(literal.Value, pattern.Compile, "Arguments", 1)
				}
			}
		case *model.Transformation:
			for _, text := range patternsOf(part.Ingestion) {
				judge(text, pattern.CompileStandard, "Ingestion")
			}
			for _, text := range patternsOf(part.Emitting) {
				judge(text, pattern.CompileStandard, "Emitting")
			}
		}
	})
	return faults
}

// unmet returns the bound that a pattern exceeds; empty for none.
func unmet(p *pattern.Pattern, err error) string {
	switch {
	case errors.Is(err, pattern.ErrSize):
		return fmt.Sprintf("must not exceed %d MiB when compiled", pattern.MaximumSize>>20)
	case err == nil && p.Excessive():
		return fmt.Sprintf("must not exceed %d instructions for its counted repetitions when compiled", pattern.MaximumUnrolled)
	}
	return ""
}

// patternsOf returns the literal patterns of a jaq program, which may be nil.
func patternsOf(program *string) (texts []string) {
	if program == nil {
		return nil
	}
	parsed, _ := gojq.Parse(*program) // the registry reports its faults
	walk(reflect.ValueOf(parsed), nil, func(_ []any, part any) {
		call, is := part.(*gojq.Func)
		if is && (len(call.Args) > 0 && slices.Contains(jaqSearches, call.Name) || len(call.Args) == 2 && call.Name == "split") {
			if term := call.Args[0].Term; term != nil && term.Str != nil {
				texts = append(texts, term.Str.Str)
			}
		}
	})
	return texts
}

// rootOf returns what the paths of a statement start at.
func rootOf(s statement.Statement) reflect.Value {
	if create, is := s.(*statement.CreateModel); is {
		return reflect.ValueOf(create.Model)
	}
	return reflect.ValueOf(s)
}

// deepestWalk keeps the stack small. A pattern below it still has the bound of every search.
const deepestWalk = 10_000

// walk visits a pointer to every struct of a tree, with the field names and indexes that lead to it.
func walk(value reflect.Value, path []any, visit func(path []any, part any)) {
	switch kind := value.Kind(); {
	case len(path) > deepestWalk:
	case kind == reflect.Pointer || kind == reflect.Interface:
		walk(value.Elem(), path, visit)
	case kind == reflect.Slice:
		for i := range value.Len() {
			walk(value.Index(i), append(path, i), visit)
		}
	case kind == reflect.Struct && value.CanAddr() && value.CanInterface():
		visit(path, value.Addr().Interface())
		for i := range value.NumField() {
			if field := value.Field(i); !field.IsZero() {
				walk(field, append(path, value.Type().Field(i).Name), visit)
			}
		}
	}
}

// pathText returns a path as spec/ spells it, such as routes[0].on_error.
func pathText(path []any) string {
	var text strings.Builder
	for _, step := range path {
		name, is := step.(string)
		if !is {
			fmt.Fprintf(&text, "[%d]", step)
			continue
		}
		text.WriteByte('.')
		for i, r := range name {
			if i > 0 && unicode.IsUpper(r) {
				text.WriteByte('_')
			}
			text.WriteRune(unicode.ToLower(r))
		}
	}
	return strings.TrimPrefix(text.String(), ".")
}
