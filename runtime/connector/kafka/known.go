package kafka

import (
	"cmp"
	"slices"

	"nervix/generated/checkpoint"
	"nervix/runtime/connector"
)

// knownGroup remembers that this node has read a topic in a group. A broker cannot tell a new group from one whose
// offsets have expired or went with their topic, and only a new one may begin at the end without a loss.
type knownGroup struct {
	sessions *connector.Sessions
	// entry names no ingestor, because a group outlives its ingestors.
	entry checkpoint.Session
	// old is as of the opening, so that all members of a new group take it for new.
	old bool
}

func newKnownGroup(config connector.SourceConfig, group, topic string) *knownGroup {
	k := &knownGroup{sessions: cmp.Or(config.Sessions, &connector.Sessions{}), entry: checkpoint.Session{
		Address: connector.SettingsOf(config.Client).Get("bootstrap.servers"), ID: topic + " " + group, // a topic has no blank
	}}
	k.old = slices.ContainsFunc(k.sessions.List(), k.is)
	return k
}

func (k *knownGroup) is(other checkpoint.Session) bool { return other.Equal(&k.entry) }

func (k *knownGroup) remember() error { return k.sessions.Replace(k.is, k.entry) }
