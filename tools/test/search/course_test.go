package search

import (
	"context"
	"sync/atomic"
	"time"

	"nervix/controlplane/agent"
	"nervix/controlplane/state"
	"nervix/runtime/pause"
)

// course is how one installation goes.
type course struct {
	// bound holds for each of Prepare and Activate, which follow their waits.
	bound                         time.Duration
	beforePrepare, beforeActivate time.Duration
	// whole tells that the domain pauses, and refused that the pause has timed out.
	whole   bool
	refused atomic.Bool
}

func newCourse(d dice, bound time.Duration) *course {
	return &course{
		bound: bound, beforePrepare: d.upTo(pick(d, 0, 20*time.Millisecond, 300*time.Millisecond)), beforeActivate: d.upTo(pick(d, 0, 20*time.Millisecond)),
	}
}

// judged stands between the agent and its domains. It lets time pass between the steps of a change, and bounds each.
type judged struct {
	*agent.Domains
	s *server
}

// Engage gives the pause a lease that outlasts those waits.
func (j judged) Engage(ctx context.Context, barrier pause.Barrier, id pause.Identity, scope pause.Scope) (err error) {
	s, c, bound := j.s, j.s.course.Load(), gateTimeout
	if c.whole {
		bound = drainTimeout
	}
	s.within(bound, "a pause", func() { err = j.Host.Engage(ctx, barrier, id, scope, time.Hour) })
	if err == nil {
		s.paused.Store(!c.whole)
		return nil
	}
	if !s.faults.blocked() {
		s.fail("refusal: all sinks work, but %v", err)
	}
	s.say("refused: %v", err)
	s.reach("pause timed out")
	c.refused.Store(true)
	return err
}

func (j judged) Release(ctx context.Context, id pause.Identity) error {
	j.s.paused.Store(false)
	for _, handover := range j.Status(id).Handovers {
		j.s.say("%v", handover)
		if handover.Rows > 0 {
			j.s.reach("rows handed over")
		}
	}
	j.s.must(j.Domains.Release(ctx, id))
	return nil
}

func (j judged) Prepare(ctx context.Context, barrier pause.Barrier, view *state.View, name string) (bool, error) {
	c := j.s.course.Load()
	time.Sleep(c.beforePrepare)
	j.s.within(c.bound, "Prepare", func() {
		rebuilt, err := j.Domains.Prepare(ctx, barrier, view, name)
		j.s.must(err)
		if rebuilt {
			j.s.fail("restart: the domain was rebuilt: %s", j.s.machine.Output())
		}
	})
	return false, nil
}

func (j judged) Activate(ctx context.Context, name string) error {
	c := j.s.course.Load()
	time.Sleep(c.beforeActivate)
	j.s.within(c.bound, "Activate", func() { j.s.must(j.Domains.Activate(ctx, name)) })
	return nil
}
