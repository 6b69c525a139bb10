// Package zeromqtest is the other side of a ZeroMQ socket for tests. It shares no code with the connector.
package zeromqtest

import (
	"bufio"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/servertest"
)

// Greeting is the whole handshake of a PUSH or PULL socket.
func Greeting(kind string) string {
	return "\xff\x00\x00\x00\x00\x00\x00\x00\x00\x7f\x03\x00NULL" + strings.Repeat("\x00", 48) + "\x04\x1a\x05READY\x0bSocket-Type\x00\x00\x00\x04" + kind
}

func stream(payloads []string) (frames []byte) {
	for _, payload := range payloads {
		frames = append(binary.BigEndian.AppendUint64(append(frames, 2), uint64(len(payload))), payload...)
	}
	return frames
}

// Push connects to a bound PULL socket, and returns when that has read the payloads.
func Push(address string, payloads ...string) error {
	conn, err := net.Dial("tcp", address)
	if err != nil {
		return err
	}
	defer conn.Close()
	_, written := conn.Write(append([]byte(Greeting("PUSH")), stream(payloads)...))
	closed := conn.(*net.TCPConn).CloseWrite()
	_, err = io.ReadAll(conn)
	return errors.Join(written, closed, err)
}

// Socket is a bound socket behind a proxy, which plays its outages.
type Socket struct {
	*servertest.Proxy

	mu       sync.Mutex
	last     net.Conn
	received []string
}

// Bind starts a PUSH or PULL socket.
func Bind(t testing.TB, kind string) *Socket {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	s := &Socket{}
	var peers sync.WaitGroup
	peers.Go(func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			peers.Go(func() { s.serve(conn, kind) })
		}
	})
	t.Cleanup(func() {
		_ = listener.Close()
		peers.Wait()
	})
	s.Proxy = servertest.NewProxy(t, listener.Addr().String())
	return s
}

func (s *Socket) serve(conn net.Conn, kind string) {
	defer conn.Close()
	s.mu.Lock()
	s.last = conn
	_, err := io.WriteString(conn, Greeting(kind))
	s.mu.Unlock()
	from := bufio.NewReader(conn)
	if err == nil {
		_, err = from.Discard(len(Greeting(kind)))
	}
	for err == nil {
		var head [9]byte
		if _, err = io.ReadFull(from, head[:2]); head[0] == 2 {
			_, err = io.ReadFull(from, head[2:])
		} else {
			head[1], head[8] = 0, head[1]
		}
		body := make([]byte, binary.BigEndian.Uint64(head[1:]))
		if _, failed := io.ReadFull(from, body); err != nil || failed != nil {
			return
		}
		s.mu.Lock()
		s.received = append(s.received, string(body))
		s.mu.Unlock()
	}
}

// Send writes to the peer that came last.
func (s *Socket) Send(payloads ...string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.last == nil {
		return errors.New("no peer has connected")
	}
	_, err := s.last.Write(stream(payloads))
	return err
}

// Recorded returns what all peers have sent.
func (s *Socket) Recorded() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.received)
}
