package syslog

import (
	"bytes"
	"errors"
	"io"
	"slices"
)

// countDigits bounds the length of a count.
const countDigits = 10

// likelyCount is the largest number that is taken for a count whatever follows it. A Unix time is larger.
const likelyCount = 1 << 26

var (
	errOversize = errors.New("a message is too large")
	errNoCount  = errors.New("a message does not begin with its length")
	errCut      = errors.New("the connection ended within a message")
	errWantsTLS = errors.New("the sender speaks TLS")
)

// frames cuts a stream into messages. It holds at most the largest message and one read.
type frames struct {
	from    io.Reader
	framing framing
	largest int

	buffer []byte
	at     int   // where the next frame begins
	err    error // of from
	// counts and lines tell which kinds of frame have come.
	counts, lines bool
}

// next returns a message, which is valid until the next call and may be empty. One that is too large is skipped, with
// errOversize. Any other error ends the stream.
func (f *frames) next() ([]byte, error) {
	if !f.has(1) {
		return nil, f.err
	}
	const handshake, major = 0x16, 3
	if f.rest()[0] == handshake && f.has(2) && f.rest()[1] == major {
		return nil, errWantsTLS
	}
	if f.framing != delimited {
		if size, is := f.count(); is {
			f.counts = true
			return f.take(size)
		}
	}
	if f.framing == counted && len(trim(f.rest()[:1])) > 0 { // some senders put a line end behind a counted message
		return nil, errNoCount
	}
	message, err := f.line()
	f.lines = f.lines || len(message) > 0
	return message, err
}

func (f *frames) rest() []byte { return f.buffer[f.at:] }

// has reads until so many bytes wait, and reports whether they do.
func (f *frames) has(count int) bool {
	for len(f.rest()) < count && f.err == nil {
		if f.at > 0 {
			f.buffer, f.at = append(f.buffer[:0], f.rest()...), 0
		}
		f.buffer = slices.Grow(f.buffer, 8<<10)
		var n int
		n, f.err = f.from.Read(f.buffer[len(f.buffer):cap(f.buffer)])
		f.buffer = f.buffer[:len(f.buffer)+n]
	}
	return len(f.rest()) >= count
}

// count takes the digits and the blank that begin a counted frame. A line of text may begin so too, and would swallow the
// lines behind it. Where that is likely, a priority must follow.
func (f *frames) count() (size int64, is bool) {
	for n := 0; n <= countDigits && f.has(n+1); n++ {
		switch c := f.rest()[n]; {
		case c == ' ' && n > 0:
			doubtful := f.framing == detected && !f.counts && (f.lines || size > likelyCount)
			if doubtful && (!f.has(n+2) || f.rest()[n+1] != '<') {
				return 0, false
			}
			f.at += n + 1
			return size, true
		case c-'0' > 9 || c == '0' && n == 0:
			return 0, false
		default:
			size = size*10 + int64(c-'0')
		}
	}
	return 0, false
}

func (f *frames) take(size int64) ([]byte, error) {
	if size > int64(f.largest) {
		for size > 0 && f.has(1) {
			skipped := min(size, int64(len(f.rest())))
			f.at, size = f.at+int(skipped), size-skipped
		}
		return nil, errOversize
	}
	if !f.has(int(size)) {
		return nil, errCut
	}
	message := f.rest()[:size]
	f.at += int(size)
	return trim(message), nil
}

// line takes the bytes up to LF or NUL. The orderly end of the stream ends a line too.
func (f *frames) line() (message []byte, err error) {
	for searched := 0; ; {
		end := bytes.IndexAny(f.rest()[searched:], "\n\x00")
		if end >= 0 {
			message = f.rest()[:searched+end]
			f.at += searched + end + 1
			break
		}
		if searched = len(f.rest()); searched > f.largest+len("\r") {
			f.at, searched, err = len(f.buffer), 0, errOversize
		}
		if !f.has(searched + 1) {
			if f.err != io.EOF && err == nil {
				return nil, errCut
			}
			message, f.at = f.rest(), len(f.buffer)
			break
		}
	}
	if err != nil || len(message) > f.largest+len("\r") || len(trim(message)) > f.largest {
		return nil, errOversize
	}
	return trim(message), nil
}

// trim removes what senders put behind a message.
func trim(message []byte) []byte { return bytes.TrimRight(message, "\r\n\x00") }
