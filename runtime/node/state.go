package node

import (
	"cmp"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/outbox"
	"nervix/runtime/node/position"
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
	if carry, continues := statename.Continues(s.name, t.meaning); continues && s.transform.PassTo(t.Transform(), carry) {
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
	s.transform = operator.NoState{}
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

// Saved returns the part of the state that outlives the process. It is nil unless the transform is an operator.Stateful.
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

// NewRestoring begins the restore of a processor. Package kinds has what collects the state of its transform.
func NewRestoring(env *operator.Environment, planned *revision.Node, transform operator.RestoredTransform) *Restoring {
	return newRestoring(env, planned, transform, meaningOf(planned).Text, branch.NewCited(env.Registry(planned.Branch), env.Clock.Now()))
}

// NewSalvaging begins a restore of the finished results and positions alone, which outlive a change of meaning.
func NewSalvaging(env *operator.Environment, planned *revision.Node) *Restoring {
	return newRestoring(env, planned, operator.NoState{}, "", branch.NewCited(nil, 0))
}

func newRestoring(env *operator.Environment, planned *revision.Node, transform operator.RestoredTransform, name string, cited *branch.Cited) *Restoring {
	c := newWriteAhead()
	_, part := partition.Parse(planned.Identity.Name)
	return &Restoring{
		transform: transform, writeAhead: c, results: c.outbox.Restore(), cited: cited.Only(part), name: name,
		branch: branchOf(env.Revision, planned), part: part, savedAmong: 1,
	}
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
		return cmp.Or(tables[name], position.Shape(name), outbox.Shape(name, found), r.cited.Shape(name, found))
	}
	return shape
}

// Add applies one section. It never fails.
func (r *Restoring) Add(from nodestate.Section) error {
	r.transform.Add(from)
	r.cited.Add(from)
	for _, table := range from.Named {
		if position.Shape(table.Name) != nil {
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
		outbox.DivideResults(r.writeAhead.outbox, r.part, r.branch)
	}
	transform := r.transform.Finish(r.cited)
	if counting, is := transform.(interface{ LeaveCounts() }); is && r.part.Number >= r.savedAmong {
		counting.LeaveCounts() // the first heir goes on with them
	}
	return &State{transform, r.writeAhead, r.name, r.branch}
}

// meaningOf returns the name that the control plane gives to the state of a step. The name is empty for a step without state.
func meaningOf(planned *revision.Node) *revision.StateMeaning {
	return cmp.Or(planned.State, &revision.StateMeaning{})
}
