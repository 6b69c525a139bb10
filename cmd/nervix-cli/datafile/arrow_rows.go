package datafile

import (
	"cmp"
	"errors"
	"io"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
)

// arrowRows cuts the batches of a file into pieces. The lines of its rows are their numbers.
type arrowRows struct {
	in      *Input
	members []member
	// batch is read up to row, by step rows at a time.
	batch     arrowBatch
	row, step int
	// parts has the rows of the piece for each field that has a member.
	parts []arrowPart
	group records

	filler *filler
	// builders has a single column for each field.
	builders []*codec.Columns
}

// arrowPart is some rows of a column.
type arrowPart struct {
	values arrow.Array
	// times has the zone of the dates and times that name none.
	times *Times
	spell appender
}

// cutArrow cuts the rows into columns, or without a filler into JSON objects.
func (in *Input) cutArrow(fields []revision.WireField, f *filler) (Cutter, error) {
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
	in.batches.parquet.only(members)
	a := &arrowRows{in: in, members: members, parts: make([]arrowPart, len(fields)), filler: f}
	fill := a.objects
	if f != nil {
		f.bind(members)
		fill, a.builders = a.columns, make([]*codec.Columns, len(fields))
		for i := range a.builders {
			if a.builders[i], err = codec.NewColumns(&revision.Schema{Fields: f.schema.Fields[i : i+1]}); err != nil {
				return nil, err
			}
		}
	}
	return func() (piece Piece, err error) {
		err = in.guarded(func() error {
			rows, err := a.advance()
			if err == nil {
				piece.Payloads = fill(rows)
				in.lines += rows
			}
			return err
		})
		return piece, err
	}, nil
}

// columnBytes is about the most that the columns of a piece hold.
const columnBytes = 1 << 20

// advance makes the parts of the next piece, and returns the number of their rows.
func (a *arrowRows) advance() (rows int, err error) {
	table := a.in.batches
	for a.row == a.batch.rows {
		if a.batch, err = table.next(); errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
			err = io.EOF
		}
		if a.row = 0; err != nil {
			return 0, err
		}
		width := 1
		for _, m := range a.members {
			width += sizeOf(a.batch.columns[m.column].Data()) / max(1, a.batch.rows)
		}
		a.step = min(max(1, columnBytes/width), pieceRecords)
	}
	rows = min(a.step, a.batch.rows-a.row)
	for _, m := range a.members {
		p := arrowPart{values: columnar.Slice(table.column(a.batch, m.column), a.row, a.row+rows), times: &a.in.options.Times}
		if a.in.day != "" && m.field.Name == a.in.day {
			p.times = new(Times)
		}
		if slices.Contains(a.in.carried, m.field.Name) {
			p.values = carry(p.values)
		} else if m.field.Type != revision.WireTypeObject && isDocument(p.values.DataType()) { // a field of text takes its spelling
			p.values = p.values.(array.ExtensionArray).Storage()
		}
		p.spell = table.appender(p.values, m.column, p.times)
		a.parts[m.index] = p
	}
	a.row += rows
	return rows, nil
}

// sizeOf estimates the bytes that values have without a dictionary.
func sizeOf(values arrow.ArrayData) (size int) {
	if values.DataType().ID() == arrow.DICTIONARY && values.Len() > 0 {
		size = sizeOf(values.Dictionary()) / max(1, values.Dictionary().Len()) * values.Len()
	}
	for _, buffer := range values.Buffers() {
		if buffer != nil {
			size += buffer.Len()
		}
	}
	for _, child := range values.Children() {
		size += sizeOf(child)
	}
	return size
}

func (a *arrowRows) appendObject(to []byte, row int) []byte {
	from := len(to)
	for i := range a.members {
		m := &a.members[i]
		to = a.parts[m.index].spell(append(to, m.key...), row)
	}
	return closeObject(to, from)
}

func (a *arrowRows) objects(rows int) connector.Payloads {
	a.group.reset()
	for row := range rows {
		from := len(a.group.made)
		a.group.made = a.appendObject(a.group.made, row)
		a.group.add(a.group.made[from:], connector.Start{Lines: a.in.lines + row})
	}
	return a.group.piece(false).Payloads
}

func (a *arrowRows) columns(rows int) connector.Payloads {
	f := a.filler
	columns, failed := make([]arrow.Array, len(f.sources)), []int(nil)
	for i := range f.sources {
		if s := &f.sources[i]; s.plain() {
			columns[i] = a.parts[i].as(s.field, f.shape.Field(i).Type)
		}
		if columns[i] == nil {
			columns[i], failed = a.spelled(i, rows, failed)
		}
	}
	if failed == nil {
		return f.payloads(columns, rows)
	}
	slices.Sort(failed)
	kept := make([]int32, 0, rows)
	for row := range rows {
		if _, is := slices.BinarySearch(failed, row); is {
			f.refuse(a.appendObject(nil, row), a.in.lines+row)
		} else {
			kept = append(kept, int32(row))
		}
	}
	return f.payloads(columnar.TakeAll(columns, kept), len(kept))
}

// spelled makes the column of a field value by value. The rows that fail are null in it, and are appended to a list.
func (a *arrowRows) spelled(field, rows int, failed []int) (arrow.Array, []int) {
	f, to := a.filler, a.builders[field]
	s, column := &f.sources[field], to.Column(0)
	f.value = slices.Grow(f.value, 1) // an empty spelling fails, and nil would not
	for row := range rows {
		to.Begin()
		value := s.constant
		if s.member != nil {
			f.value = a.parts[field].spell(f.value[:0], row)
			value = f.value
		}
		if !f.spelled(s, value, a.in.lines+row+1, to, column) {
			to.Rollback()
			to.Null(column, row)
			failed = append(failed, row)
		}
		to.Commit()
	}
	columns, _ := to.Finish()
	return columns[0], failed
}
