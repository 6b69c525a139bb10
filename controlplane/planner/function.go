package planner

import (
	"encoding/hex"
	"slices"
	"strconv"

	"nervix/controlplane/registry/script"
	"nervix/controlplane/registry/typing"
	"nervix/generated/datatype"
	"nervix/generated/function"
	"nervix/generated/revision"
)

// inlining is a call of an expression function whose body is being lowered. The zero value is outside of any.
type inlining struct {
	name string
	// scope sets the common subexpressions of this body apart from all others.
	scope string
	// arguments are the registers that its columns stand for, and loose tells which of them may be null.
	arguments []uint32
	loose     []bool
	sensitive bool
}

// call lowers a call of a user-defined function. contract.Calls has found no fault in it.
func (r *region) call(e *typing.UDFCall) uint32 {
	called, known := e.Function, e.Facts()
	inner := inlining{name: called.Name, sensitive: known.Sensitive || r.inlining.sensitive}
	for _, argument := range e.Arguments {
		inner.arguments = append(inner.arguments, r.lower(argument))
	}
	if called.Body == nil {
		step := &revision.ScriptStep{Script: *r.tables.script(called), Arguments: inner.arguments, Sensitive: inner.sensitive}
		return r.assign(known.Type, known.Nullable, step)
	}
	var tested []uint32
	for i, argument := range e.Arguments {
		loose := r.mayBeNull(argument)
		if loose && !called.Parameters[i].Nullable && !passesNull(called.Body(), uint32(i)) {
			tested, loose = append(tested, inner.arguments[i]), false
		}
		inner.loose = append(inner.loose, loose)
	}
	outer := r.inlining
	defer func() { r.inlining = outer }()
	r.calls++
	inner.scope = strconv.Itoa(r.calls)
	if r.inlining = inner; len(tested) == 0 {
		return r.lower(called.Body())
	}
	arm := revision.ChooseArm{
		Condition: r.inner(func(inner *region) uint32 { return inner.present(tested) }),
		Result:    r.inner(func(inner *region) uint32 { return inner.lower(called.Body()) }),
	}
	return r.assign(known.Type, true, &revision.ChooseStep{Arms: []revision.ChooseArm{arm}})
}

// present computes whether none of some registers is null.
func (r *region) present(registers []uint32) uint32 {
	truth := func(step revision.Step) uint32 { return r.assign(typing.Scalar(datatype.KindBool), false, step) }
	var missing uint32
	for i, register := range registers {
		null := truth(&revision.CallStep{Function: uint32(function.IsNull), Arguments: []uint32{register}})
		if i > 0 {
			null = truth(&revision.BinaryStep{Operation: revision.BinaryOperationOr, Left: missing, Right: null})
		}
		missing = null
	}
	return truth(&revision.UnaryStep{Operation: revision.UnaryOperationNot, Operand: missing})
}

// mayBeNull reports whether an argument may be null in a row that has not failed.
func (r *region) mayBeNull(argument typing.Expression) bool {
	return argument.Facts().Nullable || hidesNull(argument, r.inlining.loose)
}

// hidesNull looks for a null that types do not tell: a search may find nothing, and a window may have no value. loose
// has the arguments of the body that e stands in, or is nil.
func hidesNull(e typing.Expression, loose []bool) (hides bool) {
	typing.Walk(e, func(part typing.Expression) {
		switch part := part.(type) {
		case *typing.Call:
			hides = hides || part.Function.Null == function.NullAny
		case *typing.Column:
			hides = hides || part.Source == revision.ColumnSourceOutput || loose != nil && loose[part.Index]
		case *typing.UDFCall:
			hides = hides || part.Function.Body != nil && hidesNull(part.Function.Body(), nil)
		case *typing.Aggregate, *typing.Percentile:
			hides = true
		}
	})
	return hides
}

// passesNull reports whether a body gives null for a null argument by itself, and raises no error then.
func passesNull(body typing.Expression, argument uint32) bool {
	fails := false
	typing.Walk(body, func(part typing.Expression) { fails = fails || mayFail(part) })
	var strict func(typing.Expression) bool
	strict = func(e typing.Expression) bool {
		switch e := e.(type) {
		case *typing.Column:
			return e.Index == argument
		case *typing.Binary:
			return e.Operation < revision.BinaryOperationAnd && (strict(e.Left) || strict(e.Right))
		case *typing.Call:
			return e.Function.Null == function.NullStrict && slices.ContainsFunc(e.Arguments, strict)
		case *typing.Unary, *typing.Cast:
			return strict(typing.Children(e)[0])
		}
		return false
	}
	return !fails && strict(body)
}

// script returns the tree of a Roto function. Its calls share it.
func (t *tables) script(called *typing.UDF) *revision.Script {
	if t.scripts[called.Name] == nil {
		t.scripts[called.Name], _ = script.Compile(called.Model)
	}
	return t.scripts[called.Name]
}

// definition returns a text that changes with what a function computes. Saved state is named by it.
func definition(called *typing.UDF) string {
	if called.Body == nil {
		digest, _ := called.Model.Digest() // a model that can be stored has one
		return hex.EncodeToString(digest[:])
	}
	text := ""
	for _, parameter := range called.Parameters {
		text += strconv.FormatBool(parameter.Nullable) + " "
	}
	return text + structure(called.Body())
}
