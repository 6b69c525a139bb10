package transaction

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"

	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry/target"
	"nervix/controlplane/scheduler"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

const (
	// keptResets bounds the resets in the schedule of one processor.
	keptResets = 256
	// positionBits is the room in the number of a reset or a rewind for its place in a transaction. The rest is a revision.
	positionBits = 20
)

// number is higher for the statement at a position than for every earlier one in the domain.
func (s *simulation) number(at int) uint64 { return s.plan.Base<<positionBits + uint64(at) }

// VisitResetState plans RESET WASM PROCESSOR STATE. The effect adds the reset to the schedule, where the owner of the
// step finds it. Before that the processor alone pauses, to try fresh guests. Its task is the fence, so no gate closes.
func (s effectStep) VisitResetState(m *statement.ResetState) error {
	if m.Domain != "" && m.Domain != s.domain.Name {
		return &failure.TransactionWrongDomain{Domain: s.domain.Name, Place: failure.AtPath("domain")}
	}
	key := model.Key{Kind: model.KindWasmProcessor, Name: m.Processor}
	found, _ := s.graph.Find(key)
	processor, ok := found.(*model.WASMProcessor)
	if !ok {
		return &failure.UnknownModel{Kind: key.Kind.Text(), Model: key.Name, Domain: s.domain.Name, Place: failure.AtPath("processor")}
	}
	named, err := target.ResetScope(s.graph, processor, m.Scope)
	if err != nil {
		return err
	}
	reset := record.Reset{Number: s.number(s.at), StartVersion: s.domain.StartVersion}
	scope, when := "the state", ""
	switch {
	case named != nil:
		digest := sha256.Sum256([]byte(named.Text()))
		reset.Branch, scope = digest[:], "one branch"
	case processor.Branching.Branch != "":
		scope = "all branches"
	}
	if s.domain.Status != record.DomainStatusRunning {
		reset.StartVersion, when = reset.StartVersion+1, "; it takes effect at START"
	}
	next := s.domain.Clone()
	entries := scheduler.Entries(&record.DomainSchedule{Nodes: next.Nodes}, key)
	entry := entries[0]
	entry.Resets = slices.DeleteFunc(entry.Resets, func(earlier record.Reset) bool { return named == nil || bytes.Equal(earlier.Branch, reset.Branch) })
	if len(entry.Resets) == keptResets {
		if entry.Resets[0].StartVersion > s.domain.StartVersion {
			return &failure.TooManyResets{Processor: m.Processor, Count: keptResets}
		}
		entry.Resets = entry.Resets[1:]
	}
	entry.Resets = append(entry.Resets, reset)
	for _, other := range entries[1:] { // all partitions have one list
		other.Resets = entry.Resets
	}
	step := Step{
		First: s.at, Last: s.at, Kind: record.StepKindReset, Subject: scope + " of " + m.Processor, Change: &quiesce.Result{Purged: []model.Key{key}},
		Effect: &record.Relocation{Domain: s.domain.Name, Base: s.plan.Base, Nodes: next.Nodes},
	}
	if s.domain.Status == record.DomainStatusRunning {
		step.Level, step.Change.Level, step.Change.Scope.Nodes = model.LevelEntityPause, model.LevelEntityPause, []model.Key{key}
	}
	s.add(step, record.Outcome{Lines: []string{fmt.Sprintf("reset %s of wasm processor '%s' in domain '%s'%s", scope, m.Processor, s.domain.Name, when)}})
	s.advance(next, s.schedule.Models)
	return nil
}

// ResetOf returns the processor and the branch of a step that resets.
func ResetOf(step *record.Step) (processor string, branch []byte) {
	key := step.Impact.Purged[0]
	resets := scheduler.Entries(&record.DomainSchedule{Nodes: step.Effect.(*record.Relocation).Nodes}, key)[0].Resets
	return key.Name, resets[len(resets)-1].Branch
}
