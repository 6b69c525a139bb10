package node

import (
	"context"
	"math"
	"slices"

	"nervix/generated/message"
	"nervix/runtime/node/operator"
	"nervix/runtime/watermark"
)

// completeTable lets a total emit its changes in front of the barrier that will show a LATEST table to have caught up.
// The clock of a replay may stand still, so the next emission would come only behind the left rows.
func (b *barrier) completeTable(ctx context.Context, t *Task) {
	unread := func(r message.SourceReading) bool { return r.Lag == watermark.NoLag }
	if b.Side == nil || b.Aligned || b.Side.Behind || slices.ContainsFunc(b.Side.Readings, unread) {
		return
	}
	if b.hops[0].aggregates() {
		t.work.Flush(ctx)
	} else if t.work.Shortcuts().RightIsTable && slices.ContainsFunc(b.hops, hop.aggregates) {
		b.Side.Behind = t.stateful.Earliest() != math.MaxInt64 // the total lacks the rows that wait in this join
	}
}

func (h hop) aggregates() bool {
	_, is := roleOf[operator.Reemitting](h.task)
	return is
}
