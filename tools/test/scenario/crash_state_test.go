package scenario

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/controlplane/client"
	"nervix/tools/harness/effort"
)

// countingGraph sums orders twice: by the minute behind a deduplicator, and in windows of 30 behind a correlator and a
// reorderer. The orders and the windows each have a second consumer on a broker that fails.
// The fake broker does not answer a member that it drops during a rebalance, so rebalances have a short limit.
const countingGraph = `BEGIN;
CREATE SCHEMA row (id I64, tenant I64, at DATETIME);
CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER, tenant INTEGER, at STRING);
CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA row ENCODE at AS RFC3339;
CREATE SCHEMA total (kind STRING, tenant I64, first I64, rows I64, ids I64, made STRING);
CREATE WIRE JSON SCHEMA total_wire MODE STRICT (kind STRING, tenant INTEGER, first INTEGER, rows INTEGER, ids INTEGER, made STRING);
CREATE CODEC total_json FROM WIRE JSON SCHEMA total_wire TO SCHEMA total;
CREATE SCHEMA tenant (tenant I64);
CREATE BRANCH by_tenant SCHEMA tenant TTL 1h;
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '$LOG', 'auto.offset.reset' = 'earliest', 'fetch.wait.max.ms' = '20',
    'session.timeout.ms' = '400', 'heartbeat.interval.ms' = '100', 'max.poll.interval.ms' = '3000'};
CREATE CLIENT failing TYPE KAFKA CONFIG {'bootstrap.servers' = '$FAILING'};
CREATE RELAY orders SCHEMA row BRANCHED BY by_tenant;
CREATE RELAY payments SCHEMA row BRANCHED BY by_tenant;
CREATE RELAY fresh SCHEMA row BRANCHED BY by_tenant;
CREATE RELAY paid SCHEMA row BRANCHED BY by_tenant;
CREATE RELAY sorted SCHEMA row BRANCHED BY by_tenant;
CREATE RELAY totals SCHEMA total BRANCHED BY by_tenant;
CREATE INGESTOR orders FROM KAFKA log TOPIC orders OFFSET BY $ORDERS INSTANCES 2 $READ TO orders $KEYED;
CREATE INGESTOR payments FROM KAFKA log TOPIC payments OFFSET BY $PAYMENTS $READ TO payments $KEYED;
CREATE DEDUPLICATOR once FROM orders DEDUPLICATE ON input.id MAX TIME 1h BRANCHED BY by_tenant TO fresh INHERIT ALL $FLUSH;
CREATE CORRELATOR pairs LEFT FROM fresh RIGHT FROM payments CORRELATE WHERE left.id = right.id MATCH EARLIEST MAX TIME 1h
    ON CORRELATION TIMEOUT DROP, DROP BRANCHED BY by_tenant TO paid SET id = left.id, tenant = left.tenant, at = left.at $FLUSH;
CREATE REORDERER sorting FROM paid BY input.id MAX TIME 10ms BRANCHED BY by_tenant TO sorted INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;
CREATE WINDOW PROCESSOR counted FROM sorted WIDTH 30 MESSAGES STEP 30 MESSAGES BRANCHED BY by_tenant TO totals SET kind = 'counted', $SUMS;
CREATE WINDOW PROCESSOR minutes FROM fresh WIDTH 1m DURATION STEP 1m DURATION ALIGNED LATENESS 10m BRANCHED BY by_tenant
    TO totals SET kind = 'minutes', $SUMS;
CREATE EMITTER out FROM totals TO KAFKA log TOPIC out $WRITE total_json INHERIT ALL $FLUSH ON GENERAL ERROR LOG;
CREATE EMITTER copied_orders FROM orders TO KAFKA failing TOPIC copies $WRITE json INHERIT ALL $FLUSH ON GENERAL ERROR LOG;
CREATE EMITTER copied_totals FROM totals TO KAFKA failing TOPIC copies $WRITE total_json INHERIT ALL $FLUSH ON GENERAL ERROR LOG;
COMMIT;`

