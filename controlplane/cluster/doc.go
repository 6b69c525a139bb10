// Package cluster makes one consensus group of the nodes that find each other.
//
// It runs gossip and health probes over a hub, and owns the node's consensus member. It knows no
// command and no domain.
//
//	c, err := cluster.Start(ctx, cluster.Config{Hub: hub, Consensus: config, Seeds: seeds})
//	defer c.Close()
//	hub.Start()
//	result, err := c.Node().Propose(ctx, command)
//
// # Founding
//
// A node gossips with its seeds: the configured ones and the members that it last knew. It founds a
// cluster only if Config.Found is set, its store is empty, and nobody told it of a cluster in three
// rounds. A founder that has lost its store looks like a new one, so with Config.Wary a majority of the
// seeds must answer in those rounds. The first leader commits a random birth, which every gossip message
// carries. A node without one takes the first that it hears, for the life of the process. Nodes of
// different births exchange nothing, so a second cluster cannot damage the first. The store of a cluster
// of one gets a birth at its first start here.
//
// The members of a recovered cluster publish the index from which it began, and a Survivor publishes its
// own. If that is higher, the leader does not admit the survivor, which ends with failure.StoreNewer.
//
// # Members
//
// The leader compares gossip with the membership every 200 ms, and makes one change at a time:
//
//	a live process with an unknown store  becomes a learner
//	a learner that has caught up          becomes a voter, in place of its node's former store
//	a member with another endpoint        is described anew
//
// Replacing a store needs a quorum of the former voters. Remove commits a removal together with the
// incarnation that it keeps out. No late gossip and no restart of the others undoes it. A later start
// of the removed node joins like any other (IC-369).
//
// # Availability
//
// Gossip tells who exists, and a probe each second tells who answers. A peer is unavailable once its
// probes have failed for the whole Config.Unavailability. With any other recent observation a peer
// that once was live stays available. Without one, gossip decides. A node whose own probes reach no
// other voter refuses those of the others, so a fault in either direction makes it unavailable.
//
// Main types: Cluster, Config, Peer, Health.
package cluster
