package node

import (
	"bytes"
	"fmt"
	"math"

	"github.com/zeebo/xxh3"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/node/window"
	"nervix/runtime/program"
	"nervix/runtime/store/statename"
)

func (b *processorBuilder) VisitWindowProcessor(plan *revision.WindowProcessor) transform {
	origin := uint64(0)
	if at := b.env.Revision.Origin; at != nil {
		origin = at.Version
	}
	w := &windowProcessor{
		task: b.task, plan: plan, arguments: b.values(&plan.Arguments, b.inputSide(), program.OperationWindow),
		windows: window.NewSet(plan, origin), nextProbe: math.MinInt64, earliestProbe: math.MinInt64, nextTry: math.MinInt64,
		step: int64(xxh3.HashSeed(b.planned.PlanIdentity, b.env.Revision.StartVersion)),
	}
	if plan.Emit != nil {
		budget := b.env.Budget
		b.task.notices, b.task.results.Free = newNotices(b.env, b.task.identity), func() int64 { return min(budget.Free(), mostUntaken) }
	}
	b.task.needs = needsOf{}.VisitWindowProcessor(plan)
	if plan.Width.Duration > 0 {
		w.lateRows = b.env.Metrics.LateRowsTotal.With(metric.TargetLabels{
			Domain: b.env.Revision.Domain, TargetKind: b.task.identity.Kind.String(), Target: b.task.identity.Name,
		})
	}
	w.keySchema = b.derivedRoutes(program.Schemas{Input: b.input, Branch: b.key, Aggregate: aggregateSchema(plan), State: b.state})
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

func (w *windowProcessor) sameAs(next transform) bool {
	other, same := next.(*windowProcessor)
	return same && bytes.Equal(w.plan.StateFingerprint, other.plan.StateFingerprint)
}

func (w *windowProcessor) adopt(next transform) {
	other := next.(*windowProcessor)
	w.keySchema, w.step = other.keySchema, other.step
	w.task.locked(func() { w.windows.EmitFor(w.step, w.task.clock.Now()) })
}

// stoppedWindows is the state of a window processor that does not run.
type stoppedWindows struct{ windows *window.Set }

func (k stoppedWindows) discard() { k.windows.Discard() }

func (k stoppedWindows) size() Size {
	rows, bytes := k.windows.Size()
	return Size{k.windows.Open(), rows, bytes}
}

func (k stoppedWindows) passTo(t *Task, carry statename.Carry) bool {
	w, same := transformOf[*windowProcessor](t)
	if !same {
		return false
	}
	w.windows.TakeOver(k.windows, carry, t.clock.Now())
	t.late.Store(w.windows.Late)
	return true
}

type restoredWindows struct{ *window.Restoring }

func (r restorers) VisitWindowProcessor(plan *revision.WindowProcessor) restoredTransform {
	return restoredWindows{window.NewRestoring(plan)}
}

func (r restoredWindows) finish(cited *branch.Cited) stoppedState {
	return stoppedWindows{r.Finish(cited)}
}
