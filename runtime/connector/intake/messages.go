package intake

import (
	"bytes"

	"nervix/runtime/charset"
	"nervix/runtime/connector"
)

// messages admits a whole body of syslog. A line that begins with a priority begins a message. Any other line
// continues the one before, as a stack trace does.
func (r *request) messages() error {
	if err := r.readAll(); err != nil {
		return err
	}
	text := charset.TrimMark(r.text)
	for line := 0; len(text) > 0; {
		size, lines := firstMessage(text)
		if message := bytes.TrimRight(text[:size], "\r\n"); len(message) > 0 {
			r.records, r.starts = append(r.records, message), append(r.starts, connector.Start{Lines: line})
		}
		if text, line = text[size:], line+lines; len(r.records) == pieceRecords {
			if err := r.admitRecords(); err != nil {
				return err
			}
		}
	}
	return r.admitRecords()
}

// firstMessage returns the bytes and the lines before the second message.
func firstMessage(text []byte) (size, lines int) {
	for line := range bytes.Lines(text) {
		if lines > 0 && beginsWithPriority(line) {
			break
		}
		size, lines = size+len(line), lines+1
	}
	return size, lines
}

// beginsWithPriority reports whether a line begins like "<165>".
func beginsWithPriority(line []byte) bool {
	end := bytes.IndexByte(line[:min(len(line), len("<191>"))], '>')
	return end > 1 && line[0] == '<' && len(bytes.Trim(line[1:end], "0123456789")) == 0
}
