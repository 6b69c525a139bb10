package forward

import (
	"errors"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/runtime/interconnect"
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
	return interconnect.Carried(*f)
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
