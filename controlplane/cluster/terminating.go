package cluster

import (
	"context"
	"sync"
)

// Stage is how far a process has come with its shutdown. It ends with the process.
type Stage uint8

const (
	// Serving is a process that does not stop.
	Serving Stage = iota
	// Terminating is one that still takes part in consensus and in every change, but gets no new work (CP-364).
	Terminating
	// Drained is one that has finished its own work, and still stores the last writes of other nodes that stop.
	Drained
	// Gone is one that has finished, and owns and holds nothing. Nobody needs to wait for its return.
	Gone
)

// Announce tells the stage of this process to all nodes that answer before the context ends. The rounds of gossip would
// take longer than a shutdown.
func (c *Cluster) Announce(ctx context.Context, stage Stage) {
	var told sync.WaitGroup
	defer told.Wait()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.publish(keyStage, uint64(stage))
	c.refresh()
	for node, p := range c.peers {
		if p.joined && p.stage != Gone {
			told.Go(func() { _, _ = c.exchange(c.toNode(ctx, node)) }) // The others learn it from these.
		}
	}
}
