package replica

import (
	"context"
	"slices"

	"nervix/runtime/store/nodestate"
)

// Log is the replicated state of the cluster, as this node has applied it.
type Log interface {
	// Copies returns what it says of a place. It waits for nothing, because every write asks.
	Copies(place nodestate.Place) Copies
	// Watch returns the applied index, and a channel that is closed once there is a later one.
	Watch() (uint64, <-chan struct{})
	// Admit returns nil once this process has applied an index that it has asked the leader for.
	Admit(ctx context.Context) error
	// BeginReign and SetHolders return nil once their command is applied here, also if it was refused. They may be repeated.
	BeginReign(ctx context.Context, place nodestate.Place, owned uint64) error
	SetHolders(ctx context.Context, place nodestate.Place, reign, base uint64, holders []string) error
}

// Copies is what the log says of a place at one index; see record.Copies.
type Copies struct {
	Index uint64
	// Exists is false for a dropped step, and for all steps of a cluster of release 2.
	Exists                      bool
	Born, Owned, Reign, Changed uint64
	Primary                     string
	Replicas, Holders, Former   []string
	// DomainBorn and DomainRevision are what nodestate.Store.Claim takes.
	DomainBorn, DomainRevision uint64
	// Ancestors are what a new partition was split from, the nearest first. Changed counts their changes too.
	Ancestors []Source
}

// Source is a place of the same step that a reign may take its state from.
type Source struct {
	Name    string
	Holders []string
}

func (s Source) beside(place nodestate.Place) nodestate.Place {
	place.Name = s.Name
	return place
}

// wanted lists the primary and the replicas, in order.
func (c *Copies) wanted() []string {
	return slices.Sorted(slices.Values(append([]string{c.Primary}, c.Replicas...)))
}

func (c *Copies) schedules(node string) bool {
	return c.Primary == node || slices.Contains(c.Replicas, node)
}

// names reports whether a node keeps its copy.
func (c *Copies) names(node string) bool {
	return c.schedules(node) || slices.Contains(c.Holders, node) || slices.Contains(c.Former, node)
}

// noLog is that of a node outside any cluster.
type noLog struct{ Log }

func (noLog) Copies(nodestate.Place) Copies { return Copies{} }
