package application

import (
	"errors"
	"slices"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec/json"
	"nervix/runtime/columnar"
	"nervix/runtime/columnar/arrowipc"
	"nervix/runtime/handle"
)

// check reads a submitted stream, and returns its rows as the engine keeps them, in the memory of the stream. Arrow libraries mark
// every field nullable, and differ in the names of list items and of UTC, so only the data is judged on those points.
func check(stream []byte, terms handle.Terms) (arrow.RecordBatch, error) {
	fields := terms.Schema.Fields
	differs := func(column int, given string) error {
		declared := "nothing"
		if column < len(fields) {
			declared = "'" + fields[column].Name + "' " + terms.Types[column] + " (" + columnar.ArrowType(fields[column].Type).String() + ")"
		}
		return &failure.FieldsDiffer{Position: column + 1, Declared: declared, Given: given}
	}
	record, err := arrowipc.Adopt(stream)
	if foreign, is := errors.AsType[*arrowipc.TypeError](err); is {
		return nil, differs(foreign.Column, foreign.Type)
	}
	if err != nil {
		return nil, &failure.MalformedPayload{Format: "Arrow", Reason: strings.TrimPrefix(err.Error(), arrowipc.ErrMalformed.Error()+": ")}
	}
	if rows := uint64(record.NumRows()); rows > terms.Rows {
		return nil, &failure.BatchTooLarge{Size: rows, Limit: terms.Rows, Unit: "rows"}
	}
	schema := columnar.ArrowSchema(terms.Schema)
	columns := make([]arrow.Array, record.NumCols())
	for i, given := range record.Schema().Fields() {
		if i >= len(fields) || given.Name != fields[i].Name || !sameType(given.Type, schema.Field(i).Type) {
			return nil, differs(i, "'"+given.Name+"' ("+given.Type.String()+")")
		}
		if !fields[i].Nullable && record.Column(i).NullN() > 0 {
			return nil, &failure.NullField{Name: given.Name}
		}
		data, err := conform(record.Column(i), schema.Field(i).Type, nil, &fields[i])
		if err != nil {
			return nil, err
		}
		columns[i] = array.MakeFromData(data)
	}
	if len(columns) < len(fields) {
		return nil, differs(len(columns), "nothing")
	}
	return array.NewRecordBatch(schema, columns, record.NumRows()), nil
}

func sameType(given, declared arrow.DataType) bool {
	if given.ID() != declared.ID() {
		return false
	}
	switch t := given.(type) {
	case *arrow.TimestampType:
		return t.TimeZone != "" // without a zone it is no instant; with any, it counts from the epoch in UTC
	case *arrow.ListType:
		return sameType(t.Elem(), declared.(*arrow.ListType).Elem())
	case *arrow.FixedSizeListType:
		other := declared.(*arrow.FixedSizeListType)
		return t.Len() == other.Len() && sameType(t.Elem(), other.Elem())
	}
	return true
}

// conform gives a column the declared type. For the elements of lists, used tells which belong to a row that is not
// null; the others may be anything. It is nil for a column of the schema.
func conform(column arrow.Array, declared arrow.DataType, used []bool, field *revision.Field) (arrow.ArrayData, error) {
	counts := func(i int) bool { return (used == nil || used[i]) && column.IsValid(i) }
	buffers, nulls := slices.Clone(column.Data().Buffers()), column.NullN()
	if used != nil && nulls > 0 {
		for i, is := range used {
			if is && column.IsNull(i) {
				return nil, &failure.FieldType{Name: field.Name, Expected: "elements that are not null"}
			}
		}
		buffers[0], nulls = nil, 0
	}
	var children []arrow.ArrayData
	if list, is := column.(array.ListLike); is {
		below := make([]bool, list.ListValues().Len())
		for row := range list.Len() {
			if counts(row) {
				for i, end := list.ValueOffsets(row); i < end; i++ {
					below[i] = true
				}
			}
		}
		elements, err := conform(list.ListValues(), declared.(arrow.ListLikeType).Elem(), below, field)
		if err != nil {
			return nil, err
		}
		children = []arrow.ArrayData{elements}
	} else if field.Document {
		compact, err := documents(column.(*array.String), counts)
		if err != nil {
			return nil, &failure.FieldType{Name: field.Name, Expected: "a JSON text"}
		}
		copy(buffers[1:], compact.Data().Buffers()[1:])
	}
	return array.NewData(declared, column.Len(), buffers, children, nulls, 0), nil
}

// documents returns JSON texts without their blanks, which is how the engine compares and embeds them.
func documents(texts *array.String, counts func(int) bool) (_ arrow.Array, err error) {
	var scanner json.Scanner
	var text []byte
	offsets, compact := make([]int32, texts.Len()+1), make([]byte, 0, len(texts.ValueBytes()))
	for i := range texts.Len() {
		if counts(i) {
			text = append(text[:0], texts.Value(i)...)
			if compact, err = scanner.AppendDocument(compact, text); err != nil {
				return nil, err
			}
		}
		offsets[i+1] = int32(len(compact))
	}
	return columnar.Strings(texts.Len(), nil, offsets, compact), nil
}
