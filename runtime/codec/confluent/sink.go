package confluent

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"nervix/generated/failure"
	"nervix/runtime/codec/avro"
	"nervix/runtime/connector"
)

// sink puts the header before each payload. It finds its schema with the first records and keeps it.
type sink struct {
	connector.Sink
	schemas *Schemas
	catalog *catalog
	id      uint32 // 0 takes the latest version of subject
	subject string

	header     []byte
	resolution *avro.Resolution
	buffer     []byte
}

// Sink opens the sink of a topic. It writes headers if the client asks for them.
func (s *Schemas) Sink(topic string, open func() (connector.Sink, error)) (connector.Sink, error) {
	id, err := strconv.ParseInt(cmp.Or(strings.TrimSpace(s.settings.Get(settingID)), "-1"), 10, 32)
	if err != nil || id < 1 && id != -1 {
		return nil, s.settings.Invalid(settingID, "must be a number from 1 to 2147483647")
	}
	latest, err := strconv.ParseBool(cmp.Or(strings.TrimSpace(s.settings.Get(settingLatest)), "false"))
	switch {
	case err != nil:
		return nil, s.settings.Invalid(settingLatest, "must be true or false")
	case id < 0 && !latest:
		return open()
	case s.format == "":
		return nil, s.settings.Invalid(settingID, "and "+settingLatest+" need an AVRO, JSON or PROTOBUF codec")
	}
	framing := &sink{schemas: s, id: uint32(max(id, 0)), subject: topic + "-value"}
	if framing.catalog, err = openCatalog(s.client, s.settings); err != nil {
		return nil, err
	}
	if id < 0 && len(framing.catalog.registries) == 0 {
		return nil, s.settings.Invalid(settingLatest, "needs "+settingRegistry)
	}
	if framing.Sink, err = open(); err != nil {
		return nil, err
	}
	return framing, nil
}

// Publish implements connector.Sink. While the schema is missing or unfit the records wait: the fault is not theirs.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	if s.header == nil {
		if err := s.prepare(ctx); err != nil {
			connector.Fill(outcomes, err)
			return
		}
	}
	framed := make([]connector.Message, 0, len(messages))
	s.buffer = s.buffer[:0]
	for i, message := range messages {
		if outcomes[i] = s.frame(&message); outcomes[i] == nil {
			framed = append(framed, message)
		}
	}
	published := make([]error, len(framed))
	s.Sink.Publish(ctx, framed, published)
	for i := range outcomes {
		if outcomes[i] == nil {
			outcomes[i], published = published[0], published[1:]
		}
	}
}

func (s *sink) frame(message *connector.Message) (err error) {
	if message.Attributes != nil && message.Attributes.Tombstone {
		return nil
	}
	start := len(s.buffer)
	if s.buffer = append(s.buffer, s.header...); s.resolution == nil {
		s.buffer = append(s.buffer, message.Payload...)
	} else if s.buffer, err = s.resolution.Append(s.buffer, message.Payload); err != nil {
		return &connector.RecordError{Cause: err}
	}
	message.Payload = s.buffer[start:]
	return nil
}

// prepare makes the header.
func (s *sink) prepare(ctx context.Context) error {
	id, bound := s.id, s.schemas.own
	if s.schemas.named {
		found, err := s.find(ctx)
		if err != nil {
			return err
		}
		if id, bound = found.ID, s.schemas.bind(found, s.resolve); bound.err != nil {
			return bound.err
		}
	}
	header := binary.BigEndian.AppendUint32([]byte{0}, id)
	if s.schemas.format == formatProtobuf {
		path := bound.messages.path(s.schemas.message)
		if path == nil {
			return unfit(id, "it has no message "+s.schemas.message)
		}
		header = appendPath(header, path)
	}
	s.header, s.resolution = header, bound.resolution
	return nil
}

func (s *sink) find(ctx context.Context) (*document, error) {
	if s.id != 0 {
		found, err := s.catalog.byID(ctx, s.id)
		return found, missing(err, "schema", fmt.Sprint(s.id))
	}
	found, err := s.catalog.version(ctx, s.subject, "latest")
	if err != nil {
		return nil, missing(err, "subject", s.subject)
	}
	return found, s.catalog.follow(ctx, found, found.References, map[reference]bool{})
}

func missing(err error, kind, name string) error {
	if errors.Is(err, errUnknown) {
		return &failure.ExternalMissing{Kind: kind, Name: name}
	}
	return err
}

// resolve refuses a schema that would lose a field of the codec.
func (s *sink) resolve(registered *avro.Schema) (*avro.Resolution, error) {
	resolution, err := avro.Resolve(s.schemas.record, registered)
	if err == nil && resolution.Dropped() != "" {
		return nil, fmt.Errorf("it has no field '%s'", resolution.Dropped())
	}
	return resolution, err
}

// Undelivered implements connector.LossySink.
func (s *sink) Undelivered() uint64 {
	if lossy, is := s.Sink.(connector.LossySink); is {
		return lossy.Undelivered()
	}
	return 0
}

// Trouble implements connector.TroubledSink.
func (s *sink) Trouble() error {
	if troubled, is := s.Sink.(connector.TroubledSink); is {
		return troubled.Trouble()
	}
	return nil
}
