// Package watermark tells how far in time a source has come.
//
// The watermark of a Source is the event time up to which it has delivered all rows that are not late. It is the smallest
// time over the partitions that still have records to read. Without such partitions, it is the latest time of the source
// plus the time for which the source has been idle. A row from the future moves no watermark. A source that has delivered
// nothing holds nobody back, and the watermark of a finished source is the domain time.
//
// A stall is domain time that a source spends paused, disconnected or reading a backlog. No window counts a stall as
// silence. A source has caught up with a time if all records that its system held at that time are settled, so that they
// will not come again. Joins wait for that.
//
// # What a connector calls
//
// A connector that cannot see the backlog of its system needs no call, because the ingestor observes the times of the rows.
// A connector that reads a log calls SettleTo as its records succeed. While the Source is Watched, it also calls
// CheckBacklog at intervals, and Lap for each partition that is behind. A source of files calls List for each listing
// instead.
//
// # What the engine uses
//
// The package knows no graph. A barrier of package node carries the readings of sources behind the rows that were read
// before. Side combines the readings for one side of a join. In a cluster, Remote stands for a source on another node, and
// Listeners combines the sources of an ingestor that listens on every node.
package watermark
