package command

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/handoff"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// A drain or a rebalancing freezes no plan. It makes one batch of moves after the other, each as an execution of its own, so
// that a failed one ends no other. When it is taken up again, it plans from the owners that it finds.

// drainNode routes DRAIN NODE.
func (s *Service) drainNode(m *statement.DrainNode) route {
	if err := cmp.Or(s.View().RequireReplication(m.Form()), s.member(m.Node, "node")); err != nil {
		return route{refusal: err}
	}
	return route{moves: func(ctx context.Context, e *record.Execution) error {
		if err := s.progress(ctx, &record.Record{Reference: e.Reference, Effect: &record.Cordoning{Node: m.Node, Cordoned: true}}); err != nil {
			return err
		}
		account, err := s.moveAll(ctx, time.Time{}, func(c handoff.Cluster) ([]handoff.Batch, error) { return c.Drain(m.Node) })
		if err != nil {
			return err
		}
		return s.finish(ctx, e, accounted(account, "drain", "drained", "node '"+m.Node+"'"))
	}}
}

// rebalance routes REBALANCE.
func (s *Service) rebalance(m *statement.Rebalance) route {
	if err := s.View().RequireReplication(m.Form()); err != nil {
		return route{refusal: err}
	}
	return route{moves: func(ctx context.Context, e *record.Execution) error {
		account, err := s.moveAll(ctx, time.Time{}, func(c handoff.Cluster) ([]handoff.Batch, error) { return c.Rebalance(m.Domain) })
		if err != nil {
			return err
		}
		return s.finish(ctx, e, accounted(account, "rebalance", "rebalanced", handoff.Rebalanced(m.Domain)))
	}}
}

// accounted returns the result of a list of moves, which were to do something to a subject. One that has failed fails the
// command (CP-356).
func accounted(account *handoff.Account, do, done, subject string) record.Outcome {
	if account.Failed() {
		return record.Outcome{Faults: state.Faults(&failure.MovesFailed{Account: strings.Join(account.Lines(do+" "+subject, "moved"), "\n")})}
	}
	return record.Outcome{Lines: account.Lines(done+" "+subject, "moved"), Level: &account.Level}
}

// unit names what a move is about.
type unit struct {
	domain string
	first  model.Key
}

// moveAll makes the moves of a plan, and plans again until nothing is left but what has failed. With an end, no move takes
// more than half of the time that is left, so that a stuck one leaves some to the others (IC-144).
func (s *Service) moveAll(ctx context.Context, end time.Time, plan func(handoff.Cluster) ([]handoff.Batch, error)) (*handoff.Account, error) {
	account, failed := &handoff.Account{}, map[unit]bool{}
	for round, again := 1, true; again; round++ {
		if round > attempts {
			return account, &failure.InputsChanging{Attempts: attempts}
		}
		// One of a former leader may be at the same steps, and that of another command may bring more.
		if err := s.AwaitRelocations(ctx); err != nil {
			return account, err
		}
		batches, err := plan(s.Handoffs())
		if err != nil {
			return account, err
		}
		again = false
		for _, batch := range batches {
			view := s.View()
			batch = slices.DeleteFunc(batch, func(m handoff.Move) bool { return failed[unit{m.Domain, m.Keys[0]}] })
			again = again || len(batch) > 0
			batch = slices.DeleteFunc(batch, func(m handoff.Move) bool { return m.Due(view) == nil })
			if len(batch) == 0 {
				continue
			}
			level, err := s.move(ctx, batch, end)
			if undecided(ctx, err) {
				return account, err
			}
			if errors.Is(err, failure.CodeRelocationTarget) {
				break // The next plan has another destination.
			}
			account.Level = max(account.Level, level)
			for _, m := range batch {
				failed[unit{m.Domain, m.Keys[0]}] = err != nil
				account.Add(view, m, err)
			}
		}
	}
	return account, nil
}

// move admits a relocation, and waits for its result.
func (s *Service) move(ctx context.Context, batch handoff.Batch, end time.Time) (_ model.Level, err error) {
	if batch[0].To == "" {
		return 0, &failure.NoSchedulableNode{Domain: batch[0].Domain}
	}
	relocations := batch.Relocations()
	e := &record.Execution{
		Reference: state.NewReference(s.now()), Domain: batch[0].Domain, Statement: &statement.Relocate{Relocation: relocations[0]}, Alongside: relocations[1:],
	}
	if !end.IsZero() {
		e.Deadline = s.now() + time.Until(end).Milliseconds()/2
	}
	if e.Content, err = s.content(ctx, e, ""); err != nil {
		return 0, err
	}
	if _, err := s.try(ctx, &record.Admit{Execution: *e}); err != nil {
		return 0, err
	}
	finished, err := s.concluded(ctx, e.Reference, true)
	if err != nil {
		return 0, interrupted{err}
	}
	return *cmp.Or(finished.Outcome.Level, new(model.LevelDynamic)), state.Failure(finished.Outcome.Faults)
}
