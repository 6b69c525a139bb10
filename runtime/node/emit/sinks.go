package emit

import (
	"context"
	"encoding/hex"

	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/connector"
)

// headerWriter is a confluent.Framer.
type headerWriter interface {
	Prepare(ctx context.Context) error
	Append(to, payload []byte) ([]byte, error)
}

// framedSink puts a header before each payload but that of a tombstone.
type framedSink struct {
	connector.Sink
	framer   headerWriter
	subjects *subjects // nil where all topics have one schema
	buffer   []byte
}

// Connect implements connector.ConnectingSink.
func (s *framedSink) Connect(ctx context.Context) error {
	if err := s.framer.Prepare(ctx); err != nil {
		return err
	}
	return connect(ctx, s.Sink)
}

// Publish implements connector.Sink. While the schema is missing or unfit the records wait: the fault is not theirs.
func (s *framedSink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	var framers []headerWriter
	if s.subjects != nil {
		framers = s.subjects.prepare(ctx, s.framer, messages, outcomes)
	} else {
		connector.Fill(outcomes, s.framer.Prepare(ctx))
	}
	framed := make([]connector.Message, 0, len(messages))
	s.buffer = s.buffer[:0]
	for i, message := range messages {
		if outcomes[i] != nil {
			continue
		}
		if message.Attributes == nil || !message.Attributes.Tombstone {
			framer := s.framer
			if framers != nil {
				framer = framers[i]
			}
			longer, err := framer.Append(s.buffer, message.Payload)
			if err != nil {
				outcomes[i] = &connector.RecordError{Cause: err}
				continue
			}
			message.Payload, s.buffer = longer[len(s.buffer):], longer
		}
		framed = append(framed, message)
	}
	if len(framed) == 0 {
		return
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

func connect(ctx context.Context, sink connector.Sink) error {
	if connecting, is := sink.(connector.ConnectingSink); is {
		return connecting.Connect(ctx)
	}
	return nil
}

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

// branchKeys gives each row the digest of its branch as its key. The text of a branch may be sensitive, and has no bound.
func branchKeys(b *batch.Batch) []connector.Attributes {
	all, digests := make([]connector.Attributes, b.Rows), make(map[*branch.Key]string, len(b.Keys.Table))
	for _, key := range b.Keys.Table {
		if key != nil {
			digests[key] = hex.EncodeToString(key.Digest[:])
		}
	}
	for row := range all {
		all[row].Key, all[row].HasKey = digests[b.Keys.Key(row)], true
	}
	return all
}
