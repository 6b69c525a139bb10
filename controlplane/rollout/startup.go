package rollout

import (
	"context"
	"sync"
)

// Startup is the first installation of one domain in a process. It runs beside the sessions, and a change of the
// domain makes it begin again. It is safe for concurrent use.
type Startup struct {
	done, hurried chan struct{}
	hurry         sync.Once

	mu     sync.Mutex
	cancel context.CancelFunc // of the current try; nil after the last
	err    error
}

// NewStartup returns a startup that waits for Run.
func NewStartup() *Startup {
	return &Startup{done: make(chan struct{}), hurried: make(chan struct{}), cancel: func() {}}
}

// Run calls install until one call ends without a Restart, or the context ends.
func (s *Startup) Run(ctx context.Context, install func(context.Context) error) {
	s.mu.Lock()
	for again := true; again; {
		try, cancel := context.WithCancel(ctx)
		s.cancel = cancel
		s.mu.Unlock()
		err := install(try)
		s.mu.Lock()
		s.err, again = err, try.Err() != nil && ctx.Err() == nil
		cancel()
	}
	s.cancel = nil
	close(s.done)
	s.mu.Unlock()
}

// Restart cancels the current try, so that the next one sees what is committed now. It returns false when the
// startup has ended.
func (s *Startup) Restart() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.cancel != nil {
		s.cancel()
	}
	return s.cancel != nil
}

// Done returns a channel that is closed when the startup has ended.
func (s *Startup) Done() <-chan struct{} { return s.done }

// Err returns the result of a startup that has ended.
func (s *Startup) Err() error { return s.err }

// Hurry tells that a repair waits no longer.
func (s *Startup) Hurry() { s.hurry.Do(func() { close(s.hurried) }) }

// Hurried returns a channel that Hurry closes.
func (s *Startup) Hurried() <-chan struct{} { return s.hurried }
