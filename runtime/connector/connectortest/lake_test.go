package connectortest

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/google/uuid"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/lake"
	"nervix/runtime/connector/lake/laketest"
	"nervix/runtime/connector/table/tabletest"
)

func (fixtures) IcebergSink() SinkFixture {
	return func(t *testing.T, _ string) SinkPeer {
		cloud := laketest.NewCloud(t, nil)
		location := cloud.Create("s3://lake", laketest.Table{Name: "d.t", Columns: []string{"payload string required"}})
		plan := &revision.IcebergSink{Table: "t", Location: location}
		peer := staged(t, cloud, "S3", lake.OpenIceberg, plan)
		peer.Misname = func() string {
			plan.Table = "none"
			return "table 'd.none' does not exist"
		}
		peer.Refused, peer.Refusal = connector.Message{}, failure.CodeRowRefused
		peer.Received = func() []connector.Message { return ofRows(t, cloud.Scan("d.t")) }
		return peer
	}
}

func (fixtures) ParquetSink() SinkFixture {
	return func(t *testing.T, _ string) SinkPeer {
		cloud := laketest.NewCloud(t, nil)
		peer := staged(t, cloud, "GCS", lake.Folders{}.OpenParquet, &revision.ParquetSink{Objects: revision.Objects{Location: "gs://lake", Partitions: []string{"k"}}})
		peer.Refused, peer.Refusal = connector.Message{Payload: make([]byte, 300)}, failure.CodeUnfitForObject
		peer.Received = func() []connector.Message { return ofRows(t, laketest.Rows(t, cloud.Objects(""))) }
		return peer
	}
}

func (fixtures) LinesSink() SinkFixture {
	return func(t *testing.T, _ string) SinkPeer {
		cloud := laketest.NewCloud(t, nil)
		plan := &revision.LinesSink{Extension: "txt", Objects: revision.Objects{Location: "abfss://lake", Compression: revision.CompressionGzip}}
		peer := staged(t, cloud, "AZURE_BLOB", lake.Folders{}.OpenLines, plan)
		peer.Refused, peer.Refusal = connector.Message{Payload: []byte("two\nlines")}, failure.CodeUnfitForObject
		peer.Received = func() []connector.Message { return messages(laketest.Rows(t, cloud.Objects(""))...) }
		return peer
	}
}

// staged is what the fixtures of sinks with COMMIT EACH share.
func staged(t *testing.T, cloud *laketest.Cloud, system string, open connector.SinkOpener, plan revision.Sink) SinkPeer {
	return SinkPeer{
		Server:   cloud,
		Obstruct: func() func() { return cloud.Play(laketest.Refuse(http.StatusBadRequest, "<Code>QuotaExceeded</Code>")) },
		Misname: func() string {
			cloud.Play(laketest.Refuse(http.StatusNotFound, "<Code>NoSuchBucket</Code>"))
			return "NoSuchBucket"
		},
		Open: func(config connector.SinkConfig) (connector.Sink, error) {
			config.Client, config.Catalog, config.Notices = cloud.Client(system), cloud.Client("ICEBERG_REST"), new(Heard).Notices()
			config.Sink, config.Columns = plan, []revision.Field{tabletest.Column("payload", datatype.KindString)}
			sink, err := open(t.Context(), config)
			_, partitioned := plan.(*revision.ParquetSink)
			return asCommits{connecting(sink), partitioned}, err
		},
	}
}

func ofRows(t *testing.T, rows []string) []connector.Message {
	for i, text := range rows {
		var row struct{ Payload string }
		require.NoError(t, json.Unmarshal([]byte(text), &row))
		rows[i] = row.Payload
	}
	return messages(rows...)
}

// asCommits makes each Publish a commit, with the payloads as its text and as one column. Only a long payload has another partition.
type asCommits struct {
	connector.ConnectingSink
	partitioned bool
}

func (s asCommits) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	part := &connector.Part{Commit: uuid.Must(uuid.NewV7()), Rows: len(messages)}
	texts, levels := array.NewStringBuilder(memory.DefaultAllocator), array.NewStringBuilder(memory.DefaultAllocator)
	for _, message := range messages {
		texts.AppendValues([]string{string(message.Payload)}, []bool{message.Payload != nil})
		levels.Append(strings.Repeat("x", len(message.Payload)/100*100))
		part.Text = append(part.Text, message.Payload...)
		part.Ends = append(part.Ends, int32(len(part.Text)))
	}
	if part.Columns = []arrow.Array{texts.NewArray()}; s.partitioned {
		part.Partitions = []*array.String{levels.NewStringArray()}
	}
	s.ConnectingSink.Publish(ctx, []connector.Message{{Part: part}}, outcomes[:1])
	if connector.Fill(outcomes, outcomes[0]); outcomes[0] == nil {
		for row, why := range part.Left {
			outcomes[row] = &connector.RecordError{Cause: why}
		}
	}
}
