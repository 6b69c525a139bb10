package emit

import (
	"context"
	"errors"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

// A node that was frozen or cut off may hold rows that a new owner has emitted since, with later ones behind them.
// A table would go back to them and stay so. An emitter therefore sends a forwarded row only while its sender awaits it,
// and any row only while its node permits that.

// permit is asked before each write. It waits while the node does not know whether it still owns the emitter.
func (e *emitter) permit(ctx context.Context) error { return e.askNode(ctx, false) }

// deposed reports whether a failed write must not be repeated, because another node has taken the emitter over.
// The rows would otherwise hold up the drain that ends this emitter.
func (e *emitter) deposed(ctx context.Context, cause error) bool {
	return errors.Is(e.askNode(ctx, errors.Is(cause, failure.CodeEmitterFenced)), ack.ErrStopped)
}

func (e *emitter) askNode(ctx context.Context, fenced bool) error {
	env := e.host.Env()
	if env.Permit == nil {
		return nil
	}
	return env.Permit(ctx, env.Revision.Domain, e.host.Identity(), fenced)
}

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
