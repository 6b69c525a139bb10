package transaction

import (
	"fmt"
	"slices"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/target"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/transaction/topology"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

const countsAgain = "its rows count again in"

// VisitRewindIngestor plans a REWIND INGESTOR that follows no model statement.
func (s effectStep) VisitRewindIngestor(m *statement.RewindIngestor) error {
	return s.models(s.at, []statement.Statement{m}, false)
}

func isRewind(s statement.Statement) bool {
	_, is := s.(*statement.RewindIngestor)
	return is
}

// rewinds are those at the end of a model run. They are one change with it, so that no row meets a new table while that is empty.
type rewinds struct {
	ingestors []model.Key
	// recounted are the steps that count or write their rows again, or the rows of an ingestor that the run makes begin anew.
	recounted  []model.Key
	operations []topology.Operation
	outcomes   []record.Outcome
}

// rewind puts the statements from first on into the schedule of a graph, where the owners of the ingestors find them.
func (s *simulation) rewind(first int, run []statement.Statement, graph *registry.Graph, placed *record.DomainSchedule) (r rewinds, _ error) {
	for i, each := range run {
		m := each.(*statement.RewindIngestor)
		if err := target.Rewind(graph, m); err != nil {
			return r, err
		}
		key := model.Key{Kind: model.KindIngestor, Name: m.Name}
		rewind := &record.SourceRewind{Number: s.number(first + i), StartVersion: s.domain.StartVersion}
		line := fmt.Sprintf("rewound ingestor '%s' in domain '%s'", m.Name, s.domain.Name)
		if m.To != nil {
			rewind.At = new(m.To.Instant)
			line += " to " + m.To.Text
		}
		if s.domain.Status != record.DomainStatusRunning {
			line += "; it takes effect at START"
		}
		scheduler.Find(placed, key).Rewind = rewind
		recounted := planner.Recounted(s.stored, graph, key)
		r.ingestors = append(r.ingestors, key)
		r.recounted = append(r.recounted, recounted...)
		r.operations = append(r.operations, topology.Operation{Number: uint32(first + i + 1), Keys: []model.Key{key}})
		stale := listed("any rows that were deleted during a gap stay in", planner.KeepingDeleted(s.stored, graph, key))
		r.outcomes = append(r.outcomes, record.Outcome{Lines: slices.Concat([]string{line}, listed(countsAgain, recounted), stale)})
	}
	for _, key := range graph.Keys() {
		before, _ := s.graph.Find(key)
		if after, _ := graph.Find(key); after != before {
			r.recounted = append(r.recounted, planner.RecountedByChange(s.stored, graph, key)...)
		}
	}
	slices.SortFunc(r.recounted, registry.CompareKeys)
	r.recounted = slices.Compact(r.recounted)
	return r, nil
}
