package node

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/node/nodetest"
)

// abandon gives an input rows whose source has given them up on their way.
func (d *driven) abandon(input int, orders ...order) {
	b, root := d.batch(orders...)
	root.Abandon(context.Canceled)
	d.task.take(d.t.Context(), input, b)
}

func TestAbandonedRowsLeaveAReorderer(t *testing.T) {
	d := drive(t, reordering(100, revision.Flush{Interval: 100, MaxBytes: 1 << 40}))
	d.abandon(0, order{"a", 2})
	d.feed(0, order{"a", 2}, order{"a", 1})
	d.at(200)
	require.Equal(t, []string{"a 1, a 2"}, d.published(1))
	d.abandon(0, order{"a", 3})
	d.at(400)
	require.Empty(t, d.published(1))
}

func TestAbandonedRowsLeaveACorrelator(t *testing.T) {
	d := correlating(t, revision.MatchOrderEarliest)
	d.abandon(0, order{"a", 1}, order{"b", 1})
	partner := d.feed(1, order{"a", 1})
	d.abandon(0, order{"a", 1})
	require.Empty(t, d.published(1), "the partner waits for the repetition")
	d.feed(0, order{"a", 1}, order{"b", 1})
	require.Equal(t, []string{"a 1"}, d.published(1))
	require.Equal(t, "<nil>", nodetest.Outcomes(partner))
	d.at(200)
	require.Equal(t, []string{"b 1"}, d.published(4))
	require.Zero(t, stateBytes(d.task))
}

// Rows of a source without acknowledgement share one counter and never come again: the failure of one drops no other.
func TestRowsThatDoNotComeAgainStay(t *testing.T) {
	d := drive(t, reordering(100, revision.Flush{Interval: 100, MaxBytes: 1 << 40}))
	b, _ := d.batch(order{"a", 1})
	b.Acks = ack.Uniform(ack.NewRoot(1, d.env.Tracker), 2)
	b.Acks.Remove(1).Resolve(context.Canceled)
	d.task.take(t.Context(), 0, b)
	d.abandon(0, order{"a", 2})
	d.at(200)
	require.Equal(t, []string{"a 1"}, d.published(1))
}

// A source repeats nothing before its whole attempt is over, so the window must close with the failed row.
func TestFailedRowStaysWhileItsAttemptIsOpen(t *testing.T) {
	bound := revision.WindowBound{Messages: 2}
	d := drive(t, &revision.Processor{Inputs: []revision.Input{{Relay: 0}}, Operation: &revision.WindowProcessor{Width: bound, Step: bound}})
	d.abandon(0, order{"a", 1})
	b, _ := d.batch(order{"a", 1}, order{"a", 2})
	b.Acks.Row(0).Fork(1)
	b.Acks.Row(0).Resolve(context.Canceled)
	d.task.take(t.Context(), 0, b)
	require.Zero(t, stateBytes(d.task))
}
