package clientlink

import (
	"context"
	"errors"
	"log/slog"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/message"
	wire "nervix/generated/session"
)

var errIdle = errors.New("the link carries no handle any more")

// dialled is the stream of the serving node.
type dialled interface {
	stream
	Draining() <-chan struct{}
	Close()
}

// link is the serving node's end. Its lock guards its remotes too, and is held for every call of their clients.
type link struct {
	owner string
	// emitter tells that it carries a consumer.
	emitter bool
	line    *line
	log     *slog.Logger

	mu      sync.Mutex
	handles map[uint64]*remote
	// retired tells that the link takes no further handle.
	retired bool
}

// carry begins the open of a handle, unless that needs another link.
func (l *link) carry(r *remote) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.retired || l.line.ctx.Err() != nil {
		return false
	}
	r.link, l.handles[r.key] = l, r
	r.ask(r.client.Claim().Epoch, nil)
	return true
}

// drop forgets a handle. The lock is held.
func (l *link) drop(r *remote) {
	if delete(l.handles, r.key); len(l.handles) == 0 {
		l.line.cancel(errIdle)
	}
}

// run returns why the link has ended. Its stream is closed by then.
func (l *link) run(dial func(context.Context) (dialled, error)) error {
	s, err := dial(l.line.ctx)
	if err != nil {
		l.line.cancel(err)
		return err
	}
	l.log.Debug("client link opened")
	var tasks sync.WaitGroup
	defer tasks.Wait()
	defer s.Close()
	tasks.Go(func() { l.line.write(s) })
	tasks.Go(func() {
		select {
		case <-s.Draining():
			l.retire()
		case <-l.line.ctx.Done():
		}
	})
	return l.line.read(s, l.take)
}

// take passes a word to its handle. One that has ended hears nothing more (IC-489).
func (l *link) take(frame *message.ClientFrame) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if r := l.handles[frame.Key]; r != nil {
		return r.take(frame)
	}
	return nil
}

// retire ends the handles in order before their connection ends, so that no batch becomes Unknown or is repeated by
// that. Their clients open them again.
func (l *link) retire() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.retired = true
	for _, r := range l.handles {
		if r.attached {
			r.leave()
		} else {
			r.detach(ending{reason: wire.HandleEndOwnerLost})
		}
	}
}

// lose ends the handles of a link that has ended.
func (l *link) lose(cause error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.log.Debug("client link ended", "handles", len(l.handles), "cause", cause)
	if _, typed := failure.Of(cause); !typed {
		cause = nil // a client would be told of an internal error
	}
	for _, r := range l.handles {
		r.finish(ending{wire.HandleEndOwnerLost, cause})
	}
}
