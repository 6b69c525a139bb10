package execution

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/pause"
	"nervix/runtime/store/database/databasetest"
	"nervix/runtime/store/nodestate"
)

// A source is acknowledged for exactly the rows whose keys a crash keeps.
func TestFailingDiskAcknowledgesNothing(t *testing.T) {
	for name, fault := range databasetest.Faults {
		t.Run(name, func(t *testing.T) {
			failing := databasetest.NewDisk()
			store, err := nodestate.Open(failing, "nodes", nil)
			require.NoError(t, err)
			t.Cleanup(func() { require.NoError(t, store.Close()) })
			b := newBenchOn(t, store)
			b.run(unique(revision.AckModeSequential))
			send := func(amount int) error {
				attempt := b.feed(fmt.Sprintf(`{"tenant":"a","amount":%d}`, amount))
				settled(t, attempt)
				return attempt.Err(0)
			}
			require.NoError(t, send(1))
			failing.Fail(fault...)
			require.Error(t, send(2))
			failing.Heal()
			require.Error(t, send(3))
			require.Error(t, send(2), "the repetition of a row is no more durable than the row")

			b = (&disk{t, failing.Crash()}).start()
			b.run(unique(revision.AckModeSequential))
			for amount := 1; amount <= 3; amount++ {
				require.NoError(t, send(amount))
			}
			b.await("the two rows that were not acknowledged", func(records []string, _ int) bool { return len(records) == 2 })
		})
	}
}

// closingSink takes everything, and calls a function when it is closed.
type closingSink func()

func (closingSink) Publish(context.Context, []connector.Message, []error) {}

func (c closingSink) Close(context.Context) error {
	c()
	return nil
}

// A row succeeds downstream after its deduplicator has ended and before the successor runs.
func TestKeysAreSavedDuringAnExchange(t *testing.T) {
	d := newDisk(t)
	b := d.start()
	r := unique(revision.AckModeSequential)
	leaving := r.Clone().Nodes[1]
	leaving.Identity.Name, leaving.Plan.(*revision.Emitter).Inputs[0].Relay = "leaving", 0
	r.Nodes = append(r.Nodes, leaving)
	var attempt connector.Attempt
	sinks := []connector.Sink{b.sink, closingSink(func() {
		b.sink.fail(nil)
		settled(t, attempt)
		d = d.crash()
	})}
	b.host.config.Connectors["NATS"] = connector.System{OpenSink: func(context.Context, connector.SinkConfig) (next connector.Sink, _ error) {
		next, sinks = sinks[0], sinks[1:]
		return next, nil
	}}
	b.run(r)
	b.sink.fail(errBroken)
	attempt = b.feed(`{"tenant":"a","amount":1}`)
	b.await("a try", func(_ []string, calls int) bool { return calls > 0 })
	swap := exchange(r.Nodes[2], "in")
	swap.Removed = []revision.Identity{leaving.Identity}
	outcome, err := b.host.Prepare(t.Context(), pause.Alone, unique(revision.AckModeSequential), &revision.ExecutionDelta{PredecessorDigest: r.SourceDigest, Change: swap})
	require.NoError(t, err)
	require.NoError(t, outcome.Cause)
	require.NoError(t, attempt.Err(0))

	after := d.start()
	after.run(unique(revision.AckModeSequential))
	settled(t, after.feed(`{"tenant":"a","amount":1}`, `{"tenant":"b","amount":1}`))
	require.Equal(t, []string{`{"tenant":"b","amount":1}`}, after.await("delivery", count(1)))
}
