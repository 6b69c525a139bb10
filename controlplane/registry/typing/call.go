package typing

import (
	"strings"

	"nervix/generated/clause"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
	"nervix/runtime/store/content"
)

// VisitCall types a call of a built-in. In window routes the names of aggregates denote
// aggregates.
func (v *visitor) VisitCall(e *model.Call) Expression {
	if aggregate, ok := function.LookupAggregate(e.Function); ok {
		switch {
		case v.env.Aggregates != nil:
			return v.aggregate(e, aggregate)
		case v.env.Clause == clause.AggregateArgument:
			v.report.Add(v.path, &failure.NestedAggregate{Function: aggregate.Name})
			return nil
		case v.env.Clause == clause.WindowWhere, v.env.Clause == clause.RankingKey:
			v.report.Add(v.path, &failure.UnsupportedFunctionContext{
				Function: aggregate.Name, Context: v.env.Clause.Text,
				Advice: "name it in SET first, as in SET x = " + aggregate.Name + "(…) " + v.env.Clause.Text + " x …; that adds a field to the output",
			})
			return nil
		}
	}
	called, known := function.Lookup(e.Function)
	if !known {
		v.report.Add(v.path, &failure.UnknownFunction{Function: e.Function, Advice: advice(e.Function)})
		return nil
	}
	if !v.allowed(called) {
		return nil
	}
	if called.ID == function.LookupHashMap {
		return v.lookupHashMap(e, called)
	}
	if called.ID == function.HMACSHA256 && len(e.Arguments) > 0 {
		if e = v.keyed(e, called); e == nil {
			return nil
		}
	}
	arguments, ok := v.arguments(e.Arguments)
	if ok && (called.ID == function.ListMin || called.ID == function.ListMax) && (len(arguments) != 1 || !IsCollection(arguments[0].Facts().Type)) {
		v.report.Add(v.path, &failure.UnknownFunction{Function: e.Function, Advice: advice(e.Function) + ". least and greatest compare values of one row"})
		return nil
	}
	if !ok || !v.fitArguments(called, arguments) || !v.constants(called, arguments) {
		return nil
	}
	result, ok := v.resolve(called, arguments)
	if !ok || !v.documentArguments(called, arguments) {
		return nil
	}
	value := combine(called, result, arguments)
	if called.ID == function.LeakSensitive {
		value.Sensitive = false
		return &Leak{facts: facts{value}, Operand: arguments[0]}
	}
	return &Call{facts: facts{value}, Function: called, Arguments: arguments}
}

// keyed returns a call whose first argument is the name in secret('name'); nil after recording a violation. No
// expression has the value of a secret, so none can show it.
func (v *visitor) keyed(e *model.Call, called *function.Function) *model.Call {
	requirement := "secret('name'), so that no key stands in a definition"
	if secret, is := e.Arguments[0].(*model.Call); is && secret.Function == "secret" && len(secret.Arguments) == 1 {
		if name, is := secret.Arguments[0].(*model.StringLiteral); is {
			fault := content.SecretNameFault(name.Value)
			if fault == "" {
				return &model.Call{Function: e.Function, Arguments: append([]model.Expression{name}, e.Arguments[1:]...)}
			}
			requirement = "a possible secret: " + fault
		}
	}
	v.report.Add(indexed(v.path, "arguments", 0), &failure.ConstantArgument{Function: called.Name, Position: "1", Requirement: requirement})
	return nil
}

// allowed reports whether a function may stand at the place.
func (v *visitor) allowed(called *function.Function) bool {
	context := v.env.Clause.Text
	switch {
	case called.Contexts == function.ContextInvoke:
		v.report.Add(v.path, &failure.InvalidSideEffectCall{Function: called.Name})
		return false
	case called.Headers && called.Contexts.Has(v.env.Clause.Context) && !v.env.Headers:
		context += " of a node whose source has no headers"
	case called.Contexts.Has(v.env.Clause.Context):
		return true
	}
	v.report.Add(v.path, &failure.UnsupportedFunctionContext{Function: called.Name, Context: context})
	return false
}

// combine returns what is known of a call from what is known of its arguments.
func combine(called *function.Function, result datatype.Type, arguments []Expression) Facts {
	nulls := make([]bool, len(arguments))
	known := Facts{Type: result}
	for i, argument := range arguments {
		value := argument.Facts()
		nulls[i] = value.Nullable
		known.Sensitive = known.Sensitive || value.Sensitive
	}
	known.Nullable = called.Null.MayBeNull(nulls)
	return known
}

func (v *visitor) arguments(list []model.Expression) ([]Expression, bool) {
	typed, ok := make([]Expression, len(list)), true
	for i, argument := range list {
		typed[i] = v.check(indexed(v.path, "arguments", i), argument)
		ok = ok && typed[i] != nil
	}
	return typed, ok
}

// resolve finds the signature that takes the arguments and returns the type of the call.
func (v *visitor) resolve(called *function.Function, arguments []Expression) (datatype.Type, bool) {
	types := make([]datatype.Type, len(arguments))
	for i, argument := range arguments {
		types[i] = argument.Facts().Type
	}
	signature, result, match := called.Resolve(types)
	switch match {
	case function.WrongArity:
		v.report.Add(v.path, &failure.InvalidFunctionArity{Function: called.Name, Expected: called.Arity(), Found: len(arguments), Advice: v.accepted(called)})
	case function.WrongTypes:
		v.report.Add(v.path, &failure.UnsupportedFunction{Function: called.Name, Arguments: typeTexts(arguments), Signatures: called.Texts(), Advice: v.accepted(called)})
	case function.Matched:
		if signature.Unreleased && v.report.Upgrading {
			v.report.Add(v.path, &failure.ReleasePending{Feature: called.Name + signature.Text})
			break
		}
		return result, true
	}
	return datatype.Type{}, false
}

// accepted lists the signatures of a function. Some functions of lists are named like the aggregate that may be meant.
func (v *visitor) accepted(called *function.Function) string {
	text := "accepted: " + strings.Join(called.Texts(), ", ")
	if _, aggregates := function.LookupAggregate(called.Name); aggregates && v.env.Aggregates == nil {
		text += "; over several rows, " + advice(called.Name)
	}
	return text
}

func typeTexts(arguments []Expression) []string {
	texts := make([]string, len(arguments))
	for i, argument := range arguments {
		texts[i] = TypeText(argument.Facts().Type)
	}
	return texts
}

// advice helps with an unknown function name.
func advice(name string) string {
	if _, ok := function.LookupAggregate(name); ok {
		return strings.ToUpper(name) + " is an aggregate; only SET of a window processor may use it"
	}
	if instead := habit(name); instead != "" {
		return instead
	}
	var names []string
	for _, candidate := range function.All() {
		if !candidate.Operator {
			names = append(names, candidate.Name)
		}
	}
	if near := Nearest(name, names); near != "" {
		return "did you mean '" + near + "'?"
	}
	return ""
}
