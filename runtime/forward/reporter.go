package forward

import (
	"maps"
	"slices"
	"sync"
	"time"

	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/ack"
	"nervix/runtime/interconnect"
)

const (
	// cadence is the time between two reports of what is held, and between two passes of the sender.
	cadence = 100 * time.Millisecond
	// silenceBound is how long rows are awaited without a report, and reported without an answer.
	silenceBound = 15 * time.Second
	// reportBytes bounds the outcomes of one report, beyond those of one batch.
	reportBytes = 32 << 10
	// mostFaults bounds the kinds of failure that are told of one batch. Further ones count as the last.
	mostFaults = 4
)

// holding is an admitted batch whose sender awaits outcomes.
type holding struct {
	from         interconnect.Peer
	registration uint64
	root         *ack.Root
	receiver     *Receiver
	// told is the number of rows whose outcomes the sender has confirmed. The goroutine of the reporter owns it.
	told int

	mu       sync.Mutex
	reporter *reporter // nil before the admission
	ended    bool
}

// reporter tells one process what became of its rows. Its goroutine ends when it holds nothing.
type reporter struct {
	to     interconnect.Peer
	notify chan struct{}
	// held is guarded by the lock of the port.
	held map[uint64]*holding

	mu    sync.Mutex
	ended []*holding // that are not reported yet
}

// prepare lets a root tell its end. It comes before the admission, after which the root belongs to the graph.
func (p *Port) prepare(from interconnect.Peer, registration uint64, root *ack.Root, r *Receiver) *holding {
	h := &holding{from: from, registration: registration, root: root, receiver: r}
	root.Vouch(new(time.Now()))
	root.Notify(func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		if h.ended = true; h.reporter != nil {
			h.reporter.end(h)
		}
	})
	return h
}

// hold begins the reports of an admitted batch; nil stands for one without awaited rows.
func (p *Port) hold(h *holding) {
	if h == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.life.Err() != nil {
		return
	}
	r := p.reporters[h.from]
	if r == nil {
		r = &reporter{to: h.from, notify: make(chan struct{}, 1), held: map[uint64]*holding{}}
		p.reporters[h.from] = r
		p.tasks.Go(func() { p.report(r) })
	}
	r.held[h.registration] = h
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.reporter = r; h.ended || h.root.Open() == 0 {
		r.end(h)
	}
}

// end queues the last report of a batch, once. The caller holds the lock of the holding.
func (r *reporter) end(h *holding) {
	h.reporter = nil
	h.receiver.unreported.Add(1)
	h.receiver.moves.Add(1)
	r.mu.Lock()
	r.ended = append(r.ended, h)
	r.mu.Unlock()
	wake(r.notify)
}

// report runs a reporter.
func (p *Port) report(r *reporter) {
	ticker := time.NewTicker(cadence)
	defer ticker.Stop()
	for answered := time.Now(); ; {
		var held []*holding
		select {
		case <-r.notify:
		case <-ticker.C:
			if held = p.heldBy(r); held == nil {
				return
			}
		case <-p.life.Done():
			return
		}
		if p.tell(r, held) {
			answered = time.Now()
		} else if time.Since(answered) >= silenceBound || p.Node(r.to.Node).Lost {
			p.giveUp(r)
		}
	}
}

// heldBy returns what a reporter holds. If that is nothing, the reporter has ended.
func (p *Port) heldBy(r *reporter) []*holding {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(r.held) == 0 {
		delete(p.reporters, r.to)
	}
	return slices.Collect(maps.Values(r.held))
}

