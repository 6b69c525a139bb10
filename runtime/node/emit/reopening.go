package emit

import (
	"context"
	"crypto/sha256"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
)

// renewalTimeout bounds the close of a sink that is replaced. It fails already, so it has little hope to flush.
const renewalTimeout = time.Second

// reopeningSink is what an emitter publishes to.
type reopeningSink struct {
	operator.Opener[connector.Sink]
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
	opened, version, err := s.Open(ctx)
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
	if s.opened != nil && (s.failed || troubleOf(s.opened) != nil && time.Since(s.looked) >= operator.RenewalPause) {
		if s.looked = time.Now(); s.Renewed(s.version) {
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
