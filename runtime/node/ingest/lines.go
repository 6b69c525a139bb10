package ingest

import (
	"bytes"

	"nervix/runtime/batch"
	"nervix/runtime/connector"
	"nervix/runtime/text/charset"
)

// lines returns the line of each row that the part in decoding has given, which began at a record.
func (a *arrivals) lines(from int) (lines batch.Origins) {
	starts, refused := a.starts, map[int]bool{}
	for _, refusal := range a.Piece.Refused {
		refused[refusal.Record] = true
	}
	if a.Lines != nil {
		if len(refused) == 0 && bytes.Count(bytes.TrimSuffix(a.Lines, []byte("\n")), []byte("\n"))+1 == a.next {
			return batch.Consecutive(int64(a.Piece.LinesBefore) + 1)
		}
		_, starts = splitLines(a.Lines, connector.Start{Lines: a.Piece.LinesBefore})
	}
	if len(starts) < a.next {
		return lines
	}
	row := 0
	for record := from; record < a.next; record++ {
		for i := 0; i < a.rowsOf(record-from) && (len(refused) == 0 || !refused[record]); i++ {
			lines.Append(row, int64(starts[record].Lines)+1)
			row++
		}
	}
	return lines
}

// splitLines returns the lines of a text that are not blank, and where each begins.
func splitLines(text []byte, start connector.Start) (records [][]byte, starts []connector.Start) {
	for line := range bytes.Lines(text) {
		if len(bytes.Trim(charset.TrimMark(line), " \t\r\n")) > 0 {
			records, starts = append(records, bytes.TrimSuffix(line, []byte("\n"))), append(starts, start)
		}
		start.Lines++
	}
	return records, starts
}
