package intake

import (
	"bytes"
	"cmp"
	"io"
	"net/http"
	"slices"

	"nervix/generated/failure"
	"nervix/runtime/connector"
	"nervix/runtime/text/charset"
)

// pieceRecords bounds the records of a piece that the splitter cuts.
const pieceRecords = 4096

var newline = []byte("\n")

// take cuts the body into records and admits them. All ingestors get the same records, so only cuts that
// every codec allows are made.
func (r *request) take(declaredLines bool) error {
	framing := connector.FramingObjects
	for _, source := range r.sources {
		framing = min(framing, source.framing)
	}
	whole := framing <= connector.FramingMessages && !declaredLines
	if r.limit = r.server.options.MaximumLines; whole || len(r.proofs) > 0 {
		r.limit = int64(r.server.options.MaximumRecord)
	}
	if r.length > r.limit {
		return tooLarge(r.limit)
	}
	if err := r.takeBuffer(); err != nil {
		return err
	}
	defer r.giveBuffer()
	if err := r.prove(); err != nil {
		return err
	}
	if whole && framing == connector.FramingMessages {
		return r.messages()
	}
	if whole {
		return r.record()
	}
	if err := r.fill(); err != nil {
		return err
	}
	if framing <= connector.FramingMessages || declaredLines && beginsWithFlatLine(r.text) {
		return r.lines()
	}
	if err := r.readAsUTF8(); err != nil {
		return err
	}
	return r.values(connector.Splitter{Elements: framing == connector.FramingObjects}, declaredLines)
}

// beginsWithFlatLine reports whether the first line is one object with none inside. Most bodies of lines begin so, and
// need no splitter to show it.
func beginsWithFlatLine(text []byte) bool {
	line, _, whole := bytes.Cut(text, newline)
	return whole && len(line) > 1 && line[0] == '{' && bytes.IndexByte(line[1:], '{') < 0 && bytes.IndexByte(line, '}') == len(line)-1
}

func (r *request) readAll() error {
	for !r.ended {
		if err := r.read(); err != nil {
			return err
		}
	}
	return nil
}

// record admits the whole body as one record.
func (r *request) record() error {
	if err := r.readAll(); err != nil {
		return err
	}
	err := cmp.Or(r.admit(connector.Payloads{Records: [][]byte{r.text}}, 1), r.reckon(true))
	if len(r.text) == 0 && r.tally.Refused > 0 {
		r.tally = tally{} // an empty body is a record only where the codec reads one, as Protobuf does
	}
	return err
}

// readAsUTF8 converts a body that begins with the byte order mark of UTF-16.
func (r *request) readAsUTF8() error {
	for len(r.text) < 2 && !r.ended {
		if err := r.read(); err != nil {
			return err
		}
	}
	if !charset.Wide(r.text) || !charset.Marked(r.text) {
		return nil
	}
	if err := r.charge(len(r.text)); err != nil {
		return err
	}
	rest := r.body
	if r.ended {
		rest = http.NoBody
	}
	r.body = charset.Reader(io.MultiReader(bytes.NewReader(slices.Clone(r.text)), rest))
	r.text, r.total, r.ended = r.text[:0], 0, false
	return r.fill()
}

// values admits the JSON records of the body. A body that is declared as lines and begins with an object on
// a line of its own goes on as lines, which the decoder finds without a second pass.
func (r *request) values(split connector.Splitter, declaredLines bool) error {
	limit := r.server.options.MaximumRecord
	for first := true; ; {
		record, start := split.Next(r.text, r.ended)
		if record != nil && len(record) <= limit {
			if first && declaredLines && record[0] == '{' && split.TookLine(r.text) {
				r.piece.LinesBefore = start.Lines - bytes.Count(r.text[:split.Scanned()], newline)
				return r.lines()
			}
			first, r.records, r.starts = false, append(r.records, record), append(r.starts, start)
			if len(r.records) < pieceRecords {
				continue
			}
		}
		switch err := r.admitRecords(); {
		case err != nil:
			return err
		case len(record) > limit:
			return tooLarge(limit)
		case record != nil:
			continue
		case r.ended:
			if err = r.reckon(true); err == nil && split.InArray() {
				unclosed := &failure.MalformedPayload{Format: "JSON", Reason: "the array has no end"}
				r.tally.refuseRest((&failure.InPayload{Line: start.Lines + 1, Column: start.Characters + 1}).WithCause(unclosed))
			}
			return err
		}
		if r.discard(split.Discard()); len(r.text) > limit {
			return tooLarge(limit)
		}
		if err := r.fill(); err != nil {
			return err
		}
	}
}

// admitRecords admits what the splitter has found.
func (r *request) admitRecords() error {
	if len(r.records) == 0 {
		return nil
	}
	r.piece.Starts = r.starts
	err := r.admit(connector.Payloads{Records: r.records}, len(r.records))
	clear(r.records)
	r.records, r.starts = r.records[:0], r.starts[:0]
	return err
}

// lines admits the body in pieces of whole lines.
func (r *request) lines() error {
	limit := r.server.options.MaximumRecord
	for searched := 0; ; {
		cut := 0
		if r.ended {
			cut = len(r.text)
		} else if last := bytes.LastIndexByte(r.text[searched:], '\n'); last >= 0 {
			cut = searched + last + 1
		}
		fitting := fittingLines(r.text, limit)
		if err := r.admitLines(r.text[:min(cut, fitting)]); err != nil {
			return err
		}
		if fitting < len(r.text) {
			return tooLarge(limit)
		}
		if r.ended {
			return nil
		}
		r.discard(cut)
		searched = len(r.text)
		if err := r.fill(); err != nil {
			return err
		}
	}
}

func (r *request) admitLines(lines []byte) error {
	if len(lines) == 0 {
		return nil
	}
	count := 0
	if !r.ended || r.awaits() { // nobody else needs the count
		count = bytes.Count(lines[:len(lines)-1], newline) + 1
	}
	err := r.admit(connector.Payloads{Lines: lines}, count)
	r.piece.LinesBefore += count
	return err
}

// fittingLines returns the bytes of a text before its first line above the limit.
func fittingLines(text []byte, limit int) (size int) {
	if len(text) <= limit {
		return len(text)
	}
	for line := range bytes.Lines(text) {
		if len(bytes.TrimSuffix(line, newline)) > limit {
			break
		}
		size += len(line)
	}
	return size
}
