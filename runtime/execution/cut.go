package execution

import (
	"context"
	"sync"
	"time"

	"nervix/generated/message"
	"nervix/runtime/clock"
	"nervix/runtime/node/emit"
	"nervix/runtime/node/operator"
	"nervix/runtime/pause"
	"nervix/runtime/store/nodestate"
)

// Cut makes some states of a domain durable as they are now, and tells how its steps stand. It fails like holdings.Holdings.Cut.
func (h *Host) Cut(ctx context.Context, domain string, places []nodestate.Place) (*message.CutReport, error) {
	report := &message.CutReport{}
	return report, h.change(ctx, domain, func(ctx context.Context, s *slot) error {
		if s.current == nil {
			return s.held.Cut(ctx, nil, places)
		}
		s.current.receive(ctx)
		if err := s.held.Cut(ctx, s.current.revision, places); err != nil {
			return err
		}
		for _, ingestor := range s.current.steps.ingestors() {
			ingestor.Cut(report)
		}
		for _, step := range s.current.steps {
			if step.emitter != nil {
				unsent, err := step.emitter.Unsent(ctx)
				if err != nil {
					return err
				}
				report.Unsent += uint64(unsent)
			}
			join, _ := step.task.Standing()
			report.Unsent += uint64(join.Unsent)
			for _, wait := range step.task.StateWaits() {
				report.Waiting += uint64(wait.Rows())
			}
		}
		return nil
	})
}

const (
	// stuckLook lies between two looks at an emitter during the drain of a cut.
	stuckLook = 50 * time.Millisecond
	// stuckPatience is how long that drain waits for a sink that neither confirms nor fails. It is not shorter, because
	// the request that is broken off may arrive twice.
	stuckPatience = 10 * time.Second
)

// pauseForCut is pauseAll, in which the emitters and lookups that are stuck set their rows aside. The shares of those rows stay open,
// so each is still among the stored results of a step, or lies behind the offsets of its source.
func (d *Domain) pauseForCut(ctx context.Context, barrier pause.Barrier) (resume func(), err error) {
	var emitters []*emit.Emitter
	var watchers sync.WaitGroup
	draining, drained := context.WithCancel(ctx)
	for _, step := range d.steps {
		if step.emitter != nil {
			emitters = append(emitters, step.emitter)
			watchers.Go(func() { divertOnceStuck(draining, step.emitter) })
		}
	}
	askAgain := during(d.snapshot.Load().Tasks, operator.Diverting)
	proceed, err := d.pauseAll(ctx, barrier)
	drained()
	watchers.Wait()
	return func() {
		for _, emitter := range emitters {
			emitter.Divert(false)
		}
		askAgain()
		proceed()
	}, err
}

func divertOnceStuck(ctx context.Context, emitter *emit.Emitter) {
	moves, since := emitter.Moves(), time.Now()
	for clock.Sleep(ctx, stuckLook) {
		if now := emitter.Moves(); now != moves || emitter.Idle() {
			moves, since = now, time.Now()
		} else if link := emitter.Readiness(); emitter.Unattended() || link != nil && link.Err != nil || time.Since(since) >= stuckPatience {
			emitter.Divert(true)
			return
		}
	}
}
