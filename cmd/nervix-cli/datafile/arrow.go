package datafile

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/file"
	"github.com/apache/arrow-go/v18/parquet/metadata"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"
	"github.com/apache/arrow-go/v18/parquet/schema"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/text/csv"
)

// arrowTable is a file of Arrow or Parquet.
type arrowTable struct {
	schema *arrow.Schema
	// next returns the next batch, or io.EOF.
	next func() (arrow.RecordBatch, error)
	// int96 tells of the columns whose twelve bytes are instants.
	int96 map[int]bool
	// opaque are the values of Parquet that have a type, and are still read as bytes.
	opaque []*schema.Column
	// pandas is the entry pandasKey of a Parquet file. Arrow has it in the schema.
	pandas string
	// declared holds the types of the columns that the Arrow module reads as others with the same layout.
	declared map[int]arrow.DataType
}

// names returns a distinct one for each column.
func (t *arrowTable) names() []string { return distinct(t.header(), map[string]bool{}) }

// header returns the names as the file has them.
func (t *arrowTable) header() (names []string) {
	for _, field := range t.schema.Fields() {
		names = append(names, field.Name)
	}
	return names
}

func (t *arrowTable) typeAt(column int) arrow.DataType {
	if t.int96[column] {
		return arrow.FixedWidthTypes.Timestamp_ns
	}
	return cmp.Or(t.declared[column], t.schema.Field(column).Type)
}

// hasFloats reports whether the column of a name holds floats.
func (t *arrowTable) hasFloats(name string) bool {
	column := csv.Find(t.names(), name)
	return column >= 0 && arrow.IsFloating(t.typeAt(column).ID())
}

func (t *arrowTable) column(batch arrow.RecordBatch, column int) arrow.Array {
	if declared := t.declared[column]; declared != nil {
		return array.MakeFromData(retyped(batch.Column(column).Data(), declared))
	}
	return batch.Column(column)
}

// values returns the appender of a column of a batch. times has the zone of the dates and times that name none.
func (t *arrowTable) values(batch arrow.RecordBatch, column int, times *Times) appender {
	instants, is := batch.Column(column).(*array.FixedSizeBinary)
	if !is || !t.int96[column] {
		return nullable(t.column(batch, column), times)
	}
	return orNull(instants, func(to []byte, row int) []byte { return appendTime(to, int96Time(instants.Value(row))) })
}

// int96Time reads the nanoseconds of a day and its Julian number. Spark derives both from 64 bits of microseconds, which
// overflow for its last years; the same overflow gives them back.
func int96Time(value []byte) time.Time {
	const julianEpoch, microsecondsPerDay = 2440588, 86400_000_000
	nanoseconds, day := int64(binary.LittleEndian.Uint64(value)), int64(int32(binary.LittleEndian.Uint32(value[8:])))
	return time.UnixMicro((day-julianEpoch)*microsecondsPerDay + nanoseconds/1000).Add(time.Duration(nanoseconds % 1000))
}

