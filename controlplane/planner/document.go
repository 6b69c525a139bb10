package planner

import (
	"nervix/controlplane/registry/typing"
	"nervix/generated/datatype"
	"nervix/generated/function"
	"nervix/generated/revision"
)

// erased returns a copy of a type as revisions have it: a JSON is a STRING there.
func erased(t datatype.Type) datatype.Type {
	if t.Element != nil {
		t.Element = new(erased(*t.Element))
	} else if typing.IsDocument(t) {
		t.Kind = datatype.KindString
	}
	return t
}

// Declared returns the type that a field of a revision has in NSPL.
func Declared(field *revision.Field) datatype.Type {
	declared := field.Type.Clone()
	inner := declared
	for inner.Element != nil {
		inner = inner.Element
	}
	if field.Document {
		inner.Kind = datatype.KindJson
	}
	return *declared
}

// aboutDocuments reports whether a function is computed by a DocumentStep.
func aboutDocuments(called *function.Function) bool {
	return called.Group == function.ByID(function.ParseJSON).Group
}

func (r *region) documentCall(e *typing.Call) revision.Step {
	step := &revision.DocumentStep{Function: uint32(e.Function.ID), Gives: typing.HoldsDocuments(e.Facts().Type)}
	for i, argument := range e.Arguments {
		if step.Arguments = append(step.Arguments, r.lower(argument)); typing.HoldsDocuments(argument.Facts().Type) {
			step.Documents = append(step.Documents, uint32(i))
		}
	}
	return step
}

// load lowers the read of a column. To a guest a document is any text, so what it gives is parsed.
func (r *region) load(e *typing.Column) revision.Step {
	load, known := &revision.Load{Source: e.Source, Column: e.Index}, e.Facts()
	if e.Source != revision.ColumnSourceGenerated || !typing.IsDocument(known.Type) {
		return load
	}
	return &revision.DocumentStep{Function: uint32(function.ParseJSON), Arguments: []uint32{r.assign(known.Type, known.Nullable, load)}, Gives: true}
}