// tell sends the batches that have ended, and the news of those that are held. It reports whether that was confirmed.
func (p *Port) tell(r *reporter, held []*holding) bool {
	r.mu.Lock()
	ended := slices.Clone(r.ended)
	r.mu.Unlock()
	report, room := &message.Report{Epoch: r.to.Epoch}, reportBytes
	counts := map[*holding]int{}
	for _, h := range slices.Concat(ended, held) {
		if _, listed := counts[h]; !listed && room > 0 && (h.root.Open() == 0 || h.root.Len()-h.root.Open() > h.told) {
			outcomes, count, bytes := h.outcomes()
			report.Outcomes, counts[h], room = append(report.Outcomes, outcomes), count, room-bytes
		}
	}
	for _, h := range held {
		report.Held = append(report.Held, h.registration)
	}
	if len(report.Outcomes)+len(report.Held) == 0 {
		return true
	}
	asked := time.Now()
	answer, err := interconnect.Call(p.life, p.config.Hub, r.to.Node, operation.RelayReport, report)
	if err != nil {
		return false
	}
	for h, count := range counts {
		h.told = count
	}
	p.release(r, func(h *holding) bool { return h.told == h.root.Len() })
	heed(held, answer)
	for _, h := range held {
		h.root.Vouch(&asked)
	}
	return true
}

// outcomes returns all that is known of a batch, the number of its settled rows, and about the size in a report.
func (h *holding) outcomes() (o message.Outcomes, settled, bytes int) {
	rows := h.root.Len()
	succeeded := newBits(rows)
	var last error
	var failed bits
	for row := range rows {
		if !h.root.Settled(row) {
			continue
		}
		settled++
		err := h.root.Err(row)
		if err == nil {
			succeeded.set(row)
			continue
		}
		if last == nil || codeOf(err) != codeOf(last) {
			last, failed = err, failedLike(&o, faultOf(err), rows)
		}
		failed.set(row)
	}
	o.Registration, o.Succeeded = h.registration, succeeded
	return o, settled, (1+len(o.Failed))*(len(succeeded)+64) + len(o.Failed)*faultText
}

// failedLike returns the set of the rows that failed with a code.
func failedLike(o *message.Outcomes, fault *message.Fault, rows int) bits {
	at := slices.IndexFunc(o.Failed, func(f message.FailedRows) bool { return f.Fault.Code == fault.Code })
	if at < 0 && len(o.Failed) < mostFaults {
		o.Failed = append(o.Failed, message.FailedRows{Fault: *fault, Rows: newBits(rows)})
	}
	if at < 0 {
		at = len(o.Failed) - 1
	}
	return o.Failed[at].Rows
}

// release forgets those of the ended batches that are done.
func (p *Port) release(r *reporter, done func(*holding) bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ended = slices.DeleteFunc(r.ended, func(h *holding) bool {
		if !done(h) {
			return false
		}
		delete(r.held, h.registration)
		h.receiver.moves.Add(1)
		h.receiver.unreported.Add(-1)
		h.receiver.refund(charge(h.root.Len()))
		return true
	})
	if len(r.ended) > 0 {
		wake(r.notify)
	}
}

// heed hurries rows as their sources have, and fails those that they have given up, so that no state takes them over.
func heed(held []*holding, answer *message.ReportAnswer) {
	if len(answer.Abandoned)+len(answer.Hurried) == 0 {
		return
	}
	roots := make(map[uint64]*ack.Root, len(held))
	for _, h := range held {
		roots[h.registration] = h.root
	}
	for _, registration := range answer.Hurried {
		if root := roots[registration]; root != nil {
			root.Hurry()
		}
	}
	for _, abandoned := range answer.Abandoned {
		root := roots[abandoned.Registration]
		if root != nil && len(abandoned.Rows) == 0 {
			root.Disown()
			continue
		}
		for row := 0; root != nil && row < root.Len(); row++ {
			if bits(abandoned.Rows).has(row) {
				root.GiveUp(row, ack.ErrStopped)
			}
		}
	}
}

// giveUp ends all that is held for a process that does not answer. It has failed these rows by now.
func (p *Port) giveUp(r *reporter) {
	p.mu.Lock()
	held := slices.Collect(maps.Values(r.held))
	p.mu.Unlock()
	for _, h := range held {
		h.root.Disown()
	}
	p.release(r, func(*holding) bool { return true })
}
