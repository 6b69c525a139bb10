package session

import (
	"context"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"nervix/generated/failure"
)

// receive dispatches the frames of the session until the last one.
func (s *session) receive() {
	for {
		frame, err := s.next()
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
func (s *session) next() ([]byte, error) {
	c := &s.server.config
	size, err := s.stream.Expect(c.FrameBytes)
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
	frame, err := s.stream.Receive(size)
	s.in.shrink(size, len(frame))
	return frame, err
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

func (in *inbound) give(size int) { in.shrink(size, 0) }

// shrink gives back what a frame does not need of the room that was taken for it.
func (in *inbound) shrink(taken, size int) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if !in.closed {
		in.release(int64(taken-size), weight(taken)-weight(size))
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
