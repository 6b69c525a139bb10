package file

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/compress"
	pqfile "github.com/apache/arrow-go/v18/parquet/file"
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
	if raw, err := compress.GetCodec(compress.Codecs.Lz4Raw); err == nil {
		compress.RegisterCodec(compress.Codecs.Lz4, oldLZ4{raw})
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

// cautiousRows are the most that a server asks the Arrow module for at once, if their values can have any size.
const cautiousRows = 128

// columnReader reads one column of Parquet, by itself as long as the pages are usual. It measures what it has decoded,
// because the sizes in a file count a repeated value only once.
type columnReader struct {
	flat    *flatColumn
	general *pqarrow.ColumnReader
	// ahead counts the rows that flat has given and general has not.
	ahead int64
	// stride bounds the rows of the next call to general; 0 for no bound.
	stride int64

	// rest has the rows that are in no batch yet, of about width bytes each. last tells that the column ends with them.
	rest  arrow.Array
	width int
	last  bool
}

// fill reads the next rows unless some are left, or returns io.EOF.
func (c *columnReader) fill(rows int64, room int) error {
	if c.rest != nil {
		return nil
	}
	column, size, err := c.next(rows, room)
	if err != nil || column.Len() == 0 {
		return cmp.Or(err, io.EOF)
	}
	c.rest, c.width = column, sizeOf(column.Data())/column.Len()
	c.last = int64(column.Len()) < rows && size < room
	return nil
}

// next stops short of the rows only at the end of the column, or when their size has reached the room.
func (c *columnReader) next(rows int64, room int) (column arrow.Array, size int, err error) {
	if c.flat != nil {
		column = c.flat.next(int(rows), room)
		if column != nil {
			c.ahead += int64(column.Len())
			return column, c.flat.expected, nil
		}
		c.flat = nil
	}
	var parts []arrow.Array
	for rows > 0 && size < room {
		asked := min(rows, cmp.Or(c.ahead, rows), cmp.Or(c.stride, rows))
		chunks, err := c.general.NextBatch(asked)
		if err != nil {
			return nil, 0, err
		}
		count, decoded := int64(chunks.Len()), 1
		if count == 0 {
			break
		}
		for _, chunk := range chunks.Chunks() {
			decoded += sizeOf(chunk.Data())
		}
		c.stride = min(8*c.stride, cautiousRows, 1+count*int64(room)/int64(decoded))
		if c.ahead > 0 {
			c.ahead -= count
			continue
		}
		parts = append(parts, chunks.Chunks()...)
		rows, size = rows-count, size+decoded
	}
	if parts == nil {
		return nil, 0, io.EOF
	}
	column, err = columnar.Concat(parts)
	return column, size, err
}

// nextColumns reads the wanted columns of Parquet side by side. They share some room, and the batch ends with the first
// column that has filled its share.
func (t *Table) nextColumns(s *Stream, rows int64, room int) (Batch, error) {
	wanted := slices.DeleteFunc(slices.Clone(t.readers), func(c *columnReader) bool { return c == nil })
	failures := make([]error, len(wanted))
	sideBySide(t.Threads, len(wanted), func(i int) {
		failures[i] = s.Guarded(Parquet, func() error { return wanted[i].fill(rows, max(columnBytes, room/len(wanted))) })
	})
	if err := cmp.Or(failures...); err != nil {
		return Batch{}, err
	}
	batch, longest := Batch{columns: make([]arrow.Array, len(t.readers)), widths: make([]int, len(t.readers)), Rows: int(rows)}, 0
	for _, c := range wanted {
		batch.Rows, longest = min(batch.Rows, c.rest.Len()), max(longest, c.rest.Len())
	}
	for i, c := range t.readers {
		switch {
		case c == nil:
			continue
		case c.last && c.rest.Len() < longest:
			return Batch{}, s.Unusable("it is damaged: its columns differ in length")
		case c.rest.Len() == batch.Rows:
			batch.columns[i], c.rest = c.rest, nil
		default:
			batch.columns[i], c.rest = columnar.Slice(c.rest, 0, batch.Rows), columnar.Slice(c.rest, batch.Rows, c.rest.Len())
		}
		batch.widths[i] = c.width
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

// sideBySide calls a function for each index below a count, on at most so many threads, and waits for all.
func sideBySide(threads, count int, do func(i int)) {
	var taken atomic.Int64
	work := func() {
		for i := int(taken.Add(1)); i <= count; i = int(taken.Add(1)) {
			do(i - 1)
		}
	}
	var others sync.WaitGroup
	for range min(threads, count) - 1 {
		others.Go(work)
	}
	work()
	others.Wait()
}

// A server shares its memory, and each of its reads may be a request to a store. It aims at batches of servedBytes, and
// at as much in the buffers of all columns. No buffer has more than servedBuffer.
const servedBytes, servedBuffer = 16 << 20, 256 << 20

func (s *Stream) openParquet(from Seekable, served bool) (*Table, error) {
	room, batchBytes := allocator, servedBuffer
	if served {
		room.most, batchBytes = servedBuffer, servedBytes
	}
	properties := parquet.NewReaderProperties(room)
	properties.BufferedStreamEnabled = true // or each column of a row group is read as a whole
	mended, err := mendedFooter(from)
	if err != nil {
		return nil, err
	}
	opened, err := pqfile.NewParquetReader(from, pqfile.WithReadProps(properties), pqfile.WithMetadata(mended))
	if err != nil {
		return nil, err
	}
	meta, t, step := opened.MetaData(), new(Table), int64(PieceRecords)
	if err := cmp.Or(s.refuseJoined(from, endOfColumns(meta), parquetSeam), checkArrowSchema(meta)); err != nil {
		return nil, err
	}
	for i := range meta.NumRowGroups() {
		group := meta.RowGroup(i)
		t.rows += group.NumRows()
		if served && group.NumRows() > 0 {
			step = min(step, max(1, servedBytes/max(1, group.TotalByteSize()/group.NumRows())))
		}
	}
	t.rows = max(t.rows, meta.GetNumRows())
	if served {
		properties.BufferSize = max(properties.BufferSize, int64(min(columnBytes, servedBytes/max(1, meta.Schema.NumColumns()))))
	}
	t.next = t.checked(s, func() (Batch, error) { return t.nextColumns(s, step, batchBytes) }, step, from, meta)
	err = t.describe(flatColumn{file: from, opened: opened, meta: meta, properties: properties, most: room.most})
	if err == nil && len(t.readers) == 0 {
		err = s.Unusable("it has no column")
	}
	if err != nil {
		return nil, err
	}
	for i, c := range t.readers {
		if _, fixed := t.Schema.Field(i).Type.(arrow.FixedWidthDataType); served && !fixed {
			c.stride = 1
		}
	}
	return t, nil
}

// describe finds the types of the columns of Parquet, and makes their readers. flat has what those of the file share.
func (t *Table) describe(flat flatColumn) (err error) {
	opened, meta := flat.opened, flat.meta
	t.Int96, err = int96AsBytes(meta)
	if err != nil {
		return err
	}
	reader, err := pqarrow.NewFileReader(opened, pqarrow.ArrowReadProperties{PreAllocBinaryData: true}, flat.properties.Allocator())
	if err != nil {
		return err
	}
	t.declared, err = durationsAsIntegers(reader, meta)
	if err != nil {
		return err
	}
	for i := range reader.Manifest.Fields {
		if declared := withTexts(&reader.Manifest.Fields[i], meta.Schema); declared != nil {
			t.declared[i] = declared
		}
	}
	for _, column := range meta.Schema.Columns() {
		switch column.LogicalType().(type) {
		case schema.IntervalLogicalType, schema.BSONLogicalType:
			t.Opaque = append(t.Opaque, column)
		}
	}
	if found := meta.KeyValueMetadata().FindValue(pandasKey); found != nil {
		t.Pandas = *found
	}
	general, shape, err := reader.GetFieldReaders(context.Background(), indexes(meta.Schema.NumColumns()), indexes(opened.NumRowGroups()))
	if err != nil {
		return err
	}
	t.Schema = shape
	if t.Pandas == "" {
		t.Pandas, _ = t.Schema.Metadata().GetValue(pandasKey)
	}
	for i := range general {
		t.readers = append(t.readers, &columnReader{general: general[i]})
		field := &reader.Manifest.Fields[i]
		if width, is := flatWidth(field, meta); is && len(general) == len(reader.Manifest.Fields) {
			own := flat
			own.index, own.to, own.width = field.ColIndex, field.Field.Type, width
			t.readers[i].flat = &own
		}
	}
	return nil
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
			return DocumentType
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