var countingClauses = strings.NewReplacer(
	"$READ", "MODE ACK PARALLEL MAX 20 BATCH TIMEOUT 2ms ACK TIMEOUT 10s RETRY POLICY BACKOFF 10ms MAX 50ms ON QUIESCE SUSPEND DECODE USING json TIMESTAMP AT at",
	"$KEYED", "INHERIT ALL BRANCHED BY by_tenant SET tenant = message.tenant FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG",
	"$FLUSH", "FLUSH EACH 2ms MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG",
	"$SUMS", "tenant = branch.tenant, first = FIRST(input.id), rows = COUNT(input.id), ids = SUM(input.id), made = now() AS STRING ON MESSAGE ERROR LOG",
	"$WRITE", "MODE ACK PARALLEL MAX 100 ACK TIMEOUT 10s RETRY POLICY BACKOFF 10ms MAX 50ms ENCODE USING",
)

// ordersPerRound fills whole windows of each of the three tenants of a round.
const ordersPerRound = 270

// TestKillsCountEachRecordOnce kills the server again and again while it reads. A window may be published again, with the same
// values; the different ones add up to the input.
func TestKillsCountEachRecordOnce(t *testing.T) {
	t.Parallel()
	for name, offsets := range map[string][2]string{"group": {"CONSUMER GROUP orders", "CONSUMER GROUP payments"}, "domain": {"DOMAIN", "DOMAIN"}} {
		t.Run(name, func(t *testing.T) {
			p := begun(t)
			ctx, cancel := context.WithTimeout(t.Context(), 6*time.Minute)
			defer cancel()
			b := startCountingBrokers(t)
			graph := strings.NewReplacer("$LOG", b.log.ListenAddrs()[0], "$FAILING", b.failing.ListenAddrs()[0], "$ORDERS", offsets[0], "$PAYMENTS", offsets[1]).
				Replace(countingClauses.Replace(countingGraph))
			completed(t, ctx, sessionOf(t, ctx, p, client.Config{Domain: "served"}), "CREATE DOMAIN served;", graph, "START;")
			kills := effort.Kills(6)
			for round := range kills {
				b.broken.Store(round%3 == 1)
				b.produceRound(t, ctx, round)
				b.awaitCopies(t, ctx)
				<-time.After(rand.N(40 * time.Millisecond))
				require.NoError(t, p.kill())
				if round == kills-1 {
					b.expireMembers(t, ctx)
				}
				require.NoError(t, p.start())
			}
			b.broken.Store(false)
			// An order of the next day closes the last minutes, and stays in its own.
			require.NoError(t, b.writer.ProduceSync(ctx, orderRecord("orders", 100_000, 0)).FirstErr())
			orders := kills * ordersPerRound
			want, got := windowSums{orders, orders * (orders - 1) / 2}, map[string]windowSums{}
			for end := time.Now().Add(2 * patience); (got["counted"].Rows < orders || got["minutes"].Rows < orders) && time.Now().Before(end); {
				<-time.After(200 * time.Millisecond)
				got = sumWindows(t, topicValues(t, ctx, b.log, "out"))
			}
			require.Equal(t, map[string]windowSums{"counted": want, "minutes": want}, got)
			t.Logf("%d orders; %d windows were published %d times", orders, len(topicValues(t, ctx, b.log, "out")), b.log.PartitionInfo("out", 0).HighWatermark)
		})
	}
}

type windowSums struct{ Rows, IDs int }

// sumWindows adds up the windows of each kind. No two different ones may have the same branch and first row.
func sumWindows(t *testing.T, published map[string]bool) map[string]windowSums {
	type name struct {
		Kind          string
		Tenant, First int
	}
	sums, seen := map[string]windowSums{}, map[name]string{}
	for text := range published {
		var window struct {
			name
			windowSums
		}
		require.NoError(t, json.Unmarshal([]byte(text), &window))
		require.Empty(t, seen[window.name], "was published again as %s", text)
		seen[window.name] = text
		sums[window.Kind] = windowSums{sums[window.Kind].Rows + window.Rows, sums[window.Kind].IDs + window.IDs}
	}
	return sums
}

