package emit

import (
	"context"
	"errors"
	"strings"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// mostSubjects bounds the schemas of computed topics that an emitter keeps beside those of one batch.
const mostSubjects = 4096

// subjects has the latest schema of each Kafka topic that rows have computed.
type subjects struct {
	own    string
	fresh  func(topic string) headerWriter
	known  map[string]headerWriter
	strays *connector.Strays
}

func newSubjects(own string, delivery revision.Delivery, fresh func(topic string) headerWriter) *subjects {
	timeout := connector.NewWindow(delivery, time.Minute).Timeout
	return &subjects{own: own, fresh: fresh, known: map[string]headerWriter{}, strays: connector.NewStrays(own, timeout)}
}

// prepare returns the framer of each message, and sets the outcomes of those without one. A missing or unfit schema counts as
// a missing topic does.
func (s *subjects) prepare(ctx context.Context, own headerWriter, messages []connector.Message, outcomes []error) []headerWriter {
	if len(s.known) > mostSubjects {
		clear(s.known)
	}
	s.known[s.own] = own
	framers, failed := make([]headerWriter, len(messages)), map[string]error{}
	for i := range messages {
		topic := messages[i].Topic(s.own)
		if i > 0 && topic == messages[i-1].Topic(s.own) {
			framers[i], outcomes[i] = framers[i-1], outcomes[i-1]
			continue
		}
		if outcomes[i] = failed[topic]; outcomes[i] != nil {
			continue
		}
		if framers[i], outcomes[i] = s.of(ctx, topic); errors.Is(outcomes[i], failure.CodeSchemaRegistryUnavailable) {
			connector.Fill(outcomes[i:], outcomes[i]) // each further question might take as long
			break
		}
		failed[topic] = outcomes[i]
	}
	s.strays.Judge(len(messages), func(i int) (string, *error) { return messages[i].Topic(s.own), &outcomes[i] },
		func(topic string) bool { return s.fresh(topic).Prepare(ctx) == nil })
	return framers
}

func (s *subjects) of(ctx context.Context, topic string) (headerWriter, error) {
	if framer := s.known[topic]; framer != nil {
		return framer, framer.Prepare(ctx)
	}
	if reason := connector.KafkaTopicFault(topic); reason != "" {
		return nil, &connector.RecordError{Cause: connector.InvalidTopic(connector.KafkaTopic, topic, reason)}
	}
	framer := s.fresh(topic)
	err := framer.Prepare(ctx)
	switch {
	case err == nil:
		s.known[strings.Clone(topic)] = framer
	case errors.Is(err, failure.CodeExternalMissing) || errors.Is(err, failure.CodeUnfitSchema):
		err = connector.InvalidTopic(connector.KafkaTopic, topic, "has no schema that fits").WithCause(err)
	}
	return framer, err
}
