package node

import (
	"context"
	"sync"
	"sync/atomic"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

// unopenedSink is a sink whose client could not be used when it was made.
type unopenedSink struct {
	emitter string
	open    func(context.Context) (connector.Sink, error)

	mu     sync.Mutex // Publish and Close exclude each other
	opened connector.Sink
	shown  atomic.Value // opened, for those who must not wait for Publish
}

func (s *unopenedSink) because(err error) error {
	return (&failure.SinkNotStarted{Emitter: s.emitter}).WithCause(err)
}

// Publish opens the sink first, unless it is open.
func (s *unopenedSink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.opened == nil {
		opened, err := s.open(ctx)
		if err != nil {
			connector.Fill(outcomes, s.because(err))
			return
		}
		s.opened = opened
		s.shown.Store(opened)
	}
	s.opened.Publish(ctx, messages, outcomes)
}

// Close closes the sink if it was opened.
func (s *unopenedSink) Close(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.opened == nil {
		return nil
	}
	return s.opened.Close(ctx)
}

// Undelivered implements connector.LossySink.
func (s *unopenedSink) Undelivered() uint64 { return undeliveredOf(s.shown.Load()) }

// Trouble implements connector.TroubledSink.
func (s *unopenedSink) Trouble() error { return troubleOf(s.shown.Load()) }

// framedSink puts a header before each payload but that of a tombstone.
type framedSink struct {
	connector.Sink
	framer interface {
		Prepare(ctx context.Context) error
		Append(to, payload []byte) ([]byte, error)
	}
	buffer []byte
}

// Publish implements connector.Sink. While the schema is missing or unfit the records wait: the fault is not theirs.
func (s *framedSink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	if err := s.framer.Prepare(ctx); err != nil {
		connector.Fill(outcomes, err)
		return
	}
	clear(outcomes)
	framed := make([]connector.Message, 0, len(messages))
	s.buffer = s.buffer[:0]
	for i, message := range messages {
		if message.Attributes == nil || !message.Attributes.Tombstone {
			longer, err := s.framer.Append(s.buffer, message.Payload)
			if err != nil {
				outcomes[i] = &connector.RecordError{Cause: err}
				continue
			}
			message.Payload, s.buffer = longer[len(s.buffer):], longer
		}
		framed = append(framed, message)
	}
	published := make([]error, len(framed))
	s.Sink.Publish(ctx, framed, published)
	for i := range outcomes {
		if outcomes[i] == nil {
			outcomes[i], published = published[0], published[1:]
		}
	}
}

// Undelivered implements connector.LossySink.
func (s *framedSink) Undelivered() uint64 { return undeliveredOf(s.Sink) }

// Trouble implements connector.TroubledSink.
func (s *framedSink) Trouble() error { return troubleOf(s.Sink) }

func undeliveredOf(sink any) uint64 {
	if lossy, is := sink.(connector.LossySink); is {
		return lossy.Undelivered()
	}
	return 0
}

func troubleOf(sink any) error {
	if troubled, is := sink.(connector.TroubledSink); is {
		return troubled.Trouble()
	}
	return nil
}
