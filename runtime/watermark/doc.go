// Package watermark tells how far in time a source has come.
//
// A Source answers two questions of the windows downstream. Its watermark is the event time up to which it is
// complete: the smallest over its partitions that still have records to read, and otherwise its latest time plus the
// time that it has been idle. Its stall is the domain time that it spent paused, disconnected or reading a backlog,
// which no window counts as silence.
//
// A row from the future moves no watermark. A source that has delivered nothing holds nobody back, and neither does
// one that has finished: its watermark is the domain time.
//
// The connector says what it reads, and the ingestor which times the rows had. The package knows no graph: a barrier
// of package node carries the answers behind the rows that were read before.
//
// A join also asks what a source has caught up with: a time at which its system held nothing that is still unsettled.
// Side makes the time of a side from the answers.
//
// In a cluster a Remote stands for a source on another node, and Listeners joins the sources of one endpoint.
package watermark
