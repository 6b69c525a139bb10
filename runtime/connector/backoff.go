package connector

import (
	"time"

	"nervix/generated/revision"
	"nervix/runtime/clock"
)

// DefaultRetry are the delays between reconnects where no policy is declared.
var DefaultRetry = revision.Retry{Backoff: int64(250 * time.Millisecond), Max: int64(30 * time.Second)}

// Backoff gives the growing delays between consecutive failures. It belongs to one goroutine.
type Backoff struct {
	retry revision.Retry
	next  time.Duration
}

// NewBackoff returns a Backoff that starts at the first delay of a policy. A policy without delays means DefaultRetry.
func NewBackoff(retry revision.Retry) Backoff {
	if retry.Backoff <= 0 {
		retry = DefaultRetry
	}
	return Backoff{retry: retry, next: time.Duration(retry.Backoff)}
}

// Next returns how long to wait after a failure. Each delay is twice the previous delay, up to the maximum.
func (b *Backoff) Next() time.Duration {
	delay := min(b.next, time.Duration(max(b.retry.Max, b.retry.Backoff)))
	b.next = time.Duration(clock.Add(int64(delay), int64(delay)))
	return delay
}

// Reset goes back to the first delay. A connector calls it after a success.
func (b *Backoff) Reset() { b.next = time.Duration(b.retry.Backoff) }
