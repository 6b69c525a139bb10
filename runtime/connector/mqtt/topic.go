package mqtt

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"

	"nervix/generated/failure"
)

// sharePrefix begins the filter of a shared subscription. The name of a group and a slash follow it.
const sharePrefix = "$share/"

// textFault returns why MQTT cannot carry a text, as a predicate; empty when it can.
func textFault(text string) string {
	switch {
	case len(text) > largestText:
		return "is longer than 65535 bytes"
	case !utf8.ValidString(text) || strings.ContainsFunc(text, unicode.IsControl):
		return "holds a character that MQTT does not allow"
	}
	return ""
}

// checkTopic judges the topic of a sink.
func checkTopic(topic string) error {
	if strings.ContainsAny(topic, "+#") {
		return &failure.InvalidTopic{Topic: topic, Reason: "holds + or #, which only the filter of an ingestor may"}
	}
	return checkFilter(topic)
}

// checkFilter judges the topic filter of a source.
func checkFilter(filter string) error {
	reason, levels := textFault(filter), strings.Split(filter, "/")
	for n, level := range levels {
		if len(level) > 1 && strings.ContainsAny(level, "+#") {
			reason = "has + or # beside other characters in one level"
		} else if level == "#" && n < len(levels)-1 {
			reason = "goes on after #"
		}
	}
	if reason != "" {
		return &failure.InvalidTopic{Topic: filter, Reason: reason}
	}
	return nil
}

// matches reports whether a topic fits a filter.
func matches(filter string, topic []byte) bool {
	for {
		wanted, filterRest, filterGoesOn := strings.Cut(filter, "/")
		level, topicRest, topicGoesOn := bytes.Cut(topic, []byte{'/'})
		switch {
		case wanted == "#":
			return true
		case wanted != "+" && wanted != string(level):
			return false
		case !topicGoesOn:
			return !filterGoesOn || filterRest == "#"
		case !filterGoesOn:
			return false
		}
		filter, topic = filterRest, topicRest
	}
}
