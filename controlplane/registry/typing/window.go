package typing

import (
	"slices"
	"strconv"

	"nervix/generated/bound"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/grammar/quantity"
)

// aggregate types a window aggregate. Its arguments read input rows only, or are constants.
func (v *visitor) aggregate(e *model.Call, called *function.Function) Expression {
	outer := v.env
	v.env = outer.Aggregates
	arguments, ok := v.arguments(e.Arguments)
	v.env = outer
	if !ok {
		return nil
	}
	result, ok := v.resolve(called, arguments)
	if !ok || !v.fitsWindow(called) {
		return nil
	}
	kind := aggregateKinds[called.ID]
	if len(arguments) == 0 {
		if called.ID == function.Count {
			kind = revision.AggregateRows
		}
		// Every aggregate has an argument to walk through. This one is never computed.
		arguments = []Expression{&Constant{facts: facts{Facts{Type: datatype.Type{Kind: datatype.KindI64}}}}}
	}
	if wide, narrow := wideSums[result.Kind]; narrow && called.ID == function.Sum && v.env.Updating {
		result.Kind = wide
	}
	typed := &Aggregate{facts: facts{combine(called, result, arguments[:1])}, Function: kind, Argument: arguments[0]}
	emptied := v.env.Latest && !slices.Contains(neverEmpty, kind)
	typed.value.Nullable = typed.value.Nullable || emptied
	switch called.ID {
	case function.PercentileLinearHistogram:
		histogram, ok := v.histogram(called, arguments)
		if !ok {
			return nil
		}
		return &Percentile{facts: typed.facts, Argument: arguments[0], Histogram: histogram}
	case function.ArgMin, function.ArgMax, function.Corr, function.CovarSamp:
		typed.value, typed.By = combine(called, result, arguments), arguments[1]
		typed.value.Nullable = typed.value.Nullable || emptied
	case function.Median:
		typed.Percent = 50
	case function.Percentile, function.ApproxPercentile:
		if typed.Percent, ok = constantNumber(arguments[1]); !ok || typed.Percent < 0 || typed.Percent > 100 {
			v.report.Add(indexed(v.path, "arguments", 1), &failure.ConstantArgument{Function: called.Name, Position: "2", Requirement: "a numeric constant from 0 to 100"})
			return nil
		}
	}
	return typed
}

// wideSums are the types of sums with EMIT EACH, where an overflow would fail every later version of its group.
var wideSums = map[datatype.Kind]datatype.Kind{
	datatype.KindI8: datatype.KindI64, datatype.KindI16: datatype.KindI64, datatype.KindI32: datatype.KindI64,
	datatype.KindU8: datatype.KindU64, datatype.KindU16: datatype.KindU64, datatype.KindU32: datatype.KindU64,
	datatype.KindF32: datatype.KindF64,
}

// unbounded are the aggregates that need all rows, each with what to do without them.
var unbounded = map[function.ID]string{
	function.Median:     "write approx_percentile(x, 50), which is within 1 % of the median",
	function.Percentile: "write approx_percentile, which is within 1 % of it",
	function.Collect:    "write first, last or arg_max for a single value, or leave out EMIT EACH",
}

// fitsWindow reports whether the kind of the window can give an aggregate.
func (v *visitor) fitsWindow(called *function.Function) bool {
	switch advice, needsRows := unbounded[called.ID]; {
	case v.env.Updating && !v.env.Latest && needsRows:
		v.report.Add(v.path, &failure.UnboundedAggregate{Function: called.Name, Advice: advice})
	case !v.env.Updating && (called.ID == function.WindowVersion || called.ID == function.WindowClosed):
		v.report.Add(v.path, &failure.UnsupportedFunctionContext{Function: called.Name, Context: "a window without EMIT EACH, whose results are all final", Advice: "add EMIT EACH 1s behind GROUP BY"})
	default:
		return true
	}
	return false
}

// readsGroup reports whether a reference in SET of a window with groups means a field of the input. A bare name does
// until the route has set it.
func (v *visitor) readsGroup(e *model.FieldReference) bool {
	if len(v.env.Groups) == 0 || e.Scope != model.ScopeBare {
		return len(v.env.Groups) > 0 && e.Scope == model.ScopeInput
	}
	if built, readable := v.env.Scopes[model.ScopeBare]; readable {
		if _, outcome := built.read(e.Field); outcome == found {
			return false
		}
	}
	_, outcome := v.env.Aggregates.Scopes[model.ScopeInput].read(e.Field)
	return outcome == found
}

