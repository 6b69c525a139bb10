package wasmprocessor

import (
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/wasm"
	"nervix/runtime/program"
)

var _ interface {
	operator.Timed
	operator.Stateful
	operator.Selective
} = (*processor)(nil)

// Kind is the operator.Kind of a WASM processor.
type Kind struct{ Plan *revision.Guest }

// Needs implements operator.Kind.
func (Kind) Needs() operator.Needs { return operator.NeedsPositions }

// SideRelays implements operator.Kind.
func (Kind) SideRelays() []uint32 { return nil }

// Redates implements operator.Kind.
func (Kind) Redates() bool { return false }

// Restore implements operator.Kind.
func (Kind) Restore(operator.Planned) operator.RestoredTransform {
	return restoredGuests{wasm.NewRestoring()}
}

// Build implements operator.Kind.
func (k Kind) Build(host operator.Host, b operator.Builder) operator.Transform {
	env, step, routes, schemas := host.Env(), host.Identity(), b.Plan().Routes, b.Input()
	g := &processor{
		host: host, writeAhead: host.WriteAhead(), plan: k.Plan, set: wasm.NewSet(), resets: k.Plan.Resets, rules: wasm.Rules{Input: schemas.Input.Fields},
		emitted: make([][]*batch.Batch, len(routes)), patience: firstPatience,
	}
	g.asked.Store(lastReset(k.Plan.Resets))
	g.keySchema = b.DerivedRoutesOf(func(route *revision.Route) program.Schemas {
		schemas.Generated = operator.Nullable(env.Schema(env.Revision.Relays[route.Relay].Schema))
		return schemas
	})
	loaded, err := env.Guests.Load(env.Content, env.Revision, b.Plan())
	b.ResourceFault(err)
	if b.Failed() {
		return g
	}
	g.program, g.set.Reusable, g.outputs = loaded, loaded.Reusable, host.Outputs()
	if env.Replayed {
		g.program.Replay()
	}
	for i, out := range g.outputs {
		fields := env.Schema(env.Revision.Relays[routes[i].Relay].Schema).Fields
		g.rules.Routes = append(g.rules.Routes, wasm.Route{Relay: out.Relay().Name, Fields: fields, Schema: out.Relay().Schema, ReadsInput: out.ErrorsReadInput()})
	}
	m, families := &g.measures, env.Metrics
	labels := metric.TargetLabels{Domain: env.Revision.Domain, TargetKind: step.Kind.String(), Target: step.Name}
	m.callbacks, m.seconds = families.GuestCallbacksTotal.With(labels), families.GuestSecondsTotal.With(labels)
	m.fuel, m.starts = families.GuestFuelTotal.With(labels), families.GuestStartsTotal.With(labels)
	m.instancesShown, m.savesShown = families.GuestInstances.With(labels), families.GuestSavesBytes.With(labels)
	return g
}

// TakesRowsOver marks that only the callback of a guest tells which rows its state takes over.
func (*processor) TakesRowsOver() {}

func (g *processor) SameAs(next operator.Transform) bool {
	other, same := next.(*processor)
	if !same {
		return false
	}
	before, after := *g.plan, *other.plan
	before.Resets, after.Resets = nil, nil
	return before.Equal(&after)
}

func (g *processor) Adopt(next operator.Transform) {
	other := next.(*processor)
	g.keySchema, g.rules.Routes, g.resets = other.keySchema, other.rules.Routes, other.resets
}
