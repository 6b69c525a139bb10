package search

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	natsserver "github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/runtime/clock"
)

const partitions = 2

// brokers are a NATS server and a Kafka cluster that are reached through pipes, with a producer each.
type brokers struct {
	nats      nats.Option
	kafka     kgo.Opt
	publisher *nats.Conn
	producer  *kgo.Client
}

func startBrokers(t *testing.T, feeds []*feed) *brokers {
	t.Cleanup(func() { time.Sleep(time.Minute) }) // the last timers of the libraries run out
	bus, err := natsserver.NewServer(&natsserver.Options{DontListen: true, NoLog: true, NoSigs: true, NoSystemAccount: true})
	require.NoError(t, err)
	bus.Start()
	t.Cleanup(bus.Shutdown)
	require.True(t, bus.ReadyForConnections(time.Minute))
	network := new(kfake.VirtualNetwork)
	b := &brokers{nats: nats.InProcessServer(bus), kafka: kgo.Dialer(network.DialContext)}
	b.publisher, err = nats.Connect("", b.nats)
	require.NoError(t, err)
	t.Cleanup(b.publisher.Close)

	var topics []string
	for _, f := range feeds {
		topics = append(topics, f.name)
	}
	cluster, err := kfake.NewCluster(kfake.Ports(9092), kfake.ListenFn(network.Listen), kfake.SeedTopics(partitions, topics...))
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	b.producer, err = kgo.NewClient(b.kafka, kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ProducerBatchCompression(kgo.NoCompression()))
	require.NoError(t, err)
	t.Cleanup(b.producer.Close)
	return b
}

// record is what a producer sends. Its remainder by tenants+1 is its tenant.
type record int64

func (r record) tenant() int { return int(r % (tenants + 1)) }

func (r *run) record(tenant int) record { return record(r.records.Add(tenants+1) + int64(tenant)) }

// load sends records until the context ends. It does not wait for answers.
func (r *run) load(ctx context.Context, d dice, f *feed) {
	var sending sync.WaitGroup
	defer sending.Wait()
	gap := pick(d, 20*time.Millisecond, 80*time.Millisecond, 400*time.Millisecond)
	for sent := 0; sent < 300 && clock.Sleep(ctx, d.upTo(gap)); sent++ {
		group := make([]record, 1+d.IntN(4))
		for i := range group {
			group[i] = r.record(d.IntN(tenants))
		}
		sending.Go(func() { r.send(ctx, f, group) })
	}
}

// loadStates gives branches their state now and then. It has one tenant more, whose branch may evict another.
func (r *run) loadStates(ctx context.Context, d dice) {
	for gap := pick(d, 100*time.Millisecond, time.Second, time.Minute); clock.Sleep(ctx, d.upTo(gap)); {
		r.send(ctx, r.graph.states, []record{r.record(d.IntN(tenants + 1))})
	}
}

func (r *run) send(ctx context.Context, f *feed, group []record) {
	if f.system == overHTTP {
		r.post(ctx, f, group)
		return
	}
	r.ledger.accept(f, group)
	sent := func(_ *kgo.Record, err error) {
		if err != nil {
			r.fail("producer: %v", err)
		}
	}
	for _, record := range group {
		if payload := fmt.Append(nil, record); f.system == overNATS {
			sent(nil, r.brokers.publisher.Publish(f.name, payload))
		} else {
			r.brokers.producer.Produce(r.t.Context(), &kgo.Record{Topic: f.name, Partition: int32(record % partitions), Value: payload}, sent)
		}
	}
}

func (r *run) post(ctx context.Context, f *feed, group []record) {
	var body strings.Builder
	for _, record := range group {
		fmt.Fprintln(&body, record)
	}
	request := httptest.NewRequestWithContext(ctx, http.MethodPost, "http://localhost/"+f.name, strings.NewReader(body.String()))
	request.Header.Set("Content-Type", "application/x-ndjson")
	answer := httptest.NewRecorder()
	r.server.machine.Process().Intake.ServeHTTP(answer, request)
	if answer.Code == http.StatusAccepted {
		r.ledger.accept(f, group)
	}
}
