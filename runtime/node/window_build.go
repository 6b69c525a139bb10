package node

import (
	"bytes"
	"fmt"
	"math"

	"github.com/zeebo/xxh3"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/branch"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/window"
	"nervix/runtime/program"
	"nervix/runtime/store/statename"
)

func (b *processorBuilder) VisitWindowProcessor(plan *revision.WindowProcessor) operator.Transform {
	origin := uint64(0)
	if at := b.env.Revision.Origin; at != nil {
		origin = at.Version
	}
	w := &windowProcessor{
		task: b.task, plan: plan, arguments: b.Values(&plan.Arguments, b.inputSide(), program.OperationWindow),
		windows: window.NewSet(plan, origin), nextProbe: math.MinInt64, earliestProbe: math.MinInt64, nextTry: math.MinInt64,
		step: int64(xxh3.HashSeed(b.planned.PlanIdentity, b.env.Revision.StartVersion)),
	}
	if plan.Latest != nil {
		w.windows, b.task.positions = window.NewLatest(plan, b.input), []ack.Position{}
		w.latest = &latestBy{deletes: b.Filter(plan.Latest.Delete, program.OperationWindow), forgetting: math.MaxInt64, rested: math.MinInt64}
	}
	if plan.Emit != nil {
		budget := b.env.Budget
		b.Notices()
		b.task.results.Free = func() int64 { return min(budget.Free(), mostUntaken) }
	}
	b.task.needs = needsOf{}.VisitWindowProcessor(plan)
	if plan.Width.Duration > 0 {
		w.lateRows = b.env.Metrics.LateRowsTotal.With(metric.TargetLabels{
			Domain: b.env.Revision.Domain, TargetKind: b.task.identity.Kind.String(), Target: b.task.identity.Name,
		})
	}
	w.keySchema = b.DerivedRoutes(program.Schemas{Input: b.input, Branch: b.key, Aggregate: aggregateSchema(plan), State: b.State})
	for i, out := range b.task.outputs {
		out.ranking = b.ranking(&b.plan.Routes[i])
	}
	return w
}

// aggregateSchema is the shape of the AGGREGATE source.
func aggregateSchema(plan *revision.WindowProcessor) *revision.Schema {
	schema := &revision.Schema{}
	for i := range plan.Accumulators {
		accumulator := &plan.Accumulators[i]
		schema.Fields = append(schema.Fields, revision.Field{Name: fmt.Sprintf("aggregate_%d", i), Type: accumulator.Type, Nullable: true})
	}
	return schema
}

func (sideRelays) VisitWindowProcessor(*revision.WindowProcessor) []uint32 { return nil }

func (w *windowProcessor) SameAs(next operator.Transform) bool {
	other, same := next.(*windowProcessor)
	return same && bytes.Equal(w.plan.StateFingerprint, other.plan.StateFingerprint)
}

func (w *windowProcessor) Adopt(next operator.Transform) {
	other := next.(*windowProcessor)
	w.keySchema, w.step = other.keySchema, other.step
	w.task.locked(func() { w.windows.EmitFor(w.step, w.task.clock.Now()) })
}

// stoppedWindows is the state of a window processor that does not run.
type stoppedWindows struct{ windows *window.Set }

func (k stoppedWindows) Discard()     { k.windows.Discard() }
func (k stoppedWindows) LeaveCounts() { k.windows.Late = 0 }

func (k stoppedWindows) Size() operator.Size {
	rows, bytes := k.windows.Size()
	return operator.Size{Windows: k.windows.Open(), Rows: rows, Bytes: bytes}
}

func (k stoppedWindows) PassTo(next operator.Transform, carry statename.Carry) bool {
	w, same := next.(*windowProcessor)
	if !same || !w.windows.Fits(k.windows) {
		return false
	}
	w.windows.TakeOver(k.windows, carry, w.task.clock.Now())
	w.task.late.Store(w.windows.Late)
	return true
}

type (
	restoredWindows struct{ *window.Restoring }
	restoredRows    struct{ *window.RestoringRows }
)

func (r restorers) VisitWindowProcessor(plan *revision.WindowProcessor) operator.RestoredTransform {
	if plan.Latest != nil {
		return restoredRows{window.NewRestoringRows(plan, &r.revision.Schemas[r.planned.Plan.(*revision.Processor).Schema])}
	}
	return restoredWindows{window.NewRestoring(plan)}
}

func (r restoredWindows) Finish(cited *branch.Cited) operator.StoppedState {
	return stoppedWindows{r.Restoring.Finish(cited)}
}

func (r restoredRows) Finish(cited *branch.Cited) operator.StoppedState {
	return stoppedWindows{r.RestoringRows.Finish(cited)}
}
