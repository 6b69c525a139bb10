// Package guest is the SDK for the guests of Nervix's WASM processors.
//
// A program calls Register in an init function, and is built with
//
//	GOOS=wasip1 GOARCH=wasm go build -buildmode=c-shared
//
// Each concrete branch gets a Processor of its own. Nervix saves it after every callback, and may load it into another
// instance at any time in between. So only what is saved counts: package variables are shared by branches, and are lost.
//
// nervix-cli new guest --update replaces this folder; do not edit it.
package guest

import (
	"errors"
	"fmt"
	"reflect"
	"slices"

	"nervix/runtime/guest/wire"
)

// Processor works on the rows of one branch. A row that it neither emits, fails nor holds is acknowledged.
// An error is a global one: the output of the callback is dropped, and the processor goes back to its last save.
//
// It may also implement Timeouter, Flusher and Saver.
type Processor interface {
	Process(in *Batch, out *Output) error
}

// Timeouter is a processor that sets timers with Output.After.
type Timeouter interface {
	Timeout(timer Timer, out *Output) error
}

// Flusher is a processor that holds something back. Flush comes before a pause or a stop, and when a source has waited
// for a held row for a second while no timer is set.
type Flusher interface {
	Flush(out *Output) error
}

// Saver is a processor that chooses the form of its state. Without it, the exported fields are saved as JSON, and any
// other field must have the tag `json:"-"`, which says that it may be lost at any time.
// An empty save is no state. An error of Load rejects the save.
type Saver interface {
	Save() ([]byte, error)
	Load(save []byte) error
}

// Branch tells a new processor what it works for.
type Branch struct {
	Domain string
	// Key is a JSON object such as {"tenant":"acme"}; empty in an unbranched processor.
	Key string
}

// Register names the function that makes the processor of a branch. It may be called for the same branch many times.
func Register[P Processor](begin func(Branch) P) {
	current.begin = func(b Branch) Processor { return begin(b) }
	kind := reflect.TypeFor[P]()
	if kind.Kind() == reflect.Pointer {
		kind = kind.Elem()
	}
	current.stateless = kind.Kind() == reflect.Struct && !slices.ContainsFunc(reflect.VisibleFields(kind), isSaved)
}

// instance is all that the exports share.
type instance struct {
	begin     func(Branch) Processor
	stateless bool
	checked   reflect.Type // of the last processor

	init      wire.Init
	processor Processor
	batch     Batch
	output    Output
	// buffer has the last message in either direction, and reason the global error.
	buffer, reason []byte
}

var current instance

// Codes of the interface.
const (
	codeRange          = -2
	codeNotInitialised = -3
	codeBadMessage     = -5
	codeErrorState     = -6
	codeRefusedSave    = -8
)

// misuse is a mistake in the use of this package. It ends the callback as a global error.
type misuse struct{ error }

func refuse(format string, args ...any) { panic(misuse{fmt.Errorf(format, args...)}) }

// fail returns the code of an error, and keeps its text for the host; 0 for none.
func (i *instance) fail(code int32, err error) int32 {
	if err == nil {
		return 0
	}
	i.reason = []byte(err.Error())
	return code
}

func (i *instance) initialise(message []byte) int32 {
	if i.begin == nil {
		return i.fail(codeErrorState, errors.New("the program does not call guest.Register in an init function"))
	}
	if err := i.init.Decode(message); err != nil {
		return codeBadMessage
	}
	i.output.begin(&i.init)
	i.processor = i.begin(Branch{i.init.Domain, i.init.Key})
	if kind := reflect.TypeOf(i.processor); kind != i.checked {
		if err := checkSaved(i.processor); err != nil {
			return i.fail(codeErrorState, err)
		}
		i.checked = kind
	}
	return 0
}

func (i *instance) process(message []byte) int32 {
	if i.batch.input.Decode(message, i.init.Input.Fields) != nil {
		return codeBadMessage
	}
	i.batch.schema, i.batch.mentioned = &i.init.Input, append(i.batch.mentioned[:0], make([]bool, i.batch.Len())...)
	return i.callback(&i.batch, func() error { return i.processor.Process(&i.batch, &i.output) })
}

func (i *instance) timeout(handle int64) int32 {
	return i.callback(&Batch{}, func() error {
		if p, has := i.processor.(Timeouter); has {
			return p.Timeout(Timer(handle), &i.output)
		}
		return errors.New("the processor sets a timer, and has no method Timeout")
	})
}

func (i *instance) flush() int32 {
	return i.callback(&Batch{}, func() error {
		if p, has := i.processor.(Flusher); has {
			return p.Flush(&i.output)
		}
		return nil
	})
}

func (i *instance) callback(in *Batch, run func() error) (code int32) {
	if i.processor == nil {
		return codeNotInitialised
	}
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case misuse:
			code = i.fail(codeErrorState, cause)
		default:
			panic(cause) // the trap shows where
		}
	}()
	i.output.open(in)
	if err := run(); err != nil {
		return i.fail(codeErrorState, err)
	}
	i.output.close()
	return 0
}

// emit puts the next message into the buffer.
func (i *instance) emit() int32 {
	route := i.output.take()
	if route == nil {
		return 0
	}
	i.buffer = route.encode(i.buffer)
	return int32(len(i.buffer))
}

func (i *instance) dump() int32 {
	var save []byte
	var err error
	if p, has := i.processor.(Saver); has {
		save, err = p.Save()
	} else if !i.stateless {
		save, err = marshal(i.processor)
	}
	if i.buffer = append(i.buffer[:0], save...); err != nil {
		return i.fail(codeErrorState, err)
	}
	return int32(len(save))
}

func (i *instance) load(save []byte) int32 {
	if p, has := i.processor.(Saver); has {
		return i.fail(codeRefusedSave, p.Load(slices.Clone(save)))
	}
	return i.fail(codeRefusedSave, unmarshal(save, i.processor))
}
