package file

import (
	"bytes"
	"io"

	"nervix/generated/revision"
	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/connector"
	"nervix/runtime/text/csv"
)

// Texts cuts the stream into the payloads of a codec of texts: its lines, or for CSV each row with the header before it.
func (s *Stream) Texts(wire *revision.TextWire) Cutter {
	if wire.Format != revision.TextFormatCsv {
		return s.Lines()
	}
	rows := s.csvRows(wire)
	return func() (Piece, error) { return rows.payloads(PieceRecords) }
}

// csvRows finds the rows of CSV that are records of a codec. It guesses nothing.
type csvRows struct {
	*Stream
	wire    *revision.TextWire
	scanner csv.Scanner
	// header is nil until it is read, and headerLine counts the lines before it.
	header     []byte
	headerLine int
	// cells are those of the row that was found last; none if its quotes have a fault.
	cells []csv.Cell
	group Collector
}

func (s *Stream) csvRows(wire *revision.TextWire) *csvRows {
	return &csvRows{Stream: s, wire: wire, scanner: csv.Scanner{Separator: wire.Separator, Most: textcodec.MaximumColumns + 1}}
}

// find passes what is no record, and returns the row that then begins the text; none if the text does not hold all of it.
func (c *csvRows) find() []byte {
	for {
		cells, size, err := c.scanner.Scan(c.Text, c.Ended, c.cells[:0])
		if err != nil {
			_, size = FirstLine(c.Text, c.Ended) // the codec says what is wrong with it
		}
		c.cells = cells
		row := c.Text[:size]
		switch {
		case size == 0:
			return nil
		case !csv.HasText(row), c.Passed == 0 && textcodec.Announced(row) == c.wire.Separator:
		case !c.wire.Header || c.header != nil:
			return row
		case err != nil || !csv.Blank(cells):
			c.header, c.headerLine = append(bytes.Clone(bytes.TrimRight(row, "\r\n")), '\n'), c.Passed
		}
		c.pass(row)
	}
}

// await is find that reads on. It returns io.EOF behind the last row.
func (c *csvRows) await() ([]byte, error) {
	for {
		if row := c.find(); row != nil {
			return row, nil
		}
		if c.Ended {
			return nil, io.EOF
		}
		if err := c.More(Patience); err != nil {
			return nil, err
		}
	}
}

func (c *csvRows) pass(row []byte) {
	c.Text, c.Passed = c.Text[len(row):], c.Passed+max(1, bytes.Count(row, newline))
}

// payloads cuts at most some rows, each with the header before it.
func (c *csvRows) payloads(most int) (Piece, error) {
	g := &c.group
	g.Reset()
	row, err := c.await()
	for ; row != nil; row = c.find() {
		start, from := connector.Start{Lines: c.Passed - bytes.Count(c.header, newline)}, len(g.Made)
		g.Made = append(append(g.Made, c.header...), row...)
		c.pass(row)
		if g.Add(g.Made[from:], start) || len(g.list) == most {
			return g.Piece(false), nil
		}
	}
	return g.Piece(c.Idle), err
}
