package grammar

import (
	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/nspl"
)

// The functions whose last argument is a path with a type.
const (
	jsonValue    = "json_value"
	tryJSONValue = "try_json_value"
)

// jsonValue builds a call that is written JSON_VALUE(doc, 'path' AS type); nil for any other. To the grammar, a path
// with a scalar type is a cast.
func (b primaries) jsonValue(function string, call nspl.ICallContext) model.Expression {
	if call.Arguments() == nil {
		return nil
	}
	arguments, nested := call.Arguments().AllExpr(), call.NestedType()
	if (function == jsonValue || function == tryJSONValue) && len(arguments) == 2 {
		built := &model.JSONValue{Try: function == tryJSONValue}
		var path antlr.ParserRuleContext = arguments[1]
		for inner, is := path, true; is; inner, is = path.GetChild(0).(antlr.ParserRuleContext) {
			if path = inner; path.GetChildCount() != 1 {
				break
			}
		}
		cast, scalar := path.(interface{ CastType() nspl.ICastTypeContext })
		if scalar {
			path = path.GetChild(0).(antlr.ParserRuleContext)
		}
		if text := path.GetStart(); scalar != (nested != nil) && text == path.GetStop() && text.GetTokenType() == nspl.NsplParserQUOTED {
			b.build.mark(join(b.path, "path"), path)
			built.Document, built.Path = b.build.expr(join(b.path, "document"), arguments[0], b.depth+1), b.build.unquoted(text)
			if scalar {
				b.build.mark(join(b.path, "type"), cast.CastType())
				built.Type.Kind = castTarget(b.build.source(cast.CastType()))
			} else {
				built.Type = b.build.nestedType(join(b.path, "type"), nested)
			}
			return built
		}
	}
	if nested != nil {
		b.build.fault(&failure.InvalidClause{
			Clause: "AS " + clip(b.build.words(nested)), Reason: "is no cast, and stands only in JSON_VALUE(doc, 'path' AS type)", Place: b.build.place(nested),
		})
	}
	return nil
}

func (b *builder) nestedType(path string, tree nspl.INestedTypeContext) datatype.Type {
	if b.mark(path, tree); tree.JSON() != nil {
		return datatype.Type{Kind: datatype.KindJson}
	}
	return b.collectionType(path, tree)
}

// VisitJSONValue renders JSON_VALUE or TRY_JSON_VALUE.
func (renderer) VisitJSONValue(e *model.JSONValue) string {
	return when(e.Try, "TRY_") + "JSON_VALUE(" + RenderExpr(e.Document) + ", " + quote(e.Path) + " AS " + RenderType(e.Type) + ")"
}
