package lake

import (
	"context"
	"encoding/binary"
	"fmt"
	"strings"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/lake/storage"
	"nervix/runtime/net/location"
)

const (
	// mostKey is the limit of S3, GCS and Azure.
	mostKey = 1024
	// noValue is what readers know as a partition without a value.
	noValue = "__HIVE_DEFAULT_PARTITION__"
	// nameLength is that of the longest name of an object.
	nameLength = len("20060102T150405Z-01234567-0123-0123-0123-0123456789ab.jsonl.zst")
)

// Folders are those within which clients of TYPE FOLDER may write.
type Folders []string

// CheckObjects is the Check of TO PARQUET, TO LINES and FROM FILES.
func CheckObjects(client *revision.Client, _ bool) error { return storage.Check(client) }

// ObjectRules are those of TO PARQUET, TO LINES and FROM FILES.
func ObjectRules() connector.Rules { return connector.Rules{Name: locationFault} }

// IcebergRules are those of TO ICEBERG.
func IcebergRules() connector.Rules {
	return connector.Rules{Catalog: CheckCatalog, Name: locationFault}
}

func locationFault(client *revision.Client, clause, text string) string {
	if clause != "LOCATION" {
		return ""
	}
	below, fault := location.Parse(client.System, text)
	switch {
	case fault != "":
		return fault
	case tooLong(below):
		return "is too long"
	case storage.LacksAccount(client, below):
		return "must name an account, as in abfss://container@account.dfs.core.windows.net, because its client has no account_name"
	}
	return ""
}

func tooLong(below location.Location) bool { return len(below.Key)+1+nameLength > mostKey }

// format turns rows into files.
type format interface {
	// sift leaves out the rows that no file can hold.
	sift(part *connector.Part)
	encode(ctx context.Context, rows *group) ([]byte, error)
}

// objects writes one object for each partition of a commit.
type objects struct {
	*sink
	format    format
	extension string
	levels    []string
}

func (f Folders) open(config connector.SinkConfig, plan *revision.Objects, format format, extension string) (connector.Sink, error) {
	below, err := storage.Locate(config.Client, plan.Location)
	if err != nil {
		return nil, err
	}
	if tooLong(below) {
		return nil, &failure.UnfitLocation{Location: plan.Location, Reason: "is too long"}
	}
	store, err := storage.Open(config.Client, below, config.Host, f)
	if err != nil {
		return nil, err
	}
	return &objects{sink: newSink(config, store, below), format: format, extension: extension, levels: plan.Partitions}, nil
}

// Publish implements connector.Sink.
func (o *objects) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	o.publish(messages, outcomes, func(parts []*connector.Part) error {
		if o.drafted != parts[0].Commit {
			if err := o.draft(ctx, parts); err != nil {
				return err
			}
		}
		if err := o.upload(ctx, parts[0]); err != nil {
			return err
		}
		o.report(len(o.files))
		return nil
	})
}

// draft encodes the files. Their names follow from the commit, so that a repetition makes no further ones.
func (o *objects) draft(ctx context.Context, parts []*connector.Part) error {
	o.discard()
	id := parts[0].Commit
	name := time.Unix(id.Time().UnixTime()).UTC().Format("20060102T150405Z-") + id.String() + "." + o.extension
	for _, rows := range groupRows(parts, o.prepare) {
		path, fits := o.path(rows.key)
		at := o.below.Below(path + name)
		if !fits || len(at.Key) > mostKey {
			rows.leave(&failure.UnfitForObject{Reason: "its partition makes a level of more than 255 bytes, or a name of more than 1,024"})
			continue
		}
		content, err := o.format.encode(ctx, rows)
		if err != nil {
			return err
		}
		o.add(at, content, rows.rows)
	}
	o.drafted = id
	return nil
}

func (o *objects) prepare(part *connector.Part) keyer {
	if o.format.sift(part); len(part.Partitions) == 0 {
		return nil
	}
	return func(key []byte, row int32) []byte {
		for _, level := range part.Partitions {
			value := level.Value(int(row))
			key = append(binary.LittleEndian.AppendUint32(key, uint32(len(value))), value...)
		}
		return key
	}
}

// path returns the folders of a partition, each with its slash.
func (o *objects) path(key string) (path string, fits bool) {
	var levels strings.Builder
	for _, name := range o.levels {
		end := 4 + binary.LittleEndian.Uint32([]byte(key[:4]))
		level := storage.Escape(name) + "=" + spell(key[4:end])
		if key = key[end:]; len(level) > location.MostLevel {
			return "", false
		}
		levels.WriteString(level + "/")
	}
	return levels.String(), true
}

// spell returns a value as a folder has it. DuckDB looks for its words for null before it decodes, so an escaped first
// letter keeps them text.
func spell(value string) string {
	switch {
	case value == "":
		return noValue
	case value == noValue, strings.EqualFold(value, "null"):
		return fmt.Sprintf("%%%02X%s", value[0], value[1:])
	}
	return storage.Escape(value)
}
