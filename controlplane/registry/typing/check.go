package typing

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"nervix/controlplane/registry/violation"
	"nervix/generated/clause"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/revision"
)

const (
	// MaximumDepth bounds how deep an expression may nest.
	MaximumDepth = 500
	// MaximumConditionals bounds how deep conditionals may nest in each other: a program nests as
	// deep as they do, and the canonical form of a revision is bounded.
	MaximumConditionals = 100
)

// Environment is what an expression may use at its place.
type Environment struct {
	// Clause is where the expression stands.
	Clause *clause.Clause
	// Scopes are the readable scopes but relay_state; a missing one is not available.
	Scopes map[model.Scope]View
	// Fallbacks are the scopes that a bare name reads, in this order, if its own scope has no value for it.
	Fallbacks []model.Scope
	// States are the relays that the scope relay_state reads; nil where it is not available.
	States map[string]View
	// Aggregates, when present, lets window aggregates and array literals stand in the expression;
	// it is the environment of the arguments of aggregates.
	Aggregates *Environment
	// Groups are the fields of GROUP BY, which the expression may read outside of aggregates.
	Groups []string
	// Updating tells of a window with EMIT EACH, which has versions and keeps no rows.
	Updating bool
	// Latest tells of LATEST BY. Such a window keeps rows after all, and a group may lose its last one.
	Latest bool
	// Headers tells that the rows come from a source that has headers.
	Headers bool
	// Library finds what the expression calls besides the built-ins; nil for nothing.
	Library Library
}

// available lists the readable scopes for people.
func (e *Environment) available() []string {
	var names []string
	for scope := model.ScopeBare; scope.Valid(); scope++ {
		if _, ok := e.Scopes[scope]; ok || scope == model.ScopeRelayState && len(e.States) > 0 {
			names = append(names, scopeText(scope))
		}
	}
	return names
}

func scopeText(scope model.Scope) string {
	if scope == model.ScopeBare {
		return "bare field names"
	}
	return strings.ToLower(scope.String())
}

// Check types an expression that must have a type of its own. It returns nil after recording at
// least one violation, or when the library lacks what the expression calls, which the owner of the
// library reports; the path leads to the expression in the model.
func Check(report *violation.Report, env *Environment, path string, e model.Expression) Expression {
	return (&checker{report: report, env: env}).check(path, e)
}

// Predicate types a condition that must be BOOL; nil after recording violations.
func Predicate(report *violation.Report, env *Environment, path string, e model.Expression) Expression {
	typed := Check(report, env, path, e)
	if typed == nil {
		return nil
	}
	if kind := typed.Facts().Type; kind.Kind != datatype.KindBool {
		report.Add(path, &failure.InvalidFilter{Found: TypeText(kind)})
		return nil
	}
	return typed
}

// Target is what a value is assigned to.
type Target struct {
	Field
	// External targets leave the system: every sensitive value needs explicit leakage, also when
	// the target is declared sensitive.
	External bool
}

// Value types a complete assigned value, where NULL takes the type of the target. It returns nil
// after recording violations.
func Value(report *violation.Report, env *Environment, path string, e model.Expression, target Target) Expression {
	if _, null := e.(*model.NullLiteral); null {
		if !target.Nullable {
			report.Add(path, &failure.NullForRequiredField{Name: target.Name})
			return nil
		}
		return Null(target.Type)
	}
	typed := assigned(report, env, path, e, target)
	if typed == nil {
		return nil
	}
	value, before := typed.Facts(), report.Count()
	typed, refused := fit(typed, target.Type)
	if refused != nil {
		report.Add(path, refused)
	}
	if value.Nullable && !target.Nullable {
		report.Add(path, &failure.NullForRequiredField{Name: target.Name})
	}
	if value.Sensitive && (target.External || !target.Sensitive) {
		report.Add(path, &failure.SensitiveLeak{Target: "field '" + target.Name + "'"})
	}
	if report.Count() > before {
		return nil
	}
	return typed
}

