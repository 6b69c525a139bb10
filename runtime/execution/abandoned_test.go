package execution

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

// redeliver feeds a record and exchanges the ingestor. Its source gives the record up and the next one brings it
// again, as Kafka members do.
func (b *bench) redeliver(r *revision.ExecutionRevision, line string) {
	attempt := b.feed(line)
	rest()
	b.pause("in", "out")
	b.inPlace(r.Clone(), exchange(r.Nodes[0], "in", "out"))
	attempt.Abandon(context.Canceled)
	b.feed(line)
	rest()
}

func TestRedeliveredRowLeavesAWaitOnce(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		r := b.waiting(revision.AckModeSequential)
		r.Relays[0].Capacity = 10
		b.run(r)
		b.redeliver(r, `{"tenant":"a","amount":1}`)
		b.keep()
		rest()
		require.Len(t, b.await("delivery", count(1)), 1)
	})
}

func TestAbandonedRowMakesRoomForItsRepetition(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		r := b.waiting(revision.AckModeSequential)
		b.run(r)
		b.redeliver(r, `{"tenant":"a","amount":1}`)
		time.Sleep(aliveCadence)
		rest()
		require.True(t, b.host.Domain("shop").Snapshot().byID[r.Nodes[0].Identity].task.Idle())
	})
}
