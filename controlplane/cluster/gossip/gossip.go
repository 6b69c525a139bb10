package gossip

import (
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
)

const (
	// fanOut is how many live processes a round exchanges with.
	fanOut = 3
	// Retention is how long a silent process is kept (IC-363).
	Retention = 24 * time.Hour

	// The summaries of maxNodes nodes fill half of a message at most.
	maxNodes = 128
	maxName  = 128
	// maxEntry bounds a key with its value in bytes, and maxState all entries of a process with its tombstones.
	maxEntry = 1 << 10
	maxState = 1 << 20
)

// Gossip is what one process knows of all.
type Gossip struct {
	self     *replica
	replicas map[string]*replica // by node, the own one included
	random   *rand.Rand
	replaced bool
}

// Process is a copy of what is known of one process.
type Process struct {
	message.Process
	Live bool
	// Version can be compared with what Set returned there. It falls while the whole state is fetched again.
	Version uint64
	Values  map[string]string
}

// New returns the gossip of a process that knows only itself. It fails with failure.PayloadTooLarge for a long name.
func New(self message.Process, random *rand.Rand) (*Gossip, error) {
	if len(self.Node) > maxName {
		return nil, &failure.PayloadTooLarge{Limit: maxName}
	}
	own := newReplica(self, 0, time.Time{})
	return &Gossip{self: own, replicas: map[string]*replica{self.Node: own}, random: random}, nil
}

// Set publishes a value and returns the version from which on others have it. It fails with failure.PayloadTooLarge.
func (g *Gossip) Set(key, value string) (uint64, error) {
	if e, exists := g.self.entries[key]; exists && !e.Deleted && e.Value == value {
		return e.Version, nil
	}
	total := len(key) + len(value)
	if total > maxEntry {
		return 0, &failure.PayloadTooLarge{Limit: maxEntry}
	}
	for other, e := range g.self.entries {
		if other != key {
			total += entryBytes + len(other) + len(e.Value)
		}
	}
	if total > maxState {
		return 0, &failure.PayloadTooLarge{Limit: maxState}
	}
	g.self.version++
	g.self.entries[key] = entry{GossipEntry: message.GossipEntry{Key: key, Value: value, Version: g.self.version}}
	return g.self.version, nil
}

// Delete withdraws a key.
func (g *Gossip) Delete(key string, now time.Time) {
	if e, exists := g.self.entries[key]; exists && !e.Deleted {
		g.self.version++
		g.self.entries[key] = entry{message.GossipEntry{Key: key, Version: g.self.version, Deleted: true}, now}
	}
}

// Round beats, forgets what is old, and returns the processes to exchange with.
func (g *Gossip) Round(now time.Time) []message.Process {
	g.self.heartbeat++
	var live, dead []message.Process
	for _, r := range g.shuffled() {
		r.collect(now)
		switch {
		case r == g.self:
		case r.live(now):
			live = append(live, r.identity)
		case now.Sub(r.last) < Retention:
			dead = append(dead, r.identity)
		default:
			delete(g.replicas, r.identity.Node)
		}
	}
	chosen := live[:min(len(live), fanOut)]
	// All live processes together try each dead one about once a round.
	if g.random.IntN(len(live)+1) < len(dead) {
		chosen = append(chosen, dead[0])
	}
	return chosen
}

// Processes returns the newest known process of every node, in the order of their names.
func (g *Gossip) Processes(now time.Time) (list []Process) {
	for _, r := range g.sorted() {
		p := Process{Process: r.identity, Live: r == g.self || r.live(now), Version: r.version, Values: map[string]string{}}
		for key, e := range r.entries {
			if !e.Deleted {
				p.Values[key] = e.Value
			}
		}
		list = append(list, p)
	}
	return list
}

// Replaced reports whether a newer process has the name of this one. Nobody listens to this one then.
func (g *Gossip) Replaced() bool { return g.replaced }

func (g *Gossip) sorted() (list []*replica) {
	for _, node := range slices.Sorted(maps.Keys(g.replicas)) {
		list = append(list, g.replicas[node])
	}
	return list
}

// shuffled returns the replicas in an order that depends on the seed alone.
func (g *Gossip) shuffled() []*replica {
	list := g.sorted()
	g.random.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list
}
