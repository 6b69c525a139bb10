package datafile

import (
	"bytes"
	"io"
	"slices"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/text/charset"
)

// pieceRecords bounds the records of a piece that is no run of lines.
const pieceRecords = 4096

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
func (p *Piece) Single() connector.Payloads {
	if p.Lines == nil {
		return p.Payloads
	}
	var group records
	start := connector.Start{Lines: p.Piece.LinesBefore}
	for line := range bytes.Lines(p.Lines) {
		if len(bytes.TrimSpace(charset.TrimMark(line))) > 0 {
			group.add(bytes.TrimSuffix(line, newline), start)
		}
		start.Lines++
	}
	return group.piece(false).Payloads
}

// Objects cuts the input into JSON objects. A table gives those of its columns that are named by fields.
func (in *Input) Objects(fields []revision.WireField) (Cutter, error) {
	if in.Format != JSON {
		cut, err := in.cutTable(fields, nil)
		return in.withFolders(cut, fields), err
	}
	seen := in.members
	if in.inference == nil {
		seen = in.tellUnmatched(fields)
	} else {
		in.tellLacking()
	}
	return in.withFolders(in.tellRespelled(in.Values(true), fields, seen), fields), nil
}

func (in *Input) cutTable(fields []revision.WireField, f *filler) (Cutter, error) {
	if in.Format == Arrow || in.Format == Parquet {
		return in.cutArrow(fields, f)
	}
	return in.cutText(fields, f)
}

// rewritten changes each record of a cutter.
func rewritten(cut Cutter, appendRecord func(to, record []byte) []byte) Cutter {
	var made []byte
	return func() (Piece, error) {
		piece, err := cut()
		if err != nil {
			return piece, err
		}
		piece.Payloads, made = piece.Single(), made[:0]
		for i, record := range piece.Records {
			from := len(made)
			made = appendRecord(made, bytes.TrimRight(record, " \t\r"))
			piece.Records[i] = slices.Clip(made[from:])
		}
		return piece, nil
	}
}

// AppendWith appends an object with further members behind its own. What is no object stays as it is.
func AppendWith(to, object, members []byte) []byte {
	inner, closed := bytes.CutSuffix(bytes.TrimRight(object, " \t\r"), []byte("}"))
	if !closed {
		return append(to, object...)
	}
	if to = append(to, inner...); !bytes.HasSuffix(bytes.TrimSpace(inner), []byte("{")) {
		to = append(to, ',')
	}
	return append(append(to, members...), '}')
}

// Lines cuts the input into runs of whole lines.
func (in *Input) Lines() Cutter {
	return func() (Piece, error) {
		for {
			size := bytes.LastIndexByte(in.text[:min(len(in.text), pieceBytes)], '\n') + 1
			if size == 0 {
				size = bytes.IndexByte(in.text, '\n') + 1
			}
			if size == 0 && in.ended {
				size = len(in.text)
			}
			if size > 0 {
				piece := Piece{Payloads: connector.Payloads{Lines: in.text[:size], Piece: &connector.Piece{LinesBefore: in.lines}}}
				in.text, in.lines = in.text[size:], in.lines+bytes.Count(piece.Lines, newline)
				piece.Idle = in.idle && bytes.IndexByte(in.text, '\n') < 0
				return piece, nil
			}
			if in.ended {
				return Piece{}, io.EOF
			}
			if err := in.more(patience); err != nil {
				return Piece{}, err
			}
		}
	}
}

// Values cuts the input into JSON values. With elements, an array at the top holds them. A text that begins with
// an object on a line of its own goes on as lines, which the decoder finds without a second pass.
func (in *Input) Values(elements bool) Cutter {
	if beginsWithObjectLines(in.text, in.ended) {
		return in.Lines()
	}
	split := connector.Splitter{Elements: elements}
	split.Lines = in.lines
	var group records
	return func() (Piece, error) {
		for group.reset(); ; {
			record, start := split.Next(in.text, in.ended)
			if record != nil {
				if in.lines = start.Lines; !group.add(record, start) {
					continue
				}
			}
			switch {
			case len(group.list) > 0:
				return group.piece(record == nil && in.idle), nil
			case in.ended && split.InArray():
				split = connector.Splitter{}
				in.text = nil
				return group.refusal(start.Lines, &failure.MalformedPayload{Format: "JSON", Reason: "the array has no end"}), nil
			case in.ended:
				return Piece{}, io.EOF
			}
			in.text = in.text[split.Discard():]
			if err := in.more(patience); err != nil {
				return Piece{}, err
			}
		}
	}
}

// beginsWithObjectLines reports whether each of the first records is an object that has a line to itself.
func beginsWithObjectLines(text []byte, ended bool) bool {
	split, found := connector.Splitter{Elements: true}, 0
	for ; found < sniffedLines; found++ {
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
func (in *Input) Messages() Cutter {
	var group records
	return func() (Piece, error) {
		for group.reset(); ; {
			size, lines := connector.FirstMessage(in.text)
			// The last line may still turn out to begin a message, and the message to go on.
			whole := size > 0 && (size < len(in.text) || in.ended || in.idle && in.text[size-1] == '\n')
			if whole {
				message, start := bytes.TrimRight(charset.TrimMark(in.text[:size]), "\r\n"), connector.Start{Lines: in.lines}
				if in.text, in.lines = in.text[size:], in.lines+lines; len(message) == 0 || !group.add(message, start) {
					continue
				}
			}
			switch {
			case len(group.list) > 0:
				return group.piece(!whole && in.idle), nil
			case in.ended:
				return Piece{}, io.EOF
			}
			if err := in.more(patience); err != nil {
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
		size := min(len(payloads), pieceRecords)
		piece := Piece{Payloads: connector.Payloads{Records: payloads[:size], Piece: &connector.Piece{}}}
		if payloads = payloads[size:]; starts != nil {
			piece.Piece.Starts, starts = starts[:size], starts[size:]
		}
		return piece, nil
	}
}

// records collects the records of one piece.
type records struct {
	list    [][]byte
	starts  []connector.Start
	refused []error
	bytes   int
	// made holds the records that were converted.
	made []byte
}

func (r *records) reset() {
	r.list, r.starts, r.refused, r.bytes, r.made = r.list[:0], r.starts[:0], nil, 0, r.made[:0]
}

// add adds a record and reports whether the piece is full.
func (r *records) add(record []byte, start connector.Start) bool {
	r.list, r.starts, r.bytes = append(r.list, slices.Clip(record)), append(r.starts, start), r.bytes+len(record)
	return len(r.list) >= pieceRecords || r.bytes >= pieceBytes
}

// refuse notes a row behind some lines that cannot be read, and reports whether the piece is full.
func (r *records) refuse(lines int, cause error) bool {
	r.refused = append(r.refused, (&failure.InPayload{Line: lines + 1}).WithCause(cause))
	return len(r.refused) >= pieceRecords
}

func (r *records) refusal(lines int, cause error) Piece {
	r.refuse(lines, cause)
	return r.piece(false)
}

func (r *records) piece(idle bool) Piece {
	return Piece{Payloads: connector.Payloads{Records: r.list, Piece: &connector.Piece{Starts: r.starts}}, Idle: idle, Refused: r.refused}
}
