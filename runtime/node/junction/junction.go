package junction

import (
	"context"

	"nervix/generated/revision"
	"nervix/runtime/node/operator"
)

// junction passes every row to the routes.
type junction struct {
	operator.NoHooks
	host operator.Host
}

// Kind is the operator.Kind of a junction.
type Kind struct{ Plan *revision.Junction }

// Needs implements operator.Kind.
func (Kind) Needs() operator.Needs { return 0 }

// SideRelays implements operator.Kind.
func (Kind) SideRelays() []uint32 { return nil }

// Redates implements operator.Kind.
func (Kind) Redates() bool { return false }

// Restore implements operator.Kind.
func (Kind) Restore(operator.Planned) operator.RestoredTransform { return nil }

// Build implements operator.Kind.
func (k Kind) Build(host operator.Host, b operator.Builder) operator.Transform {
	if len(k.Plan.Unnest) > 0 {
		return newUnnester(host, b, k.Plan.Unnest)
	}
	if k.Plan.Selection != nil {
		return newSelector(host, b, k.Plan.Selection)
	}
	b.Routes(b.Input(), host.Clock())
	return &junction{host: host}
}

// Reingestor is the operator.Kind of a junction whose routes choose the branch.
type Reingestor struct{ Kind }

// Build lets the routes flush on wall time, like the routes of an ingestor.
func (Reingestor) Build(host operator.Host, b operator.Builder) operator.Transform {
	b.Routes(b.Input(), host.Env().Wall)
	return &junction{host: host}
}

func (j *junction) Process(ctx context.Context, r *operator.Rows) { j.host.FanOut(ctx, r) }

func (j *junction) Pace() operator.Pace { return operator.ByBatch }

func (j *junction) Shortcuts() operator.Shortcuts { return operator.Shortcuts{KeepsTurns: true} }

func (j *junction) SameAs(next operator.Transform) bool {
	_, same := next.(*junction)
	return same
}

// Adopt has nothing to take: all values of a junction are in its routes.
func (j *junction) Adopt(operator.Transform) {}
