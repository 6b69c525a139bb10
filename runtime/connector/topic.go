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

// KafkaTopic is a kind of InvalidTopic.
const KafkaTopic = "Kafka topic"

// Topic returns the topic that the row of a message has computed, or else that of the sink.
func (m *Message) Topic(own string) string {
	if a := m.Attributes; a != nil && a.HasTopic {
		return a.Topic
	}
	return own
}

// IsPattern reports whether what a Kafka ingestor names stands for several topics.
func IsPattern(name string) bool { return strings.Contains(name, "*") }

// Selects reports whether what a Kafka ingestor names is a topic, or matches it.
func Selects(name, topic string) bool {
	matches, _ := path.Match(name, topic) // no topic has a slash or another special character
	return matches || name == topic
}

// KafkaTopicFault returns why Kafka does not allow a topic, as a predicate; empty when it does.
func KafkaTopicFault(topic string) string {
	if topic == "" || len(topic) > 249 || strings.Trim(topic, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-") != "" {
		return "may hold only 1 to 249 of the characters a-z, A-Z, 0-9, '.', '_' and '-'"
	}
	return ""
}

// InvalidTopic returns the failure of a topic that a row may have made. kind is such as "Kafka topic", and reason a predicate.
func InvalidTopic(kind, topic, reason string) *failure.InvalidTopic {
	if len(topic) > shownBytes {
		topic = topic[:shownBytes] + "…"
	}
	quoted := strconv.Quote(topic)
	return &failure.InvalidTopic{Kind: kind, Topic: quoted[1 : len(quoted)-1], Reason: reason}
}

// Strays tells whose fault it is when a system calls a computed topic missing or forbidden. It is the row's once the refusal
// has lasted, while the system would take records for the sink's own topic or for the last that took one. Otherwise it is an outage.
type Strays struct {
	own, last string
	patience  time.Duration
	since     map[string]time.Time
}

// NewStrays returns those of a sink with its own topic, and the timeout of its confirmations.
func NewStrays(own string, timeout time.Duration) *Strays {
	return &Strays{own: own, last: own, patience: min(timeout, strayPatience), since: map[string]time.Time{}}
}

// Judge looks at the records of one try. It turns an outcome that holds a failure.InvalidTopic into a RecordError where the
// row is to blame. works asks the system about a topic, without writing to it.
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
