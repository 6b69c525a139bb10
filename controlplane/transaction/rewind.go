package transaction

import (
	"fmt"
	"strings"

	"nervix/controlplane/planner"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry/target"
	"nervix/controlplane/registry/violation"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/transaction/topology"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// VisitRewindIngestor plans REWIND INGESTOR. The effect puts the rewind into the schedule, and the ingestor is exchanged as for a move.
func (s effectStep) VisitRewindIngestor(m *statement.RewindIngestor) error {
	if !s.in.View.Raised() {
		return &failure.ReleasePending{Feature: m.Form()}
	}
	key := model.Key{Kind: model.KindIngestor, Name: m.Name}
	found, _ := s.graph.Find(key)
	ingestor, ok := found.(*model.Ingestor)
	if !ok {
		return &failure.UnknownModel{Kind: key.Kind.Text(), Model: key.Name, Domain: s.domain.Name, Place: failure.AtPath("name")}
	}
	if err := target.Rewind(ingestor, m.To != nil); err != nil {
		return err
	}
	rewind := &record.SourceRewind{Number: s.number(), StartVersion: s.domain.StartVersion}
	line := fmt.Sprintf("rewound ingestor '%s' in domain '%s'", m.Name, s.domain.Name)
	if m.To != nil {
		rewind.At = new(m.To.Instant)
		line += " to " + m.To.Text
	}
	running := s.domain.Status == record.DomainStatusRunning
	if !running {
		line += "; it takes effect at START"
	}
	next := s.domain.Clone()
	scheduler.Find(&record.DomainSchedule{Nodes: next.Nodes}, key).Rewind = rewind
	step := Step{
		First: s.at, Last: s.at, Kind: record.StepKindRewind, Subject: m.Name, Change: quiesce.Classify(s.graph, s.graph, running, key),
		Effect: &record.Relocation{Domain: s.domain.Name, Base: s.plan.Base, Nodes: next.Nodes}, recounted: planner.Recounted(s.graph, key),
	}
	step.Level = step.Change.Level
	s.found(&step, s.graph, topology.Operation{Number: uint32(s.at + 1), Keys: []model.Key{key}})
	lines := []string{line}
	if len(step.recounted) > 0 {
		names := make([]string, len(step.recounted))
		for i, each := range step.recounted {
			names[i] = violation.Owner(each)
		}
		lines = append(lines, "its rows count again in: "+strings.Join(names, ", "))
	}
	s.add(step, record.Outcome{Lines: lines})
	s.advance(next, s.schedule.Models)
	return nil
}
