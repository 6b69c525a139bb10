package windowprocessor

import (
	"bytes"
	"fmt"
	"math"

	"github.com/zeebo/xxh3"

	"nervix/generated/revision"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/window"
	"nervix/runtime/program"
)

// transform has the roles of both transforms.
type transform interface {
	operator.Transform
	operator.Timed
	operator.Stateful
	operator.Reemitting
	operator.Concluding
	shared() *processor
}

var _ = []transform{(*windowed)(nil), (*latest)(nil)}

// Kind is the operator.Kind of a window processor.
type Kind struct{ Plan *revision.WindowProcessor }

// Needs implements operator.Kind.
func (k Kind) Needs() operator.Needs {
	needs := operator.NeedsPositions
	if k.Plan.UntilEnd {
		return needs
	}
	if window.Span(k.Plan) > 0 {
		needs |= operator.NeedsProgress
	}
	if k.Plan.Alignment != nil {
		needs |= operator.NeedsWatermark | operator.NeedsMarks
	}
	return needs
}

// SideRelays implements operator.Kind.
func (Kind) SideRelays() []uint32 { return nil }

// Redates implements operator.Kind.
func (k Kind) Redates() bool { return window.Endless(k.Plan) }

// Restore implements operator.Kind.
func (k Kind) Restore(from operator.Planned) operator.RestoredTransform {
	if k.Plan.Latest != nil {
		return restoredTable{window.NewRestoringTable(k.Plan, from.Input)}
	}
	return restoredWindows{window.NewRestoring(k.Plan)}
}

// Build implements operator.Kind.
func (k Kind) Build(host operator.Host, b operator.Builder) operator.Transform {
	plan, env, schemas := k.Plan, host.Env(), b.Input()
	w := processor{
		host: host, writeAhead: host.WriteAhead(), plan: plan, arguments: b.Values(&plan.Arguments, schemas, program.OperationWindow),
		nextTry: math.MinInt64, rested: math.MinInt64, step: int64(xxh3.HashSeed(b.Node().PlanIdentity, env.Revision.StartVersion)),
	}
	if plan.Emit != nil {
		budget := env.Budget
		w.notices = b.Notices()
		w.writeAhead.Limit().Free = func() int64 { return min(budget.Free(), mostUntaken) }
	}
	schemas.Aggregate = aggregateSchema(plan)
	w.keySchema = b.DerivedRoutes(schemas)
	for i, out := range host.Outputs() {
		w.routes = append(w.routes, route{out, newRanking(env, b, &b.Plan().Routes[i])})
	}
	if plan.Latest == nil {
		return newWindowed(w)
	}
	b.ReadsPositions()
	return newLatest(w, schemas.Input, b.Filter(plan.Latest.Delete, program.OperationWindow))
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

func (w *processor) shared() *processor { return w }

func (w *processor) SameAs(next operator.Transform) bool {
	other, same := next.(transform)
	return same && bytes.Equal(w.plan.StateFingerprint, other.shared().plan.StateFingerprint)
}

func (w *processor) Adopt(next operator.Transform) {
	other := next.(transform).shared()
	w.keySchema, w.step = other.keySchema, other.step
	for i := range w.routes {
		w.routes[i].ranking = other.routes[i].ranking
	}
	w.writeAhead.Lock()
	defer w.writeAhead.Unlock()
	w.groups.EmitFor(w.step, w.host.Clock().Now())
}
