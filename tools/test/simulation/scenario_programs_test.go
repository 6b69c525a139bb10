package simulation_test

import (
	"context"
	"net"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/tools/test/simulation"
)

// handles are a producer and a consumer of the rows of one relay.
type handles struct {
	*running
	producer *client.Producer
	consumer *client.Consumer
}

// startPrograms gives a client ingestor and a client emitter to one node, and opens them through another. The client
// reaches that one whatever it dials, as behind a load balancer.
func (c *running) startPrograms(owner, serving *simulation.Node) handles {
	c.on(owner, "CREATE SCHEMA counted (n I64);", "CREATE RELAY counts SCHEMA counted UNBRANCHED;",
		"CREATE INGESTOR entry FROM CLIENT SCHEMA counted TO counts INHERIT ALL UNBRANCHED;",
		"CREATE EMITTER taken FROM counts TO CLIENT SCHEMA counted MODE ACK SEQUENTIAL INHERIT ALL BATCH MAX MESSAGES 64 MAX SIZE 1MiB;")
	config := at(serving)
	config.Dial = func(ctx context.Context, _ string) (net.Conn, error) {
		return c.Connect(ctx, serving.Settings.GRPCListen)
	}
	s := c.session(config)
	producer, err := s.Producer(c.ctx, "entry", client.ProducerOptions{})
	c.must(err)
	consumer, err := s.Consumer(c.ctx, "taken", client.ConsumerOptions{})
	c.must(err)
	return handles{c, producer, consumer}
}

// start returns when the consumer has a row, and has not settled it.
func (p handles) start(n int64) (*client.Pending, *client.Batch) {
	p.t.Helper()
	builder := array.NewRecordBuilder(memory.DefaultAllocator, p.producer.Schema())
	builder.Field(0).(*array.Int64Builder).Append(n)
	pending, err := p.producer.Submit(p.ctx, builder.NewRecordBatch())
	p.must(err)
	batch, err := p.consumer.Next(p.ctx)
	p.must(err)
	require.Equal(p.t, []int64{n}, batch.Record.Column(0).(*array.Int64).Int64Values())
	return pending, batch
}

// kill ends a node while a row is under way. The programs hear of that well before the silence of a link counts.
func (p handles) kill(victim *simulation.Node) {
	p.t.Helper()
	pending, batch := p.start(1)
	victim.Kill()
	killed := time.Now()
	require.ErrorIs(p.t, pending.Wait(p.ctx), failure.CodeBatchUnknown)
	require.Less(p.t, time.Since(killed), 5*time.Second)
	require.ErrorIs(p.t, batch.Ack(p.ctx), failure.CodeStaleAttempt)
}

func TestProgramsOutliveAKilledOwner(t *testing.T) {
	scenario(t, electing, func(_ *testing.T, c *running) {
		p := c.startPrograms(c.Nodes[1], c.Nodes[0])
		p.kill(c.Nodes[1])
		pending, batch := p.start(2)
		c.must(batch.Ack(c.ctx))
		c.must(pending.Wait(c.ctx))
	})
}

func TestProgramsHearAtOnceOfAKillThatNoFailoverFollows(t *testing.T) {
	for victim, name := range []string{"owner", "serving node"} {
		t.Run(name, func(t *testing.T) {
			scenario(t, lasting, func(_ *testing.T, c *running) {
				followers := c.Running(c.settle())
				c.startPrograms(followers[0], followers[1]).kill(followers[victim])
			})
		})
	}
}
