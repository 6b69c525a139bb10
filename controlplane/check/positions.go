package check

import (
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
)

// positionWarnings finds the ways by which rows without a position reach an emitter that relies on them.
func positionWarnings(graph *registry.Graph, m *model.Emitter) []error {
	w := positions{graph: graph, feature: "row_id()", seen: map[way]bool{}}
	if writesOnce(m.Sink) {
		w.feature = "EXACTLY ONCE"
	} else if !contract.Identifies(m) {
		return nil
	}
	w.follow(way{key: m.ModelKey()})
	return w.warnings
}

func writesOnce(sink model.Sink) bool {
	kafka, is := sink.(*model.KafkaSink)
	return is && kafka.Positions != nil
}

// way is a step or relay before the emitter. numbered tells that a step between them numbers its results.
type way struct {
	key      model.Key
	numbered bool
}

type positions struct {
	graph    *registry.Graph
	feature  string
	seen     map[way]bool
	warnings []error
}

func (p *positions) warn(step model.Key, reason, advice string) {
	p.seen[way{step, false}], p.seen[way{step, true}] = true, true
	p.warnings = append(p.warnings, &failure.UnpositionedRows{
		Feature: p.feature, Reason: step.Kind.Text() + " '" + step.Name + "' " + reason, Advice: advice, Place: failure.AtPath("inputs"),
	})
}

func (p *positions) follow(at way) {
	if p.seen[at] {
		return
	}
	p.seen[at] = true
	m, _ := p.graph.Find(at.key)
	switch m := m.(type) {
	case *model.Ingestor:
		p.source(m, at.numbered)
	case *model.Generator:
		p.warn(at.key, "makes its rows by the clock", "give the sink a key that follows from the values of a row")
	}
	if model.IsDetached(m) {
		p.warn(at.key, "is DETACHED", "leave DETACHED out")
		return
	}
	for _, before := range leftFeeds(p.graph, at.key) {
		p.follow(way{before, at.numbered || model.IsStateful(m)})
	}
}

func (p *positions) source(m *model.Ingestor, numbered bool) {
	use, acknowledges := connector.UseSource(m.Source), false
	switch use.Mode.(type) {
	case *model.AckSequential, *model.AckParallel:
		acknowledges = true
	}
	switch source := m.Source.(type) {
	case *model.EndpointSource:
		acknowledges = source.Ack != nil
	case *model.HTTPSource:
		acknowledges = source.Cursor != nil
	}
	switch {
	case !acknowledges:
		p.warn(m.ModelKey(), "reads without acknowledgement", "use a source with an ACK mode")
	case !numbered && !use.HasPositions:
		p.warn(m.ModelKey(), "reads a source without positions", "put a deduplicator on a key of the records before the emitter")
	}
}
