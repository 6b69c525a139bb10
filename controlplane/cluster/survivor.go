package cluster

import (
	"fmt"

	"nervix/controlplane/cluster/gossip"
	"nervix/controlplane/consensus"
	"nervix/generated/failure"
)

// Survivor is what a node had of a cluster that has lost its majority.
type Survivor struct {
	Birth, Index uint64
	// Anyway tells that the operator gives up what only this store has.
	Anyway bool
}

// NewerThan reports whether the store has changes that a recovery lacks.
func (s Survivor) NewerThan(r consensus.Recovery) bool {
	return s.Birth == r.Former && s.Index > r.Index
}

func (s Survivor) refuses(r consensus.Recovery) bool { return s.NewerThan(r) && !s.Anyway }

// BirthText returns a birth as operators read and write it.
func BirthText(birth uint64) string { return fmt.Sprintf("%016x", birth) }

const (
	survivorFormat = "%x %x %t"
	recoveryFormat = "%x %x %q"
)

// publishSurvivor comes before the node takes a birth. Gossip keeps that order, so no leader admits it unjudged.
func (c *Cluster) publishSurvivor() {
	if s := c.config.Survivor; s.Birth != 0 {
		c.publishText(keySurvivor, fmt.Sprintf(survivorFormat, s.Birth, s.Index, s.Anyway))
	}
}

func (c *Cluster) publishRecovery(r consensus.Recovery) {
	if r.Former != 0 {
		c.publishText(keyRecovery, fmt.Sprintf(recoveryFormat, r.Former, r.Index, r.Node))
	}
}

func survivorOf(p gossip.Process) (s Survivor) {
	if text, has := p.Values[keySurvivor]; has {
		_, _ = fmt.Sscanf(text, survivorFormat, &s.Birth, &s.Index, &s.Anyway) // What cannot be read stays zero.
	}
	return s
}

func recoveryOf(p gossip.Process) (r consensus.Recovery) {
	if text, has := p.Values[keyRecovery]; has {
		_, _ = fmt.Sscanf(text, recoveryFormat, &r.Former, &r.Index, &r.Node) // What cannot be read stays zero.
	}
	return r
}

// endIfNewer ends a node that no leader of this cluster admits.
func (c *Cluster) endIfNewer() {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.config.Survivor
	for _, p := range c.peers {
		if r := p.recovery; s.refuses(r) {
			c.end(&failure.StoreNewer{Node: c.self.Node, Index: s.Index, Recoverer: r.Node, Recovered: r.Index, Birth: BirthText(s.Birth)})
		}
	}
}
