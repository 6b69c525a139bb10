package forward

import (
	"errors"

	"nervix/generated/failure"
	"nervix/generated/message"
)

// faultText bounds the text of a fault, so that a report fits its limit.
const faultText = 512

// faultOf returns the part of an error that may leave the process.
func faultOf(err error) *message.Fault {
	typed, is := failure.Of(err)
	if !is {
		return &message.Fault{}
	}
	text := []rune(typed.Message())
	return &message.Fault{Code: string(typed.Code()), Class: typed.Class().Error(), Message: string(text[:min(len(text), faultText)])}
}

// errUntyped stands for an error of another node that has no code.
var errUntyped = errors.New("the row failed on another node")

// errorOf returns an error that errors.Is reads like the one of the other node.
func errorOf(f *message.Fault) error {
	if f == nil || f.Code == "" {
		return errUntyped
	}
	return remote{*f}
}

// remote implements failure.Failure for a failure of another node.
type remote struct{ fault message.Fault }

func (r remote) Error() string         { return r.fault.Message }
func (r remote) Message() string       { return r.fault.Message }
func (r remote) Code() failure.Code    { return failure.Code(r.fault.Code) }
func (remote) Hint() string            { return "" }
func (remote) Fields() []failure.Field { return nil }
func (remote) Unwrap() error           { return nil }
func (r remote) Is(target error) bool  { return target == r.Code() || target == r.Class() }

func (r remote) Class() failure.Class {
	if class, known := failure.ParseClass(r.fault.Class); known {
		return class
	}
	return failure.ClassInternal
}

// bits is a set of rows.
type bits []byte

func newBits(rows int) bits { return make(bits, (rows+7)/8) }

func (b bits) set(row int) { b[row/8] |= 1 << (row % 8) }

func (b bits) has(row int) bool { return row/8 < len(b) && b[row/8]&(1<<(row%8)) != 0 }

// codeOf returns the code of an error; empty for one without.
func codeOf(err error) failure.Code {
	if typed, is := failure.Of(err); is {
		return typed.Code()
	}
	return ""
}
