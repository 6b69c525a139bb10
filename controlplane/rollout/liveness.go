package rollout

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"nervix/controlplane/cluster"
	"nervix/controlplane/consensus"
	"nervix/controlplane/scheduler"
	"nervix/runtime/clock"
	"nervix/runtime/forward"
)

// silenceShare is the part of the unavailability interval for which probes must fail before a node is silent. Reads,
// notices and viewers pass a silent node over, and one late probe of a busy node must not cause that. A node that takes
// no connection is silent at once: the drain of its failover would otherwise wait for it on the other followers.
const silenceShare = 5

// grace is the least time that a node has to appear after a start or an outage, when people start the nodes one by one (CP-391).
const grace = 10 * time.Second

// Liveness tells which members of the cluster are lost. It is safe for concurrent use.
//
// Package cluster calls a process unavailable that it does not know yet. That must not cost a node what it owns, so
// such a node has one interval to appear.
type Liveness struct {
	// Replicas returns scheduler.Members.Replicas. Nil is none. It is set before the first use.
	Replicas func() int

	self       string
	interval   func() time.Duration
	membership func() consensus.Membership
	peers      func() []cluster.Peer

	mu sync.Mutex
	// missed has the members that are not available, with the time since which they are missed.
	missed map[string]time.Time
	// answering has the members that have answered the last heartbeat of this node.
	answering  map[string]bool
	attendance map[string]*attendance
	// stuck is scheduler.Members.Stuck. It is replaced, and never changed.
	stuck map[string][]string
	// outage is when this node began or last saw no majority of the voters, and seen has the members that were available since.
	outage time.Time
	seen   map[string]bool
}

// NewLiveness returns the liveness as a node sees it.
func NewLiveness(self string, interval func() time.Duration, membership func() consensus.Membership, peers func() []cluster.Peer) *Liveness {
	return &Liveness{
		self: self, interval: interval, membership: membership, peers: peers, outage: time.Now(),
		missed: map[string]time.Time{}, answering: map[string]bool{}, attendance: map[string]*attendance{}, seen: map[string]bool{},
	}
}

// Run looks at the members until the context ends, to notice from when a node is missed also while this one follows.
func (l *Liveness) Run(ctx context.Context) {
	for clock.Sleep(ctx, heartbeatInterval) {
		l.members()
	}
}

// member is a node with what is known of it.
type member struct {
	forward.Node
	voter, available, answering bool
	// works tells that it counts for schedules. A learner does while it cannot become a voter.
	works bool
	stage cluster.Stage
	// away tells that it is lost for schedules too. After an outage each node has one interval again, and the grace
	// until it was seen.
	away bool
}

// members lists all members by name, this node included.
func (l *Liveness) members() (list []member) {
	membership, peers, interval, now := l.membership(), l.peers(), l.interval(), time.Now()
	voters := map[string]bool{}
	for _, m := range membership.Members {
		voters[m.Node] = voters[m.Node] || membership.IsVoter(m.ID) // a node that replaces its store is a member twice
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.missed, func(name string, _ time.Time) bool { _, is := voters[name]; return !is })
	maps.DeleteFunc(l.attendance, func(name string, _ *attendance) bool { _, is := voters[name]; return !is })
	for _, name := range slices.Sorted(maps.Keys(voters)) {
		var p cluster.Peer
		if at := slices.IndexFunc(peers, func(p cluster.Peer) bool { return p.Node == name }); at >= 0 {
			p = peers[at]
		}
		m := member{Node: forward.Node{Name: name, Incarnation: p.Incarnation, Drained: p.Stage == cluster.Drained}, voter: voters[name], answering: l.answering[name]}
		m.works = m.voter || len(membership.Voters) >= cluster.MostVoters
		// A new process answers probes before gossip counts it as live.
		m.available = name == l.self || p.Available || p.Health.Outcome == cluster.Healthy && now.Sub(p.Health.At) < interval
		absent := l.absent(name, p.Health, voters, now.Add(-interval))
		m.available = m.available && !absent
		m.Missed = p.Health.Outcome == cluster.Failed
		m.Silent = !m.available || m.Missed && (p.Health.Unreachable || p.Health.At.Sub(p.Health.Since) >= interval/silenceShare)
		m.Lost = l.missedFor(name, m.available, p.Health, now) >= interval || absent
		if m.stage = p.Stage; m.stage == cluster.Gone && name != l.self {
			m.available, m.Silent, m.Lost = false, true, true
		}
		list = append(list, m)
	}
	if !majority(list) {
		l.outage = now
		clear(l.seen)
	}
	for i, m := range list {
		if m.available && now.After(l.outage) {
			l.seen[m.Name] = true
		}
		calm := now.Sub(l.outage)
		list[i].away = m.Lost && (m.stage == cluster.Gone || calm >= interval && (l.seen[m.Name] || calm >= grace))
	}
	return list
}

func majority(list []member) bool {
	lead := 0
	for _, m := range list {
		switch {
		case !m.voter:
		case m.available:
			lead++
		default:
			lead--
		}
	}
	return lead > 0
}

// missedFor returns how long a member has not been available. The caller holds the lock.
func (l *Liveness) missedFor(name string, available bool, health cluster.Health, now time.Time) time.Duration {
	if available {
		delete(l.missed, name)
		return 0
	}
	since, known := l.missed[name]
	if !known {
		since = now
	}
	if health.Outcome == cluster.Failed && health.Since.Before(since) {
		since = health.Since
	}
	l.missed[name] = since
	return now.Sub(since)
}

// noteStuck keeps which replicas an owner has named in its last answer.
func (l *Liveness) noteStuck(owner string, replicas []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !slices.Equal(l.stuck[owner], replicas) {
		next := map[string][]string{}
		maps.Copy(next, l.stuck)
		l.stuck, next[owner] = next, replicas
	}
}

// Others lists the other members.
func (l *Liveness) Others() (nodes []forward.Node) {
	for _, m := range l.members() {
		if m.Name != l.self {
			nodes = append(nodes, m.Node)
		}
	}
	return nodes
}

// Silent reports whether requests wait for a node that does not answer.
func (l *Liveness) Silent() bool {
	return slices.ContainsFunc(l.members(), func(m member) bool { return m.works && m.Silent && !m.away })
}

// Members returns the nodes that count for schedules. The live ones take part in every request.
func (l *Liveness) Members() (members scheduler.Members) {
	if l.Replicas != nil {
		members.Replicas = l.Replicas()
	}
	l.mu.Lock()
	members.Stuck = l.stuck
	l.mu.Unlock()
	for _, m := range l.members() {
		switch {
		case !m.works:
		case m.away:
			members.Away = append(members.Away, m.Name)
		default:
			members.Live = append(members.Live, m.Name)
			if m.stage != cluster.Serving {
				members.Leaving = append(members.Leaving, m.Name)
			} else if m.available || m.answering {
				members.Eligible = append(members.Eligible, m.Name)
			}
		}
	}
	return members
}
