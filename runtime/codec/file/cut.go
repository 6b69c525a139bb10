package file

import (
	"bytes"
	"io"
	"slices"

	"nervix/generated/failure"
	"nervix/runtime/connector"
	"nervix/runtime/text/charset"
)

// Piece is a part of an input. It is valid until the next one is cut. If it has a Record, that stands for its payloads.
type Piece struct {
	connector.Payloads
	// Idle tells that the input has nothing more for now.
	Idle bool
	// Refused are the rows of a table that could not be read, each as a failure.InPayload.
	Refused []error
}

// Cutter returns the next piece of an input, or io.EOF.
type Cutter func() (Piece, error)

// Single returns the payloads with each line as a record of its own.
func (p *Piece) Single() connector.Payloads { return p.singleIn(new(Collector)) }

// singleIn is Single with the memory of a collector.
func (p *Piece) singleIn(group *Collector) connector.Payloads {
	if p.Lines == nil {
		return p.Payloads
	}
	group.Reset()
	start := connector.Start{Lines: p.Piece.LinesBefore}
	for line := range bytes.Lines(p.Lines) {
		if len(bytes.TrimSpace(charset.TrimMark(line))) > 0 {
			group.Add(bytes.TrimSuffix(line, newline), start)
		}
		start.Lines++
	}
	return group.Piece(false).Payloads
}

// Lines cuts the input into runs of whole lines.
func (s *Stream) Lines() Cutter {
	return func() (Piece, error) {
		for {
			size := bytes.LastIndexByte(s.Text[:min(len(s.Text), PieceBytes)], '\n') + 1
			if size == 0 {
				size = bytes.IndexByte(s.Text, '\n') + 1
			}
			if size == 0 && s.Ended {
				size = len(s.Text)
			}
			if size > 0 {
				piece := Piece{Payloads: connector.Payloads{Lines: s.Text[:size], Piece: &connector.Piece{LinesBefore: s.Passed}}}
				s.Text, s.Passed = s.Text[size:], s.Passed+bytes.Count(piece.Lines, newline)
				piece.Idle = s.Idle && bytes.IndexByte(s.Text, '\n') < 0
				return piece, nil
			}
			if s.Ended {
				return Piece{}, io.EOF
			}
			if err := s.More(Patience); err != nil {
				return Piece{}, err
			}
		}
	}
}

// Values cuts the input into JSON values. With elements, an array at the top holds them. A text that begins with
// an object on a line of its own goes on as lines, which the decoder finds without a second pass.
func (s *Stream) Values(elements bool) Cutter {
	if beginsWithObjectLines(s.Text, s.Ended) {
		return s.Lines()
	}
	split := connector.Splitter{Elements: elements}
	split.Lines = s.Passed
	var group Collector
	return func() (Piece, error) {
		for group.Reset(); ; {
			record, start := split.Next(s.Text, s.Ended)
			if record != nil {
				if s.Passed = start.Lines; !group.Add(record, start) {
					continue
				}
			}
			switch {
			case len(group.list) > 0:
				return group.Piece(record == nil && s.Idle), nil
			case s.Ended && split.InArray():
				split = connector.Splitter{}
				s.Text = nil
				group.Refuse(start.Lines, &failure.MalformedPayload{Format: "JSON", Reason: "the array has no end"})
				return group.Piece(false), nil
			case s.Ended:
				return Piece{}, io.EOF
			}
			s.Text = s.Text[split.Discard():]
			if err := s.More(Patience); err != nil {
				return Piece{}, err
			}
		}
	}
}

// beginsWithObjectLines reports whether each of the first records is an object that has a line to itself.
func beginsWithObjectLines(text []byte, ended bool) bool {
	split, found := connector.Splitter{Elements: true}, 0
	for ; found < SniffedLines; found++ {
		record, _ := split.Next(text, ended)
		if record == nil {
			break
		}
		if record[0] != '{' || !split.TookLine(text) {
			return false
		}
	}
	return found > 0
}

// Messages cuts the input into syslog messages. A line without a priority continues the one before.
func (s *Stream) Messages() Cutter {
	var group Collector
	return func() (Piece, error) {
		for group.Reset(); ; {
			size, lines := connector.FirstMessage(s.Text)
			// The last line may still turn out to begin a message, and the message to go on.
			whole := size > 0 && (size < len(s.Text) || s.Ended || s.Idle && s.Text[size-1] == '\n')
			if whole {
				message, start := bytes.TrimRight(charset.TrimMark(s.Text[:size]), "\r\n"), connector.Start{Lines: s.Passed}
				if s.Text, s.Passed = s.Text[size:], s.Passed+lines; len(message) == 0 || !group.Add(message, start) {
					continue
				}
			}
			switch {
			case len(group.list) > 0:
				return group.Piece(!whole && s.Idle), nil
			case s.Ended:
				return Piece{}, io.EOF
			}
			if err := s.More(Patience); err != nil {
				return Piece{}, err
			}
		}
	}
}

// Records cuts payloads that are at hand into pieces. starts may be nil.
func Records(payloads [][]byte, starts []connector.Start) Cutter {
	return func() (Piece, error) {
		if len(payloads) == 0 {
			return Piece{}, io.EOF
		}
		size := min(len(payloads), PieceRecords)
		piece := Piece{Payloads: connector.Payloads{Records: payloads[:size], Piece: &connector.Piece{}}}
		if payloads = payloads[size:]; starts != nil {
			piece.Piece.Starts, starts = starts[:size], starts[size:]
		}
		return piece, nil
	}
}

// Collector collects the records of one piece.
type Collector struct {
	list   [][]byte
	starts []connector.Start
	// Refused are the failures of Piece.
	Refused []error
	bytes   int
	// Made holds the records that were converted.
	Made []byte
}

// Reset begins the next piece.
func (r *Collector) Reset() {
	r.list, r.starts, r.Refused, r.bytes, r.Made = r.list[:0], r.starts[:0], nil, 0, r.Made[:0]
}

// Add adds a record and reports whether the piece is full.
func (r *Collector) Add(record []byte, start connector.Start) bool {
	r.list, r.starts, r.bytes = append(r.list, slices.Clip(record)), append(r.starts, start), r.bytes+len(record)
	return len(r.list) >= PieceRecords || r.bytes >= PieceBytes
}

// Refuse notes a row behind some lines that cannot be read, and reports whether the piece is full.
func (r *Collector) Refuse(lines int, cause error) bool {
	r.Refused = append(r.Refused, (&failure.InPayload{Line: lines + 1}).WithCause(cause))
	return len(r.Refused) >= PieceRecords
}

// Piece returns what is collected.
func (r *Collector) Piece(idle bool) Piece {
	return Piece{Payloads: connector.Payloads{Records: r.list, Piece: &connector.Piece{Starts: r.starts}}, Idle: idle, Refused: r.Refused}
}

var newline = []byte("\n")
