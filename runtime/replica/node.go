package replica

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/metric"
	"nervix/runtime/forward"
	"nervix/runtime/interconnect"
	"nervix/runtime/store/nodestate"
)

// Config assembles a Node. Without a Hub only Store is needed.
type Config struct {
	Self  string
	Store *nodestate.Store
	Log   Log
	// Hub leads to the other nodes, and Nodes lists them. Nil is a node that runs alone.
	Hub   *interconnect.Hub
	Nodes func() []forward.Node
	// Patience returns how long a node may fail to store or answer before that is told.
	Patience func() time.Duration
	Metrics  *metric.Families
	Logger   *slog.Logger
}

// Node has the copies of one process. It is safe for concurrent use.
type Node struct {
	config Config
	// admitted is closed once this process has caught up with the leader.
	admitted chan struct{}
	leaving  atomic.Bool
	peers    atomic.Pointer[[]forward.Node]
	// dealing holds a value while the copy of an ancestor is divided, and dealt is when that last made progress.
	dealing chan struct{}
	dealt   atomic.Pointer[time.Time]

	mu     sync.Mutex
	reigns map[nodestate.Place]*Reign
	locks  map[nodestate.Place]*placeLock
}

type placeLock struct {
	sync.Mutex
	users int
}

// Pauses between two attempts, and between two looks at the other nodes.
const (
	retryInterval  = 25 * time.Millisecond
	reviewInterval = 250 * time.Millisecond
)

// New returns a node. One with a hub must Serve and Run.
func New(config Config) *Node {
	config.Log = cmp.Or[Log](config.Log, noLog{})
	n := &Node{
		config: config, admitted: make(chan struct{}), dealing: make(chan struct{}, 1),
		reigns: map[nodestate.Place]*Reign{}, locks: map[nodestate.Place]*placeLock{},
	}
	n.peers.Store(new([]forward.Node))
	return n
}

// shares reports whether other nodes may have copies of a place.
func (n *Node) shares(c Copies) bool { return n.config.Hub != nil && c.Exists }

// lock keeps a look at the log and the change of a copy together.
func (n *Node) lock(place nodestate.Place) (unlock func()) {
	n.mu.Lock()
	l := n.locks[place]
	if l == nil {
		l = &placeLock{}
		n.locks[place] = l
	}
	l.users++
	n.mu.Unlock()
	l.Lock()
	return func() {
		l.Unlock()
		n.mu.Lock()
		defer n.mu.Unlock()
		if l.users--; l.users == 0 {
			delete(n.locks, place)
		}
	}
}

func (n *Node) open() []*Reign {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Collect(maps.Values(n.reigns))
}

// peer returns what was known of another node at the last look. One that is no member is lost.
func (n *Node) peer(name string) forward.Node {
	peers := *n.peers.Load()
	if at := slices.IndexFunc(peers, func(p forward.Node) bool { return p.Name == name }); at >= 0 {
		return peers[at]
	}
	return forward.Node{Name: name, Silent: true, Lost: true}
}

// hasEnded reports whether a node that stops has closed its connections. A call would wait for new ones until its deadline.
func (n *Node) hasEnded(name string) bool {
	if !n.peer(name).Drained {
		return false
	}
	_, connected := n.config.Hub.Ready(name)
	return !connected
}

// Run lets the reigns follow the log and the other nodes, and purges the copies that are not wanted here any more. It
// returns when the context ends.
func (n *Node) Run(ctx context.Context) {
	var admission sync.WaitGroup
	defer admission.Wait()
	admission.Go(func() {
		if n.config.Log.Admit(ctx) == nil {
			close(n.admitted)
		}
	})
	ticker := time.NewTicker(reviewInterval)
	defer ticker.Stop()
	for swept, tick, rest := uint64(0), true, 0; ; {
		index, changed := n.config.Log.Watch()
		n.peers.Store(new(n.config.Nodes()))
		for _, r := range n.open() {
			r.review()
		}
		if tick && rest == 0 && swept != index {
			places, complete := n.sweep()
			if complete {
				swept = index
			}
			rest = places / sweptPerReview
		}
		select {
		case <-changed:
			tick = false
		case <-ticker.C:
			tick, rest = true, max(rest-1, 0)
		case <-ctx.Done():
			return
		}
	}
}

// sweptPerReview keeps the share of time that sweeps take the same for any number of copies.
const sweptPerReview = 32

// sweep returns the number of copies, and whether it has looked at all of them.
func (n *Node) sweep() (int, bool) {
	select {
	case <-n.admitted:
	default:
		return 0, false
	}
	places, err := n.config.Store.All()
	for _, place := range places {
		// What the log does not know is this node's own, or goes when its domain is installed.
		if c := n.config.Log.Copies(place); err == nil && c.Exists && !c.names(n.config.Self) {
			err = n.Purge(place)
		}
	}
	if err != nil {
		n.config.Logger.Warn("copies of state that are not needed here stay", "error", err)
	}
	return len(places), true
}

// Purge forgets the state of a place, unless the cluster counts on this copy. That includes one that has only begun to come.
func (n *Node) Purge(place nodestate.Place) error {
	defer n.lock(place)()
	if c := n.config.Log.Copies(place); n.shares(c) {
		n.mu.Lock()
		writes := n.reigns[place] != nil
		n.mu.Unlock()
		if found, _ := n.config.Store.Copy(place); writes || c.names(n.config.Self) && (found == nil || found.At.Reign >= c.Born) {
			return nil
		}
	}
	return n.config.Store.Purge(place)
}

// Leave tells that the process stops. Its last writes then wait for no node that has stopped too. They stay
// unconfirmed, and the next succession finds them as the newest.
func (n *Node) Leave() { n.leaving.Store(true) }

// Stuck lists the replicas that have stored none of this node's writes for longer than its patience.
func (n *Node) Stuck() (nodes []string) {
	for _, r := range n.open() {
		r.mu.Lock()
		if len(r.waiting) > 0 {
			nodes = append(nodes, r.overdue(n.config.Patience())...)
		}
		r.mu.Unlock()
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}
