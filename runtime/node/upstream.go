package node

import (
	"cmp"
	"slices"

	"nervix/generated/message"
	"nervix/runtime/node/operator"
	"nervix/runtime/relay"
	"nervix/runtime/watermark"
)

// upstream is what feeds a task, or one side of a join. It never changes.
type upstream struct {
	operator.Upstream
	hops []hop // in the order of the flow; the last one is the task
}

func newUpstream(hops ...hop) *upstream {
	u := &upstream{hops: hops}
	u.Send = func(known message.Barrier) *operator.Probe {
		b := &barrier{hops: u.hops, Probe: operator.Probe{Barrier: known}}
		b.send()
		return &b.Probe
	}
	return u
}

// Source is an ingestor somewhere before a task.
type Source struct {
	Name     string
	Progress watermark.Progress
	// Finite tells that the source finishes once it has read what its system holds.
	Dated, Finite bool
}

// Followed are the sources before some inputs of a task. Redated tells that a step between gives its rows new times.
type Followed struct {
	Sources []Source
	Redated bool
	// Consulted is operator.Upstream.Consulted.
	Consulted bool
}

// Follow tells a task all of its sources, since Link finds only those whose rows stay on this cluster node. A join gets
// those of each side. It counts from the next Link on.
func (t *Task) Follow(followed ...Followed) { copy(t.followed[:], followed) }

// Progress returns that of an ingestor; nil for other nodes.
func (t *Task) Progress() *watermark.Source {
	origin, is := t.work.(operator.Origin)
	if !is {
		return nil
	}
	return origin.Progress()
}

// Link tells the tasks of a graph what lies upstream and downstream of them. It may be called while they run.
func Link(tasks []*Task) {
	linkConnections(tasks)
	publishers := publishersOf(tasks)
	asked, counted := map[*Task]operator.Needs{}, map[*Task]bool{}
	for _, t := range tasks {
		if t.needs == 0 {
			continue
		}
		link := func(side int) {
			kept, found := &t.upstream[side], t.findUpstream(publishers, side)
			for _, h := range found.hops {
				asked[h.task] |= t.needs
				counted[h.task] = counted[h.task] || h.task != t && t.needs&operator.NeedsPositions != 0
			}
			if !found.equal(kept.Load()) {
				kept.Store(found)
				t.wakeUp()
			}
		}
		link(operator.Left)
		if t.Joins() {
			link(operator.Right)
		}
	}
	for _, t := range tasks {
		t.counted.Store(counted[t])
		t.asked.Store(uint32(asked[t]))
		progress := t.Progress()
		if progress != nil {
			progress.Want(asked[t]&operator.NeedsProgress != 0)
		}
	}
}

// publishersOf lists the tasks before each consumed relay. The producers of a relay that another cluster node owns come
// before its outlet, and its inlet before its consumers.
func publishersOf(tasks []*Task) map[*relay.Relay][]*Task {
	publishers, routed := map[*relay.Relay][]*Task{}, map[*relay.Relay]*relay.Relay{}
	for _, t := range tasks {
		if o, is := t.work.(*Outlet); is && o.produced != nil {
			routed[o.produced] = t.inputs[0].relay
		}
	}
	for _, t := range tasks {
		if i, is := t.work.(*Inlet); is {
			publishers[i.into] = append(publishers[i.into], t)
		}
		for out := range t.buffered() {
			for _, part := range out.target.Partitions() {
				target := cmp.Or(routed[part], part)
				publishers[target] = append(publishers[target], t)
			}
		}
	}
	return publishers
}

// isAsked reports whether the task or one downstream has a need.
func (t *Task) isAsked(need operator.Needs) bool {
	return (t.needs|operator.Needs(t.asked.Load()))&need != 0
}

// Joins reports whether the task has two sides, which each have their own sources.
func (t *Task) Joins() bool { return t.rightInputs > 0 }

// inputsOf returns the inputs of a side. The rows of the left side give the results their times.
func (t *Task) inputsOf(side int) []*input {
	firstRight := len(t.inputs) - t.rightInputs
	if side == operator.Left {
		return t.inputs[:firstRight]
	}
	return t.inputs[firstRight:]
}

func (t *Task) findUpstream(publishers map[*relay.Relay][]*Task, side int) *upstream {
	own, followed := t.inputsOf(side), t.followed[side]
	// A replay gives a LATEST join its table as of the end of the files, even if a total lies between.
	throughTotals := t.env.Replayed && side == operator.Right && t.work.Shortcuts().RightIsTable
	found, leading := newUpstream(), map[*Task][]*relay.Relay{}
	found.Undated, found.Redated = true, followed.Redated
	found.Consulted = followed.Consulted
	var visit func(at *Task)
	visit = func(at *Task) {
		inputs := at.inputsOf(operator.Left)
		if at == t {
			inputs = own
		} else if at.redates && !throughTotals {
			inputs = nil
		}
		for _, in := range inputs {
			way := in.relay
			if o, is := at.work.(*Outlet); is && o.produced != nil {
				way = o.produced
			}
			for _, before := range publishers[in.relay] {
				if before == t {
					continue
				}
				if leading[before] = append(leading[before], way); len(leading[before]) == 1 {
					visit(before)
				}
			}
		}
		found.hops = append(found.hops, hop{task: at})
		progress := at.Progress()
		if progress != nil {
			found.add(Source{Name: at.identity.Name, Progress: progress, Dated: progress.Dated()})
		}
	}
	for _, source := range followed.Sources {
		found.add(source)
	}
	visit(t)
	for i := range found.hops {
		found.hops[i].relays = leading[found.hops[i].task]
	}
	return found
}

func (u *upstream) equal(other *upstream) bool {
	same := func(a, b hop) bool { return a.task == b.task && slices.Equal(a.relays, b.relays) }
	return slices.EqualFunc(u.hops, other.hops, same) && slices.Equal(u.Sources, other.Sources) && slices.Equal(u.Finite, other.Finite) &&
		u.Undated == other.Undated && u.Arrivals == other.Arrivals && u.Redated == other.Redated && u.Consulted == other.Consulted
}

func (u *upstream) add(s Source) {
	u.Undated, u.Arrivals = u.Undated && !s.Dated, u.Arrivals || !s.Dated
	if !slices.Contains(u.Sources, s.Progress) {
		u.Sources, u.Names = append(u.Sources, s.Progress), append(u.Names, operator.SourceNumber(s.Name))
		u.Finite = append(u.Finite, s.Finite)
	}
}
