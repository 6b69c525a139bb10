package kafka

import (
	"fmt"

	"nervix/runtime/connector"
)

// gaps reports the records of a topic that a source will never get.
type gaps struct {
	notices *connector.Notices
	topic   string
}

// deleted reports that retention has passed an offset. Markers of transactions and compacted records count too.
func (g gaps) deleted(partition int32, from, to int64) {
	g.notices.Gap(to-from, fmt.Sprintf("topic '%s' partition %d no longer has offset %d; reading goes on at offset %d, and %d record(s) are missing",
		g.topic, partition, from, to, to-from))
}

// cut reports a log that the broker has shortened. Nobody knows what lay behind the offset.
func (g gaps) cut(partition int32, from, to int64) {
	g.notices.Gap(0, fmt.Sprintf("the log of topic '%s' partition %d was cut before offset %d; reading goes on at offset %d, and records may be missing",
		g.topic, partition, from, to))
}

func (g gaps) replaced() {
	g.notices.Gap(0, fmt.Sprintf("topic '%s' was deleted and made anew; what had not been read of the earlier one is missing", g.topic))
}
