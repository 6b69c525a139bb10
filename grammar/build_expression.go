package grammar

import (
	"strconv"
	"strings"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/grammar/quantity"
)

var binaryOperators = map[int]model.BinaryOperator{
	nspl.NsplParserPLUS:             model.BinaryOperatorAdd,
	nspl.NsplParserMINUS:            model.BinaryOperatorSubtract,
	nspl.NsplParserSTAR:             model.BinaryOperatorMultiply,
	nspl.NsplParserSLASH:            model.BinaryOperatorDivide,
	nspl.NsplParserPERCENT:          model.BinaryOperatorRemainder,
	nspl.NsplParserEQUAL:            model.BinaryOperatorEqual,
	nspl.NsplParserNOT_EQUAL:        model.BinaryOperatorNotEqual,
	nspl.NsplParserLESS:             model.BinaryOperatorLess,
	nspl.NsplParserLESS_OR_EQUAL:    model.BinaryOperatorLessOrEqual,
	nspl.NsplParserGREATER:          model.BinaryOperatorGreater,
	nspl.NsplParserGREATER_OR_EQUAL: model.BinaryOperatorGreaterOrEqual,
	nspl.NsplParserDOUBLE_EQUAL:     model.BinaryOperatorEqual,
	nspl.NsplParserLESS_OR_GREATER:  model.BinaryOperatorNotEqual,
	nspl.NsplParserDOUBLE_BAR:       model.BinaryOperatorConcatenate,
	nspl.NsplParserAND:              model.BinaryOperatorAnd,
	nspl.NsplParserOR:               model.BinaryOperatorOr,
}

// castAliases are the second names of types in casts.
var castAliases = map[string]string{
	"UINT8": "U8", "UINT16": "U16", "UINT32": "U32", "UINT64": "U64",
	"INT8": "I8", "INT16": "I16", "INT32": "I32", "INT64": "I64",
	"FLOAT32": "F32", "FLOAT64": "F64", "BOOLEAN": "BOOL", "UTF8": "STRING",
}

// where builds the expression of an optional WHERE.
func (b *builder) where(path string, clause nspl.IWhereClauseContext) model.Expression {
	if clause == nil {
		return nil
	}
	return b.expr(path, clause.Expr(), 0)
}

// expr builds an expr or a term; depth counts the levels above it.
func (b *builder) expr(path string, tree antlr.ParserRuleContext, depth int) model.Expression {
	for b.lifted[tree] {
		if _, compares := tree.(*nspl.ComparisonExprContext); compares {
			break
		}
		tree = tree.(interface{ Term() nspl.ITermContext }).Term()
	}
	if depth >= MaximumDepth {
		b.tooDeep(tree)
		return &model.NullLiteral{}
	}
	if b.spans.weight > maximumWeight {
		return &model.NullLiteral{}
	}
	var result model.Expression
	switch tree := tree.(type) {
	case *nspl.TermExprContext:
		return b.expr(path, tree.Term(), depth)
	case *nspl.PrimaryTermContext:
		result = b.primary(path, tree.Primary(), depth)
	case *nspl.CastTermContext:
		result = &model.Cast{Operand: b.expr(join(path, "operand"), tree.Term(), depth+1), Target: castTarget(b.source(tree.CastType()))}
	case *nspl.UnaryTermContext:
		operator := model.UnaryOperatorNot
		if tree.GetOp().GetTokenType() == nspl.NsplParserMINUS {
			operator = model.UnaryOperatorNegate
		}
		result = &model.Unary{Operator: operator, Operand: b.expr(join(path, "operand"), tree.Term(), depth+1)}
	case *nspl.BinaryTermContext:
		result = b.binary(path, binaryOperators[tree.GetOp().GetTokenType()], tree.Term(0), tree.Term(1), depth)
	case *nspl.LogicalExprContext:
		result = b.binary(path, binaryOperators[tree.GetOp().GetTokenType()], tree.Expr(0), tree.Expr(1), depth)
	case *nspl.ComparisonExprContext:
		return b.comparison(path, tree, depth)
	}
	return b.placed(path, tree, result)
}

