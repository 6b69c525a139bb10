package rollout

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"nervix/controlplane/quiesce"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/generated/record"
	"nervix/runtime/interconnect"
	"nervix/runtime/pause"
)

const (
	// retryPause lies between an order that got no answer and its repetition.
	retryPause = 50 * time.Millisecond
	// lastWords bounds the release of a pause by a leader whose tenure has ended.
	lastWords = time.Second
)

// result is the last answer of a node to an order.
type result struct {
	node string
	*message.Compliance
	fault error
}

// give has all live nodes carry out an order, and returns the results of those that were not lost meanwhile, this
// node's first. It fails only with the context.
func (f *Fleet) give(ctx context.Context, order message.Order) ([]result, error) {
	view := f.commands.View()
	order.Term, order.Number = cmp.Or(order.Term, view.Position.Term), f.orders.Add(1)
	order.Index, order.Base = view.Position.Index, baseOf(view, order.Domain)
	var ended, round []result
	for _, node := range f.config.Attendance.Members().Live {
		round = append(round, result{node: node, Compliance: &message.Compliance{}})
	}
	for len(round) > 0 {
		order.Busy = slices.ContainsFunc(round, func(r result) bool { return r.Busy })
		var asking sync.WaitGroup
		for i := range round {
			asking.Go(func() { round[i] = f.pursue(ctx, round[i], order) })
		}
		if asking.Wait(); ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		round = slices.DeleteFunc(round, func(r result) bool {
			if r.Compliance != nil && r.Stage != message.StageMeeting {
				ended = append(ended, r)
			}
			return r.Compliance == nil || r.Stage != message.StageMeeting
		})
	}
	others := func(r result) bool { return r.node != f.config.Self }
	slices.SortFunc(ended, func(a, b result) int {
		return cmp.Or(cmp.Compare(number(others(a)), number(others(b))), cmp.Compare(a.node, b.node))
	})
	return ended, nil
}

func number(b bool) int {
	if b {
		return 1
	}
	return 0
}

// pursue lets a node go on from its last meeting, and asks it until the next one or its end. A lost node gives no answer.
func (f *Fleet) pursue(ctx context.Context, last result, order message.Order) result {
	order.Met = last.Meeting
	for ctx.Err() == nil {
		answer, fault, err := f.ask(ctx, last.node, &order)
		if err == nil && answer.Stage != message.StageWorking {
			return result{last.node, answer, fault}
		}
		if !slices.Contains(f.config.Attendance.Members().Live, last.node) {
			break
		}
		if err != nil {
			sleep(ctx, retryPause)
		}
	}
	return result{node: last.node}
}

func (f *Fleet) ask(ctx context.Context, node string, order *message.Order) (_ *message.Compliance, fault, err error) {
	if node == f.config.Self {
		return f.comply(ctx, node, new(*order))
	}
	answer, err := interconnect.Call(ctx, f.config.Hub, node, operation.DomainOrder, order)
	if err != nil || len(answer.Outcome) == 0 {
		return answer, nil, err
	}
	outcome, err := record.DecodeOutcome(answer.Outcome)
	if err != nil {
		return nil, nil, err
	}
	return answer, state.Failure(outcome.Faults), nil
}

func stale(results []result) bool {
	return slices.ContainsFunc(results, func(r result) bool { return r.Stage == message.StageStale })
}

// faultOf returns the first fault. It names its node, unless all have failed.
func faultOf(results []result) error {
	failed := slices.DeleteFunc(slices.Clone(results), func(r result) bool { return r.fault == nil })
	switch {
	case len(failed) == 0:
		return nil
	case len(failed) == len(results):
		return failed[0].fault
	}
	return new(failure.NodeFailed{Node: failed[0].node}).WithCause(failed[0].fault)
}

// Gather is command.Config.Gather. The others hold rows for a node that restarts, and a drain gives those up unless
// the domain runs there. The roll call brings the whole installation afterwards, and reports a failure.
func (f *Fleet) Gather(ctx context.Context, domain string) error {
	results, err := f.give(ctx, message.Order{Duty: message.DutyStatus, Domain: domain})
	if !stale(results) || !slices.ContainsFunc(results, func(r result) bool { return r.Stage == message.StageDone }) {
		return err
	}
	done, err := f.roster.enter(ctx, domain)
	if err != nil {
		return err
	}
	defer done()
	for stale(results) {
		results, err = f.give(ctx, message.Order{Duty: message.DutyPrepare, Domain: domain})
	}
	return err
}

