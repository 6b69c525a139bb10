package scenario

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
)

var (
	losses     = flag.Int("losses", effort.Times(3, 6), "how often the test of replicas takes a node away")
	lossesFor  = flag.Duration("losses-for", 0, "the least time for which it goes on with that")
	namespaces = flag.Bool("namespaces", false, "it also cuts nodes off; needs `unshare --net --map-root-user`, ip and nsenter")
)

// loss is a way to take a node away and to bring it back.
type loss struct {
	name       string
	begin, end func(*localcluster.Node) error
}

var hardLosses = []loss{
	{"killed", (*localcluster.Node).Kill, (*localcluster.Node).Start},
	{"frozen", (*localcluster.Node).Freeze, (*localcluster.Node).Thaw},
	{"wiped", (*localcluster.Node).Wipe, (*localcluster.Node).Start},
	{"cut off", (*localcluster.Node).Cut, (*localcluster.Node).Connect},
}

// TestNoRecordIsLostWithItsNode sends orders by Kafka and by posts through a deduplicator, a correlator, a reorderer and
// two windows, while one node after the other is killed, frozen, wiped or cut off. Between the losses, and under the same
// load, nodes are drained and stopped and steps are altered. Each order is in one result of each window.
// Every other loss is followed by that of a node that owns nothing. All the time, ticks without a time of their own are posted
// to all nodes, and each is in one of the aligned seconds.
// With -partitions the branch has so many, and is split after the first drain.
func TestNoRecordIsLostWithItsNode(t *testing.T) {
	c := startCluster(t, localcluster.Config{Namespaces: *namespaces}).in(t, "counted")
	c.allow(patience + *lossesFor + time.Duration(*losses)*time.Minute)
	ways, brokers := hardLosses[:3], "127.0.0.1"
	if *namespaces {
		ways, brokers = hardLosses, localcluster.Gateway
	}
	b := startCountingBrokers(t, kfake.ListenFn(func(network, _ string) (net.Listener, error) { return net.Listen(network, brokers+":0") }))
	graph := strings.Replace(countingGraph, "COMMIT;", `CREATE VHOST site localhost, 127.0.0.1, 10.77.0.1, 10.77.0.2, 10.77.0.3; CREATE ENDPOINT posted ON site PATH '/orders' TYPE HTTP;
		CREATE INGESTOR posted FROM ENDPOINT posted MODE ACK PARALLEL MAX 100 ACK TIMEOUT 10s ON QUIESCE REJECT RETRY AFTER 1s
		DECODE USING json TIMESTAMP AT at TO orders $KEYED;`+tickingGraph+"COMMIT;", 1)
	c.run("CREATE DOMAIN counted;", strings.NewReplacer("TTL 1h", fmt.Sprint("TTL 1h PARTITIONS ", *partitions), "$LOG", b.log.ListenAddrs()[0], "$FAILING", b.failing.ListenAddrs()[0],
		"$ORDERS", "DOMAIN", "$PAYMENTS", "CONSUMER GROUP payments").Replace(countingClauses.Replace(graph)), "START;")
	rounds, endTicks := 0, c.startTicks()
	// disturbed runs a round of orders. disturb may post one of them to nodes that stay.
	disturbed := func(disturb func(victim *localcluster.Node, post func())) {
		steps := []string{"deduplicator once", "window_processor counted", "window_processor minutes", "window_processor seconds", "correlator pairs", "ingestor orders"}
		victim := c.Node(c.owners()[steps[rand.IntN(len(steps))]])
		others := c.Running(victim)
		records, bodies := splitRound(rounds)
		rounds++
		c.must(b.writer.ProduceSync(c.ctx, records...).FirstErr())
		posted := c.meanwhile(func(ctx context.Context) error {
			for _, body := range bodies[1:] {
				if _, err := (&localcluster.Sender{Nodes: others}).Post(ctx, "/orders", body); err != nil {
					return err
				}
			}
			return nil
		})
		post := func() {
			_, err := (&localcluster.Sender{Nodes: others}).Post(c.ctx, "/orders", bodies[0])
			c.must(err)
		}
		b.awaitCopies(t, c.ctx)
		disturb(victim, post)
		post()
		posted()
		c.awaitSums(b, rounds*ordersPerRound, "counted")
		c.shows(c.startAll(), "three voters, and two holders of every state", func(s localcluster.Status) bool {
			return len(s.Voters) == 3 && !strings.Contains(strings.Join(s.Sections["warnings"], ""), "copies") &&
				strings.Contains(strings.Join(s.Sections["schedule"], ""), "listeners=node-1,node-2,node-3")
		})
	}
	gaps, lost, bare := map[string][]time.Duration{}, 0, 0
	for end := time.Now().Add(*lossesFor); lost < *losses || time.Now().Before(end); lost++ {
		way := ways[lost%len(ways)]
		disturbed(func(victim *localcluster.Node, post func()) {
			t.Logf("%s: %s is %s", time.Now().UTC().Format(time.TimeOnly), victim.Name, way.name)
			c.must(way.begin(victim))
			if began := time.Now(); (lost%len(ways)+lost/len(ways))%2 == 0 {
				post()
				gaps[way.name] = append(gaps[way.name], time.Since(began).Round(time.Millisecond))
			} else { // it is back before or around its failover
				<-time.After(rand.N(5 * time.Second))
			}
			c.must(way.end(victim))
		})
		if lost%2 == 1 {
			bare++
			disturbed(func(victim *localcluster.Node, _ func()) { c.loseBare(victim, ways[bare%len(ways)]) })
		}
		if lost%3 == 2 {
			disturbed(func(victim *localcluster.Node, _ func()) { c.changeAsPlanned(victim, lost/3) })
		}
	}
	ticks := endTicks()
	c.allow(2 * patience)
	// An order of the next day closes the last minutes, and stays in its own.
	last := orderRecord("orders", 100_000+rounds*ordersPerRound, 0)
	c.must(b.writer.ProduceSync(c.ctx, last).FirstErr())
	_, err := (&localcluster.Sender{Nodes: c.Nodes}).Post(c.ctx, "/orders", last.Value)
	c.must(err)
	orders := rounds * ordersPerRound
	want := windowSums{orders, orders * (orders - 1) / 2}
	c.awaitSums(b, ticks, "seconds")
	require.Equal(t, map[string]windowSums{"counted": want, "minutes": want, "seconds": {ticks, ticks * (ticks - 1) / 2}}, c.awaitSums(b, orders, "counted", "minutes"))
	t.Logf("%d losses of owners, %d of nodes that own nothing, %d planned changes, %d orders, %d ticks", lost, bare, rounds-lost-bare, orders, ticks)
	for way, times := range gaps {
		slices.Sort(times)
		t.Logf("%s: the next post is answered 200 after %s, at most %s", way, times[len(times)/2], times[len(times)-1])
	}
}

