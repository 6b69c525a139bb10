package application

import (
	"slices"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	wire "nervix/generated/session"
	"nervix/runtime/handle"
)

// entrance is a client ingestor with its producers. A source takes their batches while there is one.
type entrance struct {
	agreement
	domain, name string
	// wake tells the source of a batch, or of room in the window.
	wake chan struct{}

	producers []*producer // in the order of their turns
	admitting bool
	underWay  uint64 // batches that count against the window
	logs      map[uint64]*log
	offered   uint64 // the latest epoch, of any log
}

// producer implements handle.Producer.
type producer struct {
	at     *entrance
	client handle.Client
	// used is what its batches in the graph take of its credit, and latest the size of the last one.
	credit, used handle.Credit
	latest       int
	// queue waits for the source. It is empty while the entrance does not admit.
	queue []*submission
	// placed counts the first batches of queue that have their place in the window.
	placed int
	// taken are the batches that the source has, or the graph.
	taken []*submission
	// refusing is set from the first batch that a pause refuses, or that fails in a log, until that one comes again.
	// One that was on its way meanwhile would overtake it.
	refusing bool
	ending   *ending
	// log is nil unless it has named one. No batch of it may lie before lowest.
	log    *log
	lowest uint64
}

type ending struct {
	reason wire.HandleEnd
	cause  error
}

func (e *ending) err() error {
	return (&failure.HandleEnded{Reason: e.reason.String()}).WithCause(e.cause)
}

type submission struct {
	of     *producer
	stream []byte
	size   int
	offset int64
	answer func(handle.Outcome)
	// ask is that of handle.Batch, and nil once the batch may enter.
	ask func(proceed func())
}

func (e *entrance) open(client handle.Client) (_ handle.Handle, err error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	p, terms := &producer{at: e, client: client}, e.terms
	terms.Admitting = e.admitting
	if claim := client.Claim(); claim.Log != "" {
		if p.log, terms.Epoch, err = e.logFor(claim); err != nil {
			return nil, err
		}
	}
	if p.credit, err = client.Opened(terms); err != nil {
		return nil, err
	}
	if p.log != nil {
		p.hold(terms.Epoch)
	}
	e.producers = append(e.producers, p)
	return p, nil
}

func (e *entrance) adopt(terms handle.Terms) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if !e.replace(terms) {
		e.endAll(wire.HandleEndContractChanged)
	}
}

func (e *entrance) end(reason wire.HandleEnd) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.endAll(reason)
}

func (e *entrance) endAll(reason wire.HandleEnd) {
	for _, p := range slices.Clone(e.producers) {
		p.end(reason, nil)
	}
}

func (e *entrance) signal() {
	select {
	case e.wake <- struct{}{}:
	default:
	}
}

// next takes the batch whose turn it is, with the terms that it must meet; nil while none waits or the window is full.
func (e *entrance) next() (*submission, handle.Terms) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for {
		if at := slices.IndexFunc(e.producers, func(p *producer) bool { return p.placed > 0 && p.queue[0].ask == nil }); at >= 0 {
			p := e.producers[at]
			s := p.queue[0]
			p.queue, p.taken, p.placed = slices.Delete(p.queue, 0, 1), append(p.taken, s), p.placed-1
			p.latest = s.size
			p.used.Take(s.size)
			return s, e.terms
		}
		if e.underWay >= window(e.terms.Delivery) || !e.place() {
			return nil, e.terms
		}
	}
}

// place gives the batch whose turn it is a place in the window, and reports whether there is one.
func (e *entrance) place() bool {
	p := takeTurn(e.producers, func(p *producer) bool { return len(p.queue) > p.placed })
	if p == nil {
		return false
	}
	s := p.queue[p.placed]
	p.placed++
	e.underWay++
	if s.ask != nil {
		s.ask(func() {
			e.mu.Lock()
			defer e.mu.Unlock()
			s.ask = nil
			e.signal()
		})
	}
	return true
}

// exhausted reports whether the window is full, or a producer has no credit for another batch like its last.
func (e *entrance) exhausted() bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.underWay >= window(e.terms.Delivery) ||
		slices.ContainsFunc(e.producers, func(p *producer) bool { return len(p.taken) > 0 && !p.credit.Covers(p.used, p.latest) })
}

func window(delivery revision.Delivery) uint64 { return max(delivery.Window, 1) }

