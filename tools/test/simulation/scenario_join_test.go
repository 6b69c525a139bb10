package simulation_test

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/controlplane/client"
	"nervix/controlplane/server"
	"nervix/generated/document"
	"nervix/generated/driver"
	"nervix/runtime/budget"
	"nervix/runtime/connector"
	"nervix/runtime/connector/application"
	"nervix/runtime/connector/intake"
	"nervix/runtime/execution"
	"nervix/tools/harness/effort"
	"nervix/tools/test/simulation"
)

// fact is a row of either side. Its time is a second of a day that lies a month before the test.
type fact struct{ id, k, second int }

const (
	factFields = "DECODE JSON (id I64, k I64, at DATETIME, pad STRING OPTIONAL)"
	// noPartner stands in a result for the id of a partner that is missing.
	noPartner = -1
)

// joining is a cluster beside a broker, with one domain at a time that sends results to an outlet.
type joining struct {
	*archiving
	out   *outlet
	epoch time.Time
	// pad makes each row larger.
	pad string
}

func withJoins(t *testing.T, seed uint64, test func(*testing.T, *joining), adjustments ...func(*simulation.Process, *server.Config)) {
	withBroker(t, seed, func(t *testing.T, c *archiving) {
		test(t, &joining{archiving: c, epoch: time.Now().Add(-30 * 24 * time.Hour).Truncate(24 * time.Hour)})
	}, append(adjustments, slowReaders)...)
}

// slowReaders lets each group of Kafka records take its BATCH TIMEOUT. A backlog would be read in no time otherwise.
func slowReaders(_ *simulation.Process, config *server.Config) {
	others := config.Connectors
	config.Connectors = func(table *intake.Table, clients *application.Table) connector.Registry {
		all := others(table, clients)
		open := all[driver.Kafka].OpenSource
		all[driver.Kafka] = connector.System{OpenSource: func(ctx context.Context, config connector.SourceConfig) (connector.Source, error) {
			source, err := open(ctx, config)
			return &slowReader{Source: source, each: time.Duration(config.Delivery.BatchTimeout)}, err
		}}
		return all
	}
}

type slowReader struct {
	connector.Source
	connector.Admission
	each time.Duration
}

func (r *slowReader) Run(ctx context.Context, admission connector.Admission) error {
	r.Admission = admission
	return r.Source.Run(ctx, r)
}

func (r *slowReader) Admit(ctx context.Context, payloads connector.Payloads) (connector.Attempt, error) {
	time.Sleep(r.each)
	return r.Admission.Admit(ctx, payloads)
}

// buffering gives the domains a memory limit for their joins. The heap of the test causes no pressure.
func buffering(bytes int64) func(*simulation.Process, *server.Config) {
	return func(_ *simulation.Process, config *server.Config) {
		config.Hooks.Host = func(host *execution.Config) {
			host.Budget = budget.New(budget.Config{Limit: 8 * bytes, High: 1 << 40, Heap: func(bool) int64 { return 0 }})
		}
	}
}

// create makes a domain with the clients sink and log.
func (c *joining) create(domain string) {
	c.domain, c.out = domain, c.newOutlet()
	c.run("CREATE DOMAIN "+domain+";", c.out.client(),
		"CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '"+c.broker.ListenAddrs()[0]+"', 'auto.offset.reset' = 'earliest'};")
}

func (c *joining) topics(names ...string) {
	_, err := kadm.NewClient(c.writer).CreateTopics(c.ctx, 2, 1, nil, names...)
	c.must(err)
}

func (c *joining) record(f fact) []byte {
	return fmt.Appendf(nil, `{"id":%d,"k":%d,"at":%q,"pad":%q}`, f.id, f.k, c.epoch.Add(time.Duration(f.second)*time.Second).UTC().Format(time.RFC3339), c.pad)
}

// write returns when the broker has confirmed the rows.
func (c *joining) write(topic string, facts ...fact) {
	var records []*kgo.Record
	for _, f := range facts {
		records = append(records, &kgo.Record{Topic: topic, Partition: int32(f.k % 2), Value: c.record(f)})
	}
	c.must(c.writer.ProduceSync(c.ctx, records...).FirstErr())
}

