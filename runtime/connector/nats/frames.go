package nats

import (
	"bufio"
	"bytes"
	"net"
	"strconv"
	"strings"

	"github.com/nats-io/nats.go"
)

// frameBytes bounds a message that frames takes. Beside a larger one the costs of the client library do not count.
const frameBytes = 128 << 10

// taker gets a message. It must not keep the subject or the payload.
type taker func(subject []byte, header nats.Header, payload []byte)

// frames is a socket that takes the messages out of what a server sends, and leaves the other lines to the client library.
// That makes three objects of each message, which take a third of the time of a simple graph.
//
// From the first thing that it does not know, such as TLS, it leaves all to the library. Messages thus keep their order.
type frames struct {
	net.Conn
	from *bufio.Reader
	take taker
	// passing is the number of bytes that the library gets next; negative for all.
	passing int
}

func newFrames(socket net.Conn, take taker) *frames {
	return &frames{Conn: socket, from: bufio.NewReader(socket), take: take}
}

func (f *frames) Read(to []byte) (int, error) {
	for need := 1; f.passing == 0; {
		text, err := f.from.Peek(max(need, f.from.Buffered()))
		if err != nil {
			return 0, err
		}
		rest := text
		for need = f.next(rest); need > 0 && need <= len(rest); need = f.next(rest) {
			rest = rest[need:]
		}
		if _, _ = f.from.Discard(len(text) - len(rest)); need > frameBytes {
			f.passing = -1
		} else if size := f.from.Size(); size < frameBytes && max(need, len(text)) >= size {
			f.from = bufio.NewReaderSize(f.from, frameBytes) // the buffer starts small, because an ingestor may have a thousand idle connections
		}
	}
	if f.passing < 0 {
		return f.from.Read(to)
	}
	count, err := f.from.Read(to[:min(len(to), f.passing)])
	f.passing -= count
	return count, err
}

// next takes the message at the start of a text, and returns its size. That exceeds the text if a part is still missing,
// and is 0 where the library's turn has come.
func (f *frames) next(text []byte) (size int) {
	end := bytes.IndexByte(text, '\n') + 1
	if end == 0 && (len(text) == 0 || strings.IndexByte("MHPI+-", text[0]) >= 0) {
		return len(text) + 1
	}
	line, headed := bytes.CutPrefix(text[:end], []byte("H"))
	line, message := bytes.CutPrefix(line, []byte("MSG "))
	if !message {
		if f.passing = -1; end > 0 && strings.IndexByte("PI+-", text[0]) >= 0 {
			f.passing = end
		}
		return 0
	}
	// The line has the subject, the subscription, perhaps a subject for replies, and the sizes.
	line, total := cutSize(bytes.TrimSuffix(line, []byte("\r\n")))
	headerSize := 0
	if headed {
		line, headerSize = cutSize(line)
	}
	subjectEnd, size := bytes.IndexByte(line, ' '), end+total+len("\r\n")
	if sound := subjectEnd > 0 && 0 <= headerSize && headerSize <= total; sound && size > len(text) {
		return size
	} else if sound && text[size-1] == '\n' {
		var header nats.Header
		var err error
		if headerSize > 0 {
			header, err = nats.DecodeHeadersMsg(text[end : end+headerSize])
		}
		if err == nil {
			f.take(line[:subjectEnd], header, text[end+headerSize:end+total])
			return size
		}
	}
	f.passing = -1
	return 0
}

// cutSize takes the number off the end of a line; -1 without one.
func cutSize(line []byte) (rest []byte, size int) {
	space := bytes.LastIndexByte(line, ' ')
	size, err := strconv.Atoi(string(line[space+1:]))
	if space < 0 || err != nil || size > 1<<30 {
		return nil, -1
	}
	return line[:space], size
}
