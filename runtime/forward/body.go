package forward

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/ipc"

	"nervix/generated/message"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/columnar/arrowipc"
)

// A body is the length of its first stream in eight bytes, and up to two Arrow streams. The first has the rows. The
// columns of the relay are followed by those below that the batch needs. The second has the keys of the branches.
const (
	columnLow     = "#low"
	columnHigh    = "#high" // missing when it equals #low
	columnMark    = "#mark"
	columnBranch  = "#branch"  // missing when there is one key or none
	columnAwaited = "#awaited" // missing when all rows are awaited, or none
	columnLog     = "#log"     // from 1 in the logs of the offer; 0 for a row without a position
	columnOffset  = "#offset"
	columnPath    = "#path"
	columnItem    = "#item" // missing when no row is an element of a list

	lengthBytes = 8
	// usualHeaders is room for what a body has beside its columns.
	usualHeaders = 4 << 10
)

// Shape is what the rows of a relay look like.
type Shape struct {
	Schema *arrow.Schema
	// Branches is nil for an unbranched relay.
	Branches *branch.Registry
	// Evicted receives the branches that end to make room for those of a received batch. It must not block.
	Evicted func([]branch.Eviction)
}

// table is the first stream of a body.
type table struct {
	fields  []arrow.Field
	columns []arrow.Array
	// faulty tells that a column has another type than its name says.
	faulty bool
}

type number interface {
	uint8 | uint32 | uint64 | int64
}

func add[T number](t *table, name string, values []T) {
	kind := arrow.GetDataType[T]()
	t.fields = append(t.fields, arrow.Field{Name: name, Type: kind})
	t.columns = append(t.columns, columnar.Fixed(kind, len(values), nil, arrow.GetBytes(values)))
}

// column returns nil for one that is missing.
func column[T number](t *table, name string) []T {
	at := slices.IndexFunc(t.fields, func(f arrow.Field) bool { return f.Name == name })
	if at < 0 {
		return nil
	}
	if !arrow.TypeEqual(t.fields[at].Type, arrow.GetDataType[T]()) {
		t.faulty = true
		return nil
	}
	return arrow.GetValues[T](t.columns[at].Data(), 1)
}

// tableOf returns the columns of a batch with its times and branches.
func (s Shape) tableOf(b *batch.Batch) *table {
	t := &table{fields: s.Schema.Fields(), columns: slices.Clone(b.Columns)}
	if add(t, columnLow, b.Low); &b.Low[0] != &b.High[0] && !slices.Equal(b.Low, b.High) {
		add(t, columnHigh, b.High)
	}
	if b.Marks != nil {
		add(t, columnMark, b.Marks)
	}
	if s.Branches != nil && !b.Keys.Single() {
		add(t, columnBranch, b.Keys.Row)
	}
	return t
}

// addShares adds which rows are awaited, and returns their shares.
func (t *table) addShares(b *batch.Batch) (awaited []ack.Share) {
	unawaited := b.Acks.Unawaited(b.Rows)
	if unawaited == b.Rows {
		return nil
	}
	awaited = make([]ack.Share, 0, b.Rows-unawaited)
	flags := make([]uint8, b.Rows)
	for row := range b.Rows {
		if share := b.Acks.Row(row); unawaited == 0 || share.Awaited() {
			awaited, flags[row] = append(awaited, share), 1
		}
	}
	if unawaited > 0 {
		add(t, columnAwaited, flags)
	}
	return awaited
}

// addPositions adds where the rows lie in their sources, and returns those.
func (t *table) addPositions(b *batch.Batch) (logs []message.SourceLog) {
	numbers, offsets, paths, items := make([]uint32, b.Rows), make([]int64, b.Rows), make([]uint32, b.Rows), make([]uint64, b.Rows)
	known := map[*ack.Log]uint32{}
	var last *ack.Log
	var number uint32
	for row := range b.Rows {
		at := b.Acks.Row(row).Position()
		if at.Log == nil {
			continue
		}
		if at.Log != last {
			if last, number = at.Log, known[at.Log]; number == 0 {
				committed, opened := last.State()
				logs = append(logs, message.SourceLog{ID: last.ID, Committed: committed, Opened: opened})
				number = uint32(len(logs))
				known[last] = number
			}
		}
		numbers[row], offsets[row], paths[row], items[row] = number, at.Offset, at.Path, at.Item
	}
	if logs == nil {
		return nil
	}
	add(t, columnLog, numbers)
	add(t, columnOffset, offsets)
	add(t, columnPath, paths)
	if slices.Max(items) != 0 {
		add(t, columnItem, items)
	}
	return logs
}

// encode writes a body into an empty buffer.
func (s Shape) encode(to *bytes.Buffer, t *table, b *batch.Batch) error {
	to.Grow(int(columnar.Bytes(t.columns)) + usualHeaders)
	to.Write(make([]byte, lengthBytes))
	if err := writeStream(to, array.NewRecordBatch(arrow.NewSchema(t.fields, nil), t.columns, int64(b.Rows))); err != nil {
		return err
	}
	binary.LittleEndian.PutUint64(to.Bytes(), uint64(to.Len()-lengthBytes))
	keys := b.Keys.Table
	if s.Branches == nil || len(keys) == 0 {
		return nil
	}
	if b.Keys.Single() {
		keys = keys[:1]
	}
	return writeStream(to, s.Branches.Export(keys))
}

