package datafile

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"io"
	"slices"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/compress"
	"github.com/apache/arrow-go/v18/parquet/file"
	"github.com/apache/arrow-go/v18/parquet/metadata"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"
	"github.com/apache/arrow-go/v18/parquet/schema"
	"github.com/klauspost/compress/s2"

	"nervix/runtime/columnar"
	"nervix/runtime/columnar/arrowipc"
)

func init() {
	if snappy, err := compress.GetCodec(compress.Codecs.Snappy); err == nil {
		compress.RegisterCodec(compress.Codecs.Snappy, quickSnappy{snappy})
	}
}

// quickSnappy compresses as hard as other writers do, where the Arrow module takes longer. It also reads the page of only
// nulls, for which some writers leave no bytes.
type quickSnappy struct{ compress.Codec }

func (quickSnappy) Encode(to, from []byte) []byte             { return s2.EncodeSnappy(to, from) }
func (quickSnappy) EncodeLevel(to, from []byte, _ int) []byte { return s2.EncodeSnappy(to, from) }

func (q quickSnappy) DecodeWithError(to, from []byte) ([]byte, error) {
	if len(from) == 0 {
		return to[:0], nil
	}
	return compress.Decode(q.Codec, to, from)
}

// parquetColumns reads the columns of a file side by side.
type parquetColumns struct {
	in *Input
	// readers has nil for those that nobody wants.
	readers []*pqarrow.ColumnReader
}

// only leaves out the columns of no member, unless no other would count the rows. p may be nil.
func (p *parquetColumns) only(members []member) {
	if p == nil || len(members) == 0 {
		return
	}
	wanted := make([]*pqarrow.ColumnReader, len(p.readers))
	for _, m := range members {
		wanted[m.column] = p.readers[m.column]
	}
	p.readers = wanted
}

func (p *parquetColumns) next() (arrowBatch, error) {
	batch, failures := arrowBatch{columns: make([]arrow.Array, len(p.readers))}, make([]error, len(p.readers))
	sideBySide(p.in.threads, len(p.readers), func(i int) {
		if p.readers[i] == nil {
			return
		}
		failures[i] = p.in.guarded(func() error {
			chunks, err := p.readers[i].NextBatch(pieceRecords)
			if err != nil || chunks.Len() == 0 {
				return cmp.Or(err, io.EOF)
			}
			batch.columns[i], err = columnar.Concat(chunks.Chunks())
			return err
		})
	})
	for i, column := range batch.columns {
		switch {
		case failures[i] != nil:
			return arrowBatch{}, failures[i]
		case column == nil:
		case batch.rows > 0 && batch.rows != column.Len():
			return arrowBatch{}, unusable(p.in.Name, "it is damaged: its columns differ in length")
		default:
			batch.rows = column.Len()
		}
	}
	return batch, nil
}

// indexes returns the numbers below a count.
func indexes(count int) []int {
	list := make([]int, count)
	for i := range list {
		list[i] = i
	}
	return list
}

func (in *Input) openParquet(from positioned) error {
	properties := parquet.NewReaderProperties(allocator)
	properties.BufferedStreamEnabled = true // or each column of a row group is read as a whole
	opened, err := file.NewParquetReader(from, file.WithReadProps(properties), file.WithMetadata(mendedFooter(from.File)))
	if err != nil {
		return err
	}
	if err := in.refuseJoined(from.File, endOfColumns(opened.MetaData()), parquetSeam); err != nil {
		return err
	}
	if err := checkArrowSchema(opened.MetaData()); err != nil {
		return err
	}
	int96, err := int96AsBytes(opened.MetaData())
	if err != nil {
		return err
	}
	reader, err := pqarrow.NewFileReader(opened, pqarrow.ArrowReadProperties{PreAllocBinaryData: true}, allocator)
	if err != nil {
		return err
	}
	declared, err := durationsAsIntegers(reader, opened.MetaData())
	if err != nil {
		return err
	}
	for i := range reader.Manifest.Fields {
		if t := withTexts(&reader.Manifest.Fields[i], opened.MetaData().Schema); t != nil {
			declared[i] = t
		}
	}
	var opaque []*schema.Column
	for _, column := range opened.MetaData().Schema.Columns() {
		switch column.LogicalType().(type) {
		case schema.IntervalLogicalType, schema.BSONLogicalType:
			opaque = append(opaque, column)
		}
	}
	readers, fields, err := reader.GetFieldReaders(context.Background(), indexes(opened.MetaData().Schema.NumColumns()), indexes(opened.NumRowGroups()))
	if err == nil && len(readers) == 0 {
		return unusable(in.Name, "it has no column")
	} else if err == nil {
		columns := &parquetColumns{in, readers}
		next := in.checked(columns.next, from.File, opened.MetaData())
		in.batches = &arrowTable{schema: fields, next: next, parquet: columns, int96: int96, declared: declared, opaque: opaque}
		if found := opened.MetaData().KeyValueMetadata().FindValue(pandasKey); found != nil {
			in.batches.pandas = *found
		}
	}
	return err
}

