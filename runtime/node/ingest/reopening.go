package ingest

import (
	"context"
	"crypto/sha256"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
)

// reopeningSource is what an ingestor runs.
type reopeningSource struct {
	operator.Opener[connector.Source]
	ingestor string
	ready    <-chan struct{}
	// told closes ready of a source that could not be opened at first.
	told func()

	opened atomic.Pointer[connector.Source]
	// These belong to Run. fault is that of the last try to open; nil while a source is open.
	version [sha256.Size]byte
	fault   error
}

// newReopeningSource fails if no later try could open the source.
func newReopeningSource(ctx context.Context, ingestor string, o operator.Opener[connector.Source]) (connector.Source, error) {
	ready := make(chan struct{})
	s := &reopeningSource{Opener: o, ingestor: ingestor, ready: ready, told: sync.OnceFunc(func() { close(ready) })}
	if s.try(ctx); s.fault == nil {
		s.ready = (*s.opened.Load()).Ready()
	} else if !operator.Curable(s.fault) {
		return nil, s.fault
	}
	return s, nil
}

func (s *reopeningSource) try(ctx context.Context) {
	var opened connector.Source
	if opened, s.version, s.fault = s.Open(ctx); s.fault == nil {
		s.opened.Store(&opened)
	}
}

// Ready is that of the first source, or else closed once the first failure is reported.
func (s *reopeningSource) Ready() <-chan struct{} { return s.ready }

// Run opens the source, however often it takes, and runs it.
func (s *reopeningSource) Run(ctx context.Context, admission connector.Admission) error {
	for backoff := connector.NewBackoff(connector.DefaultRetry); ; s.try(ctx) {
		switch {
		case s.fault == nil:
			if renewed, err := s.run(ctx, admission); !renewed || ctx.Err() != nil {
				return err
			}
			backoff.Reset()
		case operator.Curable(s.fault):
			delay := backoff.Next()
			admission.Unready((&failure.SourceNotStarted{Ingestor: s.ingestor}).WithCause(s.fault), delay)
			if s.told(); !clock.Sleep(ctx, delay) {
				return nil
			}
		default:
			return s.fault
		}
	}
}

// run runs the open source until it ends, or until it fails and its client is renewed.
func (s *reopeningSource) run(ctx context.Context, admission connector.Admission) (renewed bool, err error) {
	running, end := context.WithCancel(ctx)
	watched := &watchedAdmission{Admission: admission, failed: make(chan struct{}, 1)}
	var watcher sync.WaitGroup
	watcher.Go(func() {
		for watched.awaitFailure(running) && clock.Sleep(running, operator.RenewalPause) {
			if renewed = watched.failing.Load() && s.hasStarted() && s.Renewed(s.version); renewed {
				end()
			}
		}
	})
	err = (*s.opened.Load()).Run(running, watched)
	end()
	watcher.Wait()
	return renewed && err == nil, err
}

// hasStarted keeps the first source until it has closed ready, which no successor would do.
func (s *reopeningSource) hasStarted() bool {
	select {
	case <-s.ready:
		return true
	default:
		return false
	}
}

// Assignment is that of the opened source; nil as long as there is none.
func (s *reopeningSource) Assignment() map[string]*connector.Assignment {
	if opened := s.opened.Load(); opened != nil {
		if partitioned, is := (*opened).(connector.Partitioned); is {
			return partitioned.Assignment()
		}
	}
	return nil
}

// GroupOffsets are those of the opened source.
func (s *reopeningSource) GroupOffsets() []message.GroupOffset {
	if opened := s.opened.Load(); opened != nil {
		if grouped, is := (*opened).(connector.Grouped); is {
			return grouped.GroupOffsets()
		}
	}
	return nil
}

// watchedAdmission notes whether its source fails.
type watchedAdmission struct {
	connector.Admission
	failing atomic.Bool
	failed  chan struct{}
}

func (a *watchedAdmission) Unready(err error, backoff time.Duration) {
	if a.failing.Store(err != nil); err != nil {
		select {
		case a.failed <- struct{}{}:
		default:
		}
	}
	a.Admission.Unready(err, backoff)
}

// awaitFailure is false when the context ends first.
func (a *watchedAdmission) awaitFailure(ctx context.Context) bool {
	for !a.failing.Load() {
		select {
		case <-a.failed:
		case <-ctx.Done():
			return false
		}
	}
	return true
}
