package codec

import (
	"errors"

	"nervix/generated/failure"
)

// Fault is the failure of a record in parts, for programs. What is unknown is zero.
type Fault struct {
	Line, Column int
	Field        string
	// Cause is the failure without its place.
	Cause error
}

// Describe returns the parts of a decoder's failure.
func Describe(err error) Fault {
	fault := Fault{Cause: err}
	if located, is := errors.AsType[*failure.InPayload](err); is {
		fault = Fault{located.Line, located.Column, located.Name, located.Unwrap()}
	}
	switch cause := fault.Cause.(type) {
	case *failure.FieldType:
		fault.Field = cause.Name
	case *failure.MissingField:
		fault.Field = cause.Name
	case *failure.NullField:
		fault.Field = cause.Name
	case *failure.UndeclaredField:
		fault.Field = cause.Name
	case *failure.DuplicateKey:
		fault.Field = cause.Name
	}
	return fault
}
