package mongodb

import (
	"errors"
	"slices"

	"go.mongodb.org/mongo-driver/v2/x/bsonx/bsoncore"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/table"
)

// largestDocument is the limit of the server. A command may have 16 KiB more.
const largestDocument = 16 << 20

var (
	errNullKey = errors.New("a key of ON CONFLICT is null, which would match every document without that field")
	noArray    = bsoncore.NewDocumentBuilder().AppendString("$type", "array").Build()
)

// statements writes each row as one entry of a command: a document of an insert, or with ON CONFLICT an upsert or a deletion.
type statements struct {
	values
	plan   *revision.MongoDBSink
	fields []revision.Field
	// keys tells for each field whether ON CONFLICT names it.
	keys []bool
	// updates tells of DO UPDATE with a field outside of the key.
	updates bool
	// identifies tells that the sink makes the _id of each document.
	identifies bool
	// newer is the field of IF NEWER, and stored the expression of its value in a document; empty without that clause.
	newer  int
	stored string
}

func newStatements(plan *revision.MongoDBSink, fields []revision.Field) *statements {
	s := &statements{plan: plan, fields: table.Stored(plan.Conflict, fields), identifies: plan.Conflict == nil}
	for i, field := range s.fields {
		if plan.Conflict != nil && plan.Conflict.Newer == field.Name {
			s.newer, s.stored = i, "$"+field.Name
		}
		s.keys = append(s.keys, plan.Conflict != nil && slices.Contains(plan.Conflict.Columns, field.Name))
		s.identifies = s.identifies && field.Name != "_id"
	}
	s.updates = plan.Conflict != nil && plan.Conflict.Update && slices.Contains(s.keys, false)
	return s
}

func (s *statements) deletes(message *connector.Message) bool {
	return table.Deletes(s.plan.Conflict, message.Row.Columns, message.Row.Index)
}

// names returns the command for a row and its list of entries.
func (s *statements) names(message *connector.Message) (command, list string) {
	if s.deletes(message) {
		return "delete", "deletes"
	}
	if s.plan.Conflict == nil {
		return "insert", "documents"
	}
	return "update", "updates"
}

// append adds the entry of a row. An error is the outcome of that row.
func (s *statements) append(to []byte, message *connector.Message) (_ []byte, err error) {
	start, to := bsoncore.ReserveLength(to)
	if s.identifies {
		to = bsoncore.AppendObjectIDElement(to, "_id", message.Identify())
	}
	if s.plan.Conflict == nil {
		to, err = s.assign(to, message.Row, true)
	} else {
		to, err = s.change(to, message.Row, s.deletes(message))
	}
	if err == nil && len(to)-int(start) >= largestDocument {
		err = table.TooLarge()
	}
	return end(to, start), err
}

// assign appends the fields of a row, with or without the keys.
func (s *statements) assign(to []byte, row *connector.Row, keys bool) (_ []byte, err error) {
	for i := range s.fields {
		if field := &s.fields[i]; keys || !s.keys[i] {
			if to, err = s.element(to, field.Name, row.Columns[i], int(row.Index), field.Document); err != nil {
				return to, s.refused(i, err)
			}
		}
	}
	return to, nil
}

// change appends the filter on the keys, and what becomes of the documents that it finds.
func (s *statements) change(to []byte, row *connector.Row, deletes bool) (_ []byte, err error) {
	filter, to := bsoncore.AppendDocumentElementStart(to, "q")
	for i := range s.fields {
		if s.keys[i] {
			if to, err = s.match(to, row, i); err != nil {
				return to, s.refused(i, err)
			}
		}
	}
	switch {
	case deletes:
		if s.stored != "" {
			to, err = s.notNewer(to, "$expr", row)
		}
		return bsoncore.AppendInt32Element(end(to, filter), "limit", 0), err
	case s.stored != "":
		to, err = s.replaceOlder(end(to, filter), row)
	default:
		to, err = s.set(end(to, filter), row)
	}
	return bsoncore.AppendBooleanElement(to, "upsert", true), err
}

