package file

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/runtime/codec"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/text/csv"
)

// parquetRows makes the groups of a file: as columns, and from a row that does not fit as JSON objects.
type parquetRows struct {
	*Reader
	table *Table
	// fields are those that have a column, and columns has it for each of them.
	fields, columns []int
	// constants are the fields whose value stands in the name of a folder.
	constants map[int]string
	next      func() ([]arrow.Array, int, error)
	// values holds the next rows of those columns, of which most are converted at a time.
	values     []arrow.Array
	rows, most int
	// decoders has one for each field alone.
	decoders []codec.Decoder
	group    Collector
}

func (r *Reader) openParquet(packed bool) (func() (Group, error), error) {
	s := &r.stream
	if !begins(s.Text, "PAR1") {
		return nil, s.Unusable("it does not begin like a file of Parquet")
	}
	from := io.NewSectionReader(&r.content, 0, r.content.size)
	if packed {
		whole, err := io.ReadAll(io.LimitReader(s.Rest(), servedBuffer+1))
		if err != nil {
			return nil, err
		}
		if len(whole) > servedBuffer {
			return nil, s.Unusable(fmt.Sprintf("it is compressed as a whole, and has more than %d MiB; unpack it, since Parquet compresses its own pages", servedBuffer>>20))
		}
		from = io.NewSectionReader(bytes.NewReader(whole), 0, int64(len(whole)))
	}
	table, err := s.openParquet(from, true)
	if err == io.EOF { // which would pass for a file without rows
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		return nil, err
	}
	p, names := &parquetRows{Reader: r, table: table, most: r.format.rows, constants: map[int]string{}}, table.Header()
	for i, field := range r.format.fields {
		p.decoders = append(p.decoders, r.format.single[i].Another())
		folder, inFolder := s.folderOf(field.Name)
		switch column := csv.Find(names, field.Name); {
		case column >= 0:
			p.fields, p.columns = append(p.fields, i), append(p.columns, column)
		case inFolder && !folder.Null:
			p.constants[i] = folder.Value
		case !field.Optional:
			return nil, s.Unusable("it has no column for field '" + field.Name + "'")
		}
	}
	if len(p.columns) == 0 {
		return nil, s.Unusable("it has no column for any field")
	}
	p.next = table.Cut(p.columns)
	return p.cut, nil
}

func (p *parquetRows) cut() (group Group, err error) {
	if p.rows == 0 {
		p.values, p.rows, err = p.next()
	}
	if err == io.EOF && int64(p.records) < p.table.rows {
		err = p.stream.Unusable("it is damaged: its pages have fewer rows than its footer counts")
	}
	if err != nil {
		return Group{}, err
	}
	rows, parts := min(p.rows, p.most), make([]Part, len(p.format.fields))
	for i, field := range p.fields {
		values := p.values[i]
		how := Spelling{NaN: true, Documents: holdsDocuments(values.DataType(), &p.format.fields[field])}
		if !how.Documents && IsDocument(values.DataType()) { // a field of text takes its spelling
			values = values.(array.ExtensionArray).Storage()
		}
		parts[field] = p.table.Part(columnar.Slice(values, 0, rows), p.columns[i], how)
	}
	for field, value := range p.constants {
		text := columnar.Strings(1, nil, []int32{0, int32(len(value))}, []byte(value))
		parts[field] = p.table.Part(columnar.Take(text, make([]int32, rows)), 0, Spelling{})
	}
	if p.Objects {
		group = p.objects(parts, rows)
	} else if columns, fitting := p.convert(parts, rows); fitting > 0 {
		for row := range fitting {
			p.lines = append(p.lines, int64(p.records)+int64(row)+1)
		}
		group = p.decoded(columns, fitting)
	} else {
		group = p.objects(parts, min(rows, doubtedRows))
	}
	// What is converted behind a row that does not fit is lost, so little is tried where such rows are many.
	taken := len(group.Lines)
	if taken < rows || taken == p.most {
		p.most = min(2*max(taken, doubtedRows), p.format.rows)
	}
	for i, values := range p.values {
		p.values[i] = columnar.Slice(values, taken, p.rows)
	}
	p.rows -= taken
	return group, nil
}

// holdsDocuments reports whether the strings of a column are the documents of a field. In a list that becomes a document
// itself, they are only strings.
func holdsDocuments(column arrow.DataType, field *codec.Field) bool {
	list, isList := column.(arrow.ListLikeType)
	if field.Items == nil {
		return field.Document && !isList
	}
	if isList {
		column = list.Elem()
	}
	return holdsDocuments(column, field.Items)
}

// convert returns the columns of the rows before the first one that does not fit.
func (p *parquetRows) convert(parts []Part, rows int) ([]arrow.Array, int) {
	columns := make([]arrow.Array, len(parts))
	for i := range parts {
		t := p.format.shape.Field(i).Type
		if parts[i].Values == nil {
			columns[i] = columnar.Nulls(t, rows)
			continue
		}
		columns[i] = parts[i].As(&p.format.fields[i], t)
		if columns[i] != nil {
			continue
		}
		field := []int{i}
		for row := range rows {
			p.group.Made = p.appendObject(p.group.Made[:0], parts, field, row)
			if p.decoders[i].Append(p.group.Made) != nil {
				break
			}
		}
		made, fitting := p.decoders[i].Finish()
		columns[i], rows = made[0], fitting
	}
	for i, column := range columns {
		if column.Len() > rows {
			columns[i] = columnar.Slice(column, 0, rows)
		}
	}
	return columns, rows
}

func (p *parquetRows) objects(parts []Part, rows int) Group {
	g := &p.group
	g.Reset()
	fields := slices.Concat(p.fields, slices.Sorted(maps.Keys(p.constants)))
	for row := range rows {
		from := len(g.Made)
		g.Made = p.appendObject(g.Made, parts, fields, row)
		g.Add(g.Made[from:], connector.Start{Lines: int(p.records) + row})
	}
	return p.undecoded(g.list, g.starts, 0)
}

// appendObject appends the values that a row has for some fields.
func (p *parquetRows) appendObject(to []byte, parts []Part, fields []int, row int) []byte {
	to = append(to, '{')
	for _, field := range fields {
		to = append(parts[field].Append(append(to, p.format.keys[field]...), row), ',')
	}
	to[len(to)-1] = '}'
	return to
}
