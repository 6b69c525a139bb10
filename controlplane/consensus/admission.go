package consensus

import (
	"context"
	"errors"

	"nervix/generated/failure"
	"nervix/runtime/clock"
)

// Admit returns once this process has applied an index that it has asked the leader for, and that a quorum has confirmed
// (IC-389 to IC-392). Until then its state may name owners that were replaced long ago. Admit asks again for as long as
// there is no leader, and never again after a success. It fails with ConsensusStopped or the error of the context.
func (n *Node) Admit(ctx context.Context) error {
	for !n.admitted.Load() {
		switch _, err := n.ReadIndex(ctx); {
		case err == nil:
			n.admitted.Store(true)
		case errors.Is(err, failure.CodeConsensusStopped):
			return err
		case !clock.Sleep(ctx, n.cfg.Timing.Tick):
			return ctx.Err()
		}
	}
	return nil
}
