package execution

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/node"
)

// Pause engages what a change asks for before it is recorded, and returns once the affected work
// is drained: the gates of the named relays with everything behind them, or, for a domain pause,
// the whole intake and graph. The returned function ends the pause, with whatever graph is then
// installed. With failure.DrainTimeout or failure.EntityDrainTimeout the old graph has resumed.
func (h *Host) Pause(ctx context.Context, domain string, relays []string, whole bool) (resume func(), err error) {
	err = h.change(ctx, domain, func(ctx context.Context, s *slot) (err error) {
		resume, err = h.pause(ctx, s.current, relays, whole)
		return err
	})
	return resume, err
}

func (h *Host) pause(ctx context.Context, d *Domain, relays []string, whole bool) (resume func(), err error) {
	if d == nil || d.revision.Mode != revision.BuildModeRunning {
		return func() {}, nil
	}
	limit := h.config.GateTimeout
	if whole {
		limit = h.config.DrainTimeout
	}
	drain, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	if whole {
		resume, err = d.pauseAll(drain)
	} else {
		resume, err = d.pause(drain, relays)
	}
	if err != nil {
		resume()
		return nil, d.late(whole, err)
	}
	return resume, nil
}

// pauseAll holds every ingestor and drains the graph. Timers stand still, so that it stays empty until its rebuild.
func (d *Domain) pauseAll(ctx context.Context) (resume func(), err error) {
	held := make([]*node.Ingestor, 0, len(d.ingestors))
	for _, ingestor := range d.ingestors {
		held = append(held, ingestor)
	}
	release := holdAll(held, metric.HoldDomainPause)
	tasks := d.snapshot.Load().Tasks
	thaw := during(tasks, (*node.Task).Freeze)
	retry := during(tasks, (*node.Task).Keep)
	proceed, err := hold(ctx, tasks)
	resume = func() {
		retry()
		thaw()
		proceed()
		release()
	}
	if err != nil {
		return resume, err
	}
	d.drain(ctx, tasks)
	return resume, ctx.Err()
}

// entityPause is a set of gates that stay closed until end.
type entityPause struct {
	relays []string
	end    func() // may be called again, from any goroutine
	ended  atomic.Bool
}

// covers tells whether the pause is engaged for all of the relays.
func (p *entityPause) covers(relays []string) bool {
	return !p.ended.Load() && !slices.ContainsFunc(relays, func(name string) bool { return !slices.Contains(p.relays, name) })
}

// pause holds what feeds the relays and closes their gates. A swap takes over the pause that was engaged for it:
// a second drain would wait for nodes that have come to the closed gates since, with rows of inputs that stay open.
func (d *Domain) pause(ctx context.Context, relays []string) (resume func(), err error) {
	if engaged := d.paused; engaged != nil {
		if engaged.covers(relays) {
			return engaged.end, nil
		}
		engaged.end()
	}
	current := d.snapshot.Load()
	feeding := d.feeding(current, relays)
	release := holdAll(feeding, metric.HoldEntityPause)
	defer during(current.consumersOf(current.reached(relays)...), (*node.Task).MakeRoom)()
	// What nodes retain stays with them: it would meet a gate.
	proceed := during(current.consumersOf(relays...), (*node.Task).Keep)
	thaw := during(current.tasks(func(f flow) bool { return meet(f.from, relays) && meet(f.to, relays) }), (*node.Task).Freeze)
	generate, err := hold(ctx, current.tasks(func(f flow) bool { return f.begins(relays) }))
	p := &entityPause{relays: relays}
	p.end = sync.OnceFunc(func() {
		p.ended.Store(true)
		proceed()
		thaw()
		generate()
		for _, name := range current.inFlowOrder(relays) {
			current.Relays[name].Gate().Open()
		}
		release()
	})
	if d.paused = p; err != nil {
		return p.end, err
	}
	return p.end, d.closeGates(ctx, current, feeding, relays)
}

// closeGates closes the gates of relays in the order of the flow. Behind each closed gate the consumers
// finish what they hold before the next gate closes, so that nothing waits at a gate downstream.
func (d *Domain) closeGates(ctx context.Context, current *Snapshot, feeding []*node.Ingestor, relays []string) error {
	// What the held ingestors have taken leaves while the gates are open. Behind a closed gate it would
	// wait for the end of the pause, which waits for it when such an ingestor is exchanged.
	sources := make([]*node.Task, len(feeding))
	for i, ingestor := range feeding {
		sources[i] = ingestor.Task
	}
	d.empty(ctx, sources)
	if err := ctx.Err(); err != nil {
		return err
	}
	for _, name := range current.inFlowOrder(relays) {
		if err := current.Relays[name].Gate().Close(ctx); err != nil {
			return err
		}
		// Nothing comes through the gate any more; inputs that stay open are not waited for.
		if err := flush(ctx, current.consumersOf(name)); err != nil {
			return err
		}
	}
	return nil
}

// hold makes generators idle; tasks of other nodes go on.
func hold(ctx context.Context, tasks []*node.Task) (release func(), err error) {
	release = func() {
		for _, task := range tasks {
			task.Release()
		}
	}
	for _, task := range tasks {
		if err := task.Hold(ctx); err != nil {
			return release, err
		}
	}
	return release, nil
}

// feeding lists the ingestors that publish into one of the relays.
func (d *Domain) feeding(current *Snapshot, relays []string) []*node.Ingestor {
	var list []*node.Ingestor
	for i := range current.Revision.Nodes {
		planned := &current.Revision.Nodes[i]
		plan, isIngestor := planned.Plan.(*revision.Ingestor)
		if !isIngestor || d.ingestors[planned.Identity] == nil {
			continue
		}
		if slices.ContainsFunc(plan.Routes, func(route revision.Route) bool {
			return slices.Contains(relays, current.Revision.Relays[route.Relay].Name)
		}) {
			list = append(list, d.ingestors[planned.Identity])
		}
	}
	return list
}

// holdAll holds ingestors; hold is the kind of pause, as metrics name it.
func holdAll(ingestors []*node.Ingestor, hold string) (release func()) {
	for _, ingestor := range ingestors {
		ingestor.Hold(hold)
	}
	return func() {
		for _, ingestor := range ingestors {
			ingestor.Release(hold)
		}
	}
}
