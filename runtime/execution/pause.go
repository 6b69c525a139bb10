package execution

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"nervix/generated/machine"
	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/forward"
	"nervix/runtime/node"
	"nervix/runtime/node/ingest"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/pause"
)

// pauseAll holds every ingestor and drains the graph. Timers stand still, so that it stays empty until its rebuild.
func (d *Domain) pauseAll(ctx context.Context, barrier pause.Barrier) (resume func(), err error) {
	defer d.beginDrain(barrier)()
	release := holdAll(d.steps.ingestors(), metric.HoldDomainPause)
	proceed := during(d.snapshot.Load().Tasks, operator.Paused)
	d.drain(ctx, barrier, machine.DrainStatePausing)
	return func() {
		proceed()
		release()
	}, ctx.Err()
}

// abandonLookups lets the drain of a change fail the rows of the lookups that the change replaces. Otherwise no change could
// repair a lookup whose system is down for good.
func (s *Snapshot) abandonLookups(scope pause.Scope) (end func()) {
	return during(s.tasks(func(f flow) bool {
		if scope.Whole {
			return scope.Purpose != pause.Cut
		}
		return scope.Purpose != pause.Handoff && slices.Contains(scope.Entities, f.identity.Kind.String()+" "+partition.Declared(f.identity.Name))
	}), operator.Abandoning)
}

// entityPause is a set of gates that stay closed until end.
type entityPause struct {
	relays []string
	end    func() // may be called again, from any goroutine
	ended  atomic.Bool
}

// covers reports whether the pause is engaged for all of the relays.
func (p *entityPause) covers(relays []string) bool {
	return !p.ended.Load() && !slices.ContainsFunc(relays, func(name string) bool { return !slices.Contains(p.relays, name) })
}

// pause holds what feeds the relays and closes their gates. A swap takes over the pause that was engaged for it:
// a second drain would wait for steps that have come to the closed gates since, with rows of inputs that stay open.
// Forced emitters take rows without publishing them, so that the backlog in front of them drains.
func (d *Domain) pause(ctx context.Context, barrier pause.Barrier, scope pause.Scope) (resume func(), err error) {
	relays, forced := scope.Relays, scope.Forced
	covered := d.paused != nil && d.paused.covers(relays)
	// The pause may have ended on some nodes only. Those that drain again need the others open.
	if len(relays) > 0 && barrier.Wait(ctx, machine.DrainStateCheckingGates, !covered) {
		covered = false
	}
	if covered {
		return d.paused.end, nil
	}
	if d.paused != nil {
		d.paused.end()
	}
	if len(relays) > 0 {
		defer d.beginDrain(barrier)()
	}
	current := d.snapshot.Load()
	feeding, parts := current.feeding(relays), current.layout.relayParts(relays...)
	hold, retaining := metric.HoldEntityPause, current.consumersOf(parts...)
	var publishing []*node.Task
	if scope.Purpose == pause.Handoff {
		hold, publishing = metric.HoldHandoff, retaining
	}
	release := holdAll(feeding, hold)
	current.divert(forced, true)
	defer during(current.consumersOf(current.reached(parts)...), operator.Unblocking)()
	// What steps retain stays with them: it would meet a gate.
	proceed := during(retaining, operator.Retaining)
	for _, task := range publishing {
		task.SetMode(operator.Retaining, false) // no successor on another node could take it over
	}
	thaw := during(current.tasks(func(f flow) bool { return overlap(f.from, parts) && overlap(f.to, parts) }), operator.Frozen)
	generators := current.tasks(func(f flow) bool { return f.identity.Kind == revision.NodeKindGenerator && f.begins(parts) })
	generate := during(generators, operator.Suspended)
	p := &entityPause{relays: relays}
	p.end = sync.OnceFunc(func() {
		p.ended.Store(true)
		current.divert(forced, false)
		proceed()
		thaw()
		generate()
		for _, name := range current.layout.relayParts(current.inFlowOrder(relays)...) {
			current.open(name)
		}
		release()
	})
	d.paused = p
	if err := flush(ctx, generators); err != nil {
		return p.end, err
	}
	return p.end, closeGates(ctx, barrier, current, feeding, relays, publishing)
}

