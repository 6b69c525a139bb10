package backup

import (
	"fmt"
	"slices"

	"nervix/controlplane/archive"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/runtime/connector"
)

// readsStream reports whether a model has a consumer group that no restore sets back.
func readsStream(m model.Model) bool {
	if _, grouped := state.ReaderOf(m); !grouped {
		return false
	}
	_, kafka := m.(*model.Ingestor).Source.(*model.KafkaSource)
	return !kafka
}

// withBehind adds the position in a stream as its operator knows it.
func withBehind(g archive.Group, m model.Model) archive.Group {
	next, known := g.Offsets[0]
	if !known || !readsStream(m) {
		return g
	}
	last := next - 1
	g.Behind = fmt.Sprint(last)
	if _, redis := m.(*model.Ingestor).Source.(*model.RedisStreamSource); redis {
		g.Behind = fmt.Sprintf("%d-%d", last>>connector.EntryBits, last&(1<<connector.EntryBits-1))
	}
	return g
}

// restoresState reports whether a domain can lack anything. Without state, all that a source has delivered has left it.
func (p *Plan) restoresState(d *domainPlan) bool {
	keeps := func(m model.Model) bool { return m.ModelKind() != model.KindIngestor && scheduler.Saves(m) }
	taken := d.from.Cut.Cut != archive.Configuration && p.statement.Without != statement.RestoreOmissionState
	return taken && d.from.StartVersion > 0 && slices.ContainsFunc(d.graph.Models(), keeps)
}

// compareStream lets the ingestor of a stream compare its position with that of the archive, and returns what the domain may lack.
func (p *Plan) compareStream(d *domainPlan, rewind record.Rewind) (gap string) {
	gap = fmt.Sprintf("what consumer group '%s' has read of stream '%s' since the cut; the group does not go back", rewind.Reader.Group, rewind.Reader.Topic)
	if rewind.Offsets == nil || !p.restoresState(d) || p.statement.Without == statement.RestoreOmissionSourceOffsets {
		return gap
	}
	d.rewinds = append(d.rewinds, rewind)
	return gap + ", and its ingestor reports whether it has moved"
}
