package datafile

import (
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec/file"
	"nervix/runtime/connector"
	"nervix/runtime/text/csv"
)

// Served cuts a file of Parquet for a codec of that format, as a server does. objects asks for payloads only.
func (in *Input) Served(of *revision.Codec, schema *revision.Schema, objects bool) (Cutter, error) {
	format, err := file.NewFormat(of, schema)
	if err != nil {
		return nil, err
	}
	from, err := in.seekable()
	if err != nil {
		return nil, in.Failed(err)
	}
	reader := format.Open(in.Name, from.Size(), from)
	reader.Objects = objects
	return func() (Piece, error) {
		group, err := reader.Next()
		if damaged, is := err.(*failure.DamagedFile); is { // its advice is for a server
			err = (&failure.ReadFailed{Path: in.Name}).WithCause(damaged.Unwrap())
		}
		places := &connector.Piece{Starts: group.Starts}
		for row, line := range group.Lines {
			places.Rows.Append(row, line)
		}
		return Piece{Payloads: connector.Payloads{Records: group.Records, Record: group.Record, Piece: places}}, in.Failed(err)
	}, nil
}

// WithOthers returns some fields, and one for each column of a table that none of them reads. Nothing is guessed of
// those: a cell is a text, and a value of Arrow or Parquet is what it is.
func (in *Input) WithOthers(fields []revision.WireField) ([]revision.WireField, error) {
	var names []string
	other := revision.WireField{Type: revision.WireTypeString, Optional: true}
	if in.Format == Arrow || in.Format == Parquet {
		if err := in.openArrow(); err != nil {
			return nil, err
		}
		names, other.Type = in.batchNames(), revision.WireTypeObject
	} else {
		table, err := in.openTable(fields)
		if err != nil {
			return nil, err
		}
		names = table.names
	}
	taken := map[int]bool{}
	for _, field := range fields {
		taken[csv.Find(names, field.Name)] = true
	}
	for i, name := range names {
		if other.Name = name; !taken[i] {
			fields = append(fields, other)
		}
	}
	return fields, nil
}
