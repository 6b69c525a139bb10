package postgres

import (
	"slices"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/text/jsonpath"
)

// fields is what a codec expects of records. The zero value is a codec of which nothing is known.
type fields struct {
	list []revision.WireField // a path has the name of the column that it begins at
	// only tells that the codec reads no other column, and strict that it refuses them.
	only, strict bool
}

func fieldsOf(codec *revision.Codec) (f fields) {
	if codec == nil {
		return f
	}
	wire, is := codec.Wire.(*revision.FieldWire)
	if !is {
		return f
	}
	f.only, f.strict = true, wire.Strict
	for _, field := range wire.Fields {
		whole := field.Rest || field.Type == revision.WireTypeNull
		if field.Nested {
			path, _ := jsonpath.Parse(field.Name) // the codec has checked it
			if whole = len(path) == 0; !whole {
				field.Name = path[0].Name
			}
		}
		if whole {
			f.only, f.strict = false, false
		} else {
			f.list = append(f.list, field)
		}
	}
	return f
}

func (f fields) names(column string) bool {
	return slices.ContainsFunc(f.list, func(field revision.WireField) bool { return field.Name == column })
}

func (f fields) requires(column string) bool {
	return slices.ContainsFunc(f.list, func(field revision.WireField) bool { return field.Name == column && !field.Optional })
}

// fit fails if the codec would refuse every row, or every delete, of a table. Otherwise it notes what the codec ignores.
func (f fields) fit(t *relation) error {
	for _, field := range f.list {
		at, reason := slices.IndexFunc(t.shape, func(m member) bool { return m.name == field.Name }), ""
		switch {
		case at < 0 && field.Optional:
		case at < 0:
			reason = "has no published column '" + field.Name + "'; make the field OPTIONAL, or remove it"
		case !carries(t.shape[at].kind, field):
			reason = "has " + t.shape[at].kind.String() + " in column '" + field.Name + "', which its field cannot take; change the type of the field"
		case !field.Optional && t.deletes && t.anonymous[at] && slices.Contains(t.anonymous, false):
			reason = "leaves column '" + field.Name + "' out of its deletes; make the field OPTIONAL, or give the table REPLICA IDENTITY FULL, and each of its partitions too; earlier deletes then need REWIND INGESTOR"
		}
		if reason != "" {
			return &failure.UnfitTable{Table: t.name, Reason: reason}
		}
	}
	unread := make([]bool, len(t.shape))
	for i, m := range t.shape {
		if unread[i] = f.only && !f.names(m.name); unread[i] && f.strict {
			return &failure.UnfitTable{Table: t.name, Reason: "has the column '" + m.name + "', which the STRICT codec does not know; add a field for it"}
		}
	}
	t.unread = unread
	return nil
}

// carries reports whether a field can take any value of a kind. What a document holds is not known.
func carries(k kind, field revision.WireField) bool {
	switch {
	case field.Type == revision.WireTypeObject && !field.Nested, k == kind{form: formDocument}:
		return true
	case k.delimiter != 0:
		return field.Nested || field.Type == revision.WireTypeArray
	case field.Nested:
		return false
	case k.form == formNumber:
		return field.Type == revision.WireTypeNumber || field.Type == revision.WireTypeInteger
	case k.form == formBoolean:
		return field.Type == revision.WireTypeBoolean
	}
	return field.Type == revision.WireTypeString && (k.form != formDate || !field.RFC3339)
}

func (k kind) String() string {
	if k.delimiter != 0 {
		return "arrays"
	}
	return [...]string{formText: "strings", formDate: "dates", formInstant: "timestamps", formNumber: "numbers", formBoolean: "booleans", formDocument: "JSON"}[k.form]
}
