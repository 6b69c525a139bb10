// Code generated from spec/ by go generate. DO NOT EDIT.

// Package bound has the bounds of the numbers that statements and Models hold, and finds those numbers.
//
// It never decides what becomes of a number beyond its bound.
package bound

// Bound is the largest value of one sort of numbers.
type Bound struct {
	// Subject names the numbers, and Text is Most as users write it.
	Subject, Text string
	Most          uint64
}

// Number is a number that has a bound below the range of its type.
type Number struct {
	Bound
	// Path leads to it from the visited value, and Record points to the struct that holds it.
	Path   string
	Record any
	// Above compares it with a value that its type holds, and Set replaces it.
	Above func(uint64) bool
	Set   func(uint64)
}

func number[T uint8 | uint16 | uint32 | uint64 | int32 | int64 | float64](bound Bound, path string, record any, value *T) Number {
	return Number{
		Bound: bound, Path: path, Record: record,
		Above: func(most uint64) bool { return *value > T(most) },
		Set:   func(to uint64) { *value = T(to) },
	}
}
