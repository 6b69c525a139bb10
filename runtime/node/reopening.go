package node

import (
	"context"
	"crypto/sha256"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

// A connector reads its secrets and files once, when it is opened. They may appear later, or be renewed in place. So
// one that cannot be opened is tried again, and one that fails is opened anew once they have changed. No connector has
// to tell a refused login from other failures for that.

const (
	// renewalPause lies between two looks at the secrets of a connector that fails.
	renewalPause = time.Second
	// renewalTimeout bounds the close of a sink that is replaced. It fails already, so it has little hope to flush.
	renewalTimeout = time.Second
)

// opener opens a connector with the secrets and files of the present.
type opener[T any] struct {
	client func() (*revision.Client, error)
	with   func(context.Context, *revision.Client) (T, error)
	// catalog gives the second client, which with instantiates for itself; it may be nil.
	catalog func() (*revision.Client, error)
}

// current returns the client, and the version of both.
func (o opener[T]) current() (client *revision.Client, version [sha256.Size]byte, err error) {
	var catalog *revision.Client
	if client, err = o.client(); err == nil && o.catalog != nil {
		catalog, err = o.catalog()
	}
	return client, connector.Version(client, catalog), err
}

// open also returns the version of the client that it has used.
func (o opener[T]) open(ctx context.Context) (opened T, version [sha256.Size]byte, err error) {
	client, version, err := o.current() // before the files are read, so that no renewal goes unseen
	if err != nil {
		return opened, version, err
	}
	opened, err = o.with(ctx, client)
	return opened, version, err
}

// renewed reports whether the client has another version now. A secret that is missing for a moment is none.
func (o opener[T]) renewed(since [sha256.Size]byte) bool {
	_, version, err := o.current()
	return err == nil && version != since
}

// reopeningSource is what an ingestor runs.
type reopeningSource struct {
	opener[connector.Source]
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
func newReopeningSource(ctx context.Context, ingestor string, o opener[connector.Source]) (connector.Source, error) {
	ready := make(chan struct{})
	s := &reopeningSource{opener: o, ingestor: ingestor, ready: ready, told: sync.OnceFunc(func() { close(ready) })}
	if s.try(ctx); s.fault == nil {
		s.ready = (*s.opened.Load()).Ready()
	} else if !curable(s.fault) {
		return nil, s.fault
	}
	return s, nil
}

func (s *reopeningSource) try(ctx context.Context) {
	var opened connector.Source
	if opened, s.version, s.fault = s.open(ctx); s.fault == nil {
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
		case curable(s.fault):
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
		for watched.awaitFailure(running) && clock.Sleep(running, renewalPause) {
			if renewed = watched.failing.Load() && s.hasStarted() && s.renewed(s.version); renewed {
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

// reopeningSink is what an emitter publishes to.
type reopeningSink struct {
	opener[connector.Sink]
	emitter string
	// lost is told of the records that a replaced sink had accepted and not delivered.
	lost func(records int)

	mu      sync.Mutex // Publish and Close exclude each other
	opened  connector.Sink
	version [sha256.Size]byte
	// failed tells that the last call has failed for no fault of a record, and looked when the secrets were last read.
	failed bool
	looked time.Time
	shown  atomic.Pointer[connector.Sink] // opened, for those who must not wait for Publish
}

func (s *reopeningSink) try(ctx context.Context) error {
	opened, version, err := s.open(ctx)
	if err != nil {
		return err
	}
	s.opened, s.version = opened, version
	s.shown.Store(&opened)
	return nil
}

func (s *reopeningSink) because(err error) error {
	return (&failure.SinkNotStarted{Emitter: s.emitter}).WithCause(err)
}

// prepare opens the sink, unless it is open and either works or has the present secrets.
func (s *reopeningSink) prepare(ctx context.Context) error {
	if s.opened != nil && (s.failed || troubleOf(s.opened) != nil && time.Since(s.looked) >= renewalPause) {
		if s.looked = time.Now(); s.renewed(s.version) {
			s.replace(ctx)
		}
	}
	if s.opened == nil {
		if err := s.try(ctx); err != nil {
			return s.because(err)
		}
	}
	return nil
}

// Connect implements connector.ConnectingSink, with the failures of Publish.
func (s *reopeningSink) Connect(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.prepare(ctx); err != nil {
		return err
	}
	err := connect(ctx, s.opened)
	if s.failed = err != nil; s.failed && !errors.Is(err, failure.CodeSinkNotStarted) {
		return (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(err)
	}
	return err
}

// Publish opens the sink first, unless it is open.
func (s *reopeningSink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.prepare(ctx); err != nil {
		connector.Fill(outcomes, err)
		return
	}
	s.opened.Publish(ctx, messages, outcomes)
	s.failed = slices.ContainsFunc(outcomes, func(outcome error) bool { return outcome != nil && !connector.IsRecordError(outcome) })
}

func (s *reopeningSink) replace(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, renewalTimeout)
	defer cancel()
	_ = s.opened.Close(ctx) // what it has not flushed is counted
	s.lost(int(undeliveredOf(s.opened)))
	s.opened = nil
	s.shown.Store(nil)
}

// Close closes the sink if it is open.
func (s *reopeningSink) Close(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.opened == nil {
		return nil
	}
	return s.opened.Close(ctx)
}

func (s *reopeningSink) current() connector.Sink {
	if shown := s.shown.Load(); shown != nil {
		return *shown
	}
	return nil
}

// Undelivered implements connector.LossySink.
func (s *reopeningSink) Undelivered() uint64 { return undeliveredOf(s.current()) }

// Trouble implements connector.TroubledSink.
func (s *reopeningSink) Trouble() error { return troubleOf(s.current()) }
