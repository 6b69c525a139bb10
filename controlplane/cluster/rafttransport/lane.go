package rafttransport

import (
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"nervix/controlplane/consensus"
)

const (
	// queueLength bounds the messages that wait in a lane. That many without entries fit one event.
	queueLength = 64
	// idleLife ends an unused lane or stream, so that a former member leaves nothing behind.
	idleLife = time.Minute
)

type route struct {
	to      consensus.MemberID
	appends bool
}

// lane is the queue of one route. One worker empties it.
type lane struct {
	route
	queue      chan *raftpb.Message
	overflowed atomic.Bool
}

// lane returns the lane of a route. The caller holds the mutex.
func (t *Transport) lane(r route) *lane {
	l := t.lanes[r]
	if l == nil {
		l = &lane{route: r, queue: make(chan *raftpb.Message, queueLength)}
		t.lanes[r] = l
		t.workers.Go(func() { t.work(l) })
	}
	return l
}

func (t *Transport) work(l *lane) {
	send := t.sendControl
	if l.appends {
		send = t.sendAppends
	}
	for {
		select {
		case first := <-l.queue:
			err := send(l, first)
			if err != nil && l.appends {
				waiting(l.queue) // the follower would reject what lies behind the gap
			}
			t.reportLoss(l, err != nil)
		case <-time.After(idleLife):
			if t.retire(l) {
				return
			}
		case <-t.life.Done():
			return
		}
	}
}

// reportLoss runs on the worker, because Send is called by the loop that takes the report.
func (t *Transport) reportLoss(l *lane, failed bool) {
	if l.overflowed.Swap(false) || failed {
		_ = t.member.ReportUnreachable(t.life, l.to) // fails only when the node ends
	}
}

func (t *Transport) retire(l *lane) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(l.queue) > 0 {
		return false
	}
	delete(t.lanes, l.route)
	return true
}

// offer returns false if the queue is full or nil.
func offer(queue chan<- *raftpb.Message, m *raftpb.Message) bool {
	select {
	case queue <- m:
		return true
	default:
		return false
	}
}

// waiting returns the taken items and those that the queue holds now. The caller is its only reader.
func waiting[T any](queue <-chan T, taken ...T) []T {
	for range len(queue) {
		taken = append(taken, <-queue)
	}
	return taken
}
