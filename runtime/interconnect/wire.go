package interconnect

import (
	"crypto/tls"
	"encoding/binary"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"nervix/runtime/net/direct"
)

// What a wire knows of HTTP/2.
const (
	prefaceSize, frameHeaderSize    = 24, 9
	frameHeaders, frameWindowUpdate = 1, 8
	flagEndStream                   = 1
)

// creditDelay bounds the wait of flow control's credit, so that a slow reader is not taken for a stalled one.
const creditDelay = 100 * time.Millisecond

// wire is a TLS connection on which HTTP/2 needs few system calls, each of which also wakes the peer. net/http writes
// headers and credit by themselves; here they wait for the next frame. The bytes and their order stay the same.
type wire struct {
	net.Conn // hides TLS from net/http, which has a way of its own for that type
	socket   *socket
	// spare is the credit that may wait. It is far below the windows of this end, so a fast peer never misses it.
	spare int

	mu sync.Mutex
	// header has the bytes so far of the next frame's header. It begins after rest more bytes.
	header []byte
	rest   int
	// waiting are whole frames, and credit is the sum of theirs. due tells that a timer will send them.
	waiting []byte
	credit  int
	due     bool
}

// newWire takes a connection over a socket. HTTP/2 writes some bytes to it before its first frame.
func newWire(secured *tls.Conn, preface, spare int) *wire {
	return &wire{Conn: secured, socket: secured.NetConn().(*socket), rest: preface, spare: spare}
}

// Close never waits for the peer, as that of TLS may.
func (w *wire) Close() error { return w.socket.Close() }

func (w *wire) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.mayWait(p) {
		if err := w.send(p); err != nil {
			return 0, err
		}
		return len(p), nil
	}
	w.waiting = append(w.waiting, p...)
	if w.credit > 0 && !w.due {
		w.due = true
		time.AfterFunc(creditDelay, w.sendCredit)
	}
	return len(p), nil
}

// mayWait follows the frames, and reports whether some bytes are only spare credit, and headers that a body follows.
func (w *wire) mayWait(p []byte) bool {
	waits := w.rest == 0 && len(w.header) == 0
	for len(p) > w.rest {
		p = p[w.rest:]
		taken := min(frameHeaderSize-len(w.header), len(p))
		w.header, w.rest, p = append(w.header, p[:taken]...), 0, p[taken:]
		if len(w.header) < frameHeaderSize {
			return false
		}
		kind, flags := w.header[3], w.header[4]
		w.header, w.rest = w.header[:0], int(binary.BigEndian.Uint32(w.header)>>8)
		if kind == frameWindowUpdate && len(p) >= 4 {
			w.credit += int(binary.BigEndian.Uint32(p))
		} else if kind != frameHeaders || flags&flagEndStream != 0 {
			waits = false
		}
	}
	w.rest -= len(p)
	return waits && w.rest == 0 && w.credit <= w.spare
}

func (w *wire) sendCredit() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.due = false; w.credit > 0 {
		_ = w.send(nil) // TLS keeps the failure for the next write
	}
}

// send writes the waiting frames and some bytes in one system call.
func (w *wire) send(p []byte) error {
	first := min(len(p), max(0, tlsRecord-len(w.waiting)))
	head, tail := append(w.waiting, p[:first]...), p[first:]
	w.waiting, w.credit = head[:0], 0
	w.socket.following.Store(int32(records(head) + records(tail) - 1))
	_, err := w.Conn.Write(head)
	if err == nil && len(tail) > 0 {
		_, err = w.Conn.Write(tail)
	}
	return err
}

// records returns the least number of TLS records that hold some bytes.
func records(p []byte) int { return (len(p) + tlsRecord - 1) / tlsRecord }

// socket lies beneath TLS, which writes each record by itself and one at a time. It joins those that are announced.
type socket struct {
	net.Conn
	// following is the number of records that will come after the next one.
	following atomic.Int32
	joined    *[]byte
}

func newSocket(plain net.Conn) *socket { return &socket{Conn: direct.Conn(plain)} }

var joinedRecords = sync.Pool{New: func() any { return new([]byte) }}

func (s *socket) Write(record []byte) (int, error) {
	last := s.following.Load() <= 0
	if s.joined == nil && last {
		return s.Conn.Write(record)
	}
	if s.joined == nil {
		s.joined = joinedRecords.Get().(*[]byte)
	}
	joined := s.joined
	if *joined = append(*joined, record...); !last {
		s.following.Add(-1)
		return len(record), nil
	}
	_, err := s.Conn.Write(*joined)
	s.joined, *joined = nil, (*joined)[:0]
	joinedRecords.Put(joined)
	if err != nil {
		return 0, err
	}
	return len(record), nil
}
