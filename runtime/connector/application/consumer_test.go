package application

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/protocol"
	wire "nervix/generated/session"
	"nervix/runtime/connector"
	"nervix/runtime/handle"
)

// emitter notes how its batches are settled.
type emitter struct {
	journal[string]
	connector.BatchSink
	t       *testing.T
	table   *Table
	notices *connector.Notices
}

func withEmitter(t *testing.T, window uint64, test func(*testing.T, *emitter)) {
	synctest.Test(t, func(t *testing.T) {
		e := &emitter{t: t, table: NewTable(), notices: connector.NewNotices(nil)}
		sink, err := e.table.OpenSink(t.Context(), connector.SinkConfig{Domain: "d", Emitter: "out", Notices: e.notices})
		require.NoError(t, err)
		e.table.Follow(graph("a", window), here)
		e.BatchSink = sink.(connector.BatchSink)
		e.Start()
		test(t, e)
		require.NoError(t, e.Close(t.Context()))
		require.Zero(t, e.table.waiting.Load())
	})
}

// offer publishes batches whose first letter is their branch. Each counts as a quarter of what may wait.
func (e *emitter) offer(names ...string) {
	for _, name := range names {
		described := &connector.Batch{Branch: []byte(name[:1]), Held: protocol.WaitingBytes / 4, Settled: func(err error) { e.add(fmt.Sprint(name, " ", err)) }}
		e.Publish(e.t.Context(), []connector.Message{{Payload: []byte(name), Batch: described}}, make([]error, 1))
	}
}

// gets requires the batches that have come since the last call.
func (p *peer) gets(t *testing.T, names ...string) []*wire.Output {
	t.Helper()
	var got []string
	outputs := p.outputs.news()
	for _, output := range outputs {
		got = append(got, string(output.Arrow))
	}
	require.Equal(t, names, got)
	return outputs
}

func (p *peer) says(verdict wire.Verdict, output *wire.Output) (confirmed bool) {
	p.handle.(handle.Consumer).Settle(output.Attempt, verdict, "unfit", func(s wire.Settlement) { confirmed = s == wire.SettlementConfirmed })
	return confirmed
}

func TestTheWindowCountsForEachBranchAndNotForEachConsumer(t *testing.T) {
	withEmitter(t, 1, func(t *testing.T, e *emitter) {
		e.offer("a1", "a2", "b1")
		require.False(t, e.Attended() || e.Full())
		require.Equal(t, "no consumer", e.notices.List()[0].Text)
		e.offer("b2")
		require.True(t, e.Full())
		first, second := attach(t, e.table, out, 8), attach(t, e.table, out, 8)
		require.Equal(t, "2", e.notices.List()[0].Text)
		sent := first.gets(t, "a1", "b1")
		second.gets(t)

		require.True(t, first.says(wire.VerdictRetry, sent[0]))
		require.True(t, first.says(wire.VerdictAck, sent[1]))
		first.gets(t, "b2") // a1 keeps its place while it backs off
		<-time.After(backoff)
		again := second.gets(t, "a1")[0]
		require.Equal(t, []uint64{sent[0].Batch, 2}, []uint64{again.Batch, uint64(again.Tries)})
		require.True(t, second.says(wire.VerdictReject, again))
		first.gets(t, "a2")
		require.Equal(t, []string{"b1 <nil>", "a1 sink of emitter 'out' rejected the record: unfit"}, e.news())
		require.False(t, e.Full())
	})
}

func TestCreditBoundsBatchesAndBytes(t *testing.T) {
	withEmitter(t, 8, func(t *testing.T, e *emitter) {
		c, large := attach(t, e.table, out, 2), strings.Repeat("a", 99)
		e.offer("a1", "a2", "a3", large)
		sent := c.gets(t, "a1", "a2")
		c.says(wire.VerdictAck, sent[0])
		third := c.gets(t, "a3")[0]
		c.says(wire.VerdictAck, sent[1])
		c.gets(t)
		c.says(wire.VerdictAck, third)
		c.gets(t, large)
	})
}

func TestARevokedAttemptSettlesNothing(t *testing.T) {
	withEmitter(t, 1, func(t *testing.T, e *emitter) {
		c, other := attach(t, e.table, out, 1), attach(t, e.table, out, 1)
		e.offer("a1")
		slow := c.gets(t, "a1")[0]
		require.False(t, other.says(wire.VerdictAck, slow), "an attempt belongs to one consumer")
		other.handle.End(wire.HandleEndClosed, nil)
		<-time.After(timeout - 1)
		require.True(t, c.says(wire.VerdictWorking, slow))
		<-time.After(timeout + backoff - 1)
		c.gets(t)
		require.False(t, c.says(wire.VerdictAck, slow))
		<-time.After(1)
		again := c.gets(t, "a1")[0]
		require.False(t, c.says(wire.VerdictAck, slow))
		require.Empty(t, e.news())

		require.True(t, c.says(wire.VerdictAck, again))
		require.True(t, c.says(wire.VerdictAck, again))
		require.False(t, c.says(wire.VerdictReject, again))
		require.Equal(t, []string{"a1 <nil>"}, e.news())
		for range protocol.KeptVerdicts {
			require.True(t, c.says(wire.VerdictAck, again))
			e.offer("b")
			c.says(wire.VerdictAck, c.gets(t, "b")[0])
		}
		require.False(t, c.says(wire.VerdictAck, again))
	})
}

func TestAKilledConsumerLosesNothing(t *testing.T) {
	withEmitter(t, 8, func(t *testing.T, e *emitter) {
		killed := attach(t, e.table, out, 8)
		e.offer("a1", "a2", "a3")
		sent := killed.gets(t, "a1", "a2", "a3")
		killed.handle.Cut(wire.HandleEndOwnerLost, nil)
		require.False(t, killed.says(wire.VerdictAck, sent[0]))
		<-time.After(backoff)
		require.Empty(t, e.news())
		next := attach(t, e.table, out, 3)
		sent = next.gets(t, "a1", "a2", "a3")

		e.Withdraw()
		require.False(t, next.says(wire.VerdictAck, sent[0]))
		e.offer("b1")
		next.gets(t, "b1")
		require.Empty(t, e.news())
	})
}
