package datafile

import (
	"bytes"
	"io"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/text/csv"
)

// Texts cuts the input into the payloads of a codec of texts: its lines, or for CSV each row with the header before it.
// Nothing is guessed, so the rows are those that a server would find.
func (in *Input) Texts(wire *revision.TextWire) Cutter {
	if wire.Format != revision.TextFormatCsv {
		return in.Lines()
	}
	scanner := csv.Scanner{Separator: wire.Separator}
	var (
		group  records
		cells  []cell
		header []byte
	)
	return func() (Piece, error) {
		for group.reset(); ; {
			var size int
			var err error
			if cells, size, err = scanner.Scan(in.text, in.ended, cells[:0]); err != nil {
				_, size = firstLine(in.text, in.ended) // the codec says what is wrong with it
			}
			switch row := in.text[:size]; {
			case size > 0:
				start, from := connector.Start{Lines: in.lines - bytes.Count(header, newline)}, len(group.made)
				in.text, in.lines = in.text[size:], in.lines+max(1, bytes.Count(row, newline))
				if len(bytes.TrimSpace(row)) == 0 {
					continue
				}
				if !wire.Header || header != nil {
					if group.made = append(append(group.made, header...), row...); group.add(group.made[from:], start) {
						return group.piece(false), nil
					}
				} else if err != nil || !csv.Blank(cells) {
					header = append(bytes.Clone(bytes.TrimRight(row, "\r\n")), '\n')
				}
			case len(group.list) > 0:
				return group.piece(in.idle), nil
			case in.ended:
				return Piece{}, io.EOF
			default:
				if err := in.more(patience); err != nil {
					return Piece{}, err
				}
			}
		}
	}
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
		names, other.Type = in.batches.names(), revision.WireTypeObject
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
