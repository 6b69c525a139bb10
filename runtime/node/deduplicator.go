package node

import (
	"context"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/program"
)

// deduplicator forwards the first row of each key and drops its repetitions within MAX TIME. A repetition
// of a row that is still on its way shares the fate of that row: its source may have been the one to lose
// it, as a rebalance of partitions does.
//
// The history of a branch survives its eviction: it is kept under the branch's text, not under
// its incarnation.
//
// In front of state that takes rows over, it takes them over too. That state would otherwise hold a row whose key
// a crash forgets here, and count a repetition from another partition as well.
type deduplicator struct {
	noHooks
	task    *Task
	plan    *revision.Deduplicator // as it was built, without hot changes
	keys    *program.Values
	maxTime int64

	recent  *recentKeys
	values  columnar.RowKeys
	scratch []byte
}

func (b *processorBuilder) VisitDeduplicator(plan *revision.Deduplicator) transform {
	schemas := b.inputSide()
	keys := b.values(&plan.Keys, schemas, program.OperationDeduplicate)
	b.routes(schemas, b.env.Clock)
	return &deduplicator{task: b.task, plan: plan, keys: keys, maxTime: plan.MaxTime, recent: newRecentKeys(), values: columnar.RowKeys{Fold: true}}
}

func (restorers) VisitDeduplicator(plan *revision.Deduplicator) restoredTransform {
	return &restoredKeys{plan: plan}
}

func (sideRelays) VisitDeduplicator(*revision.Deduplicator) []uint32 { return nil }

func (d *deduplicator) sameAs(next transform) bool {
	other, same := next.(*deduplicator)
	return same && d.plan.Keys.Equal(&other.plan.Keys)
}

func (d *deduplicator) adopt(next transform) { d.maxTime = next.(*deduplicator).maxTime }

func (d *deduplicator) process(ctx context.Context, r *rows) {
	result, whole := d.task.keepValues(ctx, r, d.keys, program.OperationDeduplicate, d)
	if !whole || r.count() == 0 {
		return
	}
	fresh, reserved := d.admit(r, result.Columns)
	r.dropOthers(fresh)
	if len(fresh) == 0 {
		return
	}
	r.frame.Selection = fresh
	r.acks = d.guard(r, reserved)
	d.task.fanOut(ctx, r)
}

// admit lists the selected rows whose key is new and remembers their keys.
func (d *deduplicator) admit(r *rows, columns []arrow.Array) (fresh []int32, reserved *reservation) {
	selected := r.count()
	fresh = make([]int32, 0, selected)
	var repeated []repetition
	observed := r.acks.Tracked() && !r.acks.Unobserved()
	d.recent.mu.Lock()
	defer d.recent.mu.Unlock()
	d.values.Read(columns)
	d.recent.expire(clock.Sub(r.frame.Now, d.maxTime))
	for i := range selected {
		row := int32(i)
		if r.frame.Selection != nil {
			row = r.frame.Selection[i]
		}
		d.scratch = d.recent.prefix(d.scratch[:0], r.keys.Key(int(row)))
		d.scratch = d.values.Append(d.scratch, i)
		id, inserted := d.recent.insert(d.scratch, r.frame.Now)
		if !inserted && d.recent.abandoned(id) {
			d.recent.remove(id)
			_, inserted = d.recent.insert(d.scratch, r.frame.Now)
		}
		switch {
		case inserted:
			fresh = append(fresh, row)
		case observed:
			repeated = append(repeated, repetition{id, row})
		}
	}
	if observed && len(fresh) > 0 {
		reserved = d.recent.reserve(fresh, r.acks)
	}
	for _, repetition := range repeated {
		if share := r.acks.Row(int(repetition.row)); d.recent.follow(repetition.of, share) || d.recent.awaitSave(repetition.of, share) {
			r.acks.Remove(int(repetition.row))
		}
	}
	return fresh, reserved
}

// repetition is a row whose key has an entry.
type repetition struct {
	of  uint64
	row int32
}

// guard takes the keys of rows that fail downstream back, so that their repetition by the source
// is not suppressed. Those of rows that succeed are saved before their source hears of it: a key is
// saved neither too early, which would suppress a repetition after a crash, nor too late.
func (d *deduplicator) guard(r *rows, reserved *reservation) ack.Set {
	if reserved == nil {
		return r.acks
	}
	recent := d.recent // goes on to the next task
	return ack.Intercept(r.acks, r.frame.Rows, func(row int, err error, share ack.Share) {
		taken, followers := recent.settle(reserved, int32(row), err, share)
		if !taken {
			share.Resolve(err)
		}
		for _, follower := range followers {
			follower.Resolve(err)
		}
	})
}

func (d *deduplicator) start() {
	d.recent.mu.Lock()
	defer d.recent.mu.Unlock()
	d.recent.urge = d.task.custody.urge
}

func (d *deduplicator) remembered() (int64, bool) { return d.recent.size(), true }
func (d *deduplicator) savedPart() savedTransform { return d.recent }
func (d *deduplicator) takeState() keptTransform  { return keptKeys{d.plan, d.recent} }

// keptKeys is the State of a deduplicator.
type keptKeys struct {
	plan   *revision.Deduplicator
	recent *recentKeys
}

func (k keptKeys) size() Size { return Size{Bytes: k.recent.size()} }
func (k keptKeys) discard()   {}

// passTo clamps the times of the keys to now, because the domain clock may have been set back.
func (k keptKeys) passTo(t *Task) bool {
	d, same := transformOf[*deduplicator](t)
	if !same || !k.plan.Keys.Equal(&d.plan.Keys) {
		return false
	}
	k.recent.rewind(t.env.Clock.Now())
	d.recent = k.recent
	return true
}
