package node

import (
	"context"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/codec/format"
	"nervix/runtime/node/lookup"
	"nervix/runtime/node/operator"
)

func (needsOf) VisitLookup(*revision.Lookup) Needs                        { return 0 }
func (restorers) VisitLookup(*revision.Lookup) operator.RestoredTransform { return nil }

func (sideRelays) VisitLookup(plan *revision.Lookup) []uint32 {
	return sideRelays{}.VisitJoin(&revision.Join{MissingRelay: plan.MissingRelay})
}

func (b *processorBuilder) VisitLookup(plan *revision.Lookup) operator.Transform {
	schemas, external := b.inputSide(), &b.env.Revision.Codecs[plan.Codec]
	routed := schemas
	routed.Right, b.failsSides = b.env.Schema(external.Schema), true
	decoder, err := format.Decoder(external, routed.Right, b.env.Files())
	if b.Fault(err); plan.KeepsMissing {
		routed.Right = nullableSchema(routed.Right)
	}
	made := lookup.New(b.Host(), b, plan, decoder, b.Notices(), schemas, routed)
	b.task.timed = made // like any flush, it goes on while the task is Frozen
	return made
}

// Queued implements lookup.Host.
func (h *Host) Queued() int { return h.task().Queued() }

// Draining implements lookup.Host.
func (h *Host) Draining() bool { return h.task().in(Draining | Unblocking | Retaining) }

// BeforeWait implements lookup.Host.
func (h *Host) BeforeWait(ctx context.Context) {
	h.task().flushRoutes(ctx)
	h.Measure()
}

// Abandon implements lookup.Host.
func (h *Host) Abandon(ctx context.Context, b *batch.Batch) {
	before := h.lost
	if h.GiveUp(b, ack.ErrStopped); ctx.Err() == nil {
		h.tellLoss(h.lost-before, "were lost, because a drain could not wait for their answers", ack.ErrStopped)
		h.lost = before
	}
}
