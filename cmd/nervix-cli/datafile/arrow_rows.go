package datafile

import (
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/codec"
	"nervix/runtime/codec/file"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
)

// arrowRows cuts the batches of a file into pieces. The lines of its rows are their numbers.
type arrowRows struct {
	in      *Input
	members []member
	// parts has the rows of the piece for each field that has a member.
	parts []file.Part
	group file.Collector

	filler *filler
	// builders has a single column for each field.
	builders []*codec.Columns
}

// cutArrow cuts the rows into columns, or without a filler into JSON objects.
func (in *Input) cutArrow(fields []revision.WireField, f *filler) (Cutter, error) {
	if err := in.openArrow(); err != nil {
		return nil, err
	}
	members, err := in.match(in.batchNames(), fields)
	if err != nil {
		return nil, err
	}
	in.tellOfPandas(in.batches.Pandas)
	for _, column := range in.batches.Opaque {
		if slices.ContainsFunc(members, func(m member) bool { return in.batches.Schema.Field(m.column).Name == column.ColumnPath()[0] }) {
			in.notice(signOpaqueType, column.Path(), column.LogicalType())
		}
	}
	var wanted []int
	for _, m := range members {
		wanted = append(wanted, m.column)
	}
	next := in.batches.Cut(wanted)
	a := &arrowRows{in: in, members: members, parts: make([]file.Part, len(fields)), filler: f}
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
		err = in.Guarded(string(in.Format), func() error {
			values, rows, err := next()
			if err == nil {
				a.take(values)
				piece.Payloads = fill(rows)
				in.Passed += rows
			}
			return err
		})
		return piece, err
	}, nil
}

// take makes the parts of a piece from the values of each member.
func (a *arrowRows) take(columns []arrow.Array) {
	for i, m := range a.members {
		values, how := columns[i], file.Spelling{}
		if times := &a.in.options.Times; times.Zone != nil && (a.in.day == "" || m.field.Name != a.in.day) {
			how.Zone = times.inZone
		}
		if slices.Contains(a.in.carried, m.field.Name) {
			values = carry(values)
		} else if m.field.Type != revision.WireTypeObject && file.IsDocument(values.DataType()) { // a field of text takes its spelling
			values = values.(array.ExtensionArray).Storage()
		}
		a.parts[m.index] = a.in.batches.Part(values, m.column, how)
	}
}

func (a *arrowRows) appendObject(to []byte, row int) []byte {
	from := len(to)
	for i := range a.members {
		m := &a.members[i]
		to = a.parts[m.index].Append(append(to, m.key...), row)
	}
	return closeObject(to, from)
}

func (a *arrowRows) objects(rows int) connector.Payloads {
	a.group.Reset()
	for row := range rows {
		from := len(a.group.Made)
		a.group.Made = a.appendObject(a.group.Made, row)
		a.group.Add(a.group.Made[from:], connector.Start{Lines: a.in.Passed + row})
	}
	return a.group.Piece(false).Payloads
}

func (a *arrowRows) columns(rows int) connector.Payloads {
	f := a.filler
	columns, failed := make([]arrow.Array, len(f.sources)), []int(nil)
	for i := range f.sources {
		if s := &f.sources[i]; s.plain() {
			columns[i] = a.parts[i].As(s.field, f.shape.Field(i).Type)
		}
		if columns[i] == nil {
			columns[i], failed = a.spelled(i, rows, failed)
		}
	}
	f.lines = batch.Consecutive(int64(a.in.Passed) + 1)
	if failed == nil {
		return f.payloads(columns, rows)
	}
	slices.Sort(failed)
	kept := make([]int32, 0, rows)
	for row := range rows {
		if _, is := slices.BinarySearch(failed, row); is {
			f.refuse(a.appendObject(nil, row), a.in.Passed+row)
		} else {
			kept = append(kept, int32(row))
		}
	}
	f.lines = f.lines.Take(kept)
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
			f.value = a.parts[field].Append(f.value[:0], row)
			value = f.value
		}
		if !f.spelled(s, value, a.in.Passed+row+1, to, column) {
			to.Rollback()
			to.Null(column, row)
			failed = append(failed, row)
		}
		to.Commit()
	}
	columns, _ := to.Finish()
	return columns[0], failed
}
