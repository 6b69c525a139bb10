package pushed

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

// steady is how long a connection must last before the delays start anew.
const steady = 5 * time.Second

// reconnect keeps the delays short: these systems keep little or nothing for a subscriber that is away.
var reconnect = revision.Retry{Backoff: connector.DefaultRetry.Backoff, Max: int64(time.Second)}

// fault is why something does not deliver, with the delay until its next try. The zero value is none.
type fault struct {
	err   error
	delay time.Duration
}

// link is the connections of a source with what they have received. It passes from a source to its successor.
type link struct {
	inboxes   []*Inbox
	stop      context.CancelFunc
	receivers sync.WaitGroup
	tried     sync.WaitGroup // done when each instance has made its first attempt

	mu      sync.Mutex // held during a report, so that reports keep their order
	owner   *source    // the latest source
	uncount func()
	faults  []fault // that of the connection of each instance, then that of the delivery of each
}

// newLink starts to receive, until Close.
func newLink(ctx context.Context, owner *source) *link {
	count := owner.subscription.Instances
	l := &link{owner: owner, faults: make([]fault, 2*count)}
	ctx, l.stop = context.WithCancel(context.WithoutCancel(ctx))
	for n := range count {
		var overrun func(uint64)
		if owner.subscription.Lossy {
			overrun = func(dropped uint64) {
				l.note(count+n, fault{err: &failure.SlowConsumer{Ingestor: owner.config.Ingestor, Dropped: dropped}})
			}
		}
		l.inboxes = append(l.inboxes, newInbox(owner.inboxBytes, owner.config.Backlog, overrun))
	}
	l.uncount = owner.config.Holding.Watch(l.holds)
	l.tried.Add(count)
	for n := range count {
		l.receivers.Go(func() { l.receive(ctx, owner.subscription, n) })
	}
	return l
}

// adopt gives the link to the successor of its source, which learns the state of the connections.
func (l *link) adopt(owner *source) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.uncount()
	l.owner, l.uncount = owner, owner.config.Holding.Watch(l.holds)
	clear(l.faults[len(l.inboxes):])
	l.report(fault{})
}

func (l *link) holds() (total int64) {
	for _, inbox := range l.inboxes {
		bytes, _ := inbox.state()
		total += bytes
	}
	return total
}

// receive keeps one instance connected.
func (l *link) receive(ctx context.Context, subscription Subscription, n int) {
	tried := sync.OnceFunc(l.tried.Done)
	defer tried()
	if subscription.Startup > 0 {
		defer time.AfterFunc(subscription.Startup, tried).Stop()
	}
	for backoff := connector.NewBackoff(cmp.Or(subscription.Retry, reconnect)); ; {
		var since time.Time
		err := subscription.Receive(ctx, n, l.inboxes[n], func() {
			since = time.Now()
			l.note(n, fault{})
			tried()
		})
		if ctx.Err() != nil {
			return
		}
		if !since.IsZero() && time.Since(since) >= steady {
			backoff.Reset()
		}
		delay := backoff.Next()
		if postponed, is := errors.AsType[*connector.Postponed](err); is {
			err, delay = postponed.Cause, max(delay, postponed.For)
		}
		l.note(n, fault{err, delay})
		tried()
		if !clock.Sleep(ctx, delay) {
			return
		}
	}
}

// note sets or clears one of the faults.
func (l *link) note(slot int, f fault) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if f.err != nil && slot < len(l.inboxes) {
		f.err = l.owner.Unavailable(f.err)
	}
	l.faults[slot] = f
	l.report(f)
}

// report tells of a new fault, or else of any that lasts: one instance that works hides no other.
func (l *link) report(f fault) {
	if at := slices.IndexFunc(l.faults, func(f fault) bool { return f.err != nil }); f.err == nil && at >= 0 {
		f = l.faults[at]
	}
	l.owner.Report(f.err, f.delay)
}

// Close implements connector.Link. What the system does not deliver again goes to the backlog.
func (l *link) Close() {
	l.stop()
	l.receivers.Wait()
	l.uncount()
	config := &l.owner.config
	// One source holds no more than this, and a row of them that admit nothing must not add up.
	room := int64(config.Quiesce.MaxBytes) + int64(len(l.inboxes))*2*inboxBytes
	for _, inbox := range l.inboxes {
		rest := slices.DeleteFunc(inbox.take(nil, math.MaxInt), func(m Message) bool { return m.Kept })
		for group := range slices.Chunk(rest, connector.GroupRecords) {
			config.Backlog.Keep(connector.Payloads{Records: payloads(nil, group), Arrived: time.Now().UnixNano()}, room)
		}
	}
}

// payloads appends those of the messages to a list.
func payloads(list [][]byte, messages []Message) [][]byte {
	for i := range messages {
		list = append(list, messages[i].Payload)
	}
	return list
}
