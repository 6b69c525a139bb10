package scenario

import (
	"context"
	"errors"
	"maps"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/tools/harness/localcluster"
)

// startPrograms declares a client ingestor and a client emitter, and opens them through the first node.
func (c *running) startPrograms(in, out *localcluster.Node) (*client.Producer, *client.Consumer) {
	c.settle()
	c.run("CREATE SCHEMA counted (n I64);", "CREATE RELAY counts SCHEMA counted UNBRANCHED;")
	c.on(in, "CREATE INGESTOR entry FROM CLIENT SCHEMA counted TO counts INHERIT ALL UNBRANCHED;")
	c.on(out, "CREATE EMITTER taken FROM counts TO CLIENT SCHEMA counted MODE ACK SEQUENTIAL INHERIT ALL BATCH MAX MESSAGES 64 MAX SIZE 1MiB;")
	s := c.session(client.Config{Address: c.Nodes[0].Session})
	producer, err := s.Producer(c.ctx, "entry", client.ProducerOptions{})
	c.must(err)
	consumer, err := s.Consumer(c.ctx, "taken", client.ConsumerOptions{})
	c.must(err)
	return producer, consumer
}

func TestProgramsOutliveAKilledOwner(t *testing.T) {
	c := startCluster(t, electing)
	producer, consumer := c.startPrograms(c.Nodes[1], c.Nodes[1])
	builder := array.NewRecordBuilder(memory.DefaultAllocator, producer.Schema())
	pass := func(n int64) (*client.Pending, *client.Batch) {
		builder.Field(0).(*array.Int64Builder).Append(n)
		pending, err := producer.Submit(c.ctx, builder.NewRecordBatch())
		c.must(err)
		batch, err := consumer.Next(c.ctx)
		c.must(err)
		require.Equal(t, []int64{n}, batch.Record.Column(0).(*array.Int64).Int64Values())
		return pending, batch
	}
	pending, batch := pass(1)
	c.must(c.Nodes[1].Kill())
	require.ErrorIs(t, pending.Wait(c.ctx), failure.CodeBatchUnknown)
	require.ErrorIs(t, batch.Ack(c.ctx), failure.CodeStaleAttempt)
	pending, batch = pass(2)
	c.must(batch.Ack(c.ctx))
	c.must(pending.Wait(c.ctx))
}

// Handles find their owners through any node. Changes, moves and a stop of the owner lose, repeat and reorder nothing, and a schedule that
// is published for something else leaves a client ingestor where it is (CP-207).
func TestProgramsFollowTheirSteps(t *testing.T) {
	c := startCluster(t, lasting)
	producer, consumer := c.startPrograms(c.Nodes[1], c.Nodes[2])
	var stop atomic.Bool
	var sent int64
	var rows []int64
	var taking sync.WaitGroup
	moving := make(chan struct{})
	produced := c.meanwhile(func(ctx context.Context) (err error) {
		var all []*client.Pending
		builder := array.NewRecordBuilder(memory.DefaultAllocator, producer.Schema())
		for ; !stop.Load(); sent++ {
			builder.Field(0).(*array.Int64Builder).Append(sent)
			pending, err := producer.Submit(ctx, builder.NewRecordBatch())
			if err != nil {
				return err
			}
			all = append(all, pending)
		}
		for _, pending := range all {
			err = errors.Join(err, pending.Wait(ctx))
		}
		return err
	})
	taking.Go(func() {
		defer close(moving)
		for batch, err := range consumer.Batches(c.ctx) {
			if err == nil {
				rows = append(rows, batch.Record.Column(0).(*array.Int64).Int64Values()...)
				_ = batch.Ack(c.ctx) // a lost one shows as a repeat
			}
			select {
			case moving <- struct{}{}:
			default:
			}
		}
	})
	change := func(text string) {
		<-moving
		c.run(text)
	}
	before := c.owners()
	change("ALTER INGESTOR entry SET FILTER WHERE n >= 0;")
	change("CREATE RELAY spare SCHEMA counted UNBRANCHED;")
	after := c.owners()
	maps.DeleteFunc(after, func(step, _ string) bool { return before[step] == "" })
	require.Equal(t, before, after)
	require.Equal(t, c.Nodes[1].Name, after["ingestor entry"])
	change("RELOCATE INGESTOR entry ONTO NODE " + c.Nodes[2].Name + " IGNORE PREFERENCES;")
	change("RELOCATE EMITTER taken ONTO NODE " + c.Nodes[0].Name + " IGNORE PREFERENCES;")
	<-moving
	c.must(c.Nodes[2].Stop())
	<-moving
	stop.Store(true)
	produced()
	consumer.Close(c.ctx)
	taking.Wait()
	require.Len(t, rows, int(sent))
	for i, n := range rows {
		require.EqualValues(t, i, n)
	}
}
