package kafka

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/watermark"
)

// The graph makes no row of any record, and each record is followed by another before it is settled.
func TestBusyPartitionWithoutRowsHoldsNoWatermark(t *testing.T) {
	const lastRow = int64(time.Hour)
	at := address(broker(t, topic(1)))
	foreign, progress := admin(t, at), watermark.New(clock.Wall{}, true)
	progress.Want(true)
	progress.Stall(watermark.Starting, false)
	progress.Resume(lastRow)
	produce(t, foreign, 0, numbers(0, 50)...)
	source, err := System().OpenSource(t.Context(), connector.SourceConfig{
		Client: client(at, "auto.offset.reset", "earliest"), Delivery: acknowledged(revision.AckModeSequential, 1), Progress: progress,
		Source: &revision.KafkaSource{Topic: "t", ConsumerGroup: new("g")},
	})
	require.NoError(t, err)
	graph := &connectortest.Graph{Acknowledged: true, Outcome: func(string, int) (<-chan struct{}, error) {
		return nil, foreign.ProduceSync(t.Context(), &kgo.Record{Topic: "t", Value: []byte("dropped")}).FirstErr()
	}}
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	running.Go(func() { assert.NoError(t, source.Run(ctx, graph)) })
	eventually(t, func() bool { return progress.Watermark() > lastRow+int64(300*time.Millisecond) })
}