// grouped types the value that the rows of a group share.
func (v *visitor) grouped(e *model.FieldReference) Expression {
	outer := v.env
	v.env = outer.Aggregates
	column := v.VisitFieldReference(e)
	if v.env = outer; column == nil {
		return nil
	}
	if !slices.Contains(outer.Groups, e.Field) {
		v.report.Add(v.path, &failure.UngroupedField{Name: e.Field})
		return nil
	}
	return Grouped(column)
}

// Grouped returns the value of a field of GROUP BY.
func Grouped(column Expression) *Aggregate {
	return &Aggregate{facts: facts{column.Facts()}, Function: revision.AggregateGrouped, Argument: column}
}

// MayBeEmpty reports whether an expression is null in a window where the argument of an aggregate is null in every row.
// The types do not say so: such an aggregate may be assigned to a required field, and then only that window fails.
//
// With updating it also counts a group of EMIT EACH that has had no row since a change added the aggregate. Its sums are 0.
func MayBeEmpty(e Expression, updating bool) bool {
	empty := func(part Expression) bool { return MayBeEmpty(part, updating) }
	switch e := e.(type) {
	case *Aggregate:
		optional := slices.ContainsFunc(Children(e), func(part Expression) bool { return part.Facts().Nullable })
		return !slices.Contains(neverEmpty, e.Function) && !e.Facts().Nullable && (optional || updating && e.Function != revision.AggregateSum)
	case *Percentile:
		return updating || e.Argument.Facts().Nullable
	case *Call:
		nulls := make([]bool, len(e.Arguments))
		for i, argument := range e.Arguments {
			nulls[i] = argument.Facts().Nullable || empty(argument)
		}
		return !e.Facts().Nullable && e.Function.Null.MayBeNull(nulls)
	case *Choose:
		return e.Otherwise != nil && empty(e.Otherwise) || slices.ContainsFunc(e.Arms, func(arm Arm) bool { return empty(arm.Then) })
	}
	return slices.ContainsFunc(Children(e), empty)
}

var neverEmpty = []revision.Aggregate{
	revision.AggregateRows, revision.AggregateCount, revision.AggregateCountDistinct, revision.AggregateApproxCountDistinct, revision.AggregateCountIf,
	revision.AggregateGrouped, revision.AggregateWindowStart, revision.AggregateWindowEnd, revision.AggregateWindowVersion, revision.AggregateWindowClosed,
}

var aggregateKinds = map[function.ID]revision.Aggregate{
	function.Count: revision.AggregateCount,
	function.Sum:   revision.AggregateSum,
	function.Min:   revision.AggregateMin,
	function.Max:   revision.AggregateMax,
	function.First: revision.AggregateFirst,
	function.Last:  revision.AggregateLast,

	function.Avg:           revision.AggregateAvg,
	function.Stddev:        revision.AggregateStddev,
	function.CountDistinct: revision.AggregateCountDistinct,
	function.WindowStart:   revision.AggregateWindowStart,
	function.WindowEnd:     revision.AggregateWindowEnd,

	function.CountIf:    revision.AggregateCountIf,
	function.BoolAnd:    revision.AggregateMin,
	function.BoolOr:     revision.AggregateMax,
	function.ArgMin:     revision.AggregateArgMin,
	function.ArgMax:     revision.AggregateArgMax,
	function.VarPop:     revision.AggregateVarPop,
	function.VarSamp:    revision.AggregateVarSamp,
	function.StddevPop:  revision.AggregateStddevPop,
	function.StddevSamp: revision.AggregateStddevSamp,
	function.Median:     revision.AggregateQuantile,
	function.Percentile: revision.AggregateQuantile,
	function.Collect:    revision.AggregateCollect,

	function.ApproxCountDistinct: revision.AggregateApproxCountDistinct,
	function.ApproxPercentile:    revision.AggregateApproxPercentile,
	function.Corr:                revision.AggregateCorr,
	function.CovarSamp:           revision.AggregateCovarSamp,
	function.WindowVersion:       revision.AggregateWindowVersion,
	function.WindowClosed:        revision.AggregateWindowClosed,
}

