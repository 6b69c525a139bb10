package intake

import (
	"bytes"

	"nervix/runtime/connector"
	"nervix/runtime/text/charset"
)

// messages admits a whole body of syslog. A line that begins with a priority begins a message. Any other line
// continues the one before, as a stack trace does.
func (r *request) messages() error {
	if err := r.readAll(); err != nil {
		return err
	}
	text := charset.TrimMark(r.text)
	for line := 0; len(text) > 0; {
		size, lines := connector.FirstMessage(text)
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
