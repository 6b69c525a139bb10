package session

import (
	"context"
	"sync"

	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// lane runs the requests of one kind, one at a time, in the order of arrival.
type lane struct {
	// places holds one token per request that was not answered; it bounds queue.
	places chan struct{}
	queue  chan *job
	// next was taken from the queue during a yield, and must wait for its turn.
	next *job
}

// job is one request that awaits its answer.
type job struct {
	id     uint64
	size   int    // of its frame
	text   string // of an Execute
	ctx    context.Context
	cancel context.CancelFunc
	// run performs the request.
	run func(ctx context.Context) wire.Report
	// refuse gives the answer when the request is cancelled before it runs.
	refuse func(err error) wire.Report
	// answered is called when it is the turn of the answer to be sent; it may be nil.
	answered func()
}

func newLane(places int) *lane {
	return &lane{places: make(chan struct{}, places), queue: make(chan *job, places)}
}

// submit queues a job, or refuses it when the lane is full.
func (l *lane) submit(j *job) error {
	select {
	case l.places <- struct{}{}:
		l.queue <- j
		return nil
	default:
		return &failure.RequestQueueFull{Limit: uint64(cap(l.places))}
	}
}

// work runs jobs until the session ends, then answers what still waits.
func (l *lane) work(s *session) {
	for j := l.take(s.ctx.Done()); j != nil; j = l.take(s.ctx.Done()) {
		l.perform(s, j)
	}
}

// take returns the next job. Once a channel is closed it waits for none, and may return nil.
func (l *lane) take(done <-chan struct{}) (j *job) {
	if l.next != nil {
		j, l.next = l.next, nil
		return j
	}
	select {
	case j = <-l.queue:
	case <-done:
		select {
		case j = <-l.queue:
		default:
		}
	}
	return j
}

// yield lets the inspections of transactions that directly follow the running job pass it (CC-044). One behind another command
// stays there, because it may be meant for what that command does. The job calls resume before it ends, which waits for
// the running inspection: the client must not hear of an older state of its transaction after the answer of the job.
func (l *lane) yield(s *session) (resume func()) {
	resumed := make(chan struct{})
	var passing sync.WaitGroup
	passing.Go(func() {
		for {
			select {
			case j := <-l.queue:
				if !s.conversation.Inspects(j.text) {
					l.next = j
					return
				}
				l.perform(s, j)
			case <-resumed:
				return
			}
		}
	})
	return func() {
		close(resumed)
		passing.Wait()
	}
}

// perform runs one job, unless it was cancelled in the queue, and queues its answer. The place in
// the lane is free again once the answer's turn to be sent has come.
func (l *lane) perform(s *session, j *job) {
	var report wire.Report
	if j.ctx.Err() != nil {
		report = j.refuse(&failure.CommandCancelled{})
	} else {
		report = j.run(j.ctx)
	}
	s.server.addConsole(report)
	j.cancel()
	s.forget(j)
	s.in.give(j.size)
	s.out.answer(s.ctx, j.id, report, func() {
		<-l.places
		if j.answered != nil {
			j.answered()
		}
	})
}
