package kafka

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kadm"

	"nervix/generated/checkpoint"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// knownReader remembers that this node has read a topic, in a group or without one. A broker cannot tell a new group from
// one whose offsets have expired or went with their topic, and only a new one may begin at the end without a loss.
type knownReader struct {
	sessions *connector.Sessions
	notices  *connector.Notices
	// entry names no ingestor, because a group outlives its ingestors. What is stored has the ID of the topic as its filter.
	entry checkpoint.Session
	// old tells that it has read before, and follows that any reader of the domain has. Both are as of the opening, so that
	// all members of a new group take it for new.
	old, follows bool
	// awaited tells that the topic was missing when this reader last looked, so that all of its records are new.
	awaited bool
	// absence stands in place of the ID of a missing topic. It names the START AT, since a later one skips on request.
	absence string
}

const absent = "missing at start "

func notesAbsence(entry checkpoint.Session) bool {
	return len(entry.Filters) > 0 && strings.HasPrefix(entry.Filters[0], absent)
}

func newKnownReader(config connector.SourceConfig, plan *revision.KafkaSource, topic string) *knownReader {
	k := &knownReader{sessions: cmp.Or(config.Sessions, &connector.Sessions{}), notices: config.Notices, entry: checkpoint.Session{
		Address: connector.SettingsOf(config.Client).Get("bootstrap.servers"), ID: topic + " ", // a topic has no blank
	}}
	if plan.ConsumerGroup != nil {
		k.entry.ID += *plan.ConsumerGroup
	}
	k.absence = fmt.Sprint(absent, cmp.Or(config.Origin, &revision.SourceOrigin{}).Version)
	k.old = slices.ContainsFunc(k.sessions.List(), k.hasRead)
	k.awaited = slices.ContainsFunc(k.sessions.List(), k.awaits)
	k.follows = slices.ContainsFunc(k.sessions.List(), func(other checkpoint.Session) bool { return other.Ingestor == "" })
	return k
}

func (k *knownReader) is(other checkpoint.Session) bool {
	other.Filters = nil
	return other.Equal(&k.entry)
}

func (k *knownReader) hasRead(other checkpoint.Session) bool {
	return k.is(other) && !notesAbsence(other)
}

func (k *knownReader) awaits(other checkpoint.Session) bool {
	return k.is(other) && slices.Contains(other.Filters, k.absence)
}

// filtersOf returns none for a broker that gives its topics no IDs.
func filtersOf(topic kadm.TopicID) []string {
	if topic == (kadm.TopicID{}) {
		return nil
	}
	return []string{topic.String()}
}

// readAnother reports whether the name belonged to another topic when it was last read.
func (k *knownReader) readAnother(topic kadm.TopicID) bool {
	now := filtersOf(topic)
	return now != nil && slices.ContainsFunc(k.sessions.List(), func(other checkpoint.Session) bool {
		return k.hasRead(other) && len(other.Filters) > 0 && !slices.Equal(other.Filters, now)
	})
}

func (k *knownReader) remember(topic kadm.TopicID) { k.note(filtersOf(topic)) }

// miss notes that the topic does not exist. The ID of one that was read stays, and tells its successor apart.
func (k *knownReader) miss() {
	if list := k.sessions.List(); !slices.ContainsFunc(list, k.hasRead) && !slices.ContainsFunc(list, k.awaits) {
		k.note([]string{k.absence})
	}
}

func (k *knownReader) note(filters []string) {
	entry, warning := k.entry, ""
	entry.Filters = filters
	if err := k.sessions.Replace(k.is, entry); err != nil {
		warning = fmt.Sprintf("this node could not note that it reads the topic, and may miss a later loss of the offsets: %v", err)
	}
	k.notices.Warn("known reader", warning)
}
