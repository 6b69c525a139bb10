package application

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"nervix/generated/failure"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
	"nervix/runtime/connector"
	"nervix/runtime/handle"
)

// exit is a client emitter with its consumers and the batches that are not settled.
//
// A batch waits in its lane until the window has room. From then until it is settled it is ready, sent or backing off,
// and keeps its place in the window, so that under SEQUENTIAL nothing overtakes it.
type exit struct {
	agreement
	table *Table
	name  string

	notices   *connector.Notices
	consumers []*consumer // in the order of their turns
	lanes     map[laneKey]*lane
	ready     []*output // oldest first
}

type laneKey struct{ relay, branch string }

// lane holds the batches of one relay and branch.
type lane struct {
	key             laneKey
	active, waiting []*output
}

// output is one batch.
type output struct {
	*connector.Batch
	stream  []byte
	id      uint64
	lane    *lane
	tries   uint32
	backoff connector.Backoff
	// timer is that of the ACK timeout or of the backoff; nil while the batch waits or is ready.
	timer *time.Timer
}

// consumer implements handle.Consumer.
type consumer struct {
	at           *exit
	client       handle.Client
	credit, used handle.Credit
	attempts     map[uint64]*output
	// verdicts holds the latest ones by their attempts, which judged lists in order.
	verdicts map[uint64]wire.Verdict
	judged   []uint64
}

func (x *exit) open(client handle.Client) (handle.Handle, error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	credit, err := client.Opened(x.terms)
	if err != nil {
		return nil, err
	}
	c := &consumer{at: x, client: client, credit: credit, attempts: map[uint64]*output{}, verdicts: map[uint64]wire.Verdict{}}
	x.consumers = append(x.consumers, c)
	x.show()
	x.dispatch()
	return c, nil
}

func (x *exit) adopt(terms handle.Terms) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if !x.replace(terms) {
		x.endAll(wire.HandleEndContractChanged)
	}
}

func (x *exit) end(reason wire.HandleEnd) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.endAll(reason)
}

func (x *exit) endAll(reason wire.HandleEnd) {
	for len(x.consumers) > 0 {
		x.consumers[0].end(reason, nil)
	}
}

// show keeps the line of DESCRIBE up to date.
func (x *exit) show() {
	text := "no consumer"
	if len(x.consumers) > 0 {
		text = strconv.Itoa(len(x.consumers))
	}
	x.notices.Show("consumers", text)
}

func (x *exit) add(message connector.Message) {
	key := laneKey{message.Batch.Relay, string(message.Batch.Branch)}
	l := x.lanes[key]
	if l == nil {
		l = &lane{key: key}
		x.lanes[key] = l
	}
	x.table.waiting.Add(message.Batch.Held)
	l.waiting = append(l.waiting, &output{
		Batch: message.Batch, stream: message.Payload, id: x.table.numbers.Add(1), lane: l, backoff: connector.NewBackoff(x.terms.Delivery.Retry),
	})
	x.advance(l)
}

// advance fills the window of a lane, and forgets an empty one.
func (x *exit) advance(l *lane) {
	for len(l.waiting) > 0 && uint64(len(l.active)) < window(x.terms.Delivery) {
		o := l.waiting[0]
		l.waiting[0], l.waiting, l.active = nil, l.waiting[1:], append(l.active, o)
		x.makeReady(o)
	}
	if len(l.active) == 0 {
		delete(x.lanes, l.key)
	}
}

func (x *exit) makeReady(o *output) {
	at, _ := slices.BinarySearchFunc(x.ready, o.id, func(other *output, id uint64) int { return cmp.Compare(other.id, id) })
	x.ready = slices.Insert(x.ready, at, o)
}

// dispatch sends what is ready, as far as consumers have credit.
func (x *exit) dispatch() {
	for len(x.ready) > 0 {
		o := x.ready[0]
		c := takeTurn(x.consumers, func(c *consumer) bool { return c.credit.Covers(c.used, len(o.stream)) })
		if c == nil {
			return
		}
		x.ready[0], x.ready = nil, x.ready[1:]
		attempt := x.table.numbers.Add(1)
		c.attempts[attempt] = o
		c.used.Take(len(o.stream))
		c.watch(attempt)
		o.tries++
		c.client.Output(&wire.Output{
			Batch: o.id, Attempt: attempt, Tries: o.tries, Relay: o.Relay, Branch: o.Branch, Rows: uint32(o.Rows), UnixNanos: o.Time, Arrow: o.stream,
		})
	}
}