func assigned(report *violation.Report, env *Environment, path string, e model.Expression, target Target) Expression {
	if literal, ok := e.(*model.ArrayLiteral); ok && (env.Aggregates != nil || env.Clause == clause.TensorInput) {
		return (&checker{report: report, env: env}).array(path, literal, target.Name, target.Type)
	}
	return Check(report, env, path, e)
}

// Null returns a typed null.
func Null(t datatype.Type) Expression {
	return &Constant{facts: facts{Facts{Type: t, Nullable: true}}, Null: true}
}

// mismatch reports two types that must be identical.
func mismatch(expected, found datatype.Type) *failure.TypeMismatch {
	return &failure.TypeMismatch{Expected: TypeText(expected), Found: TypeText(found), Advice: castAdvice(expected, found)}
}

// checker types the parts of one expression; every check gives nil after recording violations, so
// that one mistake is reported once.
type checker struct {
	report              *violation.Report
	env                 *Environment
	depth, conditionals int
	// lookup is set inside the key of a hash map lookup.
	lookup bool
}

func (c *checker) check(path string, e model.Expression) Expression {
	if c.depth >= MaximumDepth {
		c.report.Add(path, &failure.ExpressionTooDeep{Limit: MaximumDepth})
		return nil
	}
	c.depth++
	defer func() { c.depth-- }()
	typed := model.VisitExpression[Expression](e, &visitor{c, path})
	if typed != nil {
		typed.setWritten(e)
	}
	return typed
}

// visitor types one expression at its path.
type visitor struct {
	*checker
	path string
}

func (v *visitor) VisitIntegerLiteral(e *model.IntegerLiteral) Expression {
	return &Constant{facts: constant(datatype.KindI64), Integer: e.Value}
}

func (v *visitor) VisitFloatLiteral(e *model.FloatLiteral) Expression {
	return &Constant{facts: constant(datatype.KindF64), Float: e.Value}
}

func (v *visitor) VisitStringLiteral(e *model.StringLiteral) Expression {
	return &Constant{facts: constant(datatype.KindString), Text: e.Value}
}

func (v *visitor) VisitBoolLiteral(e *model.BoolLiteral) Expression {
	return &Constant{facts: constant(datatype.KindBool), Truth: e.Value}
}

func constant(kind datatype.Kind) facts { return facts{Facts{Type: Scalar(kind)}} }

func (v *visitor) VisitNullLiteral(*model.NullLiteral) Expression {
	v.report.Add(v.path, untypedNull())
	return nil
}

func untypedNull() *failure.UntypedNull {
	return &failure.UntypedNull{Advice: "NULL may stand as a complete assigned value or as a result of CASE or IF with a typed sibling"}
}

func (v *visitor) VisitFieldReference(e *model.FieldReference) Expression {
	if v.readsGroup(e) {
		return v.grouped(e)
	}
	view := v.view(e)
	if view == nil {
		return nil
	}
	column, outcome := view.read(e.Field)
	if outcome != found && e.Scope == model.ScopeBare {
		if other := v.fallback(e.Field); other != nil {
			return other
		}
	}
	switch outcome {
	case found:
		return column
	case uninitialized:
		v.report.Add(v.path, &failure.UninitializedRead{Name: e.Field})
	case undeclared:
		v.report.Add(v.path, unknownField(e.Field, "input."+e.Field, nil))
	case unknown:
		v.report.Add(v.path, v.unknown(e, view))
	}
	return nil
}

// fallback returns the column of a bare name in the first of the fallbacks that has the field; nil if none has.
func (v *visitor) fallback(name string) *Column {
	for _, scope := range v.env.Fallbacks {
		view, readable := v.env.Scopes[scope]
		if !readable {
			continue
		}
		column, outcome := view.read(name)
		if outcome != found {
			continue
		}
		if v.report.Upgrading {
			v.report.Add(v.path, &failure.ReleasePending{Feature: "'" + name + "' in place of '" + column.Path + "'"})
		}
		return column
	}
	return nil
}

