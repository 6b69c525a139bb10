package onnx

import (
	"fmt"
	"runtime"
)

// fault leaves the loader or a kernel from any depth, as a panic; attempt ends it.
type fault struct {
	cause  cause
	reason string
}

type cause uint8

const (
	// byForm is a file or a shape that is not valid.
	byForm cause = iota
	byElement
	// byValue would not have happened with other values in the same shapes.
	byValue
	// byLack is valid ONNX that does not run here. Its reason is a noun.
	byLack
	// byLimit is too much memory or work.
	byLimit
	byStop
	// byDefect is a check that this package lacks.
	byDefect
)

func fail(why cause, format string, arguments ...any) {
	panic(&fault{why, fmt.Sprintf(format, arguments...)})
}

// demand fails by form.
func demand(holds bool, reason string) {
	if !holds {
		panic(&fault{byForm, reason})
	}
}

// attempt returns the fault of a function. The text of a defect is left out, since it may quote an index from a row.
func attempt(run func()) (found *fault) {
	defer func() {
		switch reason := recover().(type) {
		case nil:
		case *fault:
			found = reason
		case runtime.Error:
			found = &fault{byDefect, "it has met a defect of Nervix"}
		default:
			panic(reason)
		}
	}()
	run()
	return nil
}

// choice returns the position of an attribute's value among the known ones.
func choice(attribute, value string, known ...string) int {
	for i, each := range known {
		if each == value {
			return i
		}
	}
	fail(byLack, "%s %.40q", attribute, value)
	return 0
}
