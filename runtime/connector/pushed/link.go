package pushed

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"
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
	notices   *connector.Notices
	stream    positioned        // nil without one
	version   [sha256.Size]byte // of the client, whose files the connections have read
	// attempted is closed when the first attempt of instance 0 has ended, and stands when it has subscribed.
	attempted, stands chan struct{}

	mu      sync.Mutex // held during a report, so that reports keep their order
	owner   *source    // the latest source
	uncount func()
	faults  []fault // that of the connection of each instance, then that of the delivery of each
}

// newLink starts to receive, until Close.
func newLink(ctx context.Context, owner *source) *link {
	count := owner.subscription.Instances + owner.subscription.Leavers
	l := &link{owner: owner, faults: make([]fault, 2*count), notices: owner.config.Notices, attempted: make(chan struct{}), stands: make(chan struct{})}
	l.version, l.stream = connector.Version(owner.config.Client), owner.subscription.Stream
	ctx, l.stop = context.WithCancel(context.WithoutCancel(ctx))
	for n := range count {
		var overrun func(uint64)
		if owner.subscription.Lossy {
			overrun = func(dropped uint64) {
				l.note(count+n, fault{err: &failure.SlowConsumer{Ingestor: owner.config.Ingestor, Dropped: dropped}})
			}
		}
		l.inboxes = append(l.inboxes, newInbox(owner.inboxBytes, owner.config.Backlog, overrun))
		l.inboxes[n].attempts.Store(owner.config.Limit)
	}
	l.uncount = owner.config.Holding.Watch(l.holds)
	l.tried.Add(count)
	for n := range count {
		run := l.receive
		if n >= owner.subscription.Instances {
			run = l.leave
		}
		l.receivers.Go(func() { run(ctx, owner.subscription, n) })
	}
	return l
}

// adopt gives the link to the successor of its source, which learns the state of the connections.
func (l *link) adopt(owner *source) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.uncount()
	owner.config.Notices.Inherit(l.notices)
	l.owner, l.uncount = owner, owner.config.Holding.Watch(l.holds)
	if l.stream != nil {
		l.stream.serve(owner.config.Progress)
	}
	for _, inbox := range l.inboxes {
		inbox.attempts.Store(owner.config.Limit)
	}
	clear(l.faults[len(l.inboxes):])
	l.report(fault{})
}

// sound reports whether every instance is subscribed.
func (l *link) sound() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return !slices.ContainsFunc(l.faults[:len(l.inboxes)], func(f fault) bool { return f.err != nil })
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
	tried, stands := sync.OnceFunc(l.tried.Done), func() {}
	if n == 0 {
		stands = sync.OnceFunc(func() { close(l.stands) })
		tried = sync.OnceFunc(func() {
			close(l.attempted)
			l.tried.Done()
		})
	}
	defer tried()
	if subscription.Startup > 0 {
		defer time.AfterFunc(subscription.Startup, tried).Stop()
	}
	backlog := l.inboxes[n].backlog
	l.inboxes[n].Interrupted = func(err error, delay time.Duration) {
		if !subscription.Keeps {
			backlog.Away()
		}
		l.note(n, fault{err, delay})
	}
	for backoff := connector.NewBackoff(cmp.Or(subscription.Retry, reconnect)); ; {
		var since time.Time
		err := subscription.Receive(ctx, n, l.inboxes[n], func() {
			since = time.Now()
			backlog.Back(l.notices)
			l.note(n, fault{})
			stands()
			tried()
		})
		if ctx.Err() != nil {
			if !since.IsZero() && !subscription.Keeps {
				backlog.Unsubscribed()
			}
			return
		}
		if !since.IsZero() {
			l.inboxes[n].attempts.Load().Hurry() // The next connection may wait for the open messages.
			if !subscription.Keeps {
				backlog.Away()
			}
			if time.Since(since) >= steady {
				backoff.Reset()
			}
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

// leave runs one of the leavers until it is done. The source delivers without it, so its failure is only a warning.
func (l *link) leave(ctx context.Context, subscription Subscription, n int) {
	tried := sync.OnceFunc(l.tried.Done)
	defer tried()
	<-l.attempted
	select {
	case <-l.stands:
	default:
		tried() // the start of the source does not wait for a system that is away
	}
	select {
	case <-l.stands:
	case <-ctx.Done():
		return
	}
	subject := "leaver " + strconv.Itoa(n)
	defer l.notices.Warn(subject, "")
	for backoff := connector.NewBackoff(connector.DefaultRetry); ; {
		err := subscription.Receive(ctx, n, l.inboxes[n], tried)
		if err == nil || ctx.Err() != nil {
			return
		}
		l.notices.Warn(subject, "what an earlier definition has left at the other side cannot be ended yet: "+err.Error())
		if tried(); !clock.Sleep(ctx, backoff.Next()) {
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
	if l.stream != nil {
		l.stream.close()
	}
	l.uncount()
	config := &l.owner.config
	// One source holds no more than this, and a row of them that admit nothing must not add up.
	room := int64(config.Quiesce.MaxBytes) + int64(len(l.inboxes))*2*inboxBytes
	for _, inbox := range l.inboxes {
		rest := slices.DeleteFunc(inbox.take(nil, math.MaxInt), func(m Message) bool { return m.Kept })
		for group := range slices.Chunk(rest, connector.GroupRecords) {
			config.Backlog.Keep(payloads(connector.Payloads{}, group, time.Now().UnixNano()), room)
		}
	}
}

// payloads returns messages as they are admitted, in the memory of an earlier group. All topics share one string.
func payloads(earlier connector.Payloads, messages []Message, arrived int64) connector.Payloads {
	group, size := connector.Payloads{Records: earlier.Records[:0], Arrived: arrived}, 0
	for i := range messages {
		group.Records, size = append(group.Records, messages[i].Payload), size+len(messages[i].Topic)
		if messages[i].Metadata != nil {
			group.Metadata = append(group.Metadata, messages[i].Metadata)
		}
		if messages[i].Headers != nil {
			if group.Headers == nil {
				group.Headers = make([][]connector.Header, len(messages))
			}
			group.Headers[i] = messages[i].Headers
		}
	}
	numbered := len(messages) > 0 && messages[0].Offset > 0
	if size == 0 && !numbered {
		return group
	}
	var topics strings.Builder
	group.Topics, group.Positions = earlier.Topics[:0], earlier.Positions[:0]
	topic := ""
	for i := range messages {
		m := &messages[i]
		if start := topics.Len(); string(m.Topic) != topic {
			topics.Write(m.Topic)
			topic = topics.String()[start:]
		}
		if numbered {
			at := connector.Position{Topic: topic, Partition: connector.NoPartition, Offset: m.Offset, Log: m.Log}
			if m.Written != 0 {
				at.Time = time.Unix(0, m.Written)
			}
			group.Positions = append(group.Positions, at)
		} else {
			group.Topics = append(group.Topics, topic)
		}
	}
	return group
}
