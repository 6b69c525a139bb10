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
)

// Framer puts the header before each payload.
type Framer struct {
	schemas *Schemas
	catalog *catalog
	id      uint32 // 0 takes the latest version of subject
	subject string

	header     []byte
	resolution *avro.Resolution
}

// Framer returns that of a topic; nil unless the client asks for headers.
func (s *Schemas) Framer(topic string) (*Framer, error) {
	id, err := strconv.ParseInt(cmp.Or(strings.TrimSpace(s.settings.Get(settingID)), "-1"), 10, 32)
	if err != nil || id < 1 && id != -1 {
		return nil, s.settings.Invalid(settingID, "must be a number from 1 to 2147483647")
	}
	latest, err := strconv.ParseBool(cmp.Or(strings.TrimSpace(s.settings.Get(settingLatest)), "false"))
	switch {
	case err != nil:
		return nil, s.settings.Invalid(settingLatest, "must be true or false")
	case id < 0 && !latest:
		return nil, nil
	case s.format == "":
		return nil, s.settings.Invalid(settingID, "and "+settingLatest+" need an AVRO, JSON or PROTOBUF codec")
	}
	framing := &Framer{schemas: s, id: uint32(max(id, 0)), subject: topic + "-value"}
	if framing.catalog, err = openCatalog(s.client, s.settings); err != nil {
		return nil, err
	}
	if id < 0 && len(framing.catalog.registries) == 0 {
		return nil, s.settings.Invalid(settingLatest, "needs "+settingRegistry)
	}
	return framing, nil
}

// BySubject reports whether each topic has a schema of its own.
func (s *Framer) BySubject() bool { return s.id == 0 }

// Of returns the Framer of another topic, which is not prepared yet.
func (s *Framer) Of(topic string) *Framer {
	return &Framer{schemas: s.schemas, catalog: s.catalog, id: s.id, subject: topic + "-value"}
}

// Append appends a payload behind its header. It fails for a record that the registered schema cannot hold.
func (s *Framer) Append(to, payload []byte) ([]byte, error) {
	to = append(to, s.header...)
	if s.resolution == nil {
		return append(to, payload...), nil
	}
	return s.resolution.Append(to, payload)
}

// Prepare finds the schema and makes the header, unless it has done so. It must succeed before Append.
func (s *Framer) Prepare(ctx context.Context) error {
	if s.header != nil {
		return nil
	}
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

func (s *Framer) find(ctx context.Context) (*document, error) {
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
func (s *Framer) resolve(registered *avro.Schema) (*avro.Resolution, error) {
	resolution, err := avro.Resolve(s.schemas.record, registered)
	if err == nil && resolution.Dropped() != "" {
		return nil, fmt.Errorf("it has no field '%s'", resolution.Dropped())
	}
	return resolution, err
}
