package rollout

import (
	"time"

	"nervix/controlplane/cluster"
)

// attendance is what the heartbeats tell of a node. They are four times as frequent as probes, and count from the last
// answer instead of the first failure. So the leader knows of a loss 2 to 3 s before its probes do.
type attendance struct {
	// heard is when the node last answered a heartbeat, or sent one.
	heard time.Time
	// failed counts the heartbeats that have failed since, and doubted is when the second of them was sent. The first may
	// have failed because this process was frozen.
	failed  int
	doubted time.Time
	lost    bool
}

// answered notes how a heartbeat has ended. A restarted node takes requests before the next probe has found it, and may
// become an owner from then on.
func (l *Liveness) answered(name string, sent time.Time, answered bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if answered {
		l.answering[name], l.attendance[name] = true, &attendance{heard: time.Now()}
		return
	}
	delete(l.answering, name)
	if a := l.attendance[name]; a != nil {
		if a.failed++; a.failed == 2 {
			a.doubted = sent
		}
	}
}

// Called notes a heartbeat of the leader. Should this node follow it in the lead, its silence counts from the last one,
// and the election as the first failure.
func (l *Liveness) Called(leader string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.attendance[leader] = &attendance{heard: time.Now(), failed: 1}
}

// absent reports whether the heartbeats show that a node is lost: it was not heard for the interval, two in a row have
// failed, and a majority of the voters has answered meanwhile. The caller holds the lock.
func (l *Liveness) absent(name string, health cluster.Health, voters map[string]bool, silence time.Time) bool {
	a := l.attendance[name]
	switch {
	case a == nil:
		return false
	case health.Outcome == cluster.Healthy && health.At.Sub(a.heard) > 2*heartbeatInterval:
		delete(l.attendance, name) // It has outlived what the heartbeats know.
		return false
	case !a.lost && a.failed >= 2 && !a.heard.After(silence):
		lead := 0
		for other, votes := range voters {
			switch b := l.attendance[other]; {
			case !votes:
			case other == l.self || b != nil && !b.heard.Before(a.doubted):
				lead++
			default:
				lead--
			}
		}
		a.lost = lead > 0
	}
	return a.lost
}
