package execution

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/store/database/databasetest"
	"nervix/runtime/store/nodestate"
)

// refusingSink takes a millisecond to refuse each call.
type refusingSink struct{ calls atomic.Int64 }

func (s *refusingSink) Publish(_ context.Context, _ []connector.Message, outcomes []error) {
	s.calls.Add(1)
	time.Sleep(time.Millisecond)
	connector.Fill(outcomes, errRecord)
}

func (*refusingSink) Close(context.Context) error { return nil }

// More results fail than the relay holds, so the first has failed again before the last is published.
func TestManyFailingResultsBackOff(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		sink := &refusingSink{}
		b.host.config.Connectors["NATS"] = connector.System{OpenSink: func(context.Context, connector.SinkConfig) (connector.Sink, error) { return sink, nil }}
		r := dated(sumsOf(1))
		r.Relays[1].Capacity, r.Nodes[1].Plan.(*revision.Emitter).Flush.MaxBytes = 1, 1
		b.run(r)
		for amount := range 10 {
			b.feed(event(amount, 0))
			time.Sleep(5 * time.Millisecond)
		}
		time.Sleep(3 * time.Second)
		assert.Less(t, sink.calls.Load(), int64(200))
		attempt := b.feed(event(10, 0))
		time.Sleep(time.Second)
		assert.Equal(t, "acknowledged", rootOutcome(attempt.(*ack.Root)), "the node still takes rows")
	})
}

// reportedRows returns the rows that the log names as dropped or lost.
func (b *bench) reportedRows() (rows int) {
	b.events.mu.Lock()
	defer b.events.mu.Unlock()
	for _, event := range b.events.events {
		if strings.Contains(event.Message, "row(s)") {
			rows += event.Rows
		}
	}
	return rows
}

func TestResultThatFailsAfterItsNodeWasDroppedIsCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startProcess(t, dated(sumsOf(2)), nil)
		p.sink.fail(errBroken)
		p.deliver(amounts(0, 0, 1, 2)...)
		next := p.graph.Clone()
		next.Nodes = next.Nodes[:2]
		outcome := p.move(1, next, &revision.EntitySwap{Removed: []revision.Identity{p.graph.Nodes[2].Identity}, GateRelays: []string{"in"}})
		require.False(t, outcome.Rebuilt)
		p.host.Close(context.Background())
		require.Empty(t, p.published())
		require.Equal(t, 1, p.lost("stopped"))
	})
}

func namedSums(rows uint64, meaning string) *revision.ExecutionRevision {
	r := dated(sumsOf(rows))
	r.Nodes[2].State = &revision.StateMeaning{Text: meaning}
	return r
}

func TestChangeOfAStoppedWindowKeepsResultsAndCountsRows(t *testing.T) {
	for name, restarts := range map[string]bool{"in one process": false, "across a restart": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := startProcess(t, namedSums(2, "two"), nil)
				p.sink.fail(errBroken)
				p.deliver(amounts(0, 0, 1, 2, 4)...)
				p.move(1, passive(namedSums(2, "two")), &revision.Lifecycle{Mode: revision.BuildModePassive})
				p.move(2, passive(namedSums(3, "three")), &revision.Lifecycle{Mode: revision.BuildModePassive})
				p.sink.fail(nil)
				lost := 0
				if p.graph = namedSums(3, "three"); restarts {
					lost = p.lost("stopped")
					p.restart(0)
				} else {
					p.move(3, p.graph, &revision.Lifecycle{})
				}
				assert.Equal(t, []string{sumText("a", 3)}, p.published())
				assert.Equal(t, 1, lost+p.lost("stopped"), "the row of the open window")
			})
		})
	}
}

// The window stands at a full relay, so it does not see the eviction before the process ends.
func TestEvictionBeforeAShutdownIsCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := dated(sumsOf(2))
		r.Branches[0].MaxInstances, r.Relays[0].Capacity, r.Relays[1].Capacity = 2, 100, 1
		p := startProcess(t, r, nil)
		p.deliver(logRecord{tenant: "b", amount: 7, at: bubbleStart})
		p.sink.fail(errBroken)
		for range 8 {
			p.feed(event(1, 0), event(1, 0))
			p.published()
		}
		// Two rows close their window. One would be retained if the window took it in the moment before its end.
		evicting := strings.Replace(event(1, 0), `"a"`, `"c"`, 1)
		p.feed(evicting, evicting)
		p.published()
		first := p.bench
		p.restart(0)
		p.published()
		require.Zero(t, p.inspect().Retained)
		require.Equal(t, 1, first.reportedRows()+p.reportedRows())
	})
}

// The result of an evicted branch is still stored, while the only living branch has an open window.
func TestRestoredResultBringsItsBranchBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := dated(sumsOf(2))
		r.Branches[0].MaxInstances = 1
		p := startProcess(t, r, nil)
		p.sink.fail(errBroken)
		p.deliver(amounts(0, 0, 1, 2)...)
		p.deliver(logRecord{partition: 1, tenant: "b", amount: 10})
		p.crash()
		require.Equal(t, []string{sumText("a", 3)}, p.published())
		require.Equal(t, 1, p.lost("evicted"), "the branch that made room")
	})
}

// A window that is not on disk is not published, and its rows stay with their source.
func TestFailingDiskPublishesNoWindow(t *testing.T) {
	for name, fault := range databasetest.Faults {
		t.Run(name, func(t *testing.T) {
			failing := databasetest.NewDisk()
			store, err := nodestate.Open(failing, "nodes", nil)
			require.NoError(t, err)
			t.Cleanup(func() { require.NoError(t, store.Close()) })
			b := newBenchOn(t, store)
			b.run(dated(sumsOf(2)))
			send := func(amount int) error {
				attempt := b.feed(event(amount, 0))
				settled(t, attempt)
				return attempt.Err(0)
			}
			require.NoError(t, send(1))
			failing.Fail(fault...)
			require.Error(t, send(2))
			require.Error(t, send(2))
			b.host.Close(t.Context())
			require.Empty(t, b.await("nothing", count(0)))

			b = (&disk{t, failing.Crash()}).start()
			b.run(dated(sumsOf(2)))
			require.NoError(t, send(2))
			require.Equal(t, []string{sumText("a", 3)}, b.await("the window", count(1)))
		})
	}
}
