package confluent

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/reflect/protodesc"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec/avro"
	"nervix/runtime/codec/format"
	"nervix/runtime/codec/protobuf"
	"nervix/runtime/connector"
	"nervix/runtime/store/content"
)

// The settings of a Kafka client that ask for something.
const (
	settingRegistry  = "schema.registry.url"
	settingDirectory = "schema.directory"
	settingID        = "use.schema.id"
	settingLatest    = "use.latest.version"
)

const (
	headerBytes = 5
	// An unknown id is not asked for again within unknownFor. At most mostUnknown of them are remembered.
	unknownFor  = 5 * time.Second
	mostUnknown = 4096
)

// split returns the schema id of a payload and what follows it; false when the payload cannot have a header.
func split(payload []byte) (id uint32, rest []byte, ok bool) {
	if len(payload) < headerBytes || payload[0] != 0 || payload[1] >= 0x80 {
		return 0, nil, false
	}
	return binary.BigEndian.Uint32(payload[1:]), payload[headerBytes:], true
}

// Schemas binds the schemas that a client names to one codec. It is safe for concurrent use.
type Schemas struct {
	// Instantiate returns the client with the secrets of the present; nil takes the client of New.
	Instantiate func() (*revision.Client, error)

	client   string
	settings connector.Settings
	named    bool         // the client has uploaded schemas or a registry
	format   string       // empty for a codec that knows no header
	record   *avro.Schema // of an AVRO codec
	message  string       // full name, of a Protobuf codec
	own      *binding     // stands for every id while no schemas are named

	bound sync.Map // *binding by id; the schema of an id never changes

	fetching chan struct{} // has an element while somebody uses the fields below
	catalog  *catalog
	unknown  map[uint32]time.Time
}

// binding is a schema made ready for the codec.
type binding struct {
	resolution *avro.Resolution
	messages   messages
	err        error // why the schema does not fit
}

// New returns the schemas of an instantiated Kafka client, or of nil. It fails like the decoder of the codec.
func New(client *revision.Client, plan *revision.Codec, schema *revision.Schema, files content.Files) (s *Schemas, err error) {
	s = &Schemas{own: &binding{}, fetching: make(chan struct{}, 1), unknown: map[uint32]time.Time{}}
	if client != nil {
		s.client, s.settings = client.Name, connector.SettingsOf(client)
		s.named = strings.TrimSpace(s.settings.Get(settingRegistry)+s.settings.Get(settingDirectory)) != ""
	}
	switch s.format = format.Name(plan); s.format {
	case formatJSON:
	case formatAvro:
		s.record, err = avro.SchemaOf(plan, schema)
	case formatProtobuf:
		message, err := protobuf.Compile(plan.Wire.(*revision.ProtobufWire), files)
		if err != nil {
			return nil, err
		}
		s.message, s.own.messages = string(message.FullName()), messagesOf(protodesc.ToFileDescriptorProto(message.ParentFile()))
	default:
		s.format, s.named = "", false
	}
	return s, err
}

// Prepare fetches the schemas that payloads name. Its failure can pass. What is final, such as an unknown id, is the
// failure of each record when it is decoded.
func (s *Schemas) Prepare(ctx context.Context, payloads [][]byte) error {
	if !s.named {
		return nil
	}
	last := int64(-1)
	for _, payload := range payloads {
		id, _, framed := split(payload)
		if !framed || int64(id) == last {
			continue
		}
		if last = int64(id); s.binding(id) == nil {
			if err := s.fetch(ctx, id); err != nil {
				return err
			}
		}
	}
	return nil
}

// binding returns what was prepared for reading an id; nil for an unknown one.
func (s *Schemas) binding(id uint32) *binding {
	if !s.named {
		return s.own
	}
	found, _ := s.bound.Load(id)
	bound, _ := found.(*binding)
	return bound
}

func (s *Schemas) fetch(ctx context.Context, id uint32) (err error) {
	select {
	case s.fetching <- struct{}{}:
		defer func() { <-s.fetching }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if s.binding(id) != nil || time.Since(s.unknown[id]) < unknownFor {
		return nil
	}
	if s.catalog == nil {
		settings := s.settings
		if s.Instantiate != nil {
			client, err := s.Instantiate()
			if err != nil {
				return err
			}
			settings = connector.SettingsOf(client)
		}
		opened, err := openCatalog(s.client, settings)
		if err != nil {
			return err
		}
		s.catalog = opened
	}
	found, err := s.catalog.byID(ctx, id)
	if errors.Is(err, errUnknown) {
		if len(s.unknown) == mostUnknown {
			clear(s.unknown)
		}
		s.unknown[id] = time.Now()
		return nil
	}
	if err != nil {
		s.catalog = nil // the next try reads the secrets again
	} else {
		s.bound.Store(id, s.bind(found, func(written *avro.Schema) (*avro.Resolution, error) { return avro.Resolve(written, s.record) }))
	}
	return err
}

// bind parses a schema. resolve gives the direction for AVRO.
func (s *Schemas) bind(found *document, resolve func(*avro.Schema) (*avro.Resolution, error)) *binding {
	bound := &binding{}
	var err error
	switch {
	case found.Format != s.format:
		err = fmt.Errorf("its format is %s, not %s", found.Format, s.format)
	case s.format == formatProtobuf:
		bound.messages, err = parseMessages(found.Text)
	case s.format == formatAvro:
		var parsed *avro.Schema
		if parsed, err = avro.Parse(found.Text, found.referenced); err == nil {
			bound.resolution, err = resolve(parsed)
		}
	}
	if err != nil {
		bound.err = unfit(found.ID, err.Error())
	}
	return bound
}

func unfit(id uint32, reason string) error {
	return &failure.UnfitSchema{ID: int64(id), Reason: reason}
}
