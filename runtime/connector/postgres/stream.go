package postgres

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"

	"nervix/generated/failure"
)

const (
	// streamBytes is the buffer of a stream, unless one message is larger. PostgreSQL sends none above largestMessage.
	streamBytes    = 256 << 10
	largestMessage = 1<<30 + 64
)

func malformed() error {
	return &failure.BrokerProtocol{Protocol: "the logical replication of PostgreSQL", Reason: "a message is cut short or out of place"}
}

// stream is a replication connection that has started. One goroutine reads it, and any may confirm.
type stream struct {
	conn    net.Conn
	socket  *gathering
	timeout time.Duration
	// unread lies in buffer, and needed is the size of the message that it begins with.
	buffer, unread []byte
	needed         int
	writing        sync.Mutex
}

// startStream owns the connection. It reads many messages at a time, and leaves them where they lie.
func startStream(ctx context.Context, conn net.Conn, slot, publication string, position uint64, timeout time.Duration) (*stream, error) {
	s := &stream{conn: conn, socket: socketOf(conn), timeout: timeout}
	command := "START_REPLICATION SLOT " + quote(slot) + " LOGICAL " + lsnText(position) +
		" (proto_version '1', publication_names '" + strings.ReplaceAll(quote(publication), "'", "''") + "')"
	err := s.send('Q', append([]byte(command), 0))
	for tag, deadline := byte(0), time.Now().Add(timeout); err == nil && tag != 'W'; {
		if tag, _, err = s.next(); err == nil && tag == 0 {
			err = s.fill(ctx, deadline)
		}
	}
	if err != nil {
		s.close()
		return nil, err
	}
	return s, nil
}

// next takes a message out of the buffer; the tag is 0 without a whole one. The body lasts until the next fill.
func (s *stream) next() (tag byte, body []byte, _ error) {
	if s.needed = 5; len(s.unread) < s.needed {
		return 0, nil, nil
	}
	size := int(binary.BigEndian.Uint32(s.unread[1:]))
	if size < 4 || size > largestMessage || s.unread[0] == 0 {
		return 0, nil, malformed()
	}
	if s.needed = 1 + size; len(s.unread) < s.needed {
		return 0, nil, nil
	}
	tag, body, s.unread = s.unread[0], s.unread[5:s.needed:s.needed], s.unread[s.needed:]
	switch tag {
	case 'E':
		var answer pgproto3.ErrorResponse
		if answer.Decode(body) != nil {
			return 0, nil, malformed()
		}
		return 0, nil, pgconn.ErrorResponseToPgError(&answer)
	case 'c', 'C':
		return 0, nil, errors.New("the server has ended the stream")
	}
	return tag, body, nil
}

// fill reads what has come. It fails with os.ErrDeadlineExceeded at the deadline, and when the context ends.
func (s *stream) fill(ctx context.Context, deadline time.Time) error {
	if size := max(s.needed, streamBytes); size > len(s.buffer) || size < len(s.buffer)/4 && s.needed > 5 {
		s.buffer = make([]byte, size)
	}
	if len(s.unread) > 0 && &s.unread[0] != &s.buffer[0] {
		copy(s.buffer, s.unread)
	}
	s.unread = s.buffer[:len(s.unread)]
	s.socket.patient = time.Until(deadline) > 2*readPause
	if err := s.conn.SetReadDeadline(deadline); err != nil {
		return err
	}
	// If this strikes late, it only ends the next read early.
	defer context.AfterFunc(ctx, func() { _ = s.conn.SetReadDeadline(time.Unix(1, 0)) })()
	n, err := s.conn.Read(s.buffer[len(s.unread):])
	for more := 0; err == nil && len(s.socket.unread) > 0 && len(s.unread)+n < len(s.buffer); n += more {
		more, err = s.conn.Read(s.buffer[len(s.unread)+n:])
	}
	s.unread = s.buffer[:len(s.unread)+n]
	switch {
	case n > 0:
		return nil
	case errors.Is(err, io.EOF):
		return io.ErrUnexpectedEOF
	case len(s.unread) == 0 && len(s.buffer) > streamBytes: // large messages have stopped coming
		s.buffer, s.unread = nil, nil
	}
	return err
}

func quiet(err error) bool { return errors.Is(err, os.ErrDeadlineExceeded) }

// confirm lets the slot forget the WAL before a position. With ask, the server answers how far it has read.
func (s *stream) confirm(position uint64, ask bool) error {
	status := append(make([]byte, 0, 34), 'r')
	for _, word := range [...]uint64{position, position, position, uint64(time.Now().UnixMicro() - epoch)} { // written, flushed, applied
		status = binary.BigEndian.AppendUint64(status, word)
	}
	if status = append(status, 0); ask {
		status[len(status)-1] = 1
	}
	return s.send('d', status)
}

func (s *stream) send(tag byte, body []byte) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := s.conn.SetWriteDeadline(time.Now().Add(s.timeout)); err != nil {
		return err
	}
	_, err := s.conn.Write(append(binary.BigEndian.AppendUint32([]byte{tag}, uint32(4+len(body))), body...))
	return err
}

func (s *stream) close() {
	_ = s.send('X', nil) // it only spares the server's log a line
	_ = s.conn.Close()
}

// lsn reads a position in the WAL; null is 0.
func lsn(text []byte) uint64 {
	var high, low uint64
	_, _ = fmt.Sscanf(string(text), "%X/%X", &high, &low)
	return high<<32 | low
}

func lsnText(position uint64) string { return fmt.Sprintf("%X/%X", position>>32, uint32(position)) }
