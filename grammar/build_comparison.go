package grammar

import (
	"strings"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/model"
	"nervix/generated/nspl"
)

// NOT and AS bind tighter than any infix operator. In two places they reach further, as in SQL: NOT before a
// comparison, and AS at the end of CAST(…). The parser leaves them at their term, and the builder lifts them.

func (b *builder) lift(tree antlr.ParserRuleContext) {
	if b.lifted == nil {
		b.lifted = map[antlr.ParserRuleContext]bool{}
	}
	b.lifted[tree] = true
}

// comparison builds a comparison with the negations and the cast around it.
func (b *builder) comparison(path string, tree *nspl.ComparisonExprContext, depth int) model.Expression {
	test := tree.Comparison()
	negations := b.liftNegations(tree)
	kind := test.GetOp().GetTokenType()
	if test.NOT() != nil && (kind == nspl.NsplParserNULL || kind == nspl.NsplParserLIKE || kind == nspl.NsplParserILIKE) {
		negations++
	}
	paths := []string{path}
	casts := test.CastType() != nil && !b.lifted[tree]
	if casts {
		paths = append(paths, join(path, "operand"))
	}
	for range negations {
		paths = append(paths, join(paths[len(paths)-1], "operand"))
	}
	inner := len(paths) - 1
	result := b.placed(paths[inner], tree, b.test(paths[inner], tree.Expr(), test, depth+inner))
	for i := inner - 1; i >= 0; i-- {
		if i == 0 && casts {
			result = &model.Cast{Operand: result, Target: castTarget(b.source(test.CastType()))}
		} else {
			result = &model.Unary{Operator: model.UnaryOperatorNot, Operand: result}
		}
		b.placed(paths[i], tree, result)
	}
	return result
}

// test builds a comparison of a value. The negation of one that becomes a call is left to the caller.
func (b *builder) test(path string, value nspl.IExprContext, test nspl.IComparisonContext, depth int) model.Expression {
	part := func(path string, tree antlr.ParserRuleContext) model.Expression { return b.expr(path, tree, depth+1) }
	negated := test.NOT() != nil
	switch test.GetOp().GetTokenType() {
	case nspl.NsplParserNULL:
		return &model.Call{Function: "is_null", Arguments: []model.Expression{part(list(path, "arguments", 0), value)}}
	case nspl.NsplParserLIKE, nspl.NsplParserILIKE:
		return &model.Call{Function: strings.ToLower(b.tokenText(test.GetOp())), Arguments: []model.Expression{
			part(list(path, "arguments", 0), value), part(list(path, "arguments", 1), test.Term(0)),
		}}
	case nspl.NsplParserIN:
		return &model.In{Operand: part(join(path, "operand"), value), Items: b.exprs(path, "items", test.AllExpr(), depth), Negated: negated}
	case nspl.NsplParserBETWEEN:
		return &model.Between{
			Operand: part(join(path, "operand"), value), Low: part(join(path, "low"), test.Term(0)), High: part(join(path, "high"), test.Term(1)),
			Negated: negated,
		}
	case nspl.NsplParserDISTINCT:
		if negated {
			return b.binary(path, model.BinaryOperatorNotDistinct, value, test.Term(0), depth)
		}
		return b.binary(path, model.BinaryOperatorDistinct, value, test.Term(0), depth)
	}
	return b.binary(path, binaryOperators[test.GetOp().GetTokenType()], value, test.Term(0), depth)
}

// liftNegations counts the NOTs at the beginning of a comparison that take all of it. NOT a = b has been valid for
// truth values, and keeps its Model.
func (b *builder) liftNegations(tree *nspl.ComparisonExprContext) (count int) {
	left, is := tree.Expr().(*nspl.TermExprContext)
	if !is {
		return 0
	}
	first, test := left.Term(), tree.Comparison()
	if kind := test.GetOp().GetTokenType(); kind == nspl.NsplParserEQUAL || kind == nspl.NsplParserNOT_EQUAL {
		if !numberOrText(first) && !numberOrText(test.Term(0)) {
			return 0
		}
	}
	for binary, is := first.(*nspl.BinaryTermContext); is; binary, is = first.(*nspl.BinaryTermContext) {
		first = binary.Term(0)
	}
	for unary, is := first.(*nspl.UnaryTermContext); is && unary.NOT() != nil; unary, is = unary.Term().(*nspl.UnaryTermContext) {
		b.lift(unary)
		count++
	}
	return count
}

// numberOrText reports whether the form of a term shows that it is no truth value. See also isNumberOrText.
func numberOrText(term nspl.ITermContext) bool {
	switch term := term.(type) {
	case *nspl.BinaryTermContext:
		return true
	case *nspl.UnaryTermContext:
		return term.NOT() == nil
	case *nspl.PrimaryTermContext:
		literal := term.Primary().Literal()
		return literal != nil && (literal.NUMERAL() != nil || literal.QUOTED() != nil)
	}
	return false
}

// castCall builds CAST(e AS T) and TRY_CAST(e AS T); nil for any other call.
func (b primaries) castCall(call nspl.ICallContext) model.Expression {
	name := strings.ToLower(b.build.source(call.FunctionName()))
	if name != "cast" && name != "try_cast" || call.Arguments() == nil || len(call.Arguments().AllExpr()) != 1 || call.NestedType() != nil {
		return nil
	}
	whole := call.Arguments().Expr(0)
	holder, target := lastCast(whole)
	if target == nil {
		return nil
	}
	b.build.lift(holder)
	operand, kind := b.build.expr(join(b.path, "operand"), whole, b.depth+1), castTarget(b.build.source(target))
	if name == "cast" {
		return &model.Cast{Operand: operand, Target: kind}
	}
	return &model.TryCast{Operand: operand, Target: kind}
}

// lastCast finds the AS in which an expression ends, outside of brackets, and the term or comparison that has it.
func lastCast(tree antlr.ParserRuleContext) (holder antlr.ParserRuleContext, target nspl.ICastTypeContext) {
	for {
		switch at := tree.(type) {
		case *nspl.CastTermContext:
			return at, at.CastType()
		case *nspl.ComparisonExprContext:
			if target := at.Comparison().CastType(); target != nil {
				return at, target
			}
		case *nspl.PrimaryTermContext:
			return nil, nil
		}
		last, is := tree.GetChild(tree.GetChildCount() - 1).(antlr.ParserRuleContext)
		if !is {
			return nil, nil
		}
		tree = last
	}
}

// Compared returns the operands of a comparison in any of its forms, the tested value first; nil for any other expression.
func Compared(e model.Expression) []model.Expression {
	switch e := e.(type) {
	case *model.Binary:
		if e.Operator >= model.BinaryOperatorEqual && e.Operator <= model.BinaryOperatorGreaterOrEqual ||
			e.Operator == model.BinaryOperatorDistinct || e.Operator == model.BinaryOperatorNotDistinct {
			return []model.Expression{e.Left, e.Right}
		}
	case *model.In:
		return append([]model.Expression{e.Operand}, e.Items...)
	case *model.Between:
		return []model.Expression{e.Operand, e.Low, e.High}
	case *model.Call:
		if e.Function == "like" || e.Function == "ilike" || e.Function == "is_null" {
			return e.Arguments
		}
	}
	return nil
}
