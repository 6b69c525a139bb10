package scenario

import (
	"context"
	"errors"
	"maps"
	"net"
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

// handles are a producer and a consumer of the rows of one relay.
type handles struct {
	*running
	producer *client.Producer
	consumer *client.Consumer
}

// startPrograms declares a client ingestor and a client emitter, and opens them.
func (c *running) startPrograms(in, out *localcluster.Node, through client.Config) handles {
	c.settle()
	c.on(in, "CREATE SCHEMA counted (n I64);", "CREATE RELAY counts SCHEMA counted UNBRANCHED;",
		"CREATE INGESTOR entry FROM CLIENT SCHEMA counted TO counts INHERIT ALL UNBRANCHED;")
	c.on(out, "CREATE EMITTER taken FROM counts TO CLIENT SCHEMA counted MODE ACK SEQUENTIAL INHERIT ALL BATCH MAX MESSAGES 64 MAX SIZE 1MiB;")
	s := c.session(through)
	producer, err := s.Producer(c.ctx, "entry", client.ProducerOptions{})
	c.must(err)
	consumer, err := s.Consumer(c.ctx, "taken", client.ConsumerOptions{})
	c.must(err)
	return handles{c, producer, consumer}
}

// only is a client that reaches one node whatever it dials, as behind a load balancer.
func only(n *localcluster.Node) client.Config {
	return client.Config{Address: n.Session, Domain: "served", Dial: func(ctx context.Context, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", n.Session)
	}}
}

// start returns when the consumer has a row, and has not settled it.
func (p handles) start(n int64) (*client.Pending, *client.Batch) {
	p.t.Helper()
	builder := array.NewRecordBuilder(memory.DefaultAllocator, p.producer.Schema())
	builder.Field(0).(*array.Int64Builder).Append(n)
	pending, err := p.producer.Submit(p.ctx, builder.NewRecordBatch())
	p.must(err)
	return pending, p.receive(n)
}

func (p handles) receive(n int64) *client.Batch {
	p.t.Helper()
	batch, err := p.consumer.Next(p.ctx)
	p.must(err)
	require.Equal(p.t, []int64{n}, batch.Record.Column(0).(*array.Int64).Int64Values())
	return batch
}

func (p handles) finish(pending *client.Pending, batch *client.Batch) {
	p.t.Helper()
	p.must(batch.Ack(p.ctx))
	p.must(pending.Wait(p.ctx))
}

// kill ends a node while a row is under way. Package simulation shows how soon the programs hear of that.
func (p handles) kill(victim *localcluster.Node, n int64) (lost *client.Batch) {
	p.t.Helper()
	pending, batch := p.start(n)
	p.must(victim.Kill())
	require.ErrorIs(p.t, pending.Wait(p.ctx), failure.CodeBatchUnknown)
	p.must(p.ctx.Err())
	require.ErrorIs(p.t, batch.Ack(p.ctx), failure.CodeStaleAttempt)
	return batch
}

func TestProgramsWorkThroughANodeThatOwnsNoStep(t *testing.T) {
	c := startCluster(t, lasting)
	leader := c.settle()
	serving, owner := c.Running(leader)[0], c.Running(leader)[1]
	p := c.startPrograms(owner, owner, only(serving))

	c.on(owner, "CREATE USER ann WITH PASSWORD 'p';", "CREATE EMITTER listed FROM counts TO CLIENT SCHEMA counted REQUIRE USER ann INHERIT ALL BATCH MAX MESSAGES 1 MAX SIZE 1KiB;")
	_, err := c.session(only(serving)).Consumer(c.ctx, "listed", client.ConsumerOptions{})
	require.ErrorIs(t, err, failure.CodeUserNotListed)
	login := only(serving)
	login.User, login.Password = "ann", "p"
	ann, err := client.Dial(c.ctx, login)
	c.must(err)
	defer ann.Close(c.ctx)
	listed, err := ann.Consumer(c.ctx, "listed", client.ConsumerOptions{})
	c.must(err)
	c.run("ALTER EMITTER listed SET TO CLIENT SCHEMA counted REQUIRE USER bob;")
	_, err = listed.Next(c.ctx)
	require.ErrorContains(t, err, "RightLost")
	c.run("DROP EMITTER listed;")

	p.kill(owner, 1)
	c.startAll()
	lost := p.kill(serving, 2)
	c.startAll()
	again := p.receive(2)
	require.Equal(t, []any{lost.ID, 2}, []any{again.ID, again.Tries})
	c.must(again.Ack(c.ctx))
	p.finish(p.start(3))

	// reopened passes a row, and tells whether each handle was opened again since the last call. Terms belong to one opening.
	producer, consumer := &p.producer.Terms().Arrow[0], &p.consumer.Terms().Arrow[0]
	reopened := func(n int64) []bool {
		p.finish(p.start(n))
		formerProducer, formerConsumer := producer, consumer
		producer, consumer = &p.producer.Terms().Arrow[0], &p.consumer.Terms().Arrow[0]
		return []bool{producer != formerProducer, consumer != formerConsumer}
	}
	c.restart(leader)
	require.Equal(t, []bool{false, false}, reopened(4))
	c.run("RELOCATE INGESTOR entry ONTO NODE " + leader.Name + " IGNORE PREFERENCES;")
	require.Equal(t, []bool{true, false}, reopened(5))
	c.run("CORDON NODE "+serving.Name+";", "DRAIN NODE "+owner.Name+";")
	require.Equal(t, []bool{false, true}, reopened(6))
}

// Handles find their owners through any node. Changes, moves and a stop of the serving node or the owner lose, repeat and reorder nothing,
// and a schedule that is published for something else leaves a client ingestor where it is (CP-207).
func TestProgramsFollowTheirSteps(t *testing.T) {
	c := startCluster(t, lasting)
	p := c.startPrograms(c.Nodes[1], c.Nodes[2], client.Config{Address: c.Nodes[0].Session})
	producer, consumer := p.producer, p.consumer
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
	c.restart(c.Nodes[0])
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
