package session

import (
	"context"
	"encoding/binary"
	"errors"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"
	"google.golang.org/grpc"
	"google.golang.org/grpc/mem"

	"nervix/generated/failure"
)

// transportStream is the stream below grpc.ServerStream. RecvMsg buffers a whole message under one limit for
// all clients; here the size can be judged first, while flow control keeps the bytes at the client.
type transportStream interface {
	ReadMessageHeader(header []byte) error
	Read(size int) (mem.BufferSlice, error)
}

// reader reads the frames of a stream. Its typed failures are violations of the protocol.
type reader struct{ stream transportStream }

func newReader(stream grpc.ServerStream) (reader, error) {
	below, fits := grpc.ServerTransportStreamFromContext(stream.Context()).(transportStream)
	if !fits {
		return reader{}, errors.New("this version of gRPC does not show the size of a message")
	}
	return reader{below}, nil
}

// size returns the size of the next frame.
func (r reader) size(limit int) (int, error) {
	var header [5]byte
	if err := r.stream.ReadMessageHeader(header[:]); err != nil {
		return 0, err
	}
	if header[0] != 0 {
		return 0, &failure.MalformedFrame{Reason: "it is compressed"}
	}
	size := uint64(binary.BigEndian.Uint32(header[1:]))
	if size > uint64(limit) {
		return 0, &failure.FrameTooLarge{Size: size, Limit: uint64(limit)}
	}
	return int(size), nil
}

// frame returns the frame whose size was read.
func (r reader) frame(size int) ([]byte, error) {
	parts, err := r.stream.Read(size)
	defer parts.Free()
	return parts.Materialize(), err
}

// receive dispatches the frames of the session until the last one.
func (s *session) receive(from reader) {
	for {
		frame, err := s.next(from)
		if _, typed := failure.Of(err); typed {
			s.violated(err)
		} else if err != nil {
			s.leave(ending{})
		}
		if err != nil || !s.dispatch(frame) {
			return
		}
	}
}

// next returns the next frame, for which it has taken room.
func (s *session) next(from reader) ([]byte, error) {
	c := &s.server.config
	size, err := from.size(c.FrameBytes)
	if err != nil {
		return nil, err
	}
	if err := s.in.take(s.ctx, size); err != nil {
		return nil, err
	}
	if size > smallFrameBytes {
		// Other sessions may wait for its room.
		defer time.AfterFunc(c.KeepaliveInterval+c.KeepaliveTimeout, func() {
			s.violated(&failure.MalformedFrame{Reason: "its rest did not arrive in time"})
		}).Stop()
	}
	return from.frame(size)
}

// inbound counts the frames of a session from their first byte until their request has run. A large frame
// waits for room in the session and in the server. A small one never waits, so that a node can be
// repaired at any time; the lanes bound their number.
type inbound struct {
	server *Server
	room   *semaphore.Weighted

	mu           sync.Mutex
	bytes, large int64
	closed       bool
}

// weight returns the room that a frame needs.
func weight(size int) int64 {
	if size <= smallFrameBytes {
		return 0
	}
	return int64(size)
}

func (in *inbound) take(ctx context.Context, size int) error {
	if weight(size) > 0 {
		for _, room := range []*semaphore.Weighted{in.room, in.server.room} {
			if err := room.Acquire(ctx, weight(size)); err != nil {
				return err
			}
		}
	}
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.closed {
		in.server.room.Release(weight(size))
		return context.Canceled
	}
	in.bytes, in.large = in.bytes+int64(size), in.large+weight(size)
	in.server.requests.Add(int64(size))
	return nil
}

func (in *inbound) give(size int) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if !in.closed {
		in.release(int64(size), weight(size))
	}
}

// close gives back all that the session holds.
func (in *inbound) close() {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.closed = true
	in.release(in.bytes, in.large)
}

func (in *inbound) release(bytes, large int64) {
	in.bytes, in.large = in.bytes-bytes, in.large-large
	in.server.requests.Add(-bytes)
	in.room.Release(large)
	in.server.room.Release(large)
}
