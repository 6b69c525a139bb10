package wasmprocessor

import (
	"cmp"

	"nervix/runtime/branch"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/wasm"
	"nervix/runtime/store/statename"
)

func (g *processor) Holds() (int, int64)                { return g.set.Size() }
func (g *processor) StoresResults() bool                { return g.set.Acknowledged }
func (g *processor) Earliest() int64                    { return g.set.Earliest() }
func (g *processor) ForgetEnded()                       { g.Drop(g.set.Evicted()) }
func (g *processor) SavedPart() operator.SavedTransform { return g.set }
func (g *processor) TakeState() operator.StoppedState   { return stoppedGuests{g.set} }

// stoppedGuests is the state of a WASM processor that does not run: saves, and no rows.
type stoppedGuests struct{ set *wasm.Set }

func (stoppedGuests) Discard() {}

func (k stoppedGuests) Size() (size operator.Size) {
	size.Rows, size.Bytes = k.set.Size()
	return size
}

func (k stoppedGuests) PassTo(next operator.Transform, _ statename.Carry) bool {
	g, same := next.(*processor)
	if same {
		g.set, k.set.Reusable = k.set, g.program.Reusable
	}
	return same
}

type restoredGuests struct{ *wasm.Restoring }

func (r restoredGuests) Finish(cited *branch.Cited) operator.StoppedState {
	return stoppedGuests{r.Restoring.Finish(cited)}
}

// Inspection is what a running WASM processor shows of itself.
type Inspection struct {
	wasm.Description
	// Identifier is that of the guest's messages; empty before its first start.
	Identifier string
	Reusable   bool
	// MostFuel is what the largest operation has used. Stale counts the rows of earlier instances that were dropped.
	Instances, MostFuel, Stale int64
}

// shownBranches bounds those of an inspection.
const shownBranches = 100

// Inspect returns nil for other steps, and for one that has not got its state. It is safe for concurrent use.
func Inspect(step operator.Transform) *Inspection {
	g, is := step.(*processor)
	if !is || g.measures.set.Load() == nil {
		return nil
	}
	m := &g.measures
	return &Inspection{
		Description: m.set.Load().Describe(shownBranches), Identifier: string(g.program.Identifier()), Reusable: g.program.Reusable,
		Instances: m.instances.Load(), MostFuel: m.mostFuel.Load(), Stale: m.stale.Load(),
	}
}

// With adds what another partition shows. Either may be nil.
func (g *Inspection) With(other *Inspection) *Inspection {
	if g == nil || other == nil {
		return cmp.Or(g, other)
	}
	g.Add(other.Description, shownBranches)
	g.Identifier, g.MostFuel = cmp.Or(g.Identifier, other.Identifier), max(g.MostFuel, other.MostFuel)
	g.Instances, g.Stale = g.Instances+other.Instances, g.Stale+other.Stale
	return g
}
