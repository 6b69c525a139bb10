package connector

import (
	"errors"
	"maps"
	"path"
	"strconv"
	"strings"
	"time"

	"nervix/generated/failure"
)

const (
	// shownBytes bounds a topic in a failure.
	shownBytes = 200
	// strayPatience lets a topic that is being made become known to the brokers.
	strayPatience = 5 * time.Second
	// mostStrays bounds the refused topics that are remembered beside those of one batch.
	mostStrays = 4096
)

// KafkaTopic is the kind that InvalidTopic takes for a topic of Kafka.
const KafkaTopic = "Kafka topic"

// Topic returns the topic that the row of a message has computed, or else own, which is the declared topic of the sink.
func (m *Message) Topic(own string) string {
	if a := m.Attributes; a != nil && a.HasTopic {
		return a.Topic
	}
	return own
}

// IsPattern reports whether a name in TOPIC of a Kafka ingestor stands for several topics.
func IsPattern(name string) bool { return strings.Contains(name, "*") }

// Selects reports whether a name or pattern in TOPIC of a Kafka ingestor matches a topic.
func Selects(name, topic string) bool {
	matches, _ := path.Match(name, topic) // no topic has a slash or another special character
	return matches || name == topic
}

// KafkaTopicFault returns why Kafka does not allow the name of a topic. The reason is empty for a valid name.
func KafkaTopicFault(topic string) string {
	if topic == "" || len(topic) > 249 || strings.Trim(topic, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-") != "" {
		return "may hold only 1 to 249 of the characters a-z, A-Z, 0-9, '.', '_' and '-'"
	}
	return ""
}

// InvalidTopic returns the failure of a topic, which it shortens and escapes because a row may have computed it. kind is a
// noun such as "Kafka topic", and reason continues a sentence about the topic.
func InvalidTopic(kind, topic, reason string) *failure.InvalidTopic {
	if len(topic) > shownBytes {
		topic = topic[:shownBytes] + "…"
	}
	quoted := strconv.Quote(topic)
	return &failure.InvalidTopic{Kind: kind, Topic: quoted[1 : len(quoted)-1], Reason: reason}
}

// Strays decides whether a row is at fault when a system refuses its computed topic as missing or forbidden. The row is at
// fault once the refusal has lasted for a while, although the declared topic of the sink or the last successful topic works.
// Otherwise the refusal counts as an outage.
type Strays struct {
	own, last string
	patience  time.Duration
	since     map[string]time.Time
}

// NewStrays returns the Strays of a sink, given its declared topic and the timeout of its confirmations.
func NewStrays(own string, timeout time.Duration) *Strays {
	return &Strays{own: own, last: own, patience: min(timeout, strayPatience), since: map[string]time.Time{}}
}

// Judge turns each outcome with a failure.InvalidTopic into a RecordError if the row is at fault. A sink calls it after each
// try to publish. works must ask the system whether it accepts a topic, without writing to the topic.
func (s *Strays) Judge(count int, record func(i int) (topic string, outcome *error), works func(topic string) bool) {
	now, asked, sound, cleared := time.Now(), false, false, ""
	for i := range count {
		topic, outcome := record(i)
		if *outcome == nil {
			s.last = topic
			if len(s.since) > 0 && topic != cleared {
				delete(s.since, topic)
				cleared = topic
			}
			continue
		}
		refusal, is := errors.AsType[*failure.InvalidTopic](*outcome)
		if !is || topic == s.own || IsRecordError(*outcome) {
			continue
		}
		since, known := s.since[topic]
		if !known {
			s.since[strings.Clone(topic)] = now
		}
		if !known || now.Sub(since) < s.patience {
			continue
		}
		if !asked {
			asked, sound = true, works(s.last) || s.last != s.own && works(s.own)
		}
		if sound {
			*outcome = &RecordError{Cause: refusal}
		}
	}
	if s.last = strings.Clone(s.last); len(s.since) > mostStrays { // the memory of messages is not ours
		maps.DeleteFunc(s.since, func(_ string, since time.Time) bool { return now.Sub(since) >= s.patience })
	}
}
