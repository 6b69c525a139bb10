package client

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"time"

	"github.com/google/uuid"

	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// outage is how long Watch tries to reach a server again.
const outage = 30 * time.Second

// Watch iterates like Subscription.All, and creates the subscription again after a lost connection, a
// restart of the server or a change of the leader. Rows that pass meanwhile are missed; resumed is told so, unless it is nil. When no server takes
// the subscription within 30 s, the last pair holds the error that interrupted it.
func (c *Client) Watch(ctx context.Context, s *Subscription, resumed func(wire.Notice)) iter.Seq2[*Rows, error] {
	if resumed == nil {
		resumed = func(wire.Notice) {}
	}
	return func(yield func(*Rows, error) bool) {
		for {
			rows, err := s.Next(ctx)
			if s.interrupted(err) && !c.config.OneRun {
				if next := c.reopen(ctx, s.origin); next != nil {
					s = next
					resumed(wire.Notice{
						Severity: wire.SeverityWarning, UnixNanos: time.Now().UnixNano(), Code: "subscription_resumed", Domain: s.Domain,
						Text: fmt.Sprintf("subscription '%s' goes on after a reconnect; it missed the rows that passed meanwhile", s.Name),
					})
					continue
				}
				if ctx.Err() != nil {
					err = ctx.Err()
				}
			}
			if !yield(rows, err) || err != nil {
				return
			}
		}
	}
}

// interrupted reports whether an error of Next is the end of the connection or of the server.
func (s *Subscription) interrupted(err error) bool {
	return errors.Is(err, failure.CodeConnectionLost) || errors.Is(err, failure.CodeSubscriptionEnded) && s.stopped
}

// reopen repeats the request of a subscription; it returns nil when that fails for good.
func (c *Client) reopen(ctx context.Context, origin *wire.Execute) *Subscription {
	since := time.Now()
	retry, _ := c.retry()
	tries := tries{client: c}
	for attempt := 0; retry.pause(ctx, attempt) == nil && c.life.Err() == nil && time.Since(since) < outage; attempt++ {
		if c.Transaction() != "" {
			// No subscription is created inside a transaction (CP-066).
			since = time.Now()
			continue
		}
		result, err := tries.repeat(ctx, origin)
		if err == nil && len(result.Subscriptions) == 1 {
			return result.Subscriptions[0]
		}
		if !passing(err) && !errors.Is(err, failure.CodeNotQueueable) && !errors.Is(err, failure.CodeDomainComingUp) {
			break
		}
	}
	return nil
}

// repeat runs a request anew. What the result says of the session is left for the next command to hear.
func (t *tries) repeat(ctx context.Context, origin *wire.Execute) (*Result, error) {
	reference, err := uuid.NewV7()
	if err != nil {
		return nil, err
	}
	over, err := t.connected(ctx)
	if err != nil {
		return nil, err
	}
	result, err := over.command(ctx, &wire.Execute{Reference: reference.String(), Text: origin.Text, Domain: origin.Domain})
	if err != nil {
		return nil, err
	}
	t.follow(over, result)
	return result, result.Err()
}
