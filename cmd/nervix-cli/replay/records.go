package replay

import (
	"errors"
	"io"
	"iter"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/controlplane/planner"
	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/codec/json"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
)

// Records reads a file as a replay would feed it to a client ingestor with the given columns. A batch without rows tells
// that the input has nothing more for now. refused gets the records that cannot be read; an error ends the sequence.
func Records(in *datafile.Input, columns *arrow.Schema, refused func(error)) iter.Seq2[arrow.RecordBatch, error] {
	return func(yield func(arrow.RecordBatch, error) bool) {
		entry := &Entry{Schema: schemaOf(columns)}
		entry.Codec = &revision.Codec{Wire: planner.AsJSON(entry.Schema)}
		decoder, err := json.NewDecoder(entry.Codec, entry.Schema)
		if err != nil {
			yield(nil, err)
			return
		}
		cut, converted, err := (&Plan{graph: &Graph{}}).Cut(entry, in, DefaultSample)
		refuse := func(err error) {
			if converted {
				err = ofTable(err, in.Format)
			}
			refused(err)
		}
		for schema := columnar.ArrowSchema(entry.Schema); err == nil; {
			var piece datafile.Piece
			if piece, err = cut(); err != nil {
				break
			}
			for _, refusal := range piece.Refused {
				refuse(refusal)
			}
			if piece.Lines != nil {
				start := connector.Start{Lines: piece.Piece.LinesBefore}
				decoder.AppendLines(piece.Lines, func(_ int, err error) { refuse(start.Locate(err)) })
			}
			for i, payload := range piece.Records {
				if err := decoder.Append(payload); err != nil {
					refuse(piece.Piece.Starts[i].Locate(err))
				}
			}
			decoded, rows := decoder.Finish()
			if rows > 0 && !yield(array.NewRecordBatch(schema, decoded, int64(rows)), nil) {
				return
			}
			if piece.Idle && !yield(array.NewRecordBatch(schema, nil, 0), nil) {
				return
			}
		}
		if !errors.Is(err, io.EOF) {
			yield(nil, err)
		}
	}
}

func schemaOf(columns *arrow.Schema) *revision.Schema {
	schema := &revision.Schema{}
	for _, field := range columns.Fields() {
		schema.Fields = append(schema.Fields, revision.Field{
			Name: field.Name, Type: typeOf(field.Type), Nullable: field.Nullable, Document: field.Metadata.Equal(columnar.DocumentMark),
		})
	}
	return schema
}

// typeOf undoes columnar.ArrowType.
func typeOf(column arrow.DataType) (t datatype.Type) {
	switch list := column.(type) {
	case *arrow.ListType:
		return datatype.Type{Kind: datatype.KindVec, Element: new(typeOf(list.Elem()))}
	case *arrow.FixedSizeListType:
		return datatype.Type{Kind: datatype.KindArray, Element: new(typeOf(list.Elem())), Length: uint32(list.Len())}
	}
	for t.Kind < datatype.KindDatetime && columnar.ArrowType(t).ID() != column.ID() {
		t.Kind++
	}
	return t
}
