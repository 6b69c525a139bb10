package contract

import (
	"slices"

	"nervix/controlplane/registry/typing"
	"nervix/generated/failure"
	"nervix/generated/model"
)

// unnest checks the lists of a junction and returns their columns. From here on the frame describes the rows of
// their elements, which is what the routes read.
func (r *resolver) unnest(lists []model.UnnestedList, f *frame) (columns []uint32) {
	if len(lists) == 0 {
		return nil
	}
	fields := slices.Clone(f.input.Fields)
	for i, list := range lists {
		path := at("", "unnest", i) + ".field"
		column, known := f.input.Find(list.Field)
		switch {
		case !known:
			r.report.Add(path, f.input.Unknown(list.Field))
		case slices.Contains(columns, column):
			r.report.Add(path, &failure.DuplicateField{Name: list.Field, Construct: "UNNEST"})
		case !typing.IsCollection(fields[column].Type):
			r.report.Add(path, &failure.TypeMismatch{Expected: "a VEC or ARRAY", Found: typing.TypeText(fields[column].Type)})
		default:
			columns = append(columns, column)
			fields[column].Type, fields[column].Nullable = *fields[column].Type.Element, false
			if list.As == "" {
				continue
			}
			if list.As != list.Field && slices.ContainsFunc(fields, func(other typing.Field) bool { return other.Name == list.As }) {
				r.report.Add(at("", "unnest", i)+".as", &failure.DuplicateField{Name: list.As, Construct: "the input after UNNEST"})
			}
			fields[column].Name = list.As
		}
	}
	f.input = typing.NewShape(f.input.Name+" after UNNEST", fields)
	if len(columns) > 1 {
		// A row whose lists differ in length fails before it has elements.
		fields = slices.Clone(fields)
		for _, column := range columns {
			fields[column].Nullable = true
		}
		f.failedInput = typing.NewShape(f.input.Name, fields)
	}
	return columns
}