// Engage implements command.Runtime.
func (f *Fleet) Engage(ctx context.Context, id pause.Identity, domain string, change *quiesce.Result) error {
	done, err := f.roster.enter(ctx, domain)
	if err != nil {
		return err
	}
	defer done()
	scope := change.Pause(domain)
	order := message.Order{Term: id.Run, Duty: message.DutyEngage, Domain: domain, Pause: message.Pause{
		Number: id.Number, Whole: scope.Whole, Relays: scope.Relays, Entities: scope.Entities, Forced: scope.Forced,
	}}
	for {
		results, err := f.give(ctx, order)
		if err != nil {
			return err
		}
		if fault := undrained(results); fault != nil {
			_ = f.Release(ctx, id) // the caller releases again
			return fault
		}
		if !stale(results) {
			return nil
		}
	}
}

// undrained returns why a pause has failed. When its time is over, the nodes that only waited for others have little to tell.
func undrained(results []result) error {
	var late, all []error
	for _, r := range results {
		if r.fault == nil || r.Stage == message.StageStale {
			continue
		}
		if all = append(all, r.fault); !r.Waited && errors.Is(r.fault, failure.ClassTimeout) {
			late = append(late, r.fault)
		}
	}
	if len(late) > 1 {
		return errors.Join(late...)
	}
	return cmp.Or(slices.Concat(late, all)...)
}

// Status implements command.Runtime. The state is that of the node that is furthest behind or has ended.
func (f *Fleet) Status(ctx context.Context, id pause.Identity) (status pause.Status, _ error) {
	results, err := f.give(ctx, message.Order{Term: id.Run, Duty: message.DutyStatus, Pause: message.Pause{Number: id.Number}})
	for i, r := range results {
		if state := pause.State(r.State); i == 0 || state != pause.Drained {
			status.State = state
		}
		for _, h := range r.Handovers {
			status.Handovers = append(status.Handovers, pause.Handover{
				Emitter: h.Emitter, Rows: int(h.Rows), Unconfirmed: int(h.Unconfirmed), From: time.Unix(0, h.From), To: time.Unix(0, h.To),
				Dropped: int(h.Dropped), Undelivered: h.Undelivered,
			})
		}
	}
	return status, err
}

// Release implements command.Runtime. What a former leader cannot release in time, the next one does.
func (f *Fleet) Release(ctx context.Context, id pause.Identity) error {
	limit, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(ctx, func() {
		sleep(limit, lastWords)
		cancel()
	})()
	_, err := f.give(limit, message.Order{Term: id.Run, Duty: message.DutyRelease, Pause: message.Pause{Number: id.Number}})
	return err
}

// Prepare implements command.Runtime. A node that joins or restarts meanwhile is prepared too.
func (f *Fleet) Prepare(ctx context.Context, domain string) (widened bool, _ error) {
	done, err := f.roster.enter(ctx, domain)
	if err != nil {
		return false, err
	}
	defer done()
	for {
		results, err := f.give(ctx, message.Order{Duty: message.DutyPrepare, Domain: domain})
		if err != nil {
			return widened, err
		}
		widened = widened || slices.ContainsFunc(results, func(r result) bool { return r.Widened })
		if stale(results) || f.joined(results) {
			sleep(ctx, retryPause/10)
			continue
		}
		fault := faultOf(results)
		d, dropped := f.commands.View().Domain(domain)
		f.roster.prepared(domain, runsOf(results), fault != nil || dropped != nil || !d.Running())
		f.wake()
		return widened, fault
	}
}

// joined reports whether a live node has no result.
func (f *Fleet) joined(results []result) bool {
	runs := runsOf(results)
	return slices.ContainsFunc(f.config.Attendance.Members().Live, func(node string) bool { return runs[node] == 0 })
}

func runsOf(results []result) map[string]uint64 {
	runs := map[string]uint64{}
	for _, r := range results {
		runs[r.node] = r.Run
	}
	return runs
}

// Activate implements command.Runtime. It also ends when the domain has got other owners, because that is installed
// next: a source that does not start must not hold up a failover.
func (f *Fleet) Activate(ctx context.Context, domain string) error {
	defer f.wake()
	waiting, end := f.roster.activating(ctx, domain)
	defer end()
	for {
		results, err := f.give(waiting, message.Order{Duty: message.DutyActivate, Domain: domain})
		if err != nil {
			return context.Cause(ctx)
		}
		prepared := f.roster.runsOf(domain)
		runs := runsOf(results)
		maps.DeleteFunc(runs, func(node string, run uint64) bool { return prepared[node] == run })
		if len(runs) == 0 && !stale(results) && !f.joined(results) {
			f.roster.prepared(domain, prepared, true)
			return faultOf(results)
		}
		if _, err := f.Prepare(ctx, domain); err != nil {
			return err
		}
	}
}
