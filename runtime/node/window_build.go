package node

import (
	"bytes"
	"cmp"
	"fmt"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/program"
	"nervix/runtime/watermark"
)

func (b *processorBuilder) VisitWindowProcessor(plan *revision.WindowProcessor) transform {
	w := newWindowProcessor(b.task, plan, b.values(&plan.Arguments, b.inputSide(), program.OperationWindow))
	w.meaning = windowMeaning(b.planned, plan)
	if origin := b.env.Revision.Origin; origin != nil {
		w.origin = origin.Version
	}
	b.task.needs = needsOf{}.VisitWindowProcessor(plan)
	if plan.Width.Duration > 0 {
		w.lateRows = b.env.Metrics.LateRowsTotal.With(metric.TargetLabels{
			Domain: b.env.Revision.Domain, TargetKind: b.planned.Identity.Kind.String(), Target: b.planned.Identity.Name,
		})
	}
	w.keySchema = b.derivedRoutes(program.Schemas{Input: b.input, Branch: b.key, Aggregate: aggregateSchema(plan), State: b.state})
	return w
}

// windowMeaning names the retained rows as their saved form does, so that a change keeps what a restart would keep.
func windowMeaning(planned *revision.Node, plan *revision.WindowProcessor) string {
	return cmp.Or(meaningOf(planned), string(plan.StateFingerprint))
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

func (w *windowProcessor) forgetEnded() { w.drop(endedOf(w.windows)) }

func (w *windowProcessor) takeState() keptTransform { return &keptWindows{w.plan, w.windowStates} }

// keptWindows is the state of a window processor that does not run.
type keptWindows struct {
	plan *revision.WindowProcessor
	windowStates
}

func (k *keptWindows) size() Size {
	size := Size{Rows: k.rows, Bytes: k.bytes}
	for _, kept := range k.windows {
		size.Windows += kept.size().Windows
	}
	return size
}

func (k *keptWindows) discard() {
	for _, kept := range k.windows {
		k.unpin(kept)
	}
}

// passTo leaves the times of the rows alone even if the domain clock was set back: they are event times.
func (k *keptWindows) passTo(t *Task) bool {
	w, same := transformOf[*windowProcessor](t)
	if !same || k.meaning != w.meaning {
		return false
	}
	// START AT reads the past again on purpose, and a watermark is never later than domain time.
	if k.origin != w.origin || k.plan.Alignment != nil && k.closed > t.clock.Now() {
		k.origin, k.closed, k.latest = w.origin, watermark.None, watermark.None
		clear(k.sources)
		k.seal()
	}
	k.running = runningTime{total: k.running.total}
	w.windowStates = k.windowStates
	for _, kept := range w.windows {
		w.arm(kept)
	}
	t.late.Store(w.late)
	return true
}

// seal keeps the retained rows out of the ALIGNED windows that have closed, which may now open again.
func (k *keptWindows) seal() {
	for _, kept := range k.windows {
		for _, p := range kept.panes {
			p.first = max(p.first, kept.start)
		}
	}
}
