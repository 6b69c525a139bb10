package datafile

import (
	"context"
	"io"
	"time"
)

// pipe reads ahead on a goroutine, so that silence can be noticed and a wait can be ended. The goroutine ends with the
// input or the context. A read of standard input that has begun cannot be ended; it ends with the process.
type pipe struct {
	ctx    context.Context
	cancel context.CancelFunc
	chunks chan chunk
	// current is the rest of the chunk in hand.
	current chunk
}

type chunk struct {
	bytes []byte
	err   error
}

const chunkBytes = 64 << 10

func newPipe(ctx context.Context, from io.Reader) *pipe {
	p := &pipe{chunks: make(chan chunk)}
	p.ctx, p.cancel = context.WithCancel(ctx)
	go func() {
		// The channel has no room, so a buffer is done with when the one after it has been taken.
		buffers := [2][]byte{make([]byte, chunkBytes), make([]byte, chunkBytes)}
		for turn := 0; ; turn = 1 - turn {
			n, err := from.Read(buffers[turn])
			select {
			case p.chunks <- chunk{buffers[turn][:n], err}:
			case <-p.ctx.Done():
				return
			}
			if err != nil {
				return
			}
		}
	}()
	return p
}

// ready reports whether a read would return within a time.
func (p *pipe) ready(within time.Duration) bool {
	if len(p.current.bytes) > 0 || p.current.err != nil {
		return true
	}
	timer := time.NewTimer(within)
	defer timer.Stop()
	return p.take(timer.C)
}

func (p *pipe) take(until <-chan time.Time) bool {
	select {
	case p.current = <-p.chunks:
	case <-p.ctx.Done():
		p.current.err = p.ctx.Err()
	case <-until:
		return false
	}
	return true
}

func (p *pipe) Read(to []byte) (int, error) {
	if len(p.current.bytes) == 0 && p.current.err == nil {
		p.take(nil)
	}
	n := copy(to, p.current.bytes)
	if p.current.bytes = p.current.bytes[n:]; n > 0 {
		return n, nil
	}
	return 0, p.current.err
}
