package typing

import (
	"math"
	"math/big"
	"strconv"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// A number literal is I64 or F64 by itself. Where another numeric type is needed, it takes that type if it keeps its
// value there. The tree then holds the cast that the author might have written, so nothing else knows of this rule.

// number is the value of a literal. decimal tells that it was written with a point.
type number struct {
	integer int64
	float   float64
	decimal bool
}

func (n number) String() string {
	if n.decimal {
		return strconv.FormatFloat(n.float, 'f', -1, 64)
	}
	return strconv.FormatInt(n.integer, 10)
}

// literals returns the values that an expression can have if literals alone decide its type: it is a number, a sum,
// difference or product of whole numbers, or a conditional with such results.
func literals(e Expression) (values []number, ok bool) {
	switch e := e.(type) {
	case *Constant:
		if e.Null {
			return nil, true
		}
		kind := e.Facts().Type.Kind
		return []number{{e.Integer, e.Float, kind == datatype.KindF64}}, kind == datatype.KindI64 || kind == datatype.KindF64
	case *Cast:
		if e.implied {
			return literals(e.Operand)
		}
	case *Unary:
		values, ok = literals(e.Operand)
		for i, n := range values {
			values[i] = number{-n.integer, -n.float, n.decimal}
		}
		return values, ok
	case *Binary:
		return computed(e)
	case *Choose:
		return chosen(e)
	}
	return nil, false
}

// computed leaves quotients out: 1 / 2 is 0, which nobody wants for a float.
func computed(e *Binary) ([]number, bool) {
	if e.Facts().Type.Kind != datatype.KindI64 {
		return nil, false
	}
	right, ok := literals(e.Right)
	if !ok || len(right) != 1 {
		return nil, false
	}
	left, ok := literals(e.Left)
	if !ok || len(left) != 1 {
		return nil, false
	}
	a, b := big.NewInt(left[0].integer), big.NewInt(right[0].integer)
	switch e.Operation {
	case revision.BinaryOperationAdd:
		a.Add(a, b)
	case revision.BinaryOperationSubtract:
		a.Sub(a, b)
	case revision.BinaryOperationMultiply:
		a.Mul(a, b)
	default:
		return nil, false
	}
	return []number{{integer: a.Int64()}}, a.IsInt64()
}

func chosen(e *Choose) (values []number, ok bool) {
	if e.Otherwise != nil {
		if values, ok = literals(e.Otherwise); !ok {
			return nil, false
		}
	}
	for _, arm := range e.Arms {
		more, ok := literals(arm.Then)
		if !ok {
			return nil, false
		}
		values = append(values, more...)
	}
	return values, true
}

// ranges are the least and greatest values of the integer kinds.
var ranges = map[datatype.Kind]struct {
	least    int64
	greatest uint64
}{
	datatype.KindU8: {0, math.MaxUint8}, datatype.KindI8: {math.MinInt8, math.MaxInt8},
	datatype.KindU16: {0, math.MaxUint16}, datatype.KindI16: {math.MinInt16, math.MaxInt16},
	datatype.KindU32: {0, math.MaxUint32}, datatype.KindI32: {math.MinInt32, math.MaxInt32},
	datatype.KindU64: {0, math.MaxUint64}, datatype.KindI64: {math.MinInt64, math.MaxInt64},
}

// misfit tells why a numeric kind cannot hold the number; it is empty when it can. A decimal fits F32 when F32 gives
// its digits back, as it does for 36.6: no binary float holds that value itself.
func (n number) misfit(kind datatype.Kind) string {
	limits, integer := ranges[kind]
	switch {
	case integer && n.decimal && n.float != math.Trunc(n.float):
		return "has no fractions"
	case integer && n.decimal && math.Abs(n.float) >= 1<<53:
		return "takes so large a number only without a point"
	case integer:
		if value := n.integer + int64(n.float); value < limits.least || value > 0 && uint64(value) > limits.greatest {
			return "holds " + strconv.FormatInt(limits.least, 10) + " to " + strconv.FormatUint(limits.greatest, 10)
		}
	case n.decimal:
		if kind == datatype.KindF32 && strconv.FormatFloat(float64(float32(n.float)), 'f', -1, 32) != n.String() && float64(float32(n.float)) != n.float {
			return "would round it"
		}
	default:
		exact := new(big.Float).SetInt64(n.integer)
		_, single := exact.Float32()
		if _, double := exact.Float64(); double != big.Exact || kind == datatype.KindF32 && single != big.Exact {
			return "would round it"
		}
	}
	return ""
}

// fit returns the expression with the wanted type if it has it or its literals fit it. Otherwise it returns nil and
// the failure.
func fit(e Expression, wanted datatype.Type) (Expression, *failure.TypeMismatch) {
	known := e.Facts()
	if known.Type.Equal(&wanted) {
		return e, nil
	}
	refused := mismatch(wanted, known.Type)
	values, flexible := literals(e)
	if !flexible || !IsNumeric(wanted) || !IsNumeric(known.Type) {
		return nil, refused
	}
	for _, n := range values {
		if reason := n.misfit(wanted.Kind); reason != "" {
			remedy := "write a number that fits, or convert with AS"
			if n.decimal && IsInteger(wanted) {
				remedy = "write a number that fits, or convert the other side with AS F64"
			}
			refused.Advice = n.String() + " does not fit " + TypeText(wanted) + ", which " + reason + "; " + remedy
			return nil, refused
		}
	}
	known.Type = wanted
	return &Cast{facts: facts{known}, Operand: e, implied: true}, nil
}

// commonType returns the type that values which must be alike are fitted to: that of the first which literals do not
// decide, else F64 if one has a point. Nil entries are left out.
func commonType(list ...Expression) (common datatype.Type) {
	for _, e := range list {
		if e == nil {
			continue
		}
		kind := e.Facts().Type
		if _, flexible := literals(e); !flexible {
			return kind
		}
		if common.Kind != datatype.KindF64 {
			common = kind
		}
	}
	return common
}

// operands gives both sides of an operator one type; false after recording a violation.
func (v *visitor) operands(e *model.Binary, left, right Expression) (_, _ Expression, ok bool) {
	rule, l, r := binaryRules[e.Operator], left.Facts().Type, right.Facts().Type
	if l.Equal(&r) {
		return left, right, true
	}
	common := commonType(left, right)
	fittedLeft, refused := fit(left, common)
	fittedRight, refusedRight := fit(right, common)
	if refused == nil {
		refused = refusedRight
	}
	if refused == nil && rule.keepsType && IsInteger(common) && (!IsInteger(l) || !IsInteger(r)) {
		// Whoever writes n / 2.0 does not mean the division of integers.
		refused = mismatch(common, Scalar(datatype.KindF64))
		refused.Advice = "convert the other side with AS F64"
	}
	if refused == nil {
		return fittedLeft, fittedRight, true
	}
	if advice := operandAdvice(e, left, right); advice != "" {
		refused.Advice = advice
	}
	if advice := timeAdvice(rule, l, r); advice != "" {
		refused.Advice = advice
	}
	v.report.Add(v.path, refused)
	return nil, nil, false
}

// fitArguments gives the number literals among the arguments that a signature wants alike the type of the others. It
// reports false after recording a literal that does not fit.
func (v *visitor) fitArguments(called *function.Function, arguments []Expression) bool {
	signature := &called.Signatures[0]
	switch {
	case called.ID == function.Greatest, called.ID == function.Least, called.ID == function.Clamp:
		return v.alike(arguments)
	case called.ID == function.Contains && len(arguments) == 2 && IsCollection(arguments[0].Facts().Type):
		fitted, refused := fit(arguments[1], *arguments[0].Facts().Type.Element)
		if arguments[1] = fitted; refused != nil {
			v.report.Add(indexed(v.path, "arguments", 1), refused)
		}
		return refused == nil
	case len(arguments) > len(signature.Parameters):
		signature = &called.Signatures[len(called.Signatures)-1]
	}
	if len(signature.Parameters) == 0 {
		return true
	}
	groups := map[uint8][]Expression{}
	for i, argument := range arguments {
		if parameter := signature.Parameter(i); parameter.Variable > 0 && !parameter.List {
			groups[parameter.Variable] = append(groups[parameter.Variable], argument)
		}
	}
	wanted := map[uint8]datatype.Type{}
	for variable, group := range groups {
		wanted[variable] = commonType(group...)
	}
	for i, argument := range arguments {
		common, grouped := wanted[signature.Parameter(i).Variable]
		if _, flexible := literals(argument); !grouped || !flexible || !IsNumeric(common) {
			continue
		}
		fitted, refused := fit(argument, common)
		if refused != nil {
			v.report.Add(indexed(v.path, "arguments", i), refused)
			return false
		}
		arguments[i] = fitted
	}
	return true
}