func writeStream(to *bytes.Buffer, record arrow.RecordBatch) error {
	writer := ipc.NewWriter(to, ipc.WithSchema(record.Schema()))
	return errors.Join(writer.Write(record), writer.Close())
}

// What is wrong with a body. No text holds a value.
var (
	errLength  = errors.New("the body is shorter than it says")
	errColumns = errors.New("its columns are not those of the relay")
	errKeys    = errors.New("its branches are not those of the relay")
	errShares  = errors.New("its acknowledgements do not fit its rows")
)

// decode returns the batch of a body without its shares, and the columns that tell of those. They keep the body.
func (s Shape) decode(body []byte) (*batch.Batch, *table, error) {
	if len(body) < lengthBytes || binary.LittleEndian.Uint64(body) > uint64(len(body)-lengthBytes) {
		return nil, nil, errLength
	}
	end := lengthBytes + int(binary.LittleEndian.Uint64(body))
	record, err := arrowipc.Adopt(body[lengthBytes:end])
	if err != nil {
		return nil, nil, err
	}
	fields, width := record.Schema().Fields(), s.Schema.NumFields()
	if len(fields) < width || !slices.EqualFunc(fields[:width], s.Schema.Fields(), sameField) {
		return nil, nil, errColumns
	}
	t := &table{fields: fields[width:], columns: record.Columns()[width:]}
	b := &batch.Batch{
		Schema: s.Schema, Columns: record.Columns()[:width:width], Rows: int(record.NumRows()),
		Low: column[int64](t, columnLow), High: column[int64](t, columnHigh), Marks: column[int64](t, columnMark),
	}
	if b.High == nil {
		b.High = b.Low
	}
	if b.Keys.Row = column[uint32](t, columnBranch); t.faulty || len(b.Low) == 0 {
		return nil, nil, errColumns
	}
	b.Size = columnar.Bytes(b.Columns)
	return b, t, s.intern(&b.Keys, body[end:])
}

func sameField(a, b arrow.Field) bool {
	return a.Name == b.Name && a.Nullable == b.Nullable && arrow.TypeEqual(a.Type, b.Type)
}

// intern gives a batch the keys that its branches have on this node.
func (s Shape) intern(keys *batch.Keys, stream []byte) error {
	if len(stream) == 0 && keys.Row == nil {
		return nil
	}
	record, err := arrowipc.Decode(stream)
	switch {
	case err != nil:
		return err
	case s.Branches == nil || keys.Row != nil && int64(slices.Max(keys.Row)) >= record.NumRows():
		return errKeys
	}
	var gone []branch.Eviction
	if keys.Table, gone = s.Branches.Import(record); len(keys.Table) == 0 {
		return errKeys
	}
	if len(gone) > 0 && s.Evicted != nil {
		s.Evicted(gone)
	}
	distinct(keys)
	return nil
}

// distinct joins equal keys. A branch that has ended and begun again has two keys on the sender, and one here.
func distinct(keys *batch.Keys) {
	if len(keys.Table) < 2 {
		return
	}
	ordinals, renumbered := make(map[*branch.Key]uint32, len(keys.Table)), make([]uint32, len(keys.Table))
	table := keys.Table[:0]
	for i, key := range keys.Table {
		ordinal, known := ordinals[key]
		if !known {
			ordinal, table = uint32(len(table)), append(table, key)
			ordinals[key] = ordinal
		}
		renumbered[i] = ordinal
	}
	if len(table) < len(renumbered) {
		for row, ordinal := range keys.Row {
			keys.Row[row] = renumbered[ordinal]
		}
	}
	keys.Table = table
}

// shares gives the awaited rows of a received batch a root, and returns it.
func (t *table) shares(b *batch.Batch, tracker *ack.Tracker, logs []*ack.Log) (*ack.Root, error) {
	flags := column[uint8](t, columnAwaited)
	numbers, offsets, paths, items := column[uint32](t, columnLog), column[int64](t, columnOffset), column[uint32](t, columnPath), column[uint64](t, columnItem)
	if t.faulty || numbers != nil && (offsets == nil || paths == nil || int(slices.Max(numbers)) > len(logs)) {
		return nil, errShares
	}
	rows := make([]int32, 0, b.Rows) // of each record
	for row := range b.Rows {
		if flags == nil || flags[row] != 0 {
			rows = append(rows, int32(row))
		}
	}
	if len(rows) == 0 {
		return nil, errShares
	}
	root := ack.Forwarded(len(rows), tracker, func(record int) (at ack.Position) {
		if row := rows[record]; numbers != nil && numbers[row] != 0 {
			if at = (ack.Position{Log: logs[numbers[row]-1], Offset: offsets[row], Path: paths[row]}); items != nil {
				at.Item = items[row]
			}
		}
		return at
	})
	shares := make([]ack.Share, b.Rows)
	for record, row := range rows {
		shares[row] = root.Share(record)
	}
	b.Acks = ack.Shares(shares)
	return root, nil
}

// A batch is cut beyond these bounds. Several then fit the memory of the transport, and their outcomes one report.
const (
	mostBytes = 4 << 20
	mostRows  = 1 << 16
)

// pieces cuts a batch into such that are within the bounds, or have one row.
func pieces(b *batch.Batch) []*batch.Batch {
	if b.Size == 0 {
		b.Size = columnar.Bytes(b.Columns)
	}
	if b.Rows == 1 || b.Rows <= mostRows && b.Size <= mostBytes {
		return []*batch.Batch{b}
	}
	first, rest := b.Cut(b.Rows / 2)
	return append(pieces(first), pieces(rest)...)
}
