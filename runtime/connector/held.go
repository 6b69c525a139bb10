package connector

import (
	"context"
	"errors"
	"sync/atomic"
)

// Held is the error of Admit during a hold, which is a pause of the ingestor or domain, or a lack of memory. No record of
// the group was admitted. The source treats the group as its ON QUIESCE says; by default it waits and tries again.
type Held struct {
	// Released is closed when the hold ends.
	Released <-chan struct{}
	// Lossless tells that the source waits whatever its quiesce mode says, because steps move to another node (CP-337).
	Lossless bool
	// Dropped counts the records that sources have dropped during this hold, and Rejected the requests that they have refused.
	Dropped, Rejected atomic.Uint64
}

func (h *Held) Error() string { return "admission is held" }

// Wait returns when the hold ended, or with the error of the context.
func (h *Held) Wait(ctx context.Context) error {
	select {
	case <-h.Released:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// Over reports whether the hold ended. A nil hold is over.
func (h *Held) Over() bool {
	if h == nil {
		return true
	}
	select {
	case <-h.Released:
		return true
	default:
		return false
	}
}

// AdmitSuspended admits a group and waits out every hold in between, as ON QUIESCE SUSPEND asks.
func AdmitSuspended(ctx context.Context, admission Admission, payloads Payloads) (Attempt, error) {
	for {
		attempt, err := admission.Admit(ctx, payloads)
		var held *Held
		if !errors.As(err, &held) {
			return attempt, err
		}
		if err := held.Wait(ctx); err != nil {
			return nil, err
		}
	}
}