// histogram reads the constants of a percentile; false after recording violations.
func (v *visitor) histogram(called *function.Function, arguments []Expression) (Histogram, bool) {
	before := v.report.Count()
	fault := func(i int, requirement string) {
		v.report.Add(indexed(v.path, "arguments", i), &failure.ConstantArgument{
			Function: called.Name, Position: strconv.Itoa(i + 1), Requirement: requirement,
		})
	}
	number := func(i int, requirement string, holds func(float64) bool) float64 {
		value, constant := constantNumber(arguments[i])
		if !constant || !holds(value) {
			fault(i, requirement)
		}
		return value
	}
	read := Histogram{
		Percent: number(1, "a numeric constant from 0 to 100", func(p float64) bool { return p >= 0 && p <= 100 }),
		Buckets: uint64(number(2, "an integer constant from 1 to "+bound.Buckets.Text, func(n float64) bool { return n > 0 && n <= float64(bound.Buckets.Most) })),
	}
	bounds := v.report.Count()
	read.Minimum = number(3, "a numeric constant", func(float64) bool { return true })
	read.Maximum = number(4, "a numeric constant", func(float64) bool { return true })
	if v.report.Count() == bounds && read.Minimum >= read.Maximum {
		fault(4, "above the lower bound")
	}
	text, constant := arguments[5].(*Constant)
	if !constant || text.Null {
		fault(5, "a constant duration, such as '10s'")
	} else if delay, err := quantity.Duration(text.Text); err != nil {
		fault(5, "a constant duration, such as '10s'")
	} else {
		read.Delay = delay.Nanoseconds
	}
	switch {
	case read.Delay == 0:
	case v.env.Updating:
		fault(5, "'0s' in a window with EMIT EACH, from which no value leaves")
	case len(v.env.Groups) > 0:
		fault(5, "'0s' in a window with GROUP BY, whose groups end with it")
	}
	return read, v.report.Count() == before
}

// constantNumber returns the value of a number literal, also a negated or converted one.
func constantNumber(e Expression) (float64, bool) {
	switch e := e.(type) {
	case *Constant:
		switch e.Facts().Type.Kind {
		case datatype.KindI64:
			return float64(e.Integer), !e.Null
		case datatype.KindF64:
			return e.Float, !e.Null
		}
	case *Unary:
		if value, constant := constantNumber(e.Operand); constant && e.Operation == revision.UnaryOperationNegate {
			return -value, true
		}
	case *Cast:
		if value, constant := constantNumber(e.Operand); constant && IsNumeric(e.Facts().Type) && IsNumeric(e.Operand.Facts().Type) {
			return value, true
		}
	}
	return 0, false
}

// VisitArrayLiteral refuses an array literal that is no assigned value of a window route or of a tensor.
func (v *visitor) VisitArrayLiteral(*model.ArrayLiteral) Expression {
	v.report.Add(v.path, &failure.MisplacedArrayLiteral{})
	return nil
}

// array types an array literal by its target: an ARRAY of as many items, or a VEC; items are never
// null. It returns nil after recording violations.
func (c *checker) array(path string, literal *model.ArrayLiteral, name string, target datatype.Type) Expression {
	if !IsCollection(target) || target.Kind == datatype.KindArray && uint64(target.Length) != uint64(len(literal.Items)) {
		c.report.Add(path, &failure.TypeMismatch{
			Expected: TypeText(target), Found: "an array literal of " + strconv.Itoa(len(literal.Items)) + " items",
		})
		return nil
	}
	typed, ok := &Array{facts: facts{Facts{Type: target}}}, true
	for i, item := range literal.Items {
		value := c.item(indexed(path, "items", i), item, name+"["+strconv.Itoa(i)+"]", *target.Element)
		if value == nil {
			ok = false
			continue
		}
		typed.Items = append(typed.Items, value)
		typed.value.Sensitive = typed.value.Sensitive || value.Facts().Sensitive
	}
	if !ok {
		return nil
	}
	return typed
}

func (c *checker) item(path string, e model.Expression, name string, target datatype.Type) Expression {
	if nested, ok := e.(*model.ArrayLiteral); ok {
		if c.depth >= MaximumDepth {
			c.report.Add(path, &failure.ExpressionTooDeep{Limit: MaximumDepth})
			return nil
		}
		c.depth++
		defer func() { c.depth-- }()
		return c.array(path, nested, name, target)
	}
	value := c.check(path, e)
	if value == nil {
		return nil
	}
	value, refused := fit(value, target)
	switch {
	case refused != nil:
		c.report.Add(path, refused)
		return nil
	case value.Facts().Nullable:
		c.report.Add(path, &failure.NullForRequiredField{Name: name})
		return nil
	}
	return value
}
