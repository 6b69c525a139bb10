package ingest

import (
	"encoding/base64"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
)

// position returns what is known of the place of a record. One of a replay, or from the backlog of another system,
// has the topic that the ingestor names. One of FROM FILES has its path and line as topic and offset.
func (n *ingestor) position(payloads *connector.Payloads, record int) connector.Position {
	switch {
	case payloads.Positions != nil:
		return payloads.Positions[record]
	case payloads.File != nil:
		return connector.Position{Topic: payloads.File.Path, Partition: connector.NoPartition, Offset: payloads.File.Lines[record]}
	case payloads.Metadata != nil:
		return *payloads.Metadata[record]
	case payloads.Topics != nil:
		return connector.Position{Topic: payloads.Topics[record], Partition: connector.NoPartition}
	}
	return connector.Position{Topic: n.topic, Partition: connector.NoPartition}
}

// positionColumns returns the METADATA source of records.
func positionColumns(fields []revision.Field, positions []connector.Position) []arrow.Array {
	columns := make([]arrow.Array, len(fields))
	for i, field := range fields {
		builder := array.NewBuilder(memory.DefaultAllocator, columnar.ArrowType(field.Type))
		builder.Reserve(len(positions))
		add := metadataFields[field.Name]
		if add == nil {
			add = func(b array.Builder, p *connector.Position) { appendProperty(b, &field, p.Properties) }
		}
		for at := range positions {
			add(builder, &positions[at])
		}
		columns[i] = builder.NewArray()
	}
	return columns
}

// metadataFields append one value each. A key that is no text is null, and so is a time beyond DATETIME.
var metadataFields = map[string]func(array.Builder, *connector.Position){
	"topic":   appendTopic,
	"subject": appendTopic,
	"table":   appendTopic,
	"path":    appendTopic,
	"peer_addr": func(b array.Builder, p *connector.Position) {
		if p.Topic == "" {
			b.AppendNull()
		} else {
			appendTopic(b, p)
		}
	},
	"partition": func(b array.Builder, p *connector.Position) { b.(*array.Int32Builder).UnsafeAppend(p.Partition) },
	"offset":    appendOffset,
	"line":      appendOffset,
	"tombstone": appendTombstone,
	"deleted":   appendTombstone,
	"key": func(b array.Builder, p *connector.Position) {
		if p.Key == nil || !utf8.Valid(p.Key) {
			b.AppendNull()
		} else {
			b.(*array.StringBuilder).BinaryBuilder.Append(p.Key)
		}
	},
	"key_base64": func(b array.Builder, p *connector.Position) {
		var short [128]byte
		if p.Key == nil {
			b.AppendNull()
		} else {
			b.(*array.StringBuilder).BinaryBuilder.Append(base64.StdEncoding.AppendEncode(short[:0], p.Key))
		}
	},
	"timestamp": func(b array.Builder, p *connector.Position) {
		if at := p.Time.UnixNano(); time.Unix(0, at).Equal(p.Time) {
			b.(*array.TimestampBuilder).UnsafeAppend(arrow.Timestamp(at))
		} else {
			b.AppendNull()
		}
	},
}

func appendOffset(b array.Builder, p *connector.Position) {
	b.(*array.Int64Builder).UnsafeAppend(p.Offset)
}

func appendTombstone(b array.Builder, p *connector.Position) {
	b.(*array.BooleanBuilder).UnsafeAppend(p.Tombstone)
}

// appendTopic mends a subject that is no text: NATS allows any bytes.
func appendTopic(b array.Builder, p *connector.Position) {
	topic := p.Topic
	if !utf8.ValidString(topic) {
		topic = strings.ToValidUTF8(topic, "\ufffd")
	}
	b.(*array.StringBuilder).Append(topic)
}

// appendProperty appends the property of a field. One that is missing is null, or else the zero value.
func appendProperty(b array.Builder, field *revision.Field, properties []connector.Header) {
	at := slices.IndexFunc(properties, func(p connector.Header) bool { return p.Name == field.Name })
	switch texts, textual := b.(*array.StringBuilder); {
	case at >= 0 && textual:
		texts.Append(strings.ToValidUTF8(properties[at].Value, "\ufffd"))
	case at >= 0:
		_ = b.AppendValueFromString(properties[at].Value) // the source has written a value of the type
	case field.Nullable:
		b.AppendNull()
	default:
		b.AppendEmptyValue()
	}
}
