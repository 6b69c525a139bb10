package syslog

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
)

const (
	// silence is how long a receiver may take for a connection or a write.
	silence = 30 * time.Second
	// writeBytes is the size from which the frames of a stream are written.
	writeBytes = 64 << 10
	// verdictWait is how long a new connection of TLS is watched. In TLS 1.3 a receiver refuses a certificate only behind the
	// end of the sender's handshake.
	verdictWait = 250 * time.Millisecond
)

type sink struct {
	*peer
	emitter string
	notices *connector.Notices

	mu     sync.Mutex // Publish and Close exclude each other
	line   *line      // nil without a connection
	frames []byte
}

// line is a connection whose end is noticed before a write: the first one behind it would succeed, and be lost.
type line struct {
	net.Conn
	cut func()
	// ended is closed once err tells why. It is nil for UDP.
	ended chan struct{}
	err   error
	used  atomic.Bool
}

// OpenSink opens the sink of TO SYSLOG.
func OpenSink(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	if _, is := config.Sink.(*revision.SyslogSink); !is {
		return nil, &failure.Internal{Detail: "a syslog sink has another plan"}
	}
	p, err := peerOf(config.Client, false)
	if err != nil {
		return nil, err
	}
	if p.network == "udp" {
		p.largest = min(p.largest, largestDatagram)
	}
	return &sink{peer: p, emitter: config.Emitter, notices: config.Notices}, nil
}

// Publish writes the messages. Those of a failed write are all repeated.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.Connect(ctx)
	if err == nil {
		defer context.AfterFunc(ctx, s.line.cut)()
	}
	written := 0
	for i := 0; i < len(messages) && err == nil; i++ {
		if outcomes[i] = s.unfit(messages[i].Payload); outcomes[i] == nil {
			s.frame(messages[i].Payload)
		}
		if s.network == "udp" || len(s.frames) >= writeBytes || i == len(messages)-1 {
			if err = s.write(); err == nil {
				written = i + 1
			}
		}
	}
	if err != nil {
		connector.Fill(outcomes[written:], (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(err))
		s.disconnect()
	}
}

func (s *sink) unfit(payload []byte) error {
	switch {
	case len(payload) > s.largest:
		return &connector.RecordError{Cause: &failure.MessageTooLarge{}}
	case s.network != "udp" && s.framing == delimited && bytes.ContainsAny(payload, "\n\x00"):
		return &connector.RecordError{Cause: &failure.NotRepresentable{Format: "SYSLOG", Reason: "a line feed or NUL would end it under non-transparent framing"}}
	}
	return nil
}

func (s *sink) frame(payload []byte) {
	switch {
	case s.network == "udp":
		s.frames = append(s.frames, payload...)
	case s.framing == delimited:
		s.frames = append(append(s.frames, payload...), '\n')
	default:
		s.frames = append(append(strconv.AppendInt(s.frames, int64(len(payload)), 10), ' '), payload...)
	}
}

func (s *sink) write() error {
	if len(s.frames) == 0 {
		return nil
	}
	_ = s.line.SetWriteDeadline(time.Now().Add(silence)) // it fails only where the write does
	s.line.used.Store(true)
	_, err := s.line.Write(s.frames)
	if s.frames = s.frames[:0]; s.network == "udp" && errors.Is(err, syscall.ECONNREFUSED) {
		s.notices.Gap(0, "nothing listens at the address of the receiver; the datagrams before this answer are lost")
	}
	return err
}

// Connect implements connector.ConnectingSink. Without a datagram, UDP tells only whether the name resolves.
func (s *sink) Connect(ctx context.Context) error {
	if s.line != nil {
		select {
		case <-s.line.ended:
			s.disconnect()
		default:
			return nil
		}
	}
	conn, err := remote.Dial(ctx, s.network, s.address, s.tls, silence)
	if err != nil {
		return err
	}
	l := &line{Conn: conn, cut: func() { _ = remote.Socket(conn).Close() }}
	if s.line = l; s.network == "udp" {
		return nil
	}
	l.ended = make(chan struct{})
	go func() {
		defer close(l.ended)
		for ignored := make([]byte, 64); l.err == nil; {
			_, l.err = conn.Read(ignored)
		}
		if l.used.Load() && !errors.Is(l.err, io.EOF) && !errors.Is(l.err, net.ErrClosed) {
			s.notices.Gap(0, "the connection to the receiver broke; what it had not read is lost")
		}
	}()
	if s.tls != nil {
		select {
		case <-l.ended:
			return l.err
		case <-time.After(verdictWait):
		}
	}
	return nil
}

func (s *sink) disconnect() {
	if s.line == nil {
		return
	}
	if s.line.cut(); s.line.ended != nil {
		<-s.line.ended
	}
	s.line = nil
}

// Close lets the receiver read to the end, within a short time.
func (s *sink) Close(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.line != nil && s.line.ended != nil && s.line.used.Load() {
		ctx, cancel := context.WithTimeout(ctx, farewell)
		defer cancel()
		defer context.AfterFunc(ctx, s.line.cut)()
		_ = s.line.Conn.(interface{ CloseWrite() error }).CloseWrite() // the connection may have ended
		<-s.line.ended
	}
	s.disconnect()
	return nil
}