// unknown returns the failure of a reference that a view does not have.
func (v *visitor) unknown(e *model.FieldReference, view View) *failure.UnknownIdentifier {
	fault := unknownField(e.Field, cmp.Or(v.inPartner(e), view.suggest(e.Field)), view.names())
	if v.env.Aggregates != nil {
		if _, outcome := v.env.Aggregates.Scopes[model.ScopeInput].read(e.Field); outcome == found {
			fault.Advice = "a window has many values of it; aggregate it, as in last(" + e.Field + "), or add it to GROUP BY"
		}
	} else if v.env.Clause == clause.WindowWhere && fault.Suggestion == "" {
		fault.Advice += "; this WHERE tests the results, so name a value in SET first, or filter the input with FROM relay WHERE"
	}
	return fault
}

// inPartner returns how to read a bare name that only the right row of a join has; empty for any other.
func (v *visitor) inPartner(e *model.FieldReference) string {
	if right, readable := v.env.Scopes[model.ScopeRight]; readable && e.Scope == model.ScopeBare {
		if _, outcome := right.read(e.Field); outcome == found {
			return "right." + e.Field
		}
	}
	return ""
}

// view finds the rows that a reference reads; nil after recording a violation.
func (v *visitor) view(e *model.FieldReference) View {
	if e.Scope == model.ScopeRelayState && v.env.States != nil {
		view, declared := v.env.States[e.Relay]
		if !declared {
			v.report.Add(v.path, &failure.UndeclaredState{Relay: e.Relay, Advice: v.stateAdvice(e.Relay)})
			return nil
		}
		return view
	}
	view, available := v.env.Scopes[e.Scope]
	if !available {
		v.report.Add(v.path, &failure.WrongStream{
			Scope: strings.ToLower(e.Scope.String()), Context: v.env.Clause.Text, Available: v.env.available(),
		})
		return nil
	}
	return view
}

// stateAdvice helps with a relay whose state the node does not declare.
func (v *visitor) stateAdvice(relay string) string {
	declared := slices.Sorted(maps.Keys(v.env.States))
	if near := Nearest(relay, declared); near != "" {
		return "did you mean 'relay_state." + near + "'?"
	}
	if len(declared) > 0 {
		return "readable states: " + strings.Join(declared, ", ")
	}
	return "declare it with USING MATERIALIZED STATE " + relay
}

func (v *visitor) VisitCast(e *model.Cast) Expression {
	operand := v.check(v.path+".operand", e.Operand)
	if operand == nil {
		return nil
	}
	from := operand.Facts()
	if !HasEquality(from.Type) || !HasEquality(Scalar(e.Target)) {
		v.report.Add(v.path, &failure.UnsupportedCast{From: TypeText(from.Type), To: e.Target.String()})
		return nil
	}
	return &Cast{facts: facts{Facts{Scalar(e.Target), from.Nullable, from.Sensitive}}, Operand: operand}
}

func (v *visitor) VisitUnary(e *model.Unary) Expression {
	operand := v.check(v.path+".operand", e.Operand)
	if operand == nil {
		return nil
	}
	known := operand.Facts()
	switch e.Operator {
	case model.UnaryOperatorNot:
		if known.Type.Kind == datatype.KindBool {
			return &Unary{facts: facts{known}, Operation: revision.UnaryOperationNot, Operand: operand}
		}
		v.report.Add(v.path, &failure.UnsupportedUnary{
			Operator: "NOT", Type: TypeText(known.Type), Advice: "NOT binds tighter than = and != between fields, which need brackets: NOT (a = b)",
		})
	case model.UnaryOperatorNegate:
		if IsNumeric(known.Type) && !isUnsigned(known.Type) {
			return &Unary{facts: facts{known}, Operation: revision.UnaryOperationNegate, Operand: operand}
		}
		v.report.Add(v.path, &failure.UnsupportedUnary{Operator: "-", Type: TypeText(known.Type)})
	}
	return nil
}

func isUnsigned(t datatype.Type) bool {
	switch t.Kind {
	case datatype.KindU8, datatype.KindU16, datatype.KindU32, datatype.KindU64:
		return true
	}
	return false
}

