// Package partition names the partitions of a branch, and tells which one a key lies in.
//
// Each partition of a step or relay has a name of its own, such as sums#03/16. Schedules, revisions, channels, saved
// state and archives go by that name, so to them a partition is a step like any other. Users, metrics and the positions
// of rows go by the declared name. Both the names and the choice of a partition are stored, and must never change.
//
// The package knows no graph. Main type: Part.
package partition
