package node

import (
	"cmp"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/node/dedup"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/outbox"
	"nervix/runtime/partition"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
)

// State is what a stopped processor leaves to its successor. It has one owner at a time.
type State struct {
	transform  operator.StoppedState
	writeAhead *writeAhead
	name       string // of the transform's state
	branch     string // of its step; empty for none
}

// noState is the state of a transform that has none beside its write-ahead state.
type noState struct{}

func (noState) PassTo(operator.Transform, statename.Carry) bool    { return true }
func (noState) Size() operator.Size                                { return operator.Size{} }
func (noState) Discard()                                           {}
func (noState) Capture(bool) nodestate.Changes                     { return nodestate.Changes{} }
func (noState) Saving(bool, error)                                 {}
func (noState) Shape() (nodestate.Shape, map[string]*arrow.Schema) { return nodestate.Shape{}, nil }
func (noState) Add(nodestate.Section)                              {}
func (noState) Finish(*branch.Cited) operator.StoppedState         { return noState{} }

// TakeState returns the state of a stopped task; nil when its kind has none, or it has never got it.
func (t *Task) TakeState() *State {
	if t.writeAhead == nil || t.Awaits() {
		return nil
	}
	return &State{t.stateful.TakeState(), t.writeAhead, t.meaning.Text, t.branchName}
}

// Size returns what the state holds, with the results that no consumer has taken.
func (s *State) Size() operator.Size {
	size := s.transform.Size()
	s.writeAhead.mu.Lock()
	defer s.writeAhead.mu.Unlock()
	rows, bytes := s.writeAhead.outbox.Unsent()
	return operator.Size{Windows: size.Windows, Rows: size.Rows + rows, Bytes: size.Bytes + bytes}
}

// PassTo lets a task that has not started continue from the state. It returns what had to be purged, because it
// would mean something else to that task.
func (s *State) PassTo(t *Task) (purged operator.Size) {
	if t.writeAhead == nil {
		return s.Purge() // the name is now that of another kind
	}
	t.keep(s.writeAhead)
	s.writeAhead.mu.Lock()
	defer s.writeAhead.mu.Unlock()
	s.writeAhead.outbox.SkipWait()
	if carry, continues := statename.Continues(s.name, t.meaning); continues && s.transform.PassTo(t.work.(*processor).Transform, carry) {
		return operator.Size{}
	}
	return s.Purge()
}

// SharesBranch reports whether a node is in the branch of the state's step.
func (s *State) SharesBranch(in *revision.ExecutionRevision, planned *revision.Node) bool {
	return s.branch == branchOf(in, planned)
}

// Follow purges the retained rows of a node that does not run if its plan means something else now, and returns them.
func (s *State) Follow(in *revision.ExecutionRevision, planned *revision.Node) (purged operator.Size) {
	s.branch = branchOf(in, planned)
	if _, continues := statename.Continues(s.name, meaningOf(planned)); continues || s.transform.Size().Rows == 0 {
		return operator.Size{}
	}
	return s.Purge()
}

// Purge empties the state of the transform and returns what it held. Finished results stay.
func (s *State) Purge() operator.Size {
	size := s.transform.Size()
	s.transform.Discard()
	s.transform = noState{}
	return size
}

// Discard ends the state and tells what it held. Results on their way are told if they fail, from any goroutine.
func (s *State) Discard(lost func(operator.Size)) {
	size := s.Purge()
	s.writeAhead.mu.Lock()
	size.Rows += s.writeAhead.outbox.Discard(func(rows int) { lost(operator.Size{Rows: rows}) })
	s.writeAhead.mu.Unlock()
	lost(size)
}

// Saved returns the part of the state that outlives the process. It is nil unless Saves is true.
func (t *Task) Saved() nodestate.Part {
	if t.writeAhead == nil {
		return nil
	}
	return savedPart{t.writeAhead, t.stateful.SavedPart()}
}

// SavesAfterStop reports whether sources may still wait for a write of the state when the task has stopped. Its
// checkpointer then goes on to the successor.
func (t *Task) SavesAfterStop() bool { return t.writeAhead != nil && t.needs == 0 }

// Restoring collects the saved state of one processor.
type Restoring struct {
	transform  operator.RestoredTransform
	writeAhead *writeAhead
	results    *outbox.Restoring
	cited      *branch.Cited
	name       string
	branch     string
	// part is the partition that is restored, and savedAmong the count under which the chain was written.
	part       partition.Part
	savedAmong int
	archived   bool
	// convert gives tables that were saved under another name their present columns; nil for the same name.
	convert func(table string, saved nodestate.Table) nodestate.Table
}

// Saves reports whether a node is a processor with saved state.
func Saves(in *revision.ExecutionRevision, planned *revision.Node) bool {
	return restorerOf(in, planned) != nil
}

