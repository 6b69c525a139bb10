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

// statements writes each row as one entry of a command: a document of an insert, or with ON CONFLICT an upsert.
type statements struct {
	values
	plan   *revision.MongoDBSink
	fields []revision.Field
	// keys tells for each field whether ON CONFLICT names it.
	keys []bool
	// identifies tells that the sink makes the _id of each document.
	identifies bool
}

func newStatements(plan *revision.MongoDBSink, fields []revision.Field) *statements {
	s := &statements{plan: plan, fields: fields, identifies: plan.Conflict == nil}
	for _, field := range fields {
		s.keys = append(s.keys, plan.Conflict != nil && slices.Contains(plan.Conflict.Columns, field.Name))
		s.identifies = s.identifies && field.Name != "_id"
	}
	return s
}

// names returns the command and its list of entries.
func (s *statements) names() (command, list string) {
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
		to, err = s.upsert(to, message.Row)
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

func (s *statements) upsert(to []byte, row *connector.Row) (_ []byte, err error) {
	filter, to := bsoncore.AppendDocumentElementStart(to, "q")
	for i := range s.fields {
		if s.keys[i] {
			if to, err = s.match(to, row, i); err != nil {
				return to, s.refused(i, err)
			}
		}
	}
	operator := "$setOnInsert"
	if s.plan.Conflict.Update {
		operator = "$set"
	}
	update, to := bsoncore.AppendDocumentElementStart(end(to, filter), "u")
	assigned, to := bsoncore.AppendDocumentElementStart(to, operator)
	to, err = s.assign(to, row, !s.plan.Conflict.Update) // a new document gets its keys from the filter, but an operator must not be empty
	return bsoncore.AppendBooleanElement(end(end(to, assigned), update), "upsert", true), err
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
