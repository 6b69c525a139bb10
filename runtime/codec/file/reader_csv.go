package file

import (
	"bytes"
	"fmt"
	"io"
	"unicode/utf8"

	"nervix/generated/revision"
	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/connector"
	"nervix/runtime/text/csv"
)

// openCSV returns the groups of a table: as columns, and from a row that does not fit as payloads.
func (r *Reader) openCSV(wire *revision.TextWire) (func() (Group, error), error) {
	rows, table := r.stream.csvRows(wire), r.format.decoder.Another().(*textcodec.Table)
	unfit := rows.check(table)
	for _, field := range r.format.schema.Fields {
		if _, inFolder := r.stream.folderOf(field.Name); inFolder && rows.header != nil && table.Header() != nil && csv.Find(table.Header(), field.Name) < 0 {
			return nil, r.stream.Unusable("only the name of its folder has field '" + field.Name + "'; leave the field out of the codec, and SET it from metadata.path")
		}
	}
	if unfit != nil {
		return nil, unfit
	}
	return func() (Group, error) {
		row, err := rows.await()
		for size := 0; !r.Objects && row != nil && size < PieceBytes && len(r.lines) < r.format.rows && table.AppendCells(rows.cells); row = rows.find() {
			size, r.lines = size+len(row), append(r.lines, int64(rows.Passed+1))
			rows.pass(row)
		}
		if err != nil {
			return Group{}, err
		}
		if len(r.lines) > 0 {
			return r.decoded(table.Finish()), nil
		}
		piece, err := rows.payloads(doubtedRows)
		return r.undecoded(piece.Records, piece.Piece.Starts, bytes.Count(rows.header, newline)), err
	}, nil
}

// check fails for a table that is laid out otherwise than its codec says, so that not each of its rows does.
func (c *csvRows) check(table *textcodec.Table) error {
	first, err := c.await()
	if err != nil && err != io.EOF {
		return err
	}
	if c.header == nil {
		if len(c.cells) != 1 || table.Append(first) == nil {
			table.Finish()
			return nil
		}
		if advice := textcodec.SeparatorAdvice([]string{string(first)}); advice != "" && !c.cells[0].Quoted {
			return c.Unusable("its first row has one cell" + advice)
		}
		return nil
	}
	fault := table.Append(c.header)
	switch {
	case fault == nil:
		return nil
	case !utf8.Valid(c.header):
		return c.Unusable("its header is not UTF-8; save the file as UTF-8")
	}
	for row, tried := first, 0; row != nil && tried < SniffedLines; row, tried = c.find(), tried+1 {
		if textcodec.Announced(c.header) == 0 && !csv.Blank(c.cells) && table.Append(row) == nil {
			return c.Unusable(fmt.Sprintf("its header stands in line %d; remove the title or whatever else stands before it", c.Passed+1))
		}
		c.pass(row)
	}
	return connector.Start{Lines: c.headerLine}.Locate(fault)
}