// checkArrowSchema checks the schema that writers with Arrow leave in a file.
func checkArrowSchema(meta *metadata.FileMetaData) error {
	text := meta.KeyValueMetadata().FindValue("ARROW:schema")
	if text == nil {
		return nil
	}
	stream, _ := base64.RawStdEncoding.DecodeString(strings.TrimRight(*text, "="))
	if !bytes.HasPrefix(stream, []byte(arrowStreamMagic)) {
		return nil // an old form, or one that the Arrow module refuses
	}
	return arrowipc.CheckStream(stream)
}

// durationsAsIntegers lets a reader go by the schema of Parquet alone if the one of Arrow in the file has a duration, which
// the Arrow module cannot read. It returns the types of those at the top.
func durationsAsIntegers(reader *pqarrow.FileReader, meta *metadata.FileMetaData) (_ map[int]arrow.DataType, err error) {
	durations := map[int]arrow.DataType{}
	for i, top := range reader.Manifest.Fields {
		if top.Field.Type.ID() == arrow.DURATION {
			durations[i] = top.Field.Type
		}
	}
	if slices.ContainsFunc(reader.Manifest.Fields, hasDuration) {
		reader.Manifest, err = pqarrow.NewSchemaManifest(meta.Schema, nil, &reader.Props)
	}
	return durations, err
}

func hasDuration(field pqarrow.SchemaField) bool {
	return field.Field.Type.ID() == arrow.DURATION || slices.ContainsFunc(field.Children, hasDuration)
}

// withTexts returns the type of a field with the JSON and the enums at any depth in it, which the Arrow module reads as
// binary; nil if it has none.
func withTexts(field *pqarrow.SchemaField, columns *schema.Schema) arrow.DataType {
	if id := field.Field.Type.ID(); id == arrow.BINARY || id == arrow.STRING {
		switch columns.Column(field.ColIndex).LogicalType().(type) {
		case schema.JSONLogicalType:
			return documentType
		case schema.EnumLogicalType:
			return arrow.BinaryTypes.String
		}
	}
	children, changed := make([]arrow.Field, len(field.Children)), false
	for i := range children {
		children[i] = *field.Children[i].Field
		if t := withTexts(&field.Children[i], columns); t != nil {
			children[i].Type, changed = t, true
		}
	}
	if !changed {
		return nil
	}
	switch t := field.Field.Type.(type) {
	case *arrow.StructType:
		return arrow.StructOf(children...)
	case *arrow.ListType, *arrow.MapType: // a map is read as the list of its entries
		return arrow.ListOfField(children[0])
	case *arrow.LargeListType:
		return arrow.LargeListOfField(children[0])
	case *arrow.FixedSizeListType:
		return arrow.FixedSizeListOfField(t.Len(), children[0])
	}
	return nil
}

// int96AsBytes declares the INT96 columns at the top as twelve bytes, which are encoded alike, and returns their indexes.
// The Arrow module would read them as nanoseconds, and refuse the whole file for one date such as 9999-12-31.
func int96AsBytes(meta *metadata.FileMetaData) (map[int]bool, error) {
	root, columns := meta.Schema.Root(), map[int]bool{}
	fields := make(schema.FieldList, root.NumFields())
	for i := range fields {
		fields[i] = root.Field(i)
		if leaf, is := fields[i].(*schema.PrimitiveNode); is && leaf.RepetitionType() != parquet.Repetitions.Repeated && leaf.PhysicalType() == parquet.Types.Int96 {
			fields[i], columns[i] = schema.NewFixedLenByteArrayNode(leaf.Name(), leaf.RepetitionType(), int32(parquet.Int96SizeBytes), leaf.FieldID()), true
		}
	}
	if len(columns) == 0 {
		return nil, nil
	}
	root, err := schema.NewGroupNode(root.Name(), root.RepetitionType(), fields, root.FieldID())
	if err == nil {
		meta.Schema = schema.NewSchema(root)
	}
	return columns, err
}
