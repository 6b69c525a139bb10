package graphtest

import (
	"encoding/base64"
	"slices"
	"strconv"
	"time"

	"go.yaml.in/yaml/v3"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/cmd/nervix-cli/replay"
	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/execution/offline"
)

// setters put one value of metadata into a position, and report whether it has its type.
var setters = map[string]func(to *connector.Position, text string) bool{
	"topic":     func(to *connector.Position, text string) bool { to.Topic = text; return true },
	"subject":   func(to *connector.Position, text string) bool { to.Topic = text; return true },
	"peer_addr": func(to *connector.Position, text string) bool { to.Topic = text; return true },
	"key":       func(to *connector.Position, text string) bool { to.Key = append([]byte{}, text...); return true },
	"key_base64": func(to *connector.Position, text string) bool {
		key, err := base64.StdEncoding.DecodeString(text)
		to.Key = key
		return err == nil
	},
	"partition": func(to *connector.Position, text string) bool {
		number, err := strconv.ParseUint(text, 10, 31)
		to.Partition = int32(number)
		return err == nil
	},
	"offset": func(to *connector.Position, text string) bool {
		number, err := strconv.ParseUint(text, 10, 62)
		to.Offset = int64(number)
		return err == nil
	},
	"timestamp": func(to *connector.Position, text string) bool {
		at, is := datafile.ParseInstant([]byte(text))
		to.Time = time.Unix(0, at)
		return is
	},
	"tombstone": func(to *connector.Position, text string) bool {
		to.Tombstone = text == "true"
		return to.Tombstone || text == "false"
	},
}

// property returns the setter of any other field.
func property(field *revision.Field) func(*connector.Position, string) bool {
	return func(to *connector.Position, text string) bool {
		to.Properties = append(to.Properties, connector.Header{Name: field.Name, Value: text})
		_, err := strconv.ParseUint(text, 10, 8)
		return field.Type.Kind == datatype.KindString || field.Type.Kind == datatype.KindI32 && err == nil ||
			field.Type.Kind == datatype.KindBool && (text == "true" || text == "false")
	}
}

func (r *run) metadataOf(step *Step) *yaml.Node {
	if step.Metadata.Kind != 0 {
		return &step.Metadata
	}
	return &r.test.Metadata
}

// withMetadata gives the records of a feed those values of their step that their source has. Offsets count on from the given one.
func (r *run) withMetadata(feed offline.Feed, step *Step, entry *replay.Entry) (offline.Feed, error) {
	position := connector.Position{Partition: connector.NoPartition}
	if source, is := entry.Plan.Source.(*revision.KafkaSource); is {
		position = connector.Position{Topic: source.Topic}
	}
	taken := false
	for _, value := range named(r.metadataOf(step)) {
		at := slices.IndexFunc(entry.Plan.Metadata, func(field revision.Field) bool { return field.Name == value.name })
		if at < 0 {
			continue
		}
		set := setters[value.name]
		if set == nil {
			set = property(&entry.Plan.Metadata[at])
		}
		if taken, r.given[value.Node] = true, true; value.Tag != "!!null" && (value.Kind != yaml.ScalarNode || !set(&position, value.Value)) {
			return feed, r.invalid(value.Line, "this is no %s, which is of type %s", value.name, entry.Plan.Metadata[at].Type.Kind)
		}
	}
	if !taken {
		return feed, nil
	}
	next := feed.Next
	feed.Next = func() (connector.Payloads, bool, error) {
		payloads, idle, err := next()
		payloads = (&datafile.Piece{Payloads: payloads}).Single()
		payloads.Positions = make([]connector.Position, len(payloads.Records))
		for i := range payloads.Positions {
			if payloads.Positions[i] = position; position.Tombstone {
				payloads.Records[i] = nil
			}
			position.Offset++
		}
		return payloads, idle, err
	}
	return feed, nil
}

// unusedMetadata refuses a value that no record has got.
func (r *run) unusedMetadata(steps []Step) error {
	for i := range steps {
		for _, value := range named(r.metadataOf(&steps[i])) {
			if !r.given[value.Node] {
				return r.invalid(value.Line, "no source that gets these rows has metadata '%s'; metadata is a map such as {topic: plant/boiler}", value.name)
			}
		}
	}
	return nil
}
