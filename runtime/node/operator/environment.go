package operator

import (
	"context"
	"slices"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/branch"
	"nervix/runtime/budget"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/forward"
	"nervix/runtime/guest"
	"nervix/runtime/partition"
	"nervix/runtime/relay"
	"nervix/runtime/report"
	"nervix/runtime/store/content"
	"nervix/runtime/summary"
)

// Environment is what a domain lends to its steps. It does not change while the steps run.
type Environment struct {
	// Host is the name of the cluster node that runs the steps.
	Host     string
	Revision *revision.ExecutionRevision
	Clock    clock.Clock
	// Wall is the clock for work that follows wall time even in a paced domain.
	Wall clock.Wall
	// Alarm makes short waits exact; it may be nil.
	Alarm    *clock.Alarm
	Reporter report.Reporter
	// Drops may be nil.
	Drops   *report.Drops
	Tracker *ack.Tracker
	Metrics *metric.Families
	// Shared has the ingestors that other cluster nodes may run too.
	Shared map[revision.Identity]bool
	// Saves tells that a checkpointer writes the state of the steps to disk.
	Saves bool
	// Replayed tells that the graph runs in a replay, where work takes no time on the clocks.
	Replayed bool
	// Budget counts the memory that the steps hold, and pauses ingestors. It may be nil.
	Budget *budget.Budget
	// Relays, Branches and HashMaps are indexed as in the revision.
	Relays     []*relay.Relay
	Branches   []*branch.Registry
	HashMaps   []*HashMap
	Connectors connector.Registry
	// HostIdentity is nil outside a server.
	HostIdentity connector.HostIdentity
	// Content holds the resources that the revision binds.
	Content content.Library
	Secrets content.Secrets
	Guests  *guest.Engine
	// Flow returns the summary of the records that a step sends to a relay or receives from it. The relay is
	// metric.None for the edge of an external system. If Flow is nil, each edge has a summary of its own.
	Flow func(node revision.Identity, relay string, sent bool) *summary.Flow
	// Evicted receives the concrete branches that ended to make room. It must not block.
	Evicted func([]branch.Eviction)
	// Offsets keep the positions of the ingestors whose domain owns them.
	Offsets map[revision.Identity]connector.OffsetStore
	// Backlogs keep the received records of the ingestors whose systems deliver nothing twice.
	Backlogs map[revision.Identity]*connector.Backlog
	// Sessions remembers what sources have left at their systems; it may be nil.
	Sessions *connector.Sessions
	// Ownership returns the claim of this node to an ingestor or emitter. The function and its result may be nil.
	Ownership func(domain string, step revision.Identity) connector.Ownership
	// Rewind returns what a restore asks of the consumer group of an ingestor. The function and its result may be nil.
	Rewind func(domain, ingestor string) connector.Rewind
	// Upgrading is connector.SourceConfig.Upgrading.
	Upgrading func() bool
	// Stale returns what keeps records out of the ingestors, beside their own holds. The function and its result may be nil.
	Stale func(domain string) *connector.Held
	// Permit returns nil if an emitter may write, and ack.ErrStopped if another node has taken the emitter over. It waits while
	// that is in doubt. fenced tells that the sink has met another writer. The function is nil outside a cluster.
	Permit func(ctx context.Context, domain string, emitter revision.Identity, fenced bool) error
}

func (e *Environment) flow(node revision.Identity, relay string, sent bool) *summary.Flow {
	if e.Flow == nil {
		return &summary.Flow{}
	}
	return e.Flow(node, relay, sent)
}

// Files returns the resources of the domain.
func (e *Environment) Files() content.Files {
	return content.Files{Library: e.Content, Secrets: e.Secrets, Domain: e.Revision.Domain}
}

// Relay finds a relay by name; nil when there is none.
func (e *Environment) Relay(name string) *relay.Relay {
	for i := range e.Revision.Relays {
		if e.Revision.Relays[i].Name == name {
			return e.Relays[i]
		}
	}
	return nil
}

// Shape returns what the rows of a relay look like between cluster nodes.
func (e *Environment) Shape(name string) forward.Shape {
	at := slices.IndexFunc(e.Revision.Relays, func(r revision.Relay) bool { return r.Name == name })
	return forward.Shape{Schema: e.Relays[at].Schema, Evicted: e.Evicted, Branches: e.Registry(e.Revision.Relays[at].Branch)}
}

// Registry returns the concrete branches of a contract; nil when unbranched.
func (e *Environment) Registry(contract revision.BranchContract) *branch.Registry {
	if !contract.Branched {
		return nil
	}
	return e.Branches[contract.Branch]
}

// Schema returns the schema with an index in the revision.
func (e *Environment) Schema(index uint32) *revision.Schema { return &e.Revision.Schemas[index] }

// BranchSchema returns the schema of the branch key of a contract; nil when unbranched.
func (e *Environment) BranchSchema(contract revision.BranchContract) *revision.Schema {
	if !contract.Branched {
		return nil
	}
	return e.Schema(e.Revision.Branches[contract.Branch].Schema)
}

// Evicts reports whether a new branch of the graph can end another branch.
func (e *Environment) Evicts() bool {
	return slices.ContainsFunc(e.Revision.Branches, func(b revision.Branch) bool { return b.MaxInstances > 0 })
}

// Holding returns the function by which a connector adds the memory of its client library to the account of its step.
func (e *Environment) Holding(identity revision.Identity) connector.Holding {
	return func(read func() int64) (stop func()) {
		return e.Budget.Watch(metric.HoldingClients, e.Revision.Domain, OwnerOf(identity), read)
	}
}

// Partitions returns how many partitions of a declared step run on this cluster node. The result is at least 1.
func (e *Environment) Partitions(step revision.Identity) int64 {
	parts := int64(0)
	for i := range e.Revision.Nodes {
		if n := &e.Revision.Nodes[i]; partition.Step(n.Identity) == step && (n.Placement.Primary == "" || n.Placement.Primary == e.Host) {
			parts++
		}
	}
	return max(parts, 1)
}

// OwnerOf returns the name of a step in the accounts of memory.
func OwnerOf(identity revision.Identity) string { return identity.Kind.String() + " " + identity.Name }

// Instantiate returns a client of the revision with the secrets and files of this cluster node. It returns nil for a nil index.
func (e *Environment) Instantiate(client *uint32) (*revision.Client, error) {
	if client == nil {
		return nil, nil
	}
	return connector.Instantiate(&e.Revision.Clients[*client], e.Files())
}