// placed records the span of an expression.
func (b *builder) placed(path string, tree antlr.ParserRuleContext, e model.Expression) model.Expression {
	b.mark(path, tree)
	if _, shared := e.(*model.NullLiteral); !shared {
		b.spans.nodes = append(b.spans.nodes, node{e, b.span(tree)})
	}
	return e
}

func (b *builder) binary(path string, operator model.BinaryOperator, left, right antlr.ParserRuleContext, depth int) model.Expression {
	return &model.Binary{Operator: operator, Left: b.expr(join(path, "left"), left, depth+1), Right: b.expr(join(path, "right"), right, depth+1)}
}

// castTarget returns the kind that a cast names; the grammar admits only names of scalar kinds.
func castTarget(word string) datatype.Kind {
	word = strings.ToUpper(word)
	if short, alias := castAliases[word]; alias {
		word = short
	}
	kind, _ := datatype.ParseKind(word)
	return kind
}

func (b *builder) primary(path string, tree nspl.IPrimaryContext, depth int) model.Expression {
	return nspl.VisitPrimary(tree, primaries{part{b, path}, depth})
}

// primaries builds the expressions without an operator.
type primaries struct {
	part
	depth int
}

func (b primaries) VisitLiteral(tree nspl.ILiteralContext) model.Expression {
	return b.build.literal(tree)
}

func (b primaries) VisitUdfCall(call nspl.IUdfCallContext) model.Expression {
	return &model.UDFCall{
		Function:  b.build.folded(join(b.path, "function"), call.Ident()),
		Arguments: b.build.exprs(b.path, "arguments", call.Arguments().AllExpr(), b.depth),
	}
}

func (b primaries) VisitCall(call nspl.ICallContext) model.Expression {
	if call.DISTINCT() != nil {
		return b.distinctCall(call)
	}
	if cast := b.castCall(call); cast != nil {
		return cast
	}
	built := &model.Call{Function: b.build.folded(join(b.path, "function"), call.FunctionName())}
	if read := b.jsonValue(built.Function, call); read != nil {
		return read
	}
	if star := call.GetStar(); star == nil {
		built.Arguments = b.build.exprs(b.path, "arguments", call.Arguments().AllExpr(), b.depth)
	} else if built.Function != countFunction {
		b.build.fault(&failure.Syntax{Found: "'*'", Expected: "an expression; only count takes '*'", Place: placeOf(star)})
	}
	// count(DISTINCT(x)) looks like the call of a function, but none has that name.
	if built.Function == countFunction && len(built.Arguments) == 1 {
		if inner, is := built.Arguments[0].(*model.Call); is && inner.Function == "distinct" {
			built.Function, built.Arguments = countDistinctFunction, inner.Arguments
		}
	}
	return built
}

func (b primaries) distinctCall(call nspl.ICallContext) model.Expression {
	if b.build.folded(join(b.path, "function"), call.FunctionName()) != countFunction {
		b.build.fault(&failure.Syntax{Found: "DISTINCT", Expected: "an expression; only count takes DISTINCT", Place: placeOf(call.DISTINCT().GetSymbol())})
	}
	return &model.Call{Function: countDistinctFunction, Arguments: b.build.exprs(b.path, "arguments", []nspl.IExprContext{call.Expr()}, b.depth)}
}

// countFunction is written with a star where it has no argument. With DISTINCT it is countDistinctFunction.
const countFunction, countDistinctFunction = "count", "count_distinct"

func (b primaries) VisitArray(tree nspl.IArrayContext) model.Expression {
	return &model.ArrayLiteral{Items: b.build.exprs(b.path, "items", tree.AllExpr(), b.depth)}
}

func (b primaries) VisitIfExpr(branch nspl.IIfExprContext) model.Expression {
	return &model.If{
		Condition: b.build.expr(join(b.path, "condition"), branch.Expr(0), b.depth+1),
		Then:      b.build.expr(join(b.path, "then"), branch.Expr(1), b.depth+1),
		Else:      b.build.expr(join(b.path, "else"), branch.Expr(2), b.depth+1),
	}
}

func (b primaries) VisitCaseExpr(tree nspl.ICaseExprContext) model.Expression {
	return b.build.caseExpr(b.path, tree, b.depth)
}