// closeGates closes the gates of relays in the order of the flow. Behind each closed gate the consumers
// finish what they hold before the next gate closes, so that nothing waits at a gate downstream. The publishing tasks
// begin to retain only when the first gate behind them closes.
func closeGates(ctx context.Context, barrier pause.Barrier, current *Snapshot, feeding []*ingest.Ingestor, relays []string, publishing []*node.Task) error {
	// What the held ingestors have taken leaves while the gates are open. Behind a closed gate it would
	// wait for the end of the pause, which waits for it when such an ingestor is exchanged.
	sources := make([]*node.Task, len(feeding))
	for i, ingestor := range feeding {
		sources[i] = ingestor.Task
	}
	empty(ctx, sources)
	if err := ctx.Err(); err != nil {
		return err
	}
	crossing := current.layout.crossing()
	retains := map[*node.Task]bool{}
	for _, name := range current.inFlowOrder(relays) {
		parts := current.layout.relayParts(name)
		for _, task := range current.tasks(func(f flow) bool { return overlap(f.to, parts) }) {
			if !retains[task] && slices.Contains(publishing, task) {
				retains[task] = true
				task.SetMode(operator.Retaining, true)
				if err := task.Flush(ctx); err != nil {
					return err
				}
			}
		}
		for _, part := range parts {
			if err := current.Relays[part].Gate().Close(ctx); err != nil {
				return err
			}
		}
		if crossing[name] {
			if err := closeAcross(ctx, barrier, current, name); err != nil {
				return err
			}
		}
		// Nothing comes through the gate any more; inputs that stay open are not waited for.
		if err := flush(ctx, current.consumersOf(parts...)); err != nil {
			return err
		}
	}
	if len(crossing) > 0 && len(relays) > 0 {
		barrier.Wait(ctx, machine.DrainStateGatesClosed, false) // no node goes on while another still drains
	}
	return nil
}

// feeding lists the ingestors with a route into one of the relays.
func (s *Snapshot) feeding(relays []string) (list []*ingest.Ingestor) {
	into := func(route revision.Route) bool { return slices.Contains(relays, s.Revision.Relays[route.Relay].Name) }
	for i := range s.Revision.Nodes {
		planned := &s.Revision.Nodes[i]
		if ingestor := s.byID[planned.Identity].ingestor; ingestor != nil && slices.ContainsFunc(planned.Plan.(*revision.Ingestor).Routes, into) {
			list = append(list, ingestor)
		}
	}
	return list
}

// holdAll holds ingestors; hold is the kind of pause, as metrics name it.
func holdAll(ingestors []*ingest.Ingestor, hold string) (release func()) {
	for _, ingestor := range ingestors {
		ingestor.Hold(hold)
	}
	return func() {
		for _, ingestor := range ingestors {
			ingestor.Release(hold)
		}
	}
}

// closeAcross empties and shuts the channels of a relay whose gate is closed. A batch takes two at most: the producers
// of all nodes finish first, and then the owner.
func closeAcross(ctx context.Context, barrier pause.Barrier, s *Snapshot, name string) error {
	of := func(role message.Role) func(forward.Channel) bool {
		return func(c forward.Channel) bool { return partition.Declared(c.Relay) == name && c.Role == role }
	}
	outlets, inlets := channelTasks{outlets: s.channels.outlets}, channelTasks{inlets: s.channels.inlets}
	phases := []machine.DrainState{machine.DrainStateFlushingProducers, machine.DrainStateFlushingOwner}
	for i, role := range []message.Role{message.RoleProduced, message.RoleRouted} {
		if err := flush(ctx, outlets.tasks(of(role))); err != nil {
			return err
		}
		barrier.Wait(ctx, phases[i], false)
		for c, inlet := range s.channels.inlets {
			if !of(role)(c) {
				continue
			}
			if err := inlet.Receiver.Shut(ctx); err != nil {
				return err
			}
		}
		if err := flush(ctx, inlets.tasks(of(role))); err != nil {
			return err
		}
	}
	return nil
}

// open ends the pause of a relay.
func (s *Snapshot) open(name string) {
	s.Relays[name].Gate().Open()
	for c, inlet := range s.channels.inlets {
		if c.Relay == name {
			inlet.Receiver.Open()
		}
	}
}