// conclude gives a batch of next its outcome, unless its producer was cut off.
func (e *entrance) conclude(s *submission, outcome handle.Outcome) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if p := s.of; e.release(s) {
		s.answer(outcome)
		if p.log != nil && (outcome.Kind == wire.BatchOutcomeFailed || outcome.Kind == wire.BatchOutcomeUnknown) {
			// It comes again, and would be late for a window behind the rows that follow it.
			p.refusing = true
			p.refuseQueue(&failure.AdmissionSuspended{Ingestor: e.name})
		}
		p.finish()
	}
	e.signal()
}

// release frees the place of a batch in the window, and reports whether its producer still awaits it.
func (e *entrance) release(s *submission) bool {
	e.underWay--
	at := slices.Index(s.of.taken, s)
	if at >= 0 {
		s.of.taken = slices.Delete(s.of.taken, at, at+1)
		s.of.used.Return(s.size)
	}
	return at >= 0
}

// resume opens the admission.
func (e *entrance) resume() {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.admitting = true
	for _, p := range e.producers {
		p.client.Admission(true)
	}
}

// suspend refuses all that waits. bounced is a batch of next that the ingestor did not take; it may be nil.
func (e *entrance) suspend(bounced *submission) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if bounced != nil && e.release(bounced) {
		bounced.of.queue = slices.Insert(bounced.of.queue, 0, bounced)
	}
	if !e.admitting {
		return
	}
	e.admitting = false
	for _, p := range slices.Clone(e.producers) {
		p.client.Admission(false)
		p.refusing = p.refusing || len(p.queue) > 0
		p.refuseQueue(&failure.AdmissionSuspended{Ingestor: e.name})
		p.finish()
	}
}

// Submit implements handle.Producer.
func (p *producer) Submit(batch handle.Batch, answer func(handle.Outcome)) {
	e := p.at
	e.mu.Lock()
	defer e.mu.Unlock()
	if p.ending != nil {
		answer(handle.NotAdmitted(p.ending.err()))
		return
	}
	if p.log != nil {
		if err := p.follow(batch); err != nil {
			answer(handle.NotAdmitted(err))
			return
		}
	}
	if p.refusing = !e.admitting || p.refusing && !batch.Resumes; p.refusing {
		answer(handle.NotAdmitted(&failure.AdmissionSuspended{Ingestor: e.name}))
		return
	}
	p.queue = append(p.queue, &submission{of: p, stream: batch.Stream, size: len(batch.Stream), offset: int64(batch.Offset), answer: answer, ask: batch.Ask})
	e.signal()
}

// End implements handle.Handle.
func (p *producer) End(reason wire.HandleEnd, cause error) {
	p.at.mu.Lock()
	defer p.at.mu.Unlock()
	p.end(reason, cause)
}

// Cut implements handle.Handle.
func (p *producer) Cut(reason wire.HandleEnd, cause error) {
	p.at.mu.Lock()
	defer p.at.mu.Unlock()
	p.cut(reason, cause)
}

func (p *producer) cut(reason wire.HandleEnd, cause error) {
	why := (&ending{reason, cause}).err()
	for _, s := range p.taken {
		s.answer(handle.Outcome{Kind: wire.BatchOutcomeUnknown, Err: (&failure.BatchUnknown{}).WithCause(why)})
	}
	p.taken = nil
	p.refuseQueue(why)
	p.end(reason, cause)
}

func (p *producer) refuseQueue(cause error) {
	for _, s := range p.queue {
		s.answer(handle.NotAdmitted(cause))
	}
	p.at.underWay -= uint64(p.placed)
	p.queue, p.placed = nil, 0
	p.at.signal()
}

func (p *producer) end(reason wire.HandleEnd, cause error) {
	if p.ending == nil {
		p.ending = &ending{reason, cause}
	}
	p.finish()
}

// finish tells the client of an end, once no batch lacks its outcome.
func (p *producer) finish() {
	if p.ending == nil || len(p.queue)+len(p.taken) > 0 {
		return
	}
	if at := slices.Index(p.at.producers, p); at >= 0 {
		p.at.producers = slices.Delete(p.at.producers, at, at+1)
		if p.log != nil {
			p.log.holder, p.log.left = nil, time.Now()
		}
		p.client.Ended(p.ending.reason, p.ending.cause)
	}
}
