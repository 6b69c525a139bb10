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

// GroupBounds returns the most records that a source admits at once, and how long it waits for more after the first record of a group.
func GroupBounds(delivery revision.Delivery) (records int, wait time.Duration) {
	if delivery.Mode == revision.AckModeNoAck {
		return GroupRecords, GroupTime
	}
	return windowSize(delivery), time.Duration(delivery.BatchTimeout)
}

// Settle waits until every record of an attempt has an outcome. A source calls it after Admit, and then reads Attempt.Err.
// Records that are still open at the timeout or the end of the context fail. The other records keep their outcomes, so a
// source that ends can still acknowledge what has succeeded.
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