// peek returns the batches that hold the first rows. They are still read afterwards.
func (t *arrowTable) peek(rows int) (batches []arrow.RecordBatch, err error) {
	next := t.next
	for rows > 0 && err == nil {
		var batch arrow.RecordBatch
		if batch, err = next(); batch == nil && err == nil {
			err = io.EOF
		} else if err == nil {
			batch.Retain() // a reader releases it with the next one
			batches, rows = append(batches, batch), rows-int(batch.NumRows())
		}
	}
	waiting, end := slices.Clone(batches), err
	t.next = func() (arrow.RecordBatch, error) {
		switch {
		case len(waiting) > 0:
			batch := waiting[0]
			waiting[0], waiting = nil, waiting[1:]
			return batch, nil
		case end != nil:
			return nil, end
		}
		return next()
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return batches, err
}

// guarded runs the readers of the Arrow module, which trust their input and panic when it is damaged.
func (in *Input) guarded(read func() error) (err error) {
	defer func() {
		if recover() != nil {
			err = unusable(in.Name, fmt.Sprintf("it is damaged, or uses a part of %s that cannot be read here", in.Format))
		}
	}()
	if err = read(); err != nil && err != io.EOF {
		return in.failed(err)
	}
	return err
}

// bounded refuses the sizes that a damaged file names before the memory is asked for.
type bounded struct{ memory.Allocator }

func (b bounded) Allocate(size int) []byte { return b.Allocator.Allocate(withinBound(size)) }
func (b bounded) Reallocate(size int, old []byte) []byte {
	return b.Allocator.Reallocate(withinBound(size), old)
}

func withinBound(size int) int {
	if size > math.MaxInt32 {
		panic("a buffer is too large") // see guarded
	}
	return size
}

var allocator = bounded{memory.DefaultAllocator}

func (in *Input) openArrow() error {
	if in.batches != nil {
		return nil
	}
	if binaryFormat(in.text) != in.Format && !bytes.HasPrefix(in.text, []byte("PAR1")) {
		return unusable(in.Name, fmt.Sprintf("it does not begin like a file of %s", in.Format))
	}
	return in.guarded(func() error {
		if in.Format == Arrow && bytes.HasPrefix(in.text, []byte(arrowStreamMagic)) {
			stream, err := ipc.NewReader(in.rest(), ipc.WithAllocator(allocator))
			if err == nil {
				in.batches = &arrowTable{schema: stream.Schema(), next: stream.Read}
			}
			return err
		}
		seekable, err := in.seekable()
		if err != nil {
			return err
		}
		if in.Format == Parquet {
			return in.openParquet(seekable)
		}
		if err := in.refuseJoined(seekable.File, 0, arrowSeam); err != nil {
			return err
		}
		reader, err := ipc.NewFileReader(seekable, ipc.WithAllocator(allocator))
		if err == nil {
			in.batches = &arrowTable{schema: reader.Schema(), next: reader.Read}
		}
		return err
	})
}

func (in *Input) openParquet(from positioned) error {
	properties := parquet.NewReaderProperties(allocator)
	properties.BufferedStreamEnabled = true // or each column of a row group is read as a whole
	opened, err := file.NewParquetReader(from, file.WithReadProps(properties))
	if err != nil {
		return err
	}
	if err := in.refuseJoined(from.File, endOfColumns(opened.MetaData()), parquetSeam); err != nil {
		return err
	}
	int96, err := int96AsBytes(opened.MetaData())
	if err != nil {
		return err
	}
	reader, err := pqarrow.NewFileReader(opened, pqarrow.ArrowReadProperties{BatchSize: pieceRecords}, allocator)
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
	batches, err := reader.GetRecordReader(context.Background(), nil, nil)
	if err == nil {
		next := in.checked(batches.Read, from.File, opened.MetaData())
		in.batches = &arrowTable{schema: batches.Schema(), next: next, int96: int96, declared: declared, opaque: opaque}
		if found := opened.MetaData().KeyValueMetadata().FindValue(pandasKey); found != nil {
			in.batches.pandas = *found
		}
	}
	return err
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

// retyped returns values as those of another type with the same layout.
func retyped(values arrow.ArrayData, t arrow.DataType) arrow.ArrayData {
	if arrow.TypeEqual(values.DataType(), t) {
		return values
	}
	children := slices.Clone(values.Children())
	for i := range children {
		children[i] = retyped(children[i], t.(arrow.NestedType).Fields()[i].Type)
	}
	return array.NewData(t, values.Len(), values.Buffers(), children, values.NullN(), values.Offset())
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

// positioned tells the progress of a file that is not read from its start to its end.
type positioned struct {
	*os.File
	in *Input
}

func (p positioned) ReadAt(to []byte, at int64) (int, error) {
	if !p.in.unpacked {
		p.in.read.Add(int64(len(to)))
	}
	return p.File.ReadAt(to, at)
}

// seekable returns the file, or a temporary copy of what is piped or compressed: these formats are read from their end.
func (in *Input) seekable() (positioned, error) {
	if in.file != nil && in.pipe == nil && !in.unpacked {
		return positioned{in.file, in}, nil
	}
	copied, err := os.CreateTemp("", "nervix-run-")
	if err != nil {
		return positioned{}, err
	}
	in.closers, in.unpacked = append(in.closers, func() { _ = copied.Close() }), true
	if err := os.Remove(copied.Name()); err != nil {
		return positioned{}, err
	}
	_, err = io.Copy(copied, in.rest())
	return positioned{copied, in}, err
}

// arrowObjects turns the rows into JSON objects. Their lines are their numbers.
func (in *Input) arrowObjects(fields []revision.WireField) (Cutter, error) {
	if err := in.openArrow(); err != nil {
		return nil, err
	}
	members, err := in.match(in.batches.names(), fields)
	if err != nil {
		return nil, err
	}
	described, _ := in.batches.schema.Metadata().GetValue(pandasKey)
	in.tellOfPandas(cmp.Or(in.batches.pandas, described))
	for _, column := range in.batches.opaque {
		if slices.ContainsFunc(members, func(m member) bool { return in.batches.schema.Field(m.column).Name == column.ColumnPath()[0] }) {
			in.notice("'%s' has the type %s of Parquet, which is read as the base64 of its bytes", column.Path(), column.LogicalType())
		}
	}
	var group records
	var values []appender
	row, rows := 0, 0
	fill := func() error {
		for row == rows {
			batch, err := in.batches.next()
			if batch == nil && err == nil || errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
				return io.EOF
			} else if err != nil {
				return err
			}
			row, rows, values = 0, int(batch.NumRows()), values[:0]
			for _, m := range members {
				times := &in.options.Times
				if in.day != "" && m.field.Name == in.day {
					times = new(Times)
				}
				value := in.batches.values(batch, m.column, times)
				if m.field.Type != revision.WireTypeObject && isDocument(in.batches.typeAt(m.column)) { // a field of text takes its spelling
					value = nullable(in.batches.column(batch, m.column).(array.ExtensionArray).Storage(), times)
				}
				values = append(values, value)
			}
		}
		for full := false; !full && row < rows; row, in.lines = row+1, in.lines+1 {
			from := len(group.made)
			for i, m := range members {
				group.made = values[i](append(group.made, m.key...), row)
			}
			group.made = closeObject(group.made, from)
			full = group.add(group.made[from:], connector.Start{Lines: in.lines})
		}
		return nil
	}
	return func() (Piece, error) {
		group.reset()
		err := in.guarded(fill)
		return group.piece(false), err
	}, nil
}
