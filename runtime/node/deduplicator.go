package node

import (
	"context"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/dedup"
	"nervix/runtime/program"
	"nervix/runtime/store/statename"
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
	noRows
	task    *Task
	plan    *revision.Deduplicator // as it was built, without hot changes
	keys    *program.Values
	maxTime int64

	recent *dedup.Keys
	values columnar.RowKeys
}

func (b *processorBuilder) VisitDeduplicator(plan *revision.Deduplicator) transform {
	schemas := b.inputSide()
	keys := b.values(&plan.Keys, schemas, program.OperationDeduplicate)
	b.routes(schemas, b.env.Clock)
	return &deduplicator{task: b.task, plan: plan, keys: keys, maxTime: plan.MaxTime, recent: dedup.NewKeys(), values: columnar.RowKeys{Fold: true}}
}

func (restorers) VisitDeduplicator(*revision.Deduplicator) restoredTransform {
	return &restoredKeys{}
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
	d.values.Read(result.Columns)
	selected := dedup.Rows{Values: &d.values, Selection: r.frame.Selection, Count: r.count(), Branches: r.keys}
	fresh, reserved := d.recent.Admit(selected, &r.acks, r.frame.Now, d.maxTime)
	r.dropOthers(fresh)
	if len(fresh) == 0 {
		return
	}
	r.frame.Selection = fresh
	r.acks = d.recent.Guard(r.acks, r.frame.Rows, reserved)
	d.task.fanOut(ctx, r)
}

func (d *deduplicator) start() { d.recent.Urge(d.task.writeAhead.urge) }

// Remembers returns the number of keys of a deduplicator. They are no retained rows: nothing waits for them.
func (t *Task) Remembers() int { return int(t.remembered.Load()) }

func (d *deduplicator) holds() (int, int64) {
	d.task.remembered.Store(int64(d.recent.Len()))
	return 0, d.recent.Size()
}

func (d *deduplicator) savedPart() savedTransform { return d.recent }
func (d *deduplicator) takeState() stoppedState   { return stoppedKeys{d.recent} }

// restoredKeys collects saved keys, which outlive their branches.
type restoredKeys struct{ dedup.Restoring }

func (r *restoredKeys) finish(*branch.Cited) stoppedState {
	return stoppedKeys{r.Keys()}
}

// stoppedKeys is the State of a deduplicator.
type stoppedKeys struct{ recent *dedup.Keys }

func (k stoppedKeys) size() Size { return Size{Bytes: k.recent.Size()} }
func (k stoppedKeys) discard()   {}

// passTo clamps the times of the keys to now, because the domain clock may have been set back.
func (k stoppedKeys) passTo(t *Task, _ statename.Carry) bool {
	d, same := transformOf[*deduplicator](t)
	if !same {
		return false
	}
	k.recent.Rewind(t.env.Clock.Now())
	d.recent = k.recent
	return true
}