func (b primaries) VisitFieldRef(tree nspl.IFieldRefContext) model.Expression {
	return b.build.fieldRef(b.path, tree)
}

func (b primaries) VisitExpr(tree nspl.IExprContext) model.Expression {
	return b.build.expr(b.path, tree, b.depth)
}

func (b *builder) caseExpr(path string, tree nspl.ICaseExprContext, depth int) model.Expression {
	result := &model.Case{}
	if operand := tree.CaseOperand(); operand != nil {
		result.Operand = b.expr(join(path, "operand"), operand.Expr(), depth+1)
	}
	for i, arm := range tree.AllWhenArm() {
		at := list(path, "arms", i)
		b.mark(at, arm)
		result.Arms = append(result.Arms, model.CaseArm{
			When: b.expr(join(at, "when"), arm.Expr(0), depth+1),
			Then: b.expr(join(at, "then"), arm.Expr(1), depth+1),
		})
	}
	if otherwise := tree.Expr(); otherwise != nil {
		result.Else = b.expr(join(path, "else"), otherwise, depth+1)
	}
	return result
}

func (b *builder) exprs(path, field string, trees []nspl.IExprContext, depth int) []model.Expression {
	var all []model.Expression
	for i, tree := range trees {
		if b.spans.weight > maximumWeight {
			break
		}
		all = append(all, b.expr(list(path, field, i), tree, depth+1))
	}
	return all
}

// literal builds a literal; the type of a number is decided by its fraction.
func (b *builder) literal(tree nspl.ILiteralContext) model.Expression {
	switch token := tree.GetStart(); token.GetTokenType() {
	case nspl.NsplParserQUOTED:
		return &model.StringLiteral{Value: b.unquoted(token)}
	case nspl.NsplParserTRUE:
		return &model.BoolLiteral{Value: true}
	case nspl.NsplParserFALSE:
		return &model.BoolLiteral{Value: false}
	case nspl.NsplParserNULL:
		return &model.NullLiteral{}
	}
	return b.number(tree)
}

func (b *builder) number(tree antlr.ParserRuleContext) model.Expression {
	text := b.source(tree)
	if strings.Contains(text, ".") {
		value, err := quantity.Float(text)
		if err != nil {
			b.invalid("number", tree, err)
		}
		return &model.FloatLiteral{Value: value}
	}
	value, err := quantity.Integer(text)
	if err != nil {
		b.invalid("integer", tree, err)
	}
	return &model.IntegerLiteral{Value: value}
}

func (b *builder) fieldRef(path string, tree nspl.IFieldRefContext) model.Expression {
	if state := tree.StateRef(); state != nil {
		return &model.FieldReference{
			Scope: model.ScopeRelayState, Relay: b.folded(join(path, "relay"), state.Ident()),
			Field: b.folded(join(path, "field"), state.FieldName()),
		}
	}
	reference := &model.FieldReference{Field: b.folded(join(path, "field"), tree.FieldName())}
	if scope := tree.Scope(); scope != nil {
		reference.Scope, _ = model.ParseScope(strings.ToUpper(b.source(scope)))
	}
	return reference
}

// literalValue builds the literal of a branch binding or a key.
func (b *builder) literalValue(path string, tree nspl.ILiteralValueContext) model.Expression {
	b.mark(path, tree)
	switch token := tree.GetStart(); token.GetTokenType() {
	case nspl.NsplParserQUOTED:
		return &model.StringLiteral{Value: b.unquoted(token)}
	case nspl.NsplParserTRUE, nspl.NsplParserFALSE:
		return &model.BoolLiteral{Value: token.GetTokenType() == nspl.NsplParserTRUE}
	}
	return b.number(tree)
}

// rate reads a share from 0 to 1.
func (b *builder) rate(path string, tree nspl.ISampleRateContext) *float64 {
	if tree == nil {
		return nil
	}
	b.mark(path, tree)
	text := tree.NUMERAL().GetText()
	value, err := strconv.ParseFloat(text, 64)
	if err != nil || value > 1 {
		token := tree.NUMERAL().GetSymbol()
		b.fault(&failure.InvalidLiteral{Form: "rate", Text: text, Reason: "it must lie from 0 to 1", Place: placeOf(token)})
	}
	return &value
}