func (v *visitor) VisitBinary(e *model.Binary) Expression {
	switch e.Operator {
	case model.BinaryOperatorConcatenate:
		return v.concatenation(e)
	case model.BinaryOperatorDistinct, model.BinaryOperatorNotDistinct:
		return v.distinction(e)
	}
	left, right := v.side(".left", e.Operator, e.Left), v.side(".right", e.Operator, e.Right)
	if left == nil || right == nil {
		return nil
	}
	rule := binaryRules[e.Operator]
	left, right, alike := v.operands(e, left, right)
	if !alike {
		return nil
	}
	l, r := left.Facts(), right.Facts()
	if !rule.accepts(l.Type) {
		v.report.Add(v.path, &failure.UnsupportedBinary{Operator: rule.text, Type: TypeText(l.Type), Advice: timeAdvice(rule, l.Type, r.Type)})
		return nil
	}
	known := Facts{Type: l.Type, Nullable: l.Nullable || r.Nullable, Sensitive: l.Sensitive || r.Sensitive}
	if !rule.keepsType {
		known.Type = Scalar(datatype.KindBool)
	}
	return &Binary{facts: facts{known}, Operation: rule.operation, Left: left, Right: right}
}

// nullTests are what people mean by a comparison with NULL.
var nullTests = map[model.BinaryOperator]string{model.BinaryOperatorEqual: "IS NULL", model.BinaryOperatorNotEqual: "IS NOT NULL"}

// side types one operand of an operator.
func (v *visitor) side(name string, operator model.BinaryOperator, e model.Expression) Expression {
	if _, null := e.(*model.NullLiteral); null && nullTests[operator] != "" {
		v.report.Add(v.path+name, &failure.UntypedNull{Advice: "a comparison with null is never true; write x " + nullTests[operator]})
		return nil
	}
	return v.check(v.path+name, e)
}

// binaryRule tells which types an operator takes and what it gives.
type binaryRule struct {
	operation revision.BinaryOperation
	text      string
	accepts   func(datatype.Type) bool
	keepsType bool
}

var binaryRules = map[model.BinaryOperator]binaryRule{
	model.BinaryOperatorAdd:            {revision.BinaryOperationAdd, "+", IsNumeric, true},
	model.BinaryOperatorSubtract:       {revision.BinaryOperationSubtract, "-", IsNumeric, true},
	model.BinaryOperatorMultiply:       {revision.BinaryOperationMultiply, "*", IsNumeric, true},
	model.BinaryOperatorDivide:         {revision.BinaryOperationDivide, "/", IsNumeric, true},
	model.BinaryOperatorRemainder:      {revision.BinaryOperationRemainder, "%", IsNumeric, true},
	model.BinaryOperatorEqual:          {revision.BinaryOperationEqual, "=", comparable, false},
	model.BinaryOperatorNotEqual:       {revision.BinaryOperationNotEqual, "!=", comparable, false},
	model.BinaryOperatorLess:           {revision.BinaryOperationLess, "<", ordered, false},
	model.BinaryOperatorLessOrEqual:    {revision.BinaryOperationLessOrEqual, "<=", ordered, false},
	model.BinaryOperatorGreater:        {revision.BinaryOperationGreater, ">", ordered, false},
	model.BinaryOperatorGreaterOrEqual: {revision.BinaryOperationGreaterOrEqual, ">=", ordered, false},
	model.BinaryOperatorAnd:            {revision.BinaryOperationAnd, "AND", isBool, false},
	model.BinaryOperatorOr:             {revision.BinaryOperationOr, "OR", isBool, false},
}

func comparable(t datatype.Type) bool { return HasEquality(t) }

func ordered(t datatype.Type) bool {
	return IsNumeric(t) || t.Kind == datatype.KindString || t.Kind == datatype.KindDatetime
}

func isBool(t datatype.Type) bool { return t.Kind == datatype.KindBool }

// indexed returns the path of a list element.
func indexed(path, field string, i int) string {
	return path + "." + field + "[" + strconv.Itoa(i) + "]"
}
