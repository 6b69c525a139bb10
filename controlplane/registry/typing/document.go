package typing

import (
	"strconv"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
	"nervix/runtime/text/jsonpath"
)

// IsDocument reports whether the type is JSON.
func IsDocument(t datatype.Type) bool { return t.Kind == datatype.KindJson }

// HoldsDocuments reports whether the type is JSON, or a collection of it at any depth.
func HoldsDocuments(t datatype.Type) bool {
	for t.Element != nil {
		t = *t.Element
	}
	return IsDocument(t)
}

// HasEquality reports whether values of the type can be compared, cast and be keys. Equal documents can differ in the
// order of their members.
func HasEquality(t datatype.Type) bool { return !IsCollection(t) && !IsDocument(t) }

// documentAdvice tells how a value gets into or out of JSON; empty unless just one of the types is JSON.
func documentAdvice(expected, found datatype.Type) string {
	switch {
	case IsDocument(expected) == IsDocument(found):
		return ""
	case IsDocument(found):
		return "JSON_VALUE(doc, '$' AS " + TypeText(expected) + ") reads a value, and json_text(doc) gives the text"
	}
	return "to_json(x) makes a document of a value, and parse_json(text) of its JSON text"
}

// Path reads the path of a value of a type. Only a VEC holds the values of [*].
func Path(text string, of datatype.Type) (jsonpath.Path, *failure.InvalidJSONPath) {
	path, fault := jsonpath.Parse(text)
	if fault == nil && path.Every() >= 0 && of.Kind != datatype.KindVec {
		return nil, &failure.InvalidJSONPath{Path: text, Reason: "[*] gives a VEC, and no " + TypeText(of)}
	}
	return path, fault
}

// VisitJSONValue types the read as a call whose second argument is the path.
func (v *visitor) VisitJSONValue(e *model.JSONValue) Expression {
	called := function.ByID(function.JSONValue)
	if e.Try {
		called = function.ByID(function.TryJSONValue)
	}
	document := v.check(v.path+".document", e.Document)
	if _, fault := Path(e.Path, e.Type); fault != nil {
		v.report.Add(v.path+".path", fault)
		return nil
	}
	if document == nil {
		return nil
	}
	if kind := document.Facts().Type; !IsDocument(kind) && kind.Kind != datatype.KindString {
		v.report.Add(v.path+".document", &failure.TypeMismatch{Expected: "JSON or STRING", Found: TypeText(kind)})
		return nil
	}
	arguments := []Expression{document, &Constant{facts: constant(datatype.KindString), Text: e.Path}}
	return &Call{facts: facts{combine(called, e.Type, arguments)}, Function: called, Arguments: arguments}
}

// documentArguments checks what the signatures of the functions about JSON cannot say.
func (v *visitor) documentArguments(called *function.Function, arguments []Expression) bool {
	before := v.report.Count()
	refuse := func(i int, requirement string) {
		v.report.Add(indexed(v.path, "arguments", i), &failure.ConstantArgument{Function: called.Name, Position: strconv.Itoa(i + 1), Requirement: requirement})
	}
	text := func(i int) (string, bool) {
		literal, is := arguments[i].(*Constant)
		if !is || literal.Facts().Type.Kind != datatype.KindString {
			refuse(i, "a constant text")
			return "", false
		}
		return literal.Text, true
	}
	switch called.ID {
	case function.JSONValue, function.TryJSONValue:
		refuse(1, "a constant path with the type of its value, such as '$.id' AS I64")
	case function.JSONExists:
		if path, is := text(1); is {
			if _, fault := Path(path, Scalar(datatype.KindBool)); fault != nil {
				v.report.Add(indexed(v.path, "arguments", 1), fault)
			}
		}
	case function.JSONObject:
		seen := map[string]bool{}
		for i := 0; i < len(arguments); i += 2 {
			switch name, is := text(i); {
			case !is:
			case i+1 == len(arguments):
				refuse(i, "followed by the value of its member")
			case seen[name]:
				v.report.Add(indexed(v.path, "arguments", i), &failure.DuplicateItem{Item: "member", Name: name})
			default:
				seen[name] = true
			}
		}
	default:
	}
	return v.report.Count() == before
}
