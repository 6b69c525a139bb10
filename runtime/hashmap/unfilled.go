package hashmap

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/connector"
	"nervix/runtime/text/csv"
)

// searchedRecords bounds the records of JSON whose keys are looked at.
const searchedRecords = 100

// Unfilled tells of the optional fields that no record of a file has, as happens to a misspelt one.
type Unfilled struct {
	Fields []string
	// Unread are the columns or keys of the file that no field reads, as far as its format has any.
	Unread []string
}

// Unfilled returns what the file of the table lacks.
func (t *Table) Unfilled() Unfilled { return t.unfilled }

// unfilled compares the decoded columns with the file. A field that the file names counts as filled, even with nulls alone.
func unfilled(plan *revision.Codec, schema *revision.Schema, columns []arrow.Array, decoder codec.Decoder, file []byte) (found Unfilled) {
	empty := func(column arrow.Array) bool { return column.Len() > 0 && column.NullN() == column.Len() }
	if !slices.ContainsFunc(columns, empty) {
		return found
	}
	var names []string
	place := func(int) int { return -1 }
	if table, is := decoder.(interface{ Header() []string }); is {
		names = table.Header()
		place = func(field int) int { return csv.Find(names, schema.Fields[field].Name) }
	} else if wire, is := plan.Wire.(*revision.FieldWire); is && wire.Format == revision.FieldFormatJson {
		names = keysOf(file)
		place = func(field int) int { return slices.Index(names, wire.Fields[field].Name) }
	}
	read := make([]bool, len(names))
	for i, column := range columns {
		if at := place(i); at >= 0 {
			read[at] = true
		} else if empty(column) {
			found.Fields = append(found.Fields, schema.Fields[i].Name)
		}
	}
	for at, name := range names {
		if !read[at] && found.Fields != nil {
			found.Unread = append(found.Unread, name)
		}
	}
	return found
}

// keysOf returns the keys of the first records of JSON.
func keysOf(file []byte) []string {
	members, split := map[string]json.RawMessage{}, connector.Splitter{Elements: true}
	for range searchedRecords {
		if record, _ := split.Next(file, true); record == nil || json.Unmarshal(record, &members) != nil {
			break
		}
	}
	return slices.Sorted(maps.Keys(members))
}
