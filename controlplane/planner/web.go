package planner

import (
	"slices"

	"nervix/controlplane/registry/contract"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// published returns the construction of an emitter. Method and path of a request follow its INVOKE list, and so does a FIFO GROUP.
func published(m *contract.Emitter) *contract.Construction {
	if m.Method == nil && m.Group == nil {
		return partitioned(&m.Construction, m)
	}
	whole, next := m.Construction, len(m.Construction.Headers)+len(m.Construction.Attributes)
	if m.Group != nil {
		whole.Attributes = append(slices.Clone(whole.Attributes), contract.Attribute{Kind: revision.RecordAttributeKey, Position: next, Value: m.Group})
		return &whole
	}
	whole.Attributes = append(slices.Clone(whole.Attributes),
		contract.Attribute{Kind: revision.RecordAttributeMethod, Position: next, Value: m.Method},
		contract.Attribute{Kind: revision.RecordAttributePath, Position: next + 1, Value: m.Path})
	return &whole
}

// body returns the index of the codec of an emitter. WITHOUT BODY has one without fields, name and programs.
func (t *tables) body(codec *contract.Codec) uint32 {
	if codec != nil {
		return t.codec(codec.Model.Name)
	}
	return t.place(model.KindCodec, "", func() uint32 {
		t.schemas = append(t.schemas, revision.Schema{})
		t.codecs = append(t.codecs, revision.Codec{Schema: uint32(len(t.schemas) - 1), Wire: &revision.DocumentWire{Format: revision.DocumentFormatJson}})
		return uint32(len(t.codecs) - 1)
	})
}

// lowerBody completes an HTTP sink with what its emitter says about requests.
func lowerBody(m *contract.Emitter, sink *revision.HTTPSink) {
	sink.MediaType = contract.MediaType(m.Codec)
	request := m.Model.Sink.(*model.HTTPSink)
	sink.Fixed = fixed(request.Method, request.Path)
	if batch := m.Model.Batch; batch != nil {
		sink.MaxMessages, sink.MaxBytes = batch.MaxMessages, batch.MaxSize.Bytes
	}
}

// fixed reports whether all rows make requests with the same method and path.
func fixed(method, path model.Expression) bool {
	_, sameMethod := method.(*model.StringLiteral)
	_, samePath := path.(*model.StringLiteral)
	return sameMethod && samePath
}

// signaling lowers a signaling protocol; nil for the empty name.
func (t *tables) signaling(name string) *revision.Signaling {
	if name == "" {
		return nil
	}
	return Signaling(find[*model.SignalingProtocol](t, model.KindSignalingProtocol, name))
}

// Signaling lowers a signaling protocol.
func Signaling(m *model.SignalingProtocol) *revision.Signaling {
	lowered := &revision.Signaling{Name: m.Name, Fail: slices.Clone(m.Fail), AcceptData: m.AcceptData, Timeout: m.Timeout.Nanoseconds}
	if format, is := revision.ParseDocumentFormat(m.Frames.String()); is {
		lowered.Document = &format
	}
	if p := m.Protobuf; p != nil {
		lowered.Sent = protobufWire(&model.WireProtobuf{Resource: p.Resource, Config: p.Config, Message: p.SendMessage})
		lowered.Awaited = protobufWire(&model.WireProtobuf{Resource: p.Resource, Config: p.Config, Message: p.WaitMessage})
	}
	for _, step := range m.Steps {
		switch step := step.(type) {
		case *model.SignalingSend:
			lowered.Steps = append(lowered.Steps, revision.SignalingStep{Send: slices.Clone(step.Programs)})
		case *model.SignalingWait:
			lowered.Steps = append(lowered.Steps, revision.SignalingStep{
				Matchers: slices.Clone(step.Matchers), Fail: slices.Clone(step.Fail), Capture: step.Capture, AcceptData: step.AcceptData,
			})
		}
	}
	return lowered
}
