package command

import (
	"context"
	"errors"
	"slices"
	"time"

	"nervix/controlplane/handoff"
	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// Handoffs returns what moves are planned from, as this node sees it now.
func (s *Service) Handoffs() handoff.Cluster {
	return handoff.Cluster{View: s.View(), Members: s.config.members()}
}

// relocation is the origin of the plan of RELOCATE, and of each move that the leader admits itself.
type relocation struct{ ordinary }

// isOwnMove reports whether the leader has admitted an execution, as one move of a drain, a rebalancing or a shutdown.
func isOwnMove(e *record.Execution) bool { return e.Owner == "" }

func (o relocation) freeze(ctx context.Context, e *record.Execution, domain string, _ registry.Runner) error {
	switch {
	case e.Attempt > attempts:
		return &failure.InputsChanging{Attempts: attempts}
	case e.Deadline != 0 && o.now() >= e.Deadline:
		return &failure.MoveTimeout{Domain: domain}
	case !isOwnMove(e):
		if err := o.permitted(o.View(), e); err != nil {
			return err
		}
	}
	plan, err := o.Handoffs().Relocate(domain, &e.Statement.(*statement.Relocate).Relocation, e.Alongside...)
	if err != nil {
		return err
	}
	outcome := record.Outcome{Lines: plan.Lines, Level: &plan.Level}
	if plan.Effect == nil {
		return o.finish(ctx, e, outcome)
	}
	c := &record.Freeze{Reference: e.Reference, Step: record.Step{Level: plan.Level, Impact: plan.Impact(), Effect: plan.Effect}, Outcome: outcome}
	_, err = o.try(ctx, c)
	return unpublished(ctx, domain, &c.Step, err)
}

// inTime runs the pause of the step, and ends it at the deadline of its execution.
func (r *stepRun) inTime(ctx context.Context, pause func(context.Context) error) error {
	if r.deadline == 0 {
		return pause(ctx)
	}
	limit, cancel := context.WithTimeout(ctx, time.Duration(r.deadline-r.service.now())*time.Millisecond)
	defer cancel()
	err := pause(limit)
	if errors.Is(err, context.DeadlineExceeded) && limit.Err() != nil && ctx.Err() == nil {
		return &failure.MoveTimeout{Domain: r.domain}
	}
	return err
}

// revalidate looks at the nodes again before a step is recorded that has paused or moves something. A node that was lost
// meanwhile has drained nothing, and rows wait for it. Its failover comes first, and makes the step stale or changes it (CP-388).
func (r *stepRun) revalidate(ctx context.Context) error {
	s := r.service
	if r.pause == nil && len(r.step.Impact.Moved) == 0 {
		return nil
	}
	s.rollout().FailOver(ctx, r.domain)
	c, relocates := r.step.Effect.(*record.Relocation)
	if !relocates || len(r.step.Impact.Moved) == 0 || r.outdated() {
		return nil
	}
	cluster, next := s.Handoffs(), &record.DomainSchedule{Nodes: c.Nodes}
	for _, key := range r.step.Impact.Moved {
		if err := cluster.Accepts(scheduler.Find(next, key).Primary); err != nil {
			return err
		}
	}
	return nil
}

// AwaitRelocations returns once no relocation is under way in the cluster, or with the error of the context.
func (s *Service) AwaitRelocations(ctx context.Context) error {
	relocates := func(e *record.Execution) bool { _, is := e.Statement.(*statement.Relocate); return is }
	for view, changed := s.config.State.Watch(); slices.ContainsFunc(view.Unfinished(), relocates); view, changed = s.config.State.Watch() {
		select {
		case <-changed:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}
