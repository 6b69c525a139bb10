package node

import (
	"context"

	"nervix/runtime/connector"
)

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
