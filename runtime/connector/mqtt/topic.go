package mqtt

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"nervix/runtime/connector"
)

// sharePrefix begins the filter of a shared subscription. The name of a group and a slash follow it.
const sharePrefix = "$share/"

const (
	// mostSlashes is Mosquitto's limit.
	mostSlashes = 200
	// coveredLevels bounds the topics whose filters are listed: each level doubles them.
	coveredLevels = 6
)

// textFault returns why MQTT cannot carry a text, as a predicate; empty when it can.
func textFault(text string) string {
	switch {
	case len(text) > largestText:
		return "is longer than 65535 bytes"
	case !utf8.ValidString(text) || strings.ContainsFunc(text, forbidden):
		return "holds a character that MQTT does not allow"
	}
	return ""
}

// forbidden reports whether a broker may close the connection for a character.
func forbidden(r rune) bool {
	return unicode.IsControl(r) || r >= 0xfdd0 && unicode.Is(unicode.Noncharacter_Code_Point, r)
}

// topicFault is textFault for the topic of a message.
func topicFault(topic string) string {
	switch {
	case topic == "":
		return "is empty"
	case strings.ContainsAny(topic, "+#"):
		return "holds + or #, which only the filter of an ingestor may"
	case strings.Count(topic, "/") > mostSlashes:
		return "has more than 200 slashes"
	}
	return textFault(topic)
}

// checkTopic judges the topic of a message. A broker would close the connection, which blames no record. It refuses
// its own topics as it does for missing rights, so a row that computes one would hold the emitter for good.
func checkTopic(topic string, computed bool) error {
	reason := topicFault(topic)
	if computed && (strings.HasPrefix(topic, "$SYS/") || strings.HasPrefix(topic, sharePrefix)) {
		reason = "belongs to the broker"
	}
	if reason == "" {
		return nil
	}
	return connector.InvalidTopic("MQTT topic", topic, reason)
}

// filterFault is textFault for the topic filter of a source.
func filterFault(filter string) string {
	levels := strings.Split(filter, "/")
	for n, level := range levels {
		if len(level) > 1 && strings.ContainsAny(level, "+#") {
			return "has + or # beside other characters in one level"
		} else if level == "#" && n < len(levels)-1 {
			return "goes on after #"
		}
	}
	return textFault(filter)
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

// unshared returns a filter without its group.
func unshared(filter string) string {
	if rest, shared := strings.CutPrefix(filter, sharePrefix); shared {
		_, filter, _ = strings.Cut(rest, "/")
	}
	return filter
}

// covering returns every filter that a topic fits. For a long topic it has only those that end early with #.
func covering(topic string) (filters []string) {
	heads := []string{""}
	for n, level := range strings.Split(topic, "/") {
		var longer []string
		for _, head := range heads {
			filters, longer = append(filters, head+"#"), append(longer, head+level+"/", head+"+/")
		}
		if heads = longer; n == coveredLevels {
			return filters
		}
	}
	for _, head := range heads {
		filters = append(filters, head+"#", strings.TrimSuffix(head, "/"))
	}
	return slices.DeleteFunc(filters, func(filter string) bool { return filter == "" })
}
