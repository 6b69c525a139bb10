package inspect

import "nervix/generated/model"

// describer writes the lines of a Model. It returns false for the kinds that only SHOW CREATE shows.
type describer struct{ *description }

func (d describer) VisitIngestor(m *model.Ingestor) bool {
	d.ingestor(m)
	return true
}

func (d describer) VisitReingestor(m *model.Reingestor) bool {
	d.reingestor(m)
	return true
}

func (d describer) VisitJunction(m *model.Junction) bool {
	d.junction(m)
	return true
}

func (d describer) VisitDeduplicator(m *model.Deduplicator) bool {
	d.deduplicator(m)
	return true
}

func (d describer) VisitReorderer(m *model.Reorderer) bool {
	d.reorderer(m)
	return true
}

func (d describer) VisitWindowProcessor(m *model.WindowProcessor) bool {
	d.window(m)
	return true
}

func (d describer) VisitCorrelator(m *model.Correlator) bool {
	d.correlator(m)
	return true
}

func (d describer) VisitJoin(m *model.Join) bool {
	d.join(m)
	return true
}

func (d describer) VisitLookupJoin(m *model.LookupJoin) bool {
	d.lookupJoin(m)
	return true
}

func (d describer) VisitWASMProcessor(m *model.WASMProcessor) bool {
	d.guest(m)
	return true
}

func (d describer) VisitEmitter(m *model.Emitter) bool {
	d.emitter(m)
	return true
}

func (d describer) VisitRelay(m *model.Relay) bool {
	d.relay(m)
	return true
}

func (d describer) VisitHashMap(m *model.HashMap) bool {
	d.hashMap(m)
	return true
}

func (d describer) VisitUDF(m *model.UDF) bool {
	d.function(m)
	return true
}

func (d describer) VisitPlacement(m *model.Placement) bool {
	d.rule(m)
	return true
}

func (d describer) VisitEndpoint(m *model.Endpoint) bool {
	d.line("endpoint", m.Name)
	d.line("kind", "ENDPOINT")
	d.line("vhost", m.Vhost)
	d.line("path", m.Path)
	d.line("type", m.Type)
	if m.Requires != model.CredentialNone {
		d.line("requires", m.Requires.Text())
	}
	return true
}

func (describer) VisitSchema(*model.Schema) bool                       { return false }
func (describer) VisitWireJSONSchema(*model.WireJSONSchema) bool       { return false }
func (describer) VisitWireCBORSchema(*model.WireCBORSchema) bool       { return false }
func (describer) VisitWireAVROSchema(*model.WireAVROSchema) bool       { return false }
func (describer) VisitCodec(*model.Codec) bool                         { return false }
func (describer) VisitClient(*model.Client) bool                       { return false }
func (describer) VisitVhost(*model.Vhost) bool                         { return false }
func (describer) VisitSignalingProtocol(*model.SignalingProtocol) bool { return false }
func (describer) VisitBranch(*model.Branch) bool                       { return false }
func (describer) VisitGenerator(*model.Generator) bool                 { return false }
func (describer) VisitInferencer(*model.Inferencer) bool               { return false }