func restorerOf(in *revision.ExecutionRevision, planned *revision.Node) operator.RestoredTransform {
	if plan, is := planned.Plan.(*revision.Processor); is {
		return revision.VisitProcessorOperation[operator.RestoredTransform](plan.Operation, restorers{in, planned})
	}
	return nil
}

// NewRestoring begins a restore. It returns nil for a node that saves nothing.
func NewRestoring(env *operator.Environment, planned *revision.Node) *Restoring {
	transform := restorerOf(env.Revision, planned)
	if transform == nil {
		return nil
	}
	return newRestoring(env, planned, transform, meaningOf(planned).Text, branch.NewCited(env.Registry(planned.Branch), env.Clock.Now()))
}

// NewSalvaging begins a restore of the finished results and positions alone, which outlive a change of meaning.
func NewSalvaging(env *operator.Environment, planned *revision.Node) *Restoring {
	return newRestoring(env, planned, noState{}, "", branch.NewCited(nil, 0))
}

func newRestoring(env *operator.Environment, planned *revision.Node, transform operator.RestoredTransform, name string, cited *branch.Cited) *Restoring {
	c := newWriteAhead()
	_, part := partition.Parse(planned.Identity.Name)
	return &Restoring{
		transform: transform, writeAhead: c, results: c.outbox.Restore(), cited: cited.Only(part), name: name,
		branch: branchOf(env.Revision, planned), part: part, savedAmong: 1,
	}
}

// restorers is the visitor of NewRestoring.
type restorers struct {
	revision *revision.ExecutionRevision
	planned  *revision.Node
}

// From tells that the state was saved under another name, from which it continues. It comes before Shape.
func (r *Restoring) From(carry statename.Carry) {
	type converting interface {
		From(statename.Carry) func(string, nodestate.Table) nodestate.Table
	}
	if transform, is := r.transform.(converting); is {
		r.convert = transform.From(carry)
	}
}

// Shape returns the columns in which the state is saved.
func (r *Restoring) Shape() nodestate.Shape {
	shape, tables := r.transform.Shape()
	shape.Convert = r.convert
	shape.Named = func(name string, found *arrow.Schema) *arrow.Schema {
		if name == partitionsTable {
			return savedPartitions
		}
		return cmp.Or(tables[name], dedup.PositionsShape(name), outbox.Shape(name, found), r.cited.Shape(name, found))
	}
	return shape
}

// Add applies one section. It never fails.
func (r *Restoring) Add(from nodestate.Section) error {
	if _, hasKeys := r.transform.(*restoredKeys); hasKeys {
		from.Rows = ownKeys(from.Rows, r.part)
	}
	r.transform.Add(from)
	r.cited.Add(from)
	for _, table := range from.Named {
		if dedup.PositionsShape(table.Name) != nil {
			r.writeAhead.seen.Restore(table)
		}
		if table.Name == partitionsTable && table.Rows() > 0 {
			r.savedAmong = int(table.Integers(0)[0])
		}
		r.results.Add(table)
	}
	return nil
}

// FromArchive tells that the state comes from a backup, after which its step has numbered other results.
func (r *Restoring) FromArchive() { r.archived = true }

// State returns what was restored. wentBack tells that it may lack a confirmed write.
func (r *Restoring) State(wentBack bool) *State {
	r.results.Finish(wentBack, r.archived || r.savedAmong != r.part.Count)
	if r.part.Count > 1 {
		divideResults(r.writeAhead.outbox, r.part, r.branch)
	}
	transform := r.transform.Finish(r.cited)
	if counting, is := transform.(interface{ LeaveCounts() }); is && r.part.Number >= r.savedAmong {
		counting.LeaveCounts() // the first heir goes on with them
	}
	return &State{transform, r.writeAhead, r.name, r.branch}
}

// meaningOf returns the name that the control plane gives to the state of a node. A plan without one is named by itself.
func meaningOf(planned *revision.Node) *revision.StateMeaning {
	if planned.State != nil {
		return planned.State
	}
	own := &revision.StateMeaning{}
	if plan, is := planned.Plan.(*revision.Processor); is {
		switch operation := plan.Operation.(type) {
		case *revision.WindowProcessor:
			own.Text = string(operation.StateFingerprint)
		case *revision.Deduplicator:
			digest, _ := operation.Keys.Digest()
			own.Text = string(digest[:])
		}
	}
	return own
}

// transformOf returns the transform of a task if it is a processor of kind T.
func transformOf[T operator.Transform](t *Task) (found T, is bool) {
	if p, isProcessor := t.work.(*processor); isProcessor {
		found, is = p.Transform.(T)
	}
	return found, is
}

// roleOf returns the operation of a task, or the transform of a processor, if that has a role.
func roleOf[T any](t *Task) (found T, is bool) {
	p, isProcessor := t.work.(*processor)
	if isProcessor {
		found, is = p.Transform.(T)
	} else {
		found, is = t.work.(T)
	}
	return found, is
}
