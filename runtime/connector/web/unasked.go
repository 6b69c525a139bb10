package web

import (
	"bytes"
	"errors"
	"time"

	"nervix/runtime/net/direct"
)

// errShifted is the failure of a request whose answer may be that of an earlier one.
var errShifted = errors.New("the server sent more answers than it got requests")

// quiet reports whether nothing has come behind the last answer, not even the end of the connection. What has come is
// in the reader afterwards.
func (l *link) quiet() bool {
	if l.reader.Buffered() > 0 {
		return false
	}
	arrived, until := direct.Readable(l.socket), time.Unix(1, 0) // TLS gives what it has read ahead even then
	if arrived {
		until = time.Now().Add(bodyTimeout)
	} else if l.endpoint.Scheme != "https" {
		return true
	}
	_ = l.conn.SetReadDeadline(until)
	_, err := l.reader.Peek(1)
	return !arrived && isTimeout(err)
}

// noteSurplus reports whether the reader holds an answer to no request. Only their order ties answers to requests, so
// such a server gets no further request behind another. A 408 is how many servers close an idle connection.
func (l *link) noteSurplus() bool {
	rest, _ := l.reader.Peek(l.reader.Buffered())
	version, status, _ := bytes.Cut(bytes.TrimSpace(rest), []byte(" "))
	if !bytes.HasPrefix(version, []byte("HTTP/")) || bytes.HasPrefix(status, []byte("408")) {
		return false
	}
	l.single = true
	l.notices.Warn("answers", errShifted.Error()+", so a record may have got the outcome of another; each request now has its own connection")
	return true
}