// tickingGraph sums posts by the second of their arrival.
const tickingGraph = `CREATE ENDPOINT ticks ON site PATH '/ticks' TYPE HTTP;
CREATE RELAY ticks SCHEMA row BRANCHED BY by_tenant;
CREATE RELAY fresh_ticks SCHEMA row BRANCHED BY by_tenant;
CREATE INGESTOR ticks FROM ENDPOINT ticks MODE ACK PARALLEL MAX 100 ACK TIMEOUT 10s ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json TO ticks $KEYED;
CREATE DEDUPLICATOR tick_once FROM ticks DEDUPLICATE ON input.id MAX TIME 1h BRANCHED BY by_tenant TO fresh_ticks INHERIT ALL $FLUSH;
CREATE WINDOW PROCESSOR seconds FROM fresh_ticks WIDTH 1s DURATION STEP 1s DURATION ALIGNED BRANCHED BY by_tenant TO totals SET kind = 'seconds', $SUMS;`

// startTicks posts to all nodes in turn over four connections, so that some posts wait at a node that is lost. end returns their number.
func (c *running) startTicks() (end func() int) {
	var ticks atomic.Int64
	var ending atomic.Bool
	var waits []func()
	for range 4 {
		sender := &localcluster.Sender{Nodes: c.Nodes}
		waits = append(waits, c.meanwhile(func(ctx context.Context) error {
			for ; !ending.Load(); <-time.After(rand.N(400 * time.Millisecond)) {
				id := int(ticks.Add(1) - 1)
				if _, err := sender.Post(ctx, "/ticks", orderRecord("", id, id%2).Value); err != nil {
					return err
				}
			}
			return nil
		}))
	}
	return func() int {
		ending.Store(true)
		for _, wait := range waits {
			wait()
		}
		return int(ticks.Load())
	}
}

