package lake

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/google/uuid"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/table/tabletest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// buckets has the URL of the bucket of a laketest.Cloud for each type of client.
var buckets = map[string]string{"S3": "s3://lake", "GCS": "gs://lake", "AZURE_BLOB": "wasbs://lake@account.blob.core.windows.net"}

var ids = []revision.Field{tabletest.Column("id", datatype.KindI64)}

// subject is an open sink.
type subject struct {
	connector.Sink
	t        testing.TB
	config   connector.SinkConfig
	holdings connectortest.Holdings
}

func open(t testing.TB, opener connector.SinkOpener, config connector.SinkConfig) *subject {
	s := &subject{t: t}
	config.Domain, config.Emitter, config.Holding, config.Notices = "d", "e", s.holdings.Watch, new(connectortest.Heard).Notices()
	config.Delivery.Retry = revision.Retry{Backoff: int64(time.Millisecond), Max: int64(5 * time.Millisecond)}
	sink, err := opener(t.Context(), config)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, sink.Close(context.Background())) })
	s.Sink, s.config = sink, config
	return s
}

// rows returns the part of a new commit, from a JSON array for each column.
func (s *subject) rows(columns ...string) *connector.Part {
	part := &connector.Part{Commit: uuid.Must(uuid.NewV7())}
	for i, text := range columns {
		column := columnOf(s.t, columnar.ArrowType(s.config.Columns[i].Type), text)
		part.Columns, part.Rows = append(part.Columns, column), column.Len()
	}
	return part
}

func columnOf(t testing.TB, kind arrow.DataType, text string) arrow.Array {
	column, _, err := array.FromJSON(memory.DefaultAllocator, kind, strings.NewReader(text))
	require.NoError(t, err)
	return column
}

// commit makes one attempt.
func (s *subject) commit(parts ...*connector.Part) error {
	messages, outcomes := make([]connector.Message, len(parts)), make([]error, len(parts))
	for i, part := range parts {
		messages[i].Part, outcomes[i] = part, errors.New("the sink set no outcome")
	}
	s.Publish(s.t.Context(), messages, outcomes)
	for _, outcome := range outcomes {
		require.Equal(s.t, outcomes[0], outcome)
		require.False(s.t, connector.IsRecordError(outcome))
	}
	return outcomes[0]
}

// left returns why rows of a part were left out.
func left(part *connector.Part) map[int32]string {
	reasons := map[int32]string{}
	for row, why := range part.Left {
		reasons[row] = why.Error()
	}
	return reasons
}
