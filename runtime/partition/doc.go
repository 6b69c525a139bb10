// Package partition names the partitions of a branch, and tells which one a key lies in.
//
// Each partition of a step or relay has a name of its own, such as sums#03/16. Schedules, revisions, channels, saved
// state and archives go by that name, so to them a partition is a step like any other. Users, metrics and the positions
// of rows go by the declared name. Both the names and the choice of a partition are stored, and must never change.
//
// The package knows no graph. Main type: Part.
//
// # Cost in large clusters
//
// These are estimates for 100 nodes and 256 partitions. No such cluster can form, because a node connects to at most 64 others.
//
//   - Each partition has a channel from each node that ingests, so a batch of 1,000 rows becomes 256 deliveries of 4.
//     This would be the limit.
//   - Each partition of an ALIGNED window after an endpoint asks each node for its watermark at least four times a second.
//     After a reingestor it asks every partition upstream, so that work grows with the product of the two counts.
//   - Two nodes that are lost at once have both copies of some partition in about 5 % of the cases, unless there are two replicas.
package partition