// after replaces the timer of a batch. due runs under the lock, unless the timer was replaced or stopped meanwhile.
func (x *exit) after(o *output, delay time.Duration, due func()) {
	o.stopTimer()
	var timer *time.Timer
	timer = time.AfterFunc(delay, func() {
		x.mu.Lock()
		defer x.mu.Unlock()
		if o.timer == timer {
			o.timer = nil
			due()
			x.dispatch()
		}
	})
	o.timer = timer
}

func (o *output) stopTimer() {
	if o.timer != nil {
		o.timer.Stop()
		o.timer = nil
	}
}

func (x *exit) retry(o *output) { x.after(o, o.backoff.Next(), func() { x.makeReady(o) }) }

func (x *exit) settle(o *output, rejection error) {
	o.stopTimer()
	at := slices.Index(o.lane.active, o)
	o.lane.active = slices.Delete(o.lane.active, at, at+1)
	x.table.waiting.Add(-o.Held)
	x.advance(o.lane)
	o.Settled(rejection)
}

// withdraw forgets all batches, and revokes their attempts.
func (x *exit) withdraw() {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, l := range x.lanes {
		for _, o := range slices.Concat(l.active, l.waiting) {
			o.stopTimer()
			x.table.waiting.Add(-o.Held)
		}
	}
	clear(x.lanes)
	x.ready = nil
	for _, c := range x.consumers {
		clear(c.attempts)
		c.used = handle.Credit{}
	}
}

// watch starts the ACK timeout of an attempt.
func (c *consumer) watch(attempt uint64) {
	c.at.after(c.attempts[attempt], time.Duration(c.at.terms.Delivery.AckTimeout), func() { c.at.retry(c.release(attempt)) })
}

// release ends an attempt, and returns its credit.
func (c *consumer) release(attempt uint64) *output {
	o := c.attempts[attempt]
	delete(c.attempts, attempt)
	c.used.Return(len(o.stream))
	return o
}

// Settle implements handle.Consumer.
func (c *consumer) Settle(attempt uint64, verdict wire.Verdict, reason string, answer func(wire.Settlement)) {
	if c.judge(attempt, verdict, reason) {
		answer(wire.SettlementConfirmed)
	} else {
		answer(wire.SettlementStale)
	}
}

// judge applies a verdict, and reports whether it counts.
func (c *consumer) judge(attempt uint64, verdict wire.Verdict, reason string) bool {
	x := c.at
	x.mu.Lock()
	defer x.mu.Unlock()
	if c.attempts[attempt] == nil {
		former, known := c.verdicts[attempt]
		return known && former == verdict
	}
	switch verdict {
	case wire.VerdictWorking:
		c.watch(attempt)
		return true
	case wire.VerdictAck:
		x.settle(c.release(attempt), nil)
	case wire.VerdictReject:
		x.settle(c.release(attempt), &failure.SinkRejected{Emitter: x.name, Reason: cmp.Or(reason, "the consumer gave no reason")})
	case wire.VerdictRetry:
		x.retry(c.release(attempt))
	}
	if len(c.judged) == protocol.KeptVerdicts {
		delete(c.verdicts, c.judged[0])
		c.judged = c.judged[1:]
	}
	c.verdicts[attempt], c.judged = verdict, append(c.judged, attempt)
	x.dispatch()
	return true
}

// End implements handle.Handle. A consumer has nothing to wait for.
func (c *consumer) End(reason wire.HandleEnd, cause error) { c.Cut(reason, cause) }

// Cut implements handle.Handle.
func (c *consumer) Cut(reason wire.HandleEnd, cause error) {
	c.at.mu.Lock()
	defer c.at.mu.Unlock()
	c.end(reason, cause)
}

func (c *consumer) end(reason wire.HandleEnd, cause error) {
	x := c.at
	at := slices.Index(x.consumers, c)
	if at < 0 {
		return
	}
	x.consumers = slices.Delete(x.consumers, at, at+1)
	for attempt := range c.attempts {
		x.retry(c.release(attempt))
	}
	x.show()
	c.client.Ended(reason, cause)
}