// withoutEffect returns an entry that has the filter of an upsert or a deletion, and changes no document. The entry itself
// would undo what another writer has done since.
func withoutEffect(entry bsoncore.Document, deletes bool) bsoncore.Document {
	document, filter := bsoncore.NewDocumentBuilder, entry.Lookup("q").Document()
	if deletes {
		never := bsoncore.NewArrayBuilder().AppendDocument(filter).AppendDocument(document().AppendBoolean("$expr", false).Build()).Build()
		return document().AppendDocument("q", document().AppendArray("$and", never).Build()).AppendInt32("limit", 0).Build()
	}
	update := document().AppendDocument("$setOnInsert", document().AppendNull("unused").Build()).Build() // without upsert nothing is inserted
	return document().AppendDocument("q", filter).AppendDocument("u", update).Build()
}

func (s *statements) set(to []byte, row *connector.Row) (_ []byte, err error) {
	operator := "$setOnInsert"
	if s.updates {
		operator = "$set"
	}
	update, to := bsoncore.AppendDocumentElementStart(to, "u")
	assigned, to := bsoncore.AppendDocumentElementStart(to, operator)
	to, err = s.assign(to, row, !s.updates) // a new document gets its keys from the filter, but an operator must not be empty
	return end(end(to, assigned), update), err
}

// replaceOlder appends a pipeline that sets the fields unless the document is newer. In the filter that condition would
// make the upsert insert a second document.
func (s *statements) replaceOlder(to []byte, row *connector.Row) (_ []byte, err error) {
	pipeline, to := bsoncore.AppendArrayElementStart(to, "u")
	stage, to := bsoncore.AppendDocumentElementStart(to, "0")
	replacement, to := bsoncore.AppendDocumentElementStart(to, "$replaceWith")
	choice, to := bsoncore.AppendDocumentElementStart(to, "$cond")
	if to, err = s.notNewer(to, "if", row); err != nil {
		return to, err
	}
	then, to := bsoncore.AppendDocumentElementStart(bsoncore.AppendStringElement(to, "else", "$$ROOT"), "then")
	merged, to := bsoncore.AppendArrayElementStart(to, "$mergeObjects")
	second, to := bsoncore.AppendDocumentElementStart(bsoncore.AppendStringElement(to, "0", "$$ROOT"), "1")
	literal, to := bsoncore.AppendDocumentElementStart(to, "$literal")
	to, err = s.assign(to, row, false)
	for _, start := range [...]int32{literal, second, merged, then, choice, replacement, stage, pipeline} {
		to = end(to, start)
	}
	return to, err
}

// notNewer appends the condition that a document is not newer than a row. Null and a missing field are below every value.
func (s *statements) notNewer(to []byte, name string, row *connector.Row) (_ []byte, err error) {
	condition, to := bsoncore.AppendDocumentElementStart(to, name)
	operands, to := bsoncore.AppendArrayElementStart(to, "$lte")
	second, to := bsoncore.AppendDocumentElementStart(bsoncore.AppendStringElement(to, "0", s.stored), "1")
	if to, err = s.element(to, "$literal", row.Columns[s.newer], int(row.Index), s.fields[s.newer].Document); err != nil {
		return to, s.refused(s.newer, err)
	}
	return end(end(end(to, second), operands), condition), nil
}

// match appends the condition on one key. Under $eq a value is never read as an operator.
func (s *statements) match(to []byte, row *connector.Row, i int) ([]byte, error) {
	condition, to := bsoncore.AppendDocumentElementStart(to, s.fields[i].Name)
	at := len(to)
	to, err := s.element(to, "$eq", row.Columns[i], int(row.Index), s.fields[i].Document)
	switch kind := bsoncore.Type(to[at]); {
	case kind == bsoncore.TypeNull:
		err = errNullKey
	case kind != bsoncore.TypeArray && s.fields[i].Name != "_id": // it would also match an array that holds it
		to = bsoncore.AppendDocumentElement(to, "$not", noArray)
	}
	return end(to, condition), err
}

func (s *statements) refused(field int, reason error) error {
	return table.Refused(s.plan.Collection, reason.Error()+" (field '"+s.fields[field].Name+"')")
}
