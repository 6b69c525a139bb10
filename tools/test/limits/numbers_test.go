package limits

import (
	"context"
	"fmt"
	"math/rand/v2"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	natsclient "github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/scheduler"
	"nervix/generated/metric"
	"nervix/generated/record"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/kafka"
	"nervix/runtime/connector/nats"
	"nervix/runtime/execution"
	"nervix/runtime/pause"
	"nervix/runtime/report"
)

// numbered has every kind of node that runs. A placeholder names a sort of number and one of that sort.
// The ingestor and the emitter called probe show that records flow.
const numbered = `
CREATE SCHEMA item (id I64);
CREATE SCHEMA wide (id I64, pixels ARRAY<U8, $length.rows, $length.columns> OPTIONAL);
CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER);
CREATE CODEC item FROM WIRE JSON SCHEMA wire TO SCHEMA item;
CREATE BRANCH by_id SCHEMA item TTL $span.ttl MAX INSTANCES $count.branches EVICT LRU;
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '%s', 'auto.offset.reset' = 'earliest', 'queue.buffering.max.kbytes' = '$count.queue'};
CREATE CLIENT bus TYPE NATS CONFIG {'addr' = '%s'};
CREATE RELAY probed SCHEMA item UNBRANCHED;
CREATE RELAY items SCHEMA item BRANCHED BY by_id CAPACITY $count.capacity WITH MATERIALIZED STATE LAST BY TIMESTAMP;
CREATE RELAY others SCHEMA item BRANCHED BY by_id;
CREATE RELAY results SCHEMA item BRANCHED BY by_id;
CREATE RELAY widened SCHEMA wide BRANCHED BY by_id;
CREATE INGESTOR logged FROM KAFKA log TOPIC items OFFSET BY DOMAIN INSTANCES $count.consumers
    MODE ACK PARALLEL MAX $count.group BATCH TIMEOUT $span.batch ACK TIMEOUT $span.ack RETRY POLICY BACKOFF $span.retry MAX $span.retry
    ON QUIESCE SUSPEND DECODE USING item
    TO items INHERIT ALL BRANCHED BY by_id SET id = message.id FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE INGESTOR probe FROM NATS bus SUBJECT items QUEUE GROUP g INSTANCES $count.subscribers MODE NO_ACK SEQUENTIAL
    ON QUIESCE BUFFER MAX SIZE $size.buffer ON OVERFLOW DROP OLDEST DECODE USING item
    TO probed INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE REINGESTOR moved FROM probed TO items INHERIT ALL BRANCHED BY by_id SET id = input.id FLUSH IMMEDIATE ON MESSAGE ERROR LOG;
CREATE JUNCTION pass FROM items COLLECT FOR $span.collect MAX BATCH SIZE $size.collect BRANCHED BY by_id
    TO others INHERIT ALL FLUSH EACH $span.flush MAX BATCH SIZE $size.flush ON MESSAGE ERROR LOG;
CREATE DEDUPLICATOR once FROM items DEDUPLICATE ON input.id MAX TIME $span.once BRANCHED BY by_id
    TO widened SET id = input.id FLUSH IMMEDIATE ON MESSAGE ERROR LOG;
CREATE REORDERER ordered FROM items BY input.id MAX TIME $span.order BRANCHED BY by_id
    TO results INHERIT ALL FLUSH EACH $span.flush MAX BATCH SIZE $size.flush ON MESSAGE ERROR LOG;
CREATE WINDOW PROCESSOR totals FROM items WIDTH $count.width MESSAGES $span.width DURATION STEP $count.width MESSAGES BRANCHED BY by_id
    TO results SET id = COUNT(input.id) ON MESSAGE ERROR LOG;
CREATE CORRELATOR pairs LEFT FROM items RIGHT FROM others CORRELATE WHERE left.id = right.id MATCH EARLIEST MAX TIME $span.pair
    ON CORRELATION TIMEOUT DROP, DROP BRANCHED BY by_id TO results SET id = left.id FLUSH IMMEDIATE ON MESSAGE ERROR LOG;
CREATE GENERATOR beats USING MATERIALIZED STATE items EACH $span.beat BRANCHED BY by_id
    TO results SET id = relay_state.items.id FLUSH IMMEDIATE ON MESSAGE ERROR LOG;
CREATE EMITTER results FROM results TO KAFKA log TOPIC out
    MODE ACK PARALLEL MAX $count.window ACK TIMEOUT $span.confirm RETRY POLICY BACKOFF $span.again MAX $span.again
    ENCODE USING item INHERIT ALL FLUSH EACH $span.emit MAX BATCH SIZE $size.emit ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE EMITTER probe FROM probed TO NATS bus SUBJECT probed MODE NO_ACK RETRY POLICY BACKOFF 1ms MAX 1s
    ENCODE USING item INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
`

