package connector

import (
	"context"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
)

// GroupRecords and GroupTime bound a group of records that nobody acknowledges.
const (
	GroupRecords = 1024
	GroupTime    = 5 * time.Millisecond
)

// GroupBounds returns how many records a source admits at once, and how long it waits for them after the first.
func GroupBounds(delivery revision.Delivery) (records int, wait time.Duration) {
	if delivery.Mode == revision.AckModeNoAck {
		return GroupRecords, GroupTime
	}
	return windowSize(delivery), time.Duration(delivery.BatchTimeout)
}

// Settle returns when every record of an attempt has an outcome. Records that are open after the timeout or at the end of
// the context have failed. The others keep their outcomes, so a source that ends can still acknowledge what succeeded.
func Settle(ctx context.Context, attempt Attempt, timeout time.Duration) error {
	if attempt == nil {
		return &failure.Internal{Detail: "an acknowledged admission gave no attempt"}
	}
	if settled, err := attempt.Wait(ctx, timeout); err != nil {
		attempt.Abandon(err)
	} else if !settled {
		attempt.Abandon(&failure.AckTimeout{Elapsed: timeout})
	}
	return nil
}