// send posts each row by itself, to the nodes that run in turn.
func (c *joining) send(ingestor string, facts ...fact) {
	s := sender{c: c.running, nodes: c.Running()}
	for _, f := range facts {
		c.must(s.post("/"+c.domain+"/"+ingestor, c.record(f)))
	}
}

func (c *joining) endpoint(name string) string {
	return fmt.Sprintf("CREATE INGESTOR %[1]s FROM ENDPOINT '/%[2]s/%[1]s' %[3]s TIMESTAMP AT at INTO %[1]s;", name, c.domain, factFields)
}

// consumer reads so many records in each span of time. rest lies between its fields and its route.
func (c *joining) consumer(name string, records int, span time.Duration, rest, branch string) string {
	return fmt.Sprintf("CREATE INGESTOR %[1]s FROM KAFKA log TOPIC %[1]s OFFSET BY CONSUMER GROUP %[2]s_%[1]s MODE ACK PARALLEL MAX %[3]d BATCH TIMEOUT %[7]dms ACK TIMEOUT 5s "+
		"RETRY POLICY BACKOFF 50ms MAX 200ms ON QUIESCE SUSPEND %[4]s %[5]s INTO %[1]s %[6]s;",
		name, c.domain, records, factFields, rest, branch, span.Milliseconds())
}

const (
	dated      = "TIMESTAMP AT at"
	emitsPairs = "CREATE EMITTER out FROM pairs TO HTTP sink METHOD 'POST' PATH '/' ENCODE JSON;"
)

func joinOf(match string) string {
	return "CREATE JOIN j FROM lefts WITH rights ON k = right.k MATCH " + match + " ON MISSING NULL INTO pairs INHERIT id SET partner = coalesce(right.id, -1);"
}

func paired(id, partner int) string { return fmt.Sprintf(`{"id":%d,"partner":%d}`, id, partner) }

// facts returns rows that are some seconds apart, and whose ids count from a first one.
func facts(first, count, keys, second, apart int) (list []fact) {
	for i := range count {
		list = append(list, fact{first + i, i % keys, second + i*apart})
	}
	return list
}

// partners is the plain calculation of a join. WITHIN is 6s AFTER.
func partners(match string, left fact, rights []fact) (ids []int) {
	latest := fact{second: -1}
	for _, right := range rights {
		switch {
		case right.k != left.k:
		case strings.HasPrefix(match, "WITHIN"):
			if right.second >= left.second && right.second <= left.second+6 {
				ids = append(ids, right.id)
			}
		case right.second > latest.second && (match == "LATEST" || right.second <= left.second):
			latest, ids = right, []int{right.id}
		}
	}
	if ids == nil {
		return []int{noPartner}
	}
	return ids
}

func pairs(match string, lefts, rights []fact) (lines []string) {
	for _, left := range lefts {
		for _, id := range partners(match, left, rights) {
			lines = append(lines, paired(left.id, id))
		}
	}
	return lines
}

// gets waits until the outlet has as many results as it should, and compares them. Repetitions do not count.
func (c *joining) gets(want ...string) {
	c.t.Helper()
	want = slices.Compact(slices.Sorted(slices.Values(want)))
	for len(c.out.received()) < len(want) && c.ctx.Err() == nil {
		time.Sleep(glance)
	}
	require.ElementsMatch(c.t, want, slices.Collect(maps.Keys(c.out.received())))
}

// traffic waits until SHOW TRAFFIC fits.
func (c *joining) traffic(fits func(*document.Traffic) bool) *document.Traffic {
	c.t.Helper()
	s := c.session(client.Config{})
	defer s.Close(c.ctx)
	return awaitDocument(c.running, s, "SHOW TRAFFIC", fits)
}

func (c *joining) standing() *document.JoinTraffic {
	return trafficOf(c.traffic(func(shown *document.Traffic) bool { return trafficOf(shown, "join", "j").Join != nil }), "join", "j").Join
}