// loseBare moves all steps off a node, and takes it away until windows have closed without it.
func (c *running) loseBare(n *localcluster.Node, way loss) {
	c.t.Logf("%s: %s owns nothing and is %s", time.Now().UTC().Format(time.TimeOnly), n.Name, way.name)
	c.run("DRAIN NODE " + n.Name + ";")
	witness := c.Running(n)[0]
	c.must(way.begin(n))
	c.shows(witness, "two listeners", func(s localcluster.Status) bool {
		return !strings.Contains(strings.Join(s.Sections["schedule"], ""), "listeners=node-1,node-2,node-3")
	})
	<-time.After(rand.N(2 * time.Second))
	c.must(way.end(n))
	c.startAll()
	c.run("UNCORDON NODE " + n.Name + ";")
}

// changeAsPlanned does what operators do, one thing after the other.
func (c *running) changeAsPlanned(n *localcluster.Node, turn int) {
	c.t.Logf("%s: planned change %d at %s", time.Now().UTC().Format(time.TimeOnly), turn%4, n.Name)
	switch turn % 4 {
	case 0:
		c.run("DRAIN NODE "+n.Name+";", "UNCORDON NODE "+n.Name+";")
		if *partitions > 1 {
			c.run(fmt.Sprintf("ALTER BRANCH by_tenant SET PARTITIONS %d;", 2**partitions))
		}
	case 1:
		c.run("ALTER EMITTER copied_orders SET DETACHED;", "ALTER EMITTER copied_orders SET ATTACHED;", "REBALANCE;")
	case 2:
		c.must(n.Stop())
		c.must(n.Start())
	case 3:
		c.run("ALTER WIRE JSON SCHEMA wire MODE LOOSE;", "ALTER WIRE JSON SCHEMA wire MODE STRICT;")
	}
}

// splitRound returns the payments and two thirds of the orders of a round as records, and the other orders as posts.
func splitRound(round int) (records []*kgo.Record, bodies [][]byte) {
	for id := round * ordersPerRound; id < (round+1)*ordersPerRound; id++ {
		tenant := round/2 + id%3
		records = append(records, orderRecord("payments", id, tenant))
		if order := orderRecord("orders", id, tenant); id%9 < 3 {
			bodies = append(bodies, order.Value)
		} else {
			records = append(records, order)
		}
	}
	return records, bodies
}

// awaitSums returns the sums once the windows of some kinds hold so many orders.
func (c *running) awaitSums(b *countingBrokers, orders int, kinds ...string) (got map[string]windowSums) {
	c.t.Helper()
	c.must(c.Until(c.ctx, func() error {
		got = sumWindows(c.t, topicValues(c.t, c.ctx, b.log, "out"))
		if slices.ContainsFunc(kinds, func(kind string) bool { return got[kind].Rows < orders }) {
			return fmt.Errorf("the windows hold %v of %d orders", got, orders)
		}
		return nil
	}))
	return got
}
