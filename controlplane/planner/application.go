package planner

import (
	"crypto/sha256"

	"nervix/controlplane/registry/contract"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/grammar"
)

// ServesClients reports whether a model is an ingestor FROM CLIENT or an emitter TO CLIENT.
func ServesClients(m model.Model) (is bool) {
	switch m := m.(type) {
	case *model.Ingestor:
		_, is = m.Source.(*model.ClientSource)
	case *model.Emitter:
		_, is = m.Sink.(*model.ClientSink)
	}
	return is
}

// RequiredUsers returns the REQUIRE USER of such a model; none for any other, and for nil.
func RequiredUsers(m model.Model) []string {
	switch m := m.(type) {
	case *model.Ingestor:
		if source, is := m.Source.(*model.ClientSource); is {
			return source.Users
		}
	case *model.Emitter:
		if sink, is := m.Sink.(*model.ClientSink); is {
			return sink.Users
		}
	}
	return nil
}

func (l connectorLowering) ClientSource(m *model.ClientSource) *revision.ClientSource {
	return &revision.ClientSource{Exchange: l.exchange(m.Schema)}
}

func (l connectorLowering) ClientSink(m *model.ClientSink) *revision.ClientSink {
	return &revision.ClientSink{Exchange: l.exchange(m.Schema)}
}

// exchange lowers a schema for clients. The contract is left to the step.
func (t *tables) exchange(schema string) revision.Exchange {
	lowered := revision.Exchange{Schema: t.schema(schema)}
	for _, field := range t.schemas[lowered.Schema].Fields {
		lowered.Types = append(lowered.Types, grammar.RenderType(Declared(&field)))
	}
	return lowered
}

// sealIngestor sets the contract. What only decides when rows leave, which are kept or who may send them, is no part of it.
func (t *tables) sealIngestor(exchange *revision.Exchange, m *model.Ingestor) {
	agreed := m.Clone()
	agreed.Filter, agreed.Source.(*model.ClientSource).Users = nil, nil
	for i := range agreed.Routes {
		agreed.Routes[i].Flush = &model.FlushImmediate{}
	}
	t.seal(exchange, agreed.Encode)
}

// sealEmitter sets the bounds of batches and the contract.
func (t *tables) sealEmitter(sink *revision.ClientSink, m *model.Emitter) {
	sink.MaxMessages, sink.MaxBytes = m.Batch.MaxMessages, m.Batch.MaxSize.Bytes
	agreed := m.Clone()
	agreed.Flush, agreed.Collect, agreed.Sink.(*model.ClientSink).Users = &model.FlushImmediate{}, nil, nil
	t.seal(&sink.Exchange, agreed.Encode)
}

// seal digests Models, and no plans, so that nodes of different releases agree.
func (t *tables) seal(exchange *revision.Exchange, encodeStep func() ([]byte, error)) {
	// Both were encoded to be stored.
	step, _ := encodeStep()
	fields, _ := find[*model.Schema](t, model.KindSchema, t.schemas[exchange.Schema].Name).Encode()
	digest := sha256.Sum256(append(step, fields...))
	exchange.Contract = digest[:]
}

// incoming returns the index of the codec of an ingestor.
func (t *tables) incoming(m *contract.Ingestor) uint32 {
	if client, is := m.Model.Source.(*model.ClientSource); is {
		return t.derivedCodec(client.Schema)
	}
	return t.codec(m.Codec.Model.Name)
}

// outgoing returns the index of the codec of an emitter.
func (t *tables) outgoing(m *contract.Emitter) uint32 {
	if client, is := m.Model.Sink.(*model.ClientSink); is {
		return t.derivedCodec(client.Schema)
	}
	return t.body(m.Codec)
}

func (t *tables) derivedCodec(schema string) uint32 {
	index := t.schema(schema)
	t.codecs = append(t.codecs, revision.Codec{Schema: index, Wire: AsJSON(&t.schemas[index])})
	return uint32(len(t.codecs) - 1)
}

// AsJSON returns how the rows of a client step stand in files: as objects with the names of the fields.
func AsJSON(schema *revision.Schema) *revision.FieldWire {
	wire := &revision.FieldWire{Format: revision.FieldFormatJson}
	for _, field := range schema.Fields {
		shown := shownAs(field.Name, Declared(&field).Kind)
		shown.Optional = field.Nullable
		wire.Fields = append(wire.Fields, shown)
	}
	return wire
}