// TestLatestFindsWhatWasWrittenBefore has a table without times of its own, which is read on another node than the join.
func TestLatestFindsWhatWasWrittenBefore(t *testing.T) {
	withJoins(t, 1, func(t *testing.T, c *joining) {
		c.topics("rights")
		c.write("rights", facts(0, 1000, 1000, 0, 0)...)
		c.create("served")
		c.on(c.Nodes[1], c.consumer("rights", 50, 50*time.Millisecond, "", ""), c.endpoint("lefts"))
		c.on(c.Nodes[2], joinOf("LATEST"), emitsPairs)
		c.run("START;")
		c.send("lefts", fact{0, 999, 0}, fact{1, 998, 0}, fact{2, 0, 0})
		require.Equal(t, document.List[string]{"rights"}, c.standing().WaitsFor, "the table is still loading")
		want := []string{paired(0, 999), paired(1, 998), paired(2, 0)}
		c.gets(want...)

		time.Sleep(time.Second)
		sent := time.Now()
		c.send("lefts", fact{3, 1000, 0})
		want = append(want, paired(3, noPartner))
		c.gets(want...)
		require.LessOrEqual(t, time.Since(sent), 300*time.Millisecond)

		// Each record takes longer than the next one does to come.
		var calm atomic.Bool
		busy := c.meanwhile(func(ctx context.Context) (err error) {
			for n := int32(0); !calm.Load() && err == nil; n++ {
				err = c.writer.ProduceSync(ctx, &kgo.Record{Topic: "rights", Partition: n % 2, Value: c.record(fact{})}).FirstErr()
				time.Sleep(10 * time.Millisecond)
			}
			return err
		})
		for id := 2000; id < 2000+effort.Times(100, 10_000); id++ {
			c.write("rights", fact{id, id, 0})
			c.send("lefts", fact{id, id, 0})
			want = append(want, paired(id, id))
		}
		c.gets(want...)
		calm.Store(true)
		busy()
	})
}

// TestOrdersOfPosts gives the rows of one side after those of the other, to three nodes in turn.
func TestOrdersOfPosts(t *testing.T) {
	lefts, rights := facts(0, 12, 2, 10, 5), facts(100, 12, 2, 2, 5)
	const within = "WITHIN 6s AFTER LATENESS 1s IDLE 2s"
	withJoins(t, 1, func(t *testing.T, c *joining) {
		begin := func(domain, match string) {
			c.create(domain)
			c.run(c.endpoint("lefts"), c.endpoint("rights"), joinOf(match), emitsPairs, "START;")
		}
		for _, match := range []string{within, "ASOF IDLE 2s"} {
			for _, leftFirst := range []bool{true, false} {
				begin(fmt.Sprint(strings.ToLower(match[:4]), leftFirst), match)
				if leftFirst {
					c.send("lefts", lefts...)
					time.Sleep(3 * time.Second)
					require.Empty(t, c.out.received(), "a side without a row has no time")
					require.Equal(t, document.List[string]{"rights"}, c.standing().WaitsFor)
				}
				c.send("rights", rights...)
				if !leftFirst {
					time.Sleep(3 * time.Second)
					c.send("lefts", lefts...)
				}
				c.gets(pairs(match, lefts, rights)...)
				require.Zero(t, c.standing().LateRows)
				c.run("STOP;")
			}
		}

		begin("paused", "ASOF IDLE 2s")
		c.send("lefts", lefts...)
		c.send("rights", rights[:6]...)
		c.gets(pairs("ASOF", lefts, rights[:6])...)
		c.send("rights", rights[6:]...)
		require.EqualValues(t, 6, c.standing().LateRows)

		begin("latest", "LATEST")
		c.send("lefts", lefts...)
		c.gets(pairs("LATEST", lefts, nil)...)
	})
}

// TestAnOldTableDelaysOnlyOnce counts the results of each second in a window.
func TestAnOldTableDelaysOnlyOnce(t *testing.T) {
	withJoins(t, 1, func(t *testing.T, c *joining) {
		c.create("served")
		c.on(c.Nodes[1], c.endpoint("lefts"), c.endpoint("rights"), joinOf("ASOF IDLE 6s"))
		c.on(c.Nodes[2], "CREATE WINDOW PROCESSOR w FROM pairs WIDTH 1s ALIGNED INTO sums SET id = sum(id), partner = sum(partner);", strings.Replace(emitsPairs, "pairs", "sums", 1))
		c.run("START;")
		c.send("rights", fact{7, 0, 0})
		var want []string
		delay := func(id int) time.Duration {
			sent := time.Now()
			c.send("lefts", fact{id, 0, int(sent.Sub(c.epoch) / time.Second)})
			want = append(want, paired(id, 7))
			c.gets(want...)
			return time.Since(sent)
		}
		require.InDelta(t, 6.5, delay(1).Seconds(), 0.6)
		require.Less(t, delay(2), 2*time.Second)

		// The sources forget their times, and no right row follows.
		c.send("rights", fact{8, 1, 1})
		for _, n := range c.Nodes {
			n.Kill()
		}
		c.startAll()
		require.Less(t, delay(3), 8*time.Second)
	})
}

