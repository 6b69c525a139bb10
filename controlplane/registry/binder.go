package registry

import "nervix/generated/model"

// binder visits a model and returns the resource versions that it binds.
type binder struct{}

func bindingAt(path string, b *model.ResourceBinding) []binding {
	return []binding{{path, b.Resource, &b.Version}}
}

func (binder) VisitCodec(m *model.Codec) []binding {
	if wire, ok := m.Wire.(*model.WireProtobuf); ok {
		return bindingAt("wire.resource", &wire.Resource)
	}
	return nil
}

func (binder) VisitClient(m *model.Client) []binding {
	if m.Mount != nil {
		return bindingAt("mount", m.Mount)
	}
	return nil
}

func (binder) VisitVhost(m *model.Vhost) []binding {
	if m.TLS != nil {
		return []binding{{"tls", m.TLS.Resource, &m.TLS.Version}}
	}
	return nil
}

func (binder) VisitSignalingProtocol(m *model.SignalingProtocol) []binding {
	if m.Protobuf != nil {
		return bindingAt("protobuf.resource", &m.Protobuf.Resource)
	}
	return nil
}

func (binder) VisitInferencer(m *model.Inferencer) []binding {
	return bindingAt("resource", &m.Resource)
}

func (binder) VisitWASMProcessor(m *model.WASMProcessor) []binding {
	return bindingAt("resource", &m.Resource)
}

func (binder) VisitHashMap(m *model.HashMap) []binding {
	return bindingAt("resource", &m.Resource)
}

func (binder) VisitSchema(*model.Schema) []binding                   { return nil }
func (binder) VisitWireJSONSchema(*model.WireJSONSchema) []binding   { return nil }
func (binder) VisitWireCBORSchema(*model.WireCBORSchema) []binding   { return nil }
func (binder) VisitWireAVROSchema(*model.WireAVROSchema) []binding   { return nil }
func (binder) VisitEndpoint(*model.Endpoint) []binding               { return nil }
func (binder) VisitBranch(*model.Branch) []binding                   { return nil }
func (binder) VisitRelay(*model.Relay) []binding                     { return nil }
func (binder) VisitUDF(*model.UDF) []binding                         { return nil }
func (binder) VisitIngestor(*model.Ingestor) []binding               { return nil }
func (binder) VisitReingestor(*model.Reingestor) []binding           { return nil }
func (binder) VisitGenerator(*model.Generator) []binding             { return nil }
func (binder) VisitJunction(*model.Junction) []binding               { return nil }
func (binder) VisitDeduplicator(*model.Deduplicator) []binding       { return nil }
func (binder) VisitReorderer(*model.Reorderer) []binding             { return nil }
func (binder) VisitWindowProcessor(*model.WindowProcessor) []binding { return nil }
func (binder) VisitJoin(*model.Join) []binding                       { return nil }
func (binder) VisitLookupJoin(*model.LookupJoin) []binding           { return nil }
func (binder) VisitCorrelator(*model.Correlator) []binding           { return nil }
func (binder) VisitEmitter(*model.Emitter) []binding                 { return nil }
func (binder) VisitPlacement(*model.Placement) []binding             { return nil }
