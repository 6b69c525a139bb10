// Package scheduler decides which cluster node runs which node of a domain.
//
// The result is a complete DomainSchedule, the only durable definition of an execution. The package publishes and
// moves nothing. Its rules, the strongest first:
//
//  1. An endpoint runs on every live node.
//  2. A group of REQUIRE COLOCATION has one owner: where most of its state is, or else most of its members. So has each
//     partition of a branch. Of the further rules, only 3 and the replica of 4 hold for partitions (partitions.go).
//  3. An owner stays where it is while it lives.
//  4. A new owner is eligible. A replica of the state comes first; then it follows PREFER COLOCATION and SUGGEST SEPARATION by rank.
//  5. A materialized relay and its readers stay together.
//  6. The default policy of the domain counts.
//  7. The node that owns least takes the rest. A relay without state goes to its consumers and producers instead.
//
// A node with state has replicas on other cluster nodes (replicas.go). A new one stores, has no stranded rows of it, and is
// eligible, as far as such a node is left. A colocation group has the same replicas.
//
// Drain and Even plan moves away from owners that live, by the same rules (move.go).
//
// Main entry points: Place, Repair, Outdated, Moved, HandOver.
package scheduler