type countingBrokers struct {
	log, failing *kfake.Cluster
	writer       *kgo.Client
	broken       atomic.Bool
	copies       chan struct{}
}

func startCountingBrokers(t *testing.T, options ...kfake.Opt) *countingBrokers {
	b := &countingBrokers{copies: make(chan struct{})}
	var err error
	b.log, err = kfake.NewCluster(append(options, kfake.NumBrokers(1), kfake.SeedTopics(3, "orders", "payments"), kfake.SeedTopics(1, "out"),
		kfake.GroupMinSessionTimeout(time.Millisecond))...)
	require.NoError(t, err)
	t.Cleanup(b.log.Close)
	b.failing, err = kfake.NewCluster(append(options, kfake.NumBrokers(1), kfake.SeedTopics(1, "copies"))...)
	require.NoError(t, err)
	t.Cleanup(b.failing.Close)
	b.failing.ControlKey(kmsg.Produce.Int16(), func(kmsg.Request) (kmsg.Response, error, bool) {
		b.failing.KeepControl()
		select {
		case b.copies <- struct{}{}:
		default:
		}
		return nil, io.ErrClosedPipe, b.broken.Load()
	})
	b.writer, err = kgo.NewClient(kgo.SeedBrokers(b.log.ListenAddrs()...), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	require.NoError(t, err)
	t.Cleanup(b.writer.Close)
	return b
}

// expireMembers empties all groups. The fake broker starts no session timer for a member that is killed while it waits to
// join, so that member would keep its partitions until the next rebalance.
func (b *countingBrokers) expireMembers(t *testing.T, ctx context.Context) {
	groups, err := kadm.NewClient(b.writer).DescribeGroups(ctx)
	require.NoError(t, err)
	for name, group := range groups {
		request := kmsg.NewPtrLeaveGroupRequest()
		request.Group = name
		for _, member := range group.Members {
			request.Members = append(request.Members, kmsg.LeaveGroupRequestMember{MemberID: member.MemberID})
		}
		_, err = request.RequestWith(ctx, b.writer)
		require.NoError(t, err)
	}
}

// orderRecord dates orders a second apart. Every few rounds have new tenants, whose branches must be saved too.
func orderRecord(topic string, id, tenant int) *kgo.Record {
	at := time.Date(2020, 1, 1, 0, 0, id, 0, time.UTC).Format(time.RFC3339)
	return &kgo.Record{Topic: topic, Partition: rand.Int32N(3), Value: fmt.Appendf(nil, `{"id":%d,"tenant":%d,"at":%q}`, id, tenant, at)}
}

// produceRound writes orders with their payments. Every fourth order comes twice, in any partitions.
func (b *countingBrokers) produceRound(t *testing.T, ctx context.Context, round int) {
	var records []*kgo.Record
	for id := round * ordersPerRound; id < (round+1)*ordersPerRound; id++ {
		tenant := round/2 + id%3
		if records = append(records, orderRecord("orders", id, tenant), orderRecord("payments", id, tenant)); id%4 == 0 {
			records = append(records, orderRecord("orders", id, tenant))
		}
	}
	require.NoError(t, b.writer.ProduceSync(ctx, records...).FirstErr())
}

// awaitCopies returns when the server is in the middle of its work, or has done it all.
func (b *countingBrokers) awaitCopies(t *testing.T, ctx context.Context) {
	requests := 3 + rand.IntN(20)
	if b.broken.Load() {
		requests = 2
	}
	for range requests {
		select {
		case <-b.copies:
		case <-time.After(time.Second):
			require.NoError(t, ctx.Err())
			return
		}
	}
}