var placeholder = regexp.MustCompile(`\$(\w+)\.\w+`)

// sorts has an ordinary, the smallest and the largest value that the grammar takes. The largest runs as its bound.
var sorts = map[string][3]string{
	"span": {"5ms", "1ns", "9223372036854775807ns"}, "size": {"1KiB", "1B", "18446744073709551615B"},
	"count": {"2", "1", "18446744073709551615"}, "length": {"2", "1", "4294967295"},
}

// tolerant takes the failures that extreme numbers ask for, such as timeouts, and no defect.
type tolerant struct{ t *testing.T }

func (r tolerant) Report(event report.Event) {
	if event.Kind == report.InternalError {
		r.t.Error(event.Text())
	}
}

// Whatever numbers a graph was stored with, it plans, builds, runs, stops and starts again.
// The first three seeds give all numbers the same rank in their sorts; the others mix.
func TestExtremeNumbersRun(t *testing.T) {
	for seed := range 24 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random, chosen := rand.New(rand.NewPCG(uint64(seed), 0)), map[string]string{}
			text := placeholder.ReplaceAllStringFunc(numbered, func(name string) string {
				if rank := seed; chosen[name] == "" {
					if rank > 2 {
						rank = random.IntN(3)
					}
					chosen[name] = sorts[placeholder.FindStringSubmatch(name)[1]][rank]
				}
				return chosen[name]
			})
			t.Log(chosen)
			log, brokers := numberedLog(t)
			bus := numberedBus(t)
			runNumbered(t, registrytest.Graph(t, fmt.Sprintf(text, brokers, bus.ConnectedUrl())), log, bus)
		})
	}
}

func runNumbered(t *testing.T, graph *registry.Graph, log *kgo.Client, bus *natsclient.Conn) {
	schedule, err := scheduler.Place(nil, graph, scheduler.Lifecycle{Status: record.DomainStatusRunning, StartVersion: 1},
		scheduler.Members{Live: []string{"n1"}, Eligible: []string{"n1"}})
	require.NoError(t, err)
	planned, err := planner.Plan(schedule, 1, nil)
	require.NoError(t, err)
	families, err := metric.New(nil)
	require.NoError(t, err)
	host := execution.NewHost(execution.Config{
		Node: "n1", Endpoints: &engine{}, Reporter: tolerant{t}, Metrics: families, DrainTimeout: 50 * time.Millisecond,
		Connectors: connector.Registry{"KAFKA": kafka.System(), "NATS": nats.System()},
	})
	defer host.Close(context.Background())
	probed, err := bus.SubscribeSync("probed")
	require.NoError(t, err)
	before := allocated()
	for start := range 2 {
		_, err = host.Prepare(t.Context(), pause.Alone, planned, &revision.ExecutionDelta{Change: &revision.Install{}})
		require.NoError(t, err)
		require.NoError(t, host.Activate(t.Context(), planned.Domain))
		if start == 0 {
			require.Less(t, allocated()-before, uint64(128<<20), "no number decides what is allocated in advance")
		}
		require.NoError(t, log.ProduceSync(t.Context(), kgo.StringRecord(`{"id":1}`), kgo.StringRecord(`{"id":2}`)).FirstErr())
		sent := fmt.Sprintf(`{"id":%d}`, start)
		require.NoError(t, bus.Publish("items", []byte(sent)))
		message, err := probed.NextMsg(patience)
		require.NoError(t, err)
		require.JSONEq(t, sent, string(message.Data))
	}
}

// allocated is the number of bytes that the process has allocated so far.
func allocated() uint64 {
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	return memory.TotalAlloc
}

// numberedLog starts a Kafka cluster and connects to it.
func numberedLog(t *testing.T) (log *kgo.Client, brokers string) {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "items", "out"))
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	log, err = kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.DefaultProduceTopic("items"))
	require.NoError(t, err)
	t.Cleanup(log.Close)
	return log, strings.Join(cluster.ListenAddrs(), ",")
}

// numberedBus starts a NATS server and connects to it.
func numberedBus(t *testing.T) *natsclient.Conn {
	broker, err := server.NewServer(&server.Options{Host: "127.0.0.1", Port: -1, NoSigs: true, NoLog: true})
	require.NoError(t, err)
	broker.Start()
	t.Cleanup(broker.Shutdown)
	require.True(t, broker.ReadyForConnections(patience))
	bus, err := natsclient.Connect(broker.ClientURL())
	require.NoError(t, err)
	t.Cleanup(bus.Close)
	return bus
}
