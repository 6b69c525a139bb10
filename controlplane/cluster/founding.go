package cluster

import (
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"nervix/controlplane/cluster/gossip"
	"nervix/generated/failure"
	"nervix/runtime/clock"
)

// foundingRounds is how often in a row the seeds must know of no cluster before one is founded.
const foundingRounds = 3

// foreignMemory is how long a node of another birth counts after the last meeting.
const foreignMemory = 30 * time.Second

// seed is the outcome of the last exchange with an endpoint.
type seed struct {
	node string // empty if nobody was reached
	err  error
}

// askSeeds gossips with the seeds at which no live node is known, and founds the cluster if it may.
func (c *Cluster) askSeeds() {
	var seeds map[string]*seed
	for rounds, running := 0, true; running; running = clock.Sleep(c.life, gossip.Interval) {
		seeds = c.seedRound(seeds)
		rounds++
		for _, s := range seeds {
			if s.node != "" && s.err != nil {
				rounds = 0 // a node is there, and has not said where it belongs
			}
		}
		if c.config.Wary && !c.majorityAnswered(seeds) {
			rounds = 0
		}
		if rounds >= foundingRounds && c.claimFounding() {
			if err := c.node.Found(c.life); err != nil {
				c.end(err)
			}
		}
	}
}

// majorityAnswered counts nodes, since several endpoints may lead to one. Each silent endpoint counts as another node,
// and so does a survivor: it waits for a recovered cluster, and an empty one would remove its state.
func (c *Cluster) majorityAnswered(seeds map[string]*seed) bool {
	answered, silent, peers := map[string]bool{c.self.Node: true}, 0, c.Peers()
	for _, s := range seeds {
		if s.node == "" || slices.ContainsFunc(peers, func(p Peer) bool { return p.Node == s.node && p.Survivor.Birth != 0 }) {
			silent++
		} else {
			answered[s.node] = true
		}
	}
	return len(answered) > silent
}

// seedRound returns the present seeds by endpoint.
func (c *Cluster) seedRound(former map[string]*seed) map[string]*seed {
	endpoints := slices.Clone(c.config.Seeds)
	for _, m := range c.node.Status().Membership.Members {
		endpoints = append(endpoints, m.Address)
	}
	seeds, peers := map[string]*seed{}, c.Peers()
	var round sync.WaitGroup
	defer round.Wait()
	for _, endpoint := range endpoints {
		if endpoint == "" || seeds[endpoint] != nil {
			continue
		}
		s := former[endpoint]
		if s == nil {
			s = new(seed)
		}
		seeds[endpoint] = s
		known := slices.IndexFunc(peers, func(p Peer) bool {
			return p.Live && p.Endpoint != "" && (p.Endpoint == endpoint || p.Node == s.node)
		})
		if known < 0 || s.err != nil {
			round.Go(func() { c.askSeed(endpoint, s) })
		} else {
			s.node = peers[known].Node
		}
	}
	return seeds
}

func (c *Cluster) askSeed(endpoint string, s *seed) {
	before := s.err
	switch s.node, s.err = c.exchange(c.toEndpoint(endpoint)); {
	case errors.Is(s.err, failure.CodeForeignCluster) && !errors.Is(before, failure.CodeForeignCluster):
		c.config.Logger.Error("seed refused", "endpoint", endpoint, "error", s.err)
	case s.err != nil && before == nil && c.life.Err() == nil:
		c.config.Logger.Warn("seed did not answer", "endpoint", endpoint, "error", s.err)
	}
}

// claimFounding returns true at most once. No peer's birth is taken afterwards.
func (c *Cluster) claimFounding() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.config.Found || c.founding || c.birth != 0 || c.node.Status().Term != 0 {
		return false
	}
	c.founding = true
	return true
}

// belongTo keeps the first birth that it is given. The caller holds the mutex.
func (c *Cluster) belongTo(birth uint64) {
	if c.birth == 0 && birth != 0 {
		c.birth = birth
		c.publish(keyBirth, birth)
	}
}

func (c *Cluster) foreign(birth uint64) bool { return c.birth != 0 && birth != 0 && birth != c.birth }

// meet notes whether a node is of another birth, and then fails. The caller holds the mutex.
func (c *Cluster) meet(node string, foreign bool) error {
	if !foreign {
		delete(c.foreigners, node)
		return nil
	}
	c.foreigners[node] = time.Now()
	return &failure.ForeignCluster{Node: node}
}

// Foreigners names the nodes that this one has lately met, and that belong to another cluster of the same name.
func (c *Cluster) Foreigners() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.foreigners, func(_ string, met time.Time) bool { return time.Since(met) >= foreignMemory })
	return slices.Sorted(maps.Keys(c.foreigners))
}

func (c *Cluster) drawBirth() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return max(c.random.Uint64(), 1)
}
