package emit

import (
	"context"
	"time"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

// A node that was frozen or cut off may hold rows that a new owner has emitted since, with later ones behind them.
// A table would go back to them and stay so. An emitter therefore sends a forwarded row only while its sender awaits it.

// doubtPause lies between two looks at a row in doubt.
const doubtPause = 20 * time.Millisecond

// awaitSenders waits until no row of a batch is in doubt; false when the context ends. Package forward bounds the
// wait: it disowns the rows of a node that is lost or stays silent.
func awaitSenders(ctx context.Context, b *batch.Batch) bool {
	since := time.Now()
	for row := range b.Rows {
		for b.Acks.Row(row).Standing(since) == ack.InDoubt {
			if !clock.Sleep(ctx, doubtPause) {
				return false
			}
		}
	}
	return true
}

// withoutDisowned fails the open rows that are disowned, and returns the others with their messages.
func withoutDisowned(b *batch.Batch, open []int32, messages []connector.Message) ([]int32, []connector.Message) {
	now, kept := time.Now(), 0
	for i, row := range open {
		if b.Acks.Row(int(row)).Standing(now) == ack.Disowned {
			b.Acks.Remove(int(row)).Resolve(ack.ErrStopped)
			continue
		}
		open[kept], messages[kept] = row, messages[i]
		kept++
	}
	return open[:kept], messages[:kept]
}
