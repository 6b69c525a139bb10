package node

import (
	"bytes"
	"fmt"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/program"
)

func (b *processorBuilder) VisitWindowProcessor(plan *revision.WindowProcessor) transform {
	w := newWindowProcessor(b.task, plan, b.values(&plan.Arguments, b.inputSide(), program.OperationWindow))
	w.paced = b.env.Revision.Clock != nil
	w.keySchema = b.derivedRoutes(program.Schemas{Branch: b.key, Aggregate: aggregateSchema(plan), State: b.state})
	return w
}

// aggregateSchema is the shape of the AGGREGATE source.
func aggregateSchema(plan *revision.WindowProcessor) *revision.Schema {
	schema := &revision.Schema{}
	for i := range plan.Accumulators {
		accumulator := &plan.Accumulators[i]
		schema.Fields = append(schema.Fields, revision.Field{Name: fmt.Sprintf("aggregate_%d", i), Type: accumulator.Type})
	}
	return schema
}

func (sideRelays) VisitWindowProcessor(*revision.WindowProcessor) []uint32 { return nil }

func (w *windowProcessor) sameAs(next transform) bool {
	other, same := next.(*windowProcessor)
	return same && bytes.Equal(w.plan.StateFingerprint, other.plan.StateFingerprint)
}

func (w *windowProcessor) adopt(next transform) { w.keySchema = next.(*windowProcessor).keySchema }

func (w *windowProcessor) forgetEnded() { dropEnded(w.windows, w.dropBranch) }

// takeState leaves out the rows that a source awaits: they were acknowledged negatively and are delivered again.
func (w *windowProcessor) takeState() State {
	windows := map[*branch.Key]*window{}
	for key, state := range w.windows {
		kept := state.copy()
		if (len(kept.times) > 0 || kept.departed != nil) && !key.Evicted() {
			windows[key] = kept.window(key)
		}
	}
	return keptWindows{w.plan, windows}
}

// keptWindows is the State of a window processor.
type keptWindows struct {
	plan    *revision.WindowProcessor
	windows map[*branch.Key]*window
}

func (k keptWindows) Bytes() (size int64) {
	for _, kept := range k.windows {
		size += kept.bytes
	}
	return size
}

func (k keptWindows) OpenWindows() (windows, rows int) {
	for _, kept := range k.windows {
		windows, rows = windows+min(kept.rows(), 1), rows+kept.rows()
	}
	return windows, rows
}

// PassTo leaves the times of the rows alone even if the domain clock was set back: they are event times.
func (k keptWindows) PassTo(t *Task) bool {
	w, same := transformOf[*windowProcessor](t)
	if !same || !bytes.Equal(k.plan.StateFingerprint, w.plan.StateFingerprint) {
		return false
	}
	for key, kept := range k.windows {
		if !key.Evicted() {
			w.bytes += kept.bytes
			w.windows[key] = kept
			w.arm(kept)
		}
	}
	return true
}
