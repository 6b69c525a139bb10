package kafka

import (
	"fmt"
	"sync"

	"nervix/runtime/connector"
)

// gaps reports the records of a topic that a source will never get. A gap is reported before the offset behind it is
// stored, since nothing shows it afterwards. A store that fails finds it again, and only what it has grown by is news.
type gaps struct {
	notices *connector.Notices
	topic   string
	skips   *skips

	mu   sync.Mutex
	last map[int32]jump // by partition
	// passed holds the records that lay before the beginning of each partition without an offset. The lock of skips guards it.
	passed map[int32]int64
}

// skips sums up what a source has passed in all of its topics.
type skips struct {
	sync.Mutex
	topics  string
	records int64
}

// jump leads from the offset that was due to that at which reading goes on.
type jump struct{ from, to int64 }

// note returns the last jump of a partition, and keeps another.
func (g *gaps) note(partition int32, next jump) (last jump) {
	g.mu.Lock()
	defer g.mu.Unlock()
	last, g.last[partition] = g.last[partition], next
	return last
}

// deleted reports that retention has passed an offset. Markers of transactions and compacted records count too.
func (g *gaps) deleted(partition int32, from, to int64) {
	if last := g.note(partition, jump{from, to}); last.from == from {
		from = max(from, last.to)
	}
	if from >= to {
		return
	}
	g.notices.Gap(to-from, fmt.Sprintf("topic '%s' partition %d no longer has offset %d; reading goes on at offset %d, and %d record(s) are missing",
		g.topic, partition, from, to, to-from))
}

// cut reports a log that the broker has shortened. Nobody knows what lay behind the offset.
func (g *gaps) cut(partition int32, from, to int64) {
	if g.note(partition, jump{from, to}) == (jump{from, to}) {
		return
	}
	g.notices.Gap(0, fmt.Sprintf("the log of topic '%s' partition %d was cut before offset %d; reading goes on at offset %d, and records may be missing",
		g.topic, partition, from, to))
}

func (g *gaps) replaced() {
	g.mu.Lock()
	clear(g.last)
	g.mu.Unlock()
	g.notices.Gap(0, fmt.Sprintf("topic '%s' was deleted and made anew; what had not been read of the earlier one is missing", g.topic))
}

// skipped tells of the records that a reader without offsets leaves out. They are no gap, because an earlier reader may
// have had them. Behind such a reader they are a warning, which stands as long as the source.
func (g *gaps) skipped(starts, beginnings map[int32]int64, warn bool) {
	g.skips.Lock()
	defer g.skips.Unlock()
	more := int64(0)
	for partition, at := range beginnings {
		passed := max(0, at-starts[partition])
		more, g.passed[partition] = more+passed-g.passed[partition], passed
	}
	if g.skips.records += more; more == 0 {
		return
	}
	tell := g.notices.Show
	if warn {
		tell = g.notices.Warn
	}
	tell("skipped at start", fmt.Sprintf("the ingestor began without offsets in topic '%s', and skips %d record(s) that it held", g.skips.topics, g.skips.records))
}

// repeated tells the log and DESCRIBE that a group which has read before goes back to the oldest records, for lack of offsets.
func (g *gaps) repeated(partitions []int32) {
	text := fmt.Sprintf("the group had no offsets in topic '%s' partitions %v; reading goes on at the oldest records, which may come again", g.topic, partitions)
	g.notices.Remark("repeated records", text)
}

// forgotten reports that a group which has read before skips to the end of a partition, for lack of an offset.
func (g *gaps) forgotten(partition int32, end int64) {
	g.notices.Gap(0, fmt.Sprintf("the group has no offset in topic '%s' partition %d; reading goes on at its end, offset %d, and records may be missing",
		g.topic, partition, end))
}

// unarchived reports a partition that had nothing read at the cut of a backup, and has lost its first records.
func (g *gaps) unarchived(partition int32, start int64) {
	g.notices.Gap(0, fmt.Sprintf("the archive has no offset in topic '%s' partition %d; reading goes on at its oldest record, offset %d, and records may be missing",
		g.topic, partition, start))
}
