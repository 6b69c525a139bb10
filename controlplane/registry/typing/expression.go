package typing

import (
	"nervix/generated/function"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// Expression is a typed expression. It is sealed; its variants are the pointers below.
type Expression interface {
	// Facts returns what is statically known of the value.
	Facts() Facts
	// Written returns what it was typed from; nil for a part that nobody wrote.
	Written() model.Expression
	setWritten(model.Expression)
}

// facts is embedded by every variant.
type facts struct{ value Facts }

func (f *facts) Facts() Facts { return f.value }

// source is embedded by every variant.
type source struct{ written model.Expression }

func (s *source) Written() model.Expression     { return s.written }
func (s *source) setWritten(e model.Expression) { s.written = e }

// Constant is a literal; the member that belongs to its type holds the value.
type Constant struct {
	facts
	source
	// Null marks a typed null; every other member is zero then.
	Null bool
	// Integer holds I64 values.
	Integer int64
	// Float holds F64 values.
	Float float64
	// Text holds STRING values.
	Text string
	// Truth holds BOOL values.
	Truth bool
}

// Column reads a column of a row source.
type Column struct {
	facts
	source
	Source revision.ColumnSource
	Index  uint32
	// Path names the field in errors, such as input.amount.
	Path string
}

// Unary is a prefix operation.
type Unary struct {
	facts
	source
	Operation revision.UnaryOperation
	Operand   Expression
}

// Binary is an infix operation over two values of the identical type.
type Binary struct {
	facts
	source
	Operation   revision.BinaryOperation
	Left, Right Expression
}

// Cast converts its operand to the type of the expression.
type Cast struct {
	facts
	source
	Operand Expression
	// Try tells that a value which cannot be converted gives null.
	Try bool
	// implied tells that nobody wrote the cast: it gives literals the type of their place.
	implied bool
}

// Call calls a built-in function.
type Call struct {
	facts
	source
	Function  *function.Function
	Arguments []Expression
}

// Leak clears the sensitivity of its operand and is the identity otherwise.
type Leak struct {
	facts
	source
	Operand Expression
}

// Aggregate reads the result of a window accumulator.
type Aggregate struct {
	facts
	source
	Function revision.Aggregate
	Argument Expression
	// By is the second argument of ARG_MIN, ARG_MAX, CORR and COVAR_SAMP, and nil elsewhere. Percent is that of QUANTILE
	// and APPROX_PERCENTILE.
	By      Expression
	Percent float64
}

// Percentile reads a percentile of a window's linear histogram.
type Percentile struct {
	facts
	source
	Argument  Expression
	Histogram Histogram
}

// Histogram configures a linear histogram and the percentile that is read from it.
type Histogram struct {
	// Percent is from 0 to 100.
	Percent float64
	// Buckets is the number of equal buckets from Minimum to Maximum.
	Buckets          uint64
	Minimum, Maximum float64
	// Delay is how much later leaving values are removed, in nanoseconds.
	Delay int64
}

// UDFCall calls a user-defined function.
type UDFCall struct {
	facts
	source
	Function  *UDF
	Arguments []Expression
}

// Lookup reads a field of the record that a hash map has for a key.
type Lookup struct {
	facts
	source
	Map *HashMap
	Key Expression
	// Field is the column of the map's record.
	Field uint32
}

// Array builds an ARRAY or VEC.
type Array struct {
	facts
	source
	Items []Expression
}

// Choose is a conditional; the first matching arm wins.
type Choose struct {
	facts
	source
	// Operand is the matched value of a simple CASE, nil for conditions.
	Operand Expression
	Arms    []Arm
	// Otherwise is nil when a row without a match gives null.
	Otherwise Expression
}

// Arm is one arm of a conditional: a condition, or a value that must equal the operand.
type Arm struct {
	When, Then Expression
}

// Children lists the direct parts of an expression, in order of evaluation.
func Children(e Expression) []Expression {
	switch e := e.(type) {
	case *Unary:
		return []Expression{e.Operand}
	case *Binary:
		return []Expression{e.Left, e.Right}
	case *Cast:
		return []Expression{e.Operand}
	case *Leak:
		return []Expression{e.Operand}
	case *Call:
		return e.Arguments
	case *Aggregate:
		if e.By != nil {
			return []Expression{e.Argument, e.By}
		}
		return []Expression{e.Argument}
	case *Percentile:
		return []Expression{e.Argument}
	case *UDFCall:
		return e.Arguments
	case *Lookup:
		return []Expression{e.Key}
	case *Array:
		return e.Items
	case *Constant, *Column:
		return nil
	case *Choose:
		var parts []Expression
		if e.Operand != nil {
			parts = append(parts, e.Operand)
		}
		for _, arm := range e.Arms {
			parts = append(parts, arm.When, arm.Then)
		}
		if e.Otherwise != nil {
			parts = append(parts, e.Otherwise)
		}
		return parts
	}
	return nil
}

// Walk calls visit for the expression and all its parts, parents first.
func Walk(e Expression, visit func(Expression)) {
	visit(e)
	for _, part := range Children(e) {
		Walk(part, visit)
	}
}
