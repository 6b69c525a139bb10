package node

import (
	"slices"
	"sync"
	"time"

	"github.com/zeebo/xxh3"

	"nervix/runtime/relay"
	"nervix/runtime/watermark"
)

// barrier carries the watermark from the sources to one window processor, behind the rows that were read before it.
//
// It visits the tasks upstream in the order of the flow. It stays at each until the rows that the task had at its
// arrival have gone on. A watermark inside the batches would not do: a route flushes each branch by itself, a filter
// may let no batch through, and an idle source sends none.
//
// The task that it visits owns it.
type barrier struct {
	hops []hop // that are left; the last one is the window processor
	// aligned asks for the watermark. Other windows only need to know that no row is still on its way.
	aligned bool
	// mark is the smallest watermark of the sources, and held the earliest time of what nodes on the way retain.
	mark, held int64
	// floor is the time before which an idle source holds nobody back.
	floor int64
	// cost is the time that it took to find held.
	cost time.Duration

	stage  int
	fences []func() bool // of the stage
	// arrived is read and written by the window processor alone.
	arrived bool
}

// hop is a task on the way of a barrier, with those of its relays that lead on.
type hop struct {
	task   *Task
	relays []*relay.Relay
}

// barriers are those that stand at a task.
type barriers struct {
	mu       sync.Mutex
	entering []*barrier
	visiting []*barrier // owned by the task
}

// send hands the barrier to its next task.
func (b *barrier) send() {
	t := b.hops[0].task
	t.barriers.mu.Lock()
	t.barriers.entering = append(t.barriers.entering, b)
	t.barriers.mu.Unlock()
	t.wakeUp()
}

// passBarriers sends on the barriers that have no more rows in front of them.
func (t *Task) passBarriers() {
	list := &t.barriers
	list.mu.Lock()
	list.visiting, list.entering = append(list.visiting, list.entering...), nil
	list.mu.Unlock()
	list.visiting = slices.DeleteFunc(list.visiting, func(b *barrier) bool {
		if !b.advance(t) {
			return false
		}
		if b.hops, b.stage = b.hops[1:], 0; len(b.hops) == 0 {
			b.arrived = true
		} else {
			b.send()
		}
		return true
	})
}

// stages are the places of a task where rows wait, in the order in which rows pass them.
var stages = [...]func(*barrier, *Task){(*barrier).queued, (*barrier).collected, (*barrier).retained, (*barrier).unsent, (*barrier).routed}

// advance reports whether the barrier has passed all stages of a task.
func (b *barrier) advance(t *Task) bool {
	for {
		if b.fences = slices.DeleteFunc(b.fences, func(passed func() bool) bool { return passed() }); len(b.fences) > 0 {
			return false
		}
		if b.stage == len(stages) {
			return true
		}
		stages[b.stage](b, t)
		b.stage++
	}
}

func (b *barrier) queued(t *Task) {
	switch {
	case !b.aligned:
	case t.progress != nil:
		latest, idle := t.progress.Latest()
		if mark := t.progress.Watermark(); !idle || latest == watermark.None || latest >= b.floor {
			b.mark = min(b.mark, mark)
		}
	case len(t.inputs) == 0:
		b.mark = min(b.mark, t.env.Clock.Now()) // a generator
	}
	until := t.worked + t.backlog()
	b.fences = append(b.fences, func() bool { return t.worked >= until || t.backlog() == 0 })
}

func (b *barrier) collected(t *Task) {
	for _, in := range t.inputs {
		if in.collect != nil {
			b.fences = append(b.fences, in.collect.buffer.Fence())
		}
	}
}

// retained overtakes the rows that may stay for long, and holds the watermark back to their times.
func (b *barrier) retained(t *Task) {
	began := time.Now()
	if b.aligned && t.states != nil && !t.overtaken {
		b.held = min(b.held, t.states.parked.Earliest())
	}
	if c := t.custody; c != nil && len(b.hops) > 1 {
		c.mu.Lock()
		if b.aligned {
			c.outbox.collect()
			b.held = min(b.held, c.outbox.earliest())
			if !t.overtaken {
				b.held = min(b.held, t.work.earliest())
			}
		}
		c.mu.Unlock()
		until := c.outbox.released + len(c.outbox.staged) // only the task changes these
		b.fences = append(b.fences, func() bool { return c.outbox.released >= until })
	}
	if !t.env.Replayed {
		b.cost += time.Since(began)
	}
}

// unsent waits for the rows of an emitter: each may still become an error record.
func (b *barrier) unsent(t *Task) {
	if e, is := t.work.(*emitter); is {
		left := e.buffer.Fence()
		b.fences = append(b.fences, func() bool { return left() && len(e.diversion.aside) == 0 })
	}
}

func (b *barrier) routed(t *Task) {
	for out := range t.buffered() {
		if out.buffer != nil && slices.Contains(b.hops[0].relays, out.target) {
			b.fences = append(b.fences, out.buffer.Fence())
		}
	}
}

// upstream is what feeds a task. It never changes.
type upstream struct {
	hops    []hop // in the order of the flow; the last one is the task
	sources []*watermark.Source
	names   []int64 // hashes of those of the sources, which are stored
}

// needs is what a kind of processor asks of the nodes upstream.
type needs uint32

const (
	// needsPositions asks that a repeated row has the position of its first copy.
	needsPositions needs = 1 << iota
	// needsProgress asks when the sources stall, and needsMarks for the watermark of every row.
	needsProgress
	needsMarks
)

// Link tells the tasks of a graph what lies upstream and downstream of them. It may be called while they run.
func Link(tasks []*Task) {
	publishers := map[*relay.Relay][]*Task{}
	for _, t := range tasks {
		for out := range t.buffered() {
			publishers[out.target] = append(publishers[out.target], t)
		}
	}
	asked := map[*Task]needs{}
	for _, t := range tasks {
		if t.needs == 0 {
			continue
		}
		found := t.findUpstream(publishers)
		for _, h := range found.hops {
			asked[h.task] |= t.needs
		}
		same := func(a, b hop) bool { return a.task == b.task && slices.Equal(a.relays, b.relays) }
		if !slices.EqualFunc(found.hops, t.upstream.Load().hops, same) {
			t.upstream.Store(found)
			t.wakeUp()
		}
	}
	for _, t := range tasks {
		if t.asked.Store(uint32(asked[t])); t.progress != nil {
			t.progress.Want(asked[t]&needsProgress != 0)
		}
	}
}

// isAsked reports whether the task or one downstream has a need.
func (t *Task) isAsked(need needs) bool { return (t.needs|needs(t.asked.Load()))&need != 0 }

func (t *Task) findUpstream(publishers map[*relay.Relay][]*Task) *upstream {
	found, leading := &upstream{}, map[*Task][]*relay.Relay{}
	var visit func(at *Task)
	visit = func(at *Task) {
		for _, in := range at.inputs {
			for _, before := range publishers[in.relay] {
				if before == t {
					continue
				}
				if leading[before] = append(leading[before], in.relay); len(leading[before]) == 1 {
					visit(before)
				}
			}
		}
		if found.hops = append(found.hops, hop{task: at}); at.progress != nil {
			found.sources = append(found.sources, at.progress)
			found.names = append(found.names, int64(xxh3.HashString(at.identity.Name)))
		}
	}
	visit(t)
	for i := range found.hops {
		found.hops[i].relays = leading[found.hops[i].task]
	}
	return found
}
