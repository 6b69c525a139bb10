package deduplicator

import (
	"context"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/dedup"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/program"
	"nervix/runtime/store/nodestate"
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
	operator.NoHooks
	operator.NoRows
	host    operator.Host
	plan    *revision.Deduplicator // as it was built, without hot changes
	keys    *program.Values
	maxTime int64

	recent *dedup.Keys
	values columnar.RowKeys
}

var _ operator.Stateful = (*deduplicator)(nil)

// Kind is the operator.Kind of a deduplicator.
type Kind struct{ Plan *revision.Deduplicator }

// Needs implements operator.Kind.
func (Kind) Needs() operator.Needs { return 0 }

// SideRelays implements operator.Kind.
func (Kind) SideRelays() []uint32 { return nil }

// Redates implements operator.Kind.
func (Kind) Redates() bool { return false }

// Restore implements operator.Kind.
func (Kind) Restore(from operator.Planned) operator.RestoredTransform {
	return &restoredKeys{part: from.Part}
}

// Build implements operator.Kind.
func (k Kind) Build(host operator.Host, b operator.Builder) operator.Transform {
	schemas := b.Input()
	keys := b.Values(&k.Plan.Keys, schemas, program.OperationDeduplicate)
	b.Routes(schemas, host.Clock())
	return &deduplicator{host: host, plan: k.Plan, keys: keys, maxTime: k.Plan.MaxTime, recent: dedup.NewKeys(), values: columnar.RowKeys{Fold: true}}
}

func (*deduplicator) Shortcuts() operator.Shortcuts {
	return operator.Shortcuts{KeepsTurns: true, ReadsTurns: true}
}

func (d *deduplicator) SameAs(next operator.Transform) bool {
	other, same := next.(*deduplicator)
	return same && d.plan.Keys.Equal(&other.plan.Keys)
}

func (d *deduplicator) Adopt(next operator.Transform) { d.maxTime = next.(*deduplicator).maxTime }

func (d *deduplicator) Process(ctx context.Context, r *operator.Rows) {
	result, whole := d.host.KeepValues(ctx, r, d.keys, program.OperationDeduplicate, d)
	if !whole || r.Count() == 0 {
		return
	}
	d.values.Read(result.Columns)
	selected := dedup.Rows{Values: &d.values, Selection: r.Frame.Selection, Count: r.Count(), Branches: r.Keys, Turns: r.Origins.Turns}
	fresh, reserved := d.recent.Admit(selected, &r.Acks, r.Frame.Now, d.maxTime)
	r.DropOthers(fresh)
	if len(fresh) == 0 {
		return
	}
	r.Frame.Selection = fresh
	r.Acks = d.recent.Guard(r.Acks, r.Frame.Rows, reserved)
	d.host.FanOut(ctx, r)
}

func (d *deduplicator) Start() { d.recent.Urge(d.host.WriteAhead().Urge) }

func (d *deduplicator) Holds() (int, int64) {
	d.host.Readings().Keys.Store(int64(d.recent.Len()))
	return 0, d.recent.Size()
}

func (d *deduplicator) SavedPart() operator.SavedTransform { return d.recent }
func (d *deduplicator) TakeState() operator.StoppedState   { return stoppedKeys{d.recent} }

// restoredKeys collects saved keys, which outlive their branches.
type restoredKeys struct {
	dedup.Restoring
	part partition.Part
}

// Add leaves out the keys of other partitions, because release 3 gives each heir of a split the whole chain.
func (r *restoredKeys) Add(from nodestate.Section) {
	from.Rows = dedup.OwnKeys(from.Rows, r.part)
	r.Restoring.Add(from)
}

func (r *restoredKeys) Finish(*branch.Cited) operator.StoppedState {
	return stoppedKeys{r.Keys()}
}

// stoppedKeys is the State of a deduplicator.
type stoppedKeys struct{ recent *dedup.Keys }

func (k stoppedKeys) Size() operator.Size { return operator.Size{Bytes: k.recent.Size()} }
func (k stoppedKeys) Discard()            {}

// PassTo clamps the times of the keys to now, because the domain clock may have been set back.
func (k stoppedKeys) PassTo(next operator.Transform, _ statename.Carry) bool {
	d, same := next.(*deduplicator)
	if !same {
		return false
	}
	k.recent.Rewind(d.host.Clock().Now())
	d.recent = k.recent
	return true
}