// TestABacklogWaitsAtItsSource has one that is a hundred times the buffer, and is read on another node than the join.
func TestABacklogWaitsAtItsSource(t *testing.T) {
	const limit = 16 << 10
	lefts, rights := facts(0, 1600, 4, 0, 1), facts(10_000, 160, 4, 0, 10)
	withJoins(t, 1, func(t *testing.T, c *joining) {
		c.topics("lefts", "rights")
		c.pad = strings.Repeat("x", 1000)
		for some := range slices.Chunk(lefts, 100) {
			c.write("lefts", some...)
		}
		c.pad = ""
		c.create("served")
		c.on(c.Nodes[1], c.consumer("lefts", 20, 20*time.Millisecond, dated, ""), c.consumer("rights", 2, 50*time.Millisecond, dated, ""))
		c.on(c.Nodes[2], joinOf("ASOF IDLE 2s"), emitsPairs)
		c.run("START;")
		paused := func(shown *document.Traffic) bool {
			return slices.Equal(trafficOf(shown, "ingestor", "lefts").PausedBy, []string{"j"})
		}
		require.Equal(t, document.List[string]{"join"}, trafficOf(c.traffic(paused), "ingestor", "lefts").Held)
		time.Sleep(6 * time.Second)
		held := c.standing()
		require.Equal(t, document.List[string]{"rights"}, held.WaitsFor)
		require.Less(t, held.BufferRows, uint64(len(lefts)*2/3))

		began := time.Now()
		c.run("STOP;", "START;", "RELOCATE JOIN j ONTO NODE "+c.Nodes[0].Name+" FOLLOW PREFERENCES;")
		require.Less(t, time.Since(began), 2*time.Second, "neither a drain nor a handoff waits for the join")
		c.traffic(paused)
		c.write("rights", rights...)
		c.gets(pairs("ASOF", lefts, rights)...)
		c.traffic(func(shown *document.Traffic) bool { return !paused(shown) })
		require.NotContains(t, c.Output(), "ack_timeout")
	}, buffering(limit))
}

// TestAnOldRowRevivesNoKey keeps the broker from learning that the table is stored, so that it all comes again after a failover.
func TestAnOldRowRevivesNoKey(t *testing.T) {
	withJoins(t, 1, func(t *testing.T, c *joining) {
		c.topics("rights")
		c.create("served")
		beside := c.newOutlet()
		beside.down.Store(true)
		leader := c.settle()
		owner := c.Running(leader)[0]
		c.on(owner, c.consumer("rights", 10, 20*time.Millisecond, "", ""), c.endpoint("lefts"), joinOf("LATEST DELETE WHEN right.id = 0"))
		c.on(leader, emitsPairs, strings.Replace(beside.client(), "sink", "beside", 1),
			"CREATE EMITTER beside FROM rights WHERE id < 3 AND id > 0 TO HTTP beside METHOD 'POST' PATH '/' ENCODE JSON;")
		c.write("rights", fact{1, 0, 0}, fact{2, 2, 0}, fact{0, 0, 0}, fact{3, 2, 0})
		c.run("START;")
		c.traffic(func(shown *document.Traffic) bool {
			figures := trafficOf(shown, "join", "j").Figures
			return figures != nil && figures.RowsIn >= 4
		})
		c.posts(leader, "/served/lefts", string(c.record(fact{10, 0, 0})), http.StatusOK)
		time.Sleep(time.Second)
		require.Empty(t, c.out.received(), "the table has not settled its records")
		owner.Kill()
		beside.down.Store(false)
		c.send("lefts", fact{11, 2, 0})
		c.gets(paired(10, noPartner), paired(11, 3))
		require.Len(t, beside.received(), 2)
	})
}
