package node

import (
	"cmp"
	"slices"
	"sync/atomic"

	"github.com/zeebo/xxh3"

	"nervix/runtime/node/operator"
	"nervix/runtime/relay"
	"nervix/runtime/watermark"
)

// upstream is what feeds a task, or one side of a join. It never changes.
type upstream struct {
	hops    []hop // in the order of the flow; the last one is the task
	sources []watermark.Progress
	names   []int64 // hashes of those of the sources, which are stored
	// undated tells that no source has TIMESTAMP AT. Marks do not show that behind a step that stores its rows.
	undated bool
	// arrivals tells that some source has none.
	arrivals bool
	// redated tells that a step on the way gives its rows new times.
	redated bool
}

// Source is an ingestor somewhere before a task.
type Source struct {
	Name     string
	Progress watermark.Progress
	Dated    bool
}

// Followed are the sources before some inputs of a task. Redated tells that Redates holds for a step between.
type Followed struct {
	Sources []Source
	Redated bool
}

// Follow tells a task all of its sources, since Link finds only those whose rows stay on this cluster node. A join gets
// those of each side. It counts from the next Link on.
func (t *Task) Follow(followed ...Followed) { copy(t.followed[:], followed) }

// SourceNumber returns the hash under which the time of an ingestor is stored.
func SourceNumber(name string) int64 { return int64(xxh3.HashString(name)) }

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
	asked, counted := map[*Task]Needs{}, map[*Task]bool{}
	for _, t := range tasks {
		if t.needs == 0 {
			continue
		}
		link := func(kept *atomic.Pointer[upstream], inputs []*input, followed Followed) {
			found := t.findUpstream(publishers, inputs, followed)
			for _, h := range found.hops {
				asked[h.task] |= t.needs
				counted[h.task] = counted[h.task] || h.task != t && t.needs&needsPositions != 0
			}
			if !found.equal(kept.Load()) {
				kept.Store(found)
				t.wakeUp()
			}
		}
		link(&t.upstream, t.leftInputs(), t.followed[operator.Left])
		join, is := t.sides.(*sides)
		if is {
			link(&join.right, t.inputs[join.leftInputs:], t.followed[operator.Right])
		}
	}
	for _, t := range tasks {
		t.counted.Store(counted[t])
		t.asked.Store(uint32(asked[t]))
		progress := t.Progress()
		if progress != nil {
			progress.Want(asked[t]&needsProgress != 0)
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
func (t *Task) isAsked(need Needs) bool { return (t.needs|Needs(t.asked.Load()))&need != 0 }

// leftInputs returns the inputs whose rows give the results their times. Only a join has others.
func (t *Task) leftInputs() []*input {
	join, is := t.sides.(*sides)
	if is {
		return t.inputs[:join.leftInputs]
	}
	return t.inputs
}

func (t *Task) findUpstream(publishers map[*relay.Relay][]*Task, own []*input, followed Followed) *upstream {
	found, leading := &upstream{undated: true, redated: followed.Redated}, map[*Task][]*relay.Relay{}
	var visit func(at *Task)
	visit = func(at *Task) {
		inputs := at.leftInputs()
		if at == t {
			inputs = own
		} else if at.redates() {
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
			found.add(Source{at.identity.Name, progress, progress.Dated()})
		}
	}
	visit(t)
	for _, source := range followed.Sources {
		found.add(source)
	}
	for i := range found.hops {
		found.hops[i].relays = leading[found.hops[i].task]
	}
	return found
}

func (u *upstream) equal(other *upstream) bool {
	same := func(a, b hop) bool { return a.task == b.task && slices.Equal(a.relays, b.relays) }
	return slices.EqualFunc(u.hops, other.hops, same) && slices.Equal(u.sources, other.sources) &&
		u.undated == other.undated && u.arrivals == other.arrivals && u.redated == other.redated
}

func (u *upstream) add(s Source) {
	u.undated, u.arrivals = u.undated && !s.Dated, u.arrivals || !s.Dated
	if !slices.Contains(u.sources, s.Progress) {
		u.sources, u.names = append(u.sources, s.Progress), append(u.names, SourceNumber(s.Name))
	}
}

// dated reports whether all rows have the times that their sources have read from them.
func (u *upstream) dated() bool { return len(u.sources) > 0 && !u.arrivals && !u.redated }

// files reports whether all sources read files on this cluster node.
func (u *upstream) files() bool {
	return len(u.sources) > 0 && !slices.ContainsFunc(u.sources, func(source watermark.Progress) bool {
		local, is := source.(*watermark.Source)
		return !is || !local.Lists()
	})
}

// ownTimes reports whether the latest row of a window does not tell how far a source has come, because there is more than
// one ingestor or the row has another time. An endpoint has a source on each cluster node.
func (u *upstream) ownTimes() bool {
	return u.redated || slices.ContainsFunc(u.names, func(name int64) bool { return name != u.names[0] })
}

// latest returns the latest time that the sources of an ingestor have read.
func (u *upstream) latest(name int64) int64 {
	latest := watermark.None
	for i, source := range u.sources {
		if u.names[i] == name {
			read, _ := source.Latest()
			latest = max(latest, read)
		}
	}
	return latest
}
