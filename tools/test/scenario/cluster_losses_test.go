package scenario

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
)

var losses = flag.Int("losses", effort.Times(3, 6), "how often the test of replicas takes a node away")

// TestNoRecordIsLostWithItsNode sends orders by Kafka and by posts through a deduplicator, a correlator, a reorderer and
// two windows, while one node after the other is killed, frozen or wiped. Each order is in one result of each window.
func TestNoRecordIsLostWithItsNode(t *testing.T) {
	c := startCluster(t, localcluster.Config{}).in(t, "counted")
	c.allow(patience + time.Duration(*losses)*time.Minute)
	b := startCountingBrokers(t)
	graph := strings.Replace(countingGraph, "COMMIT;", `CREATE VHOST site localhost, 127.0.0.1; CREATE ENDPOINT posted ON site PATH '/orders' TYPE HTTP;
		CREATE INGESTOR posted FROM ENDPOINT posted MODE ACK PARALLEL MAX 100 ACK TIMEOUT 10s ON QUIESCE REJECT RETRY AFTER 1s
		DECODE USING json TIMESTAMP AT at TO orders $KEYED; COMMIT;`, 1)
	c.run("CREATE DOMAIN counted;", strings.NewReplacer("$LOG", b.log.ListenAddrs()[0], "$FAILING", b.failing.ListenAddrs()[0],
		"$ORDERS", "DOMAIN", "$PAYMENTS", "CONSUMER GROUP payments").Replace(countingClauses.Replace(graph)), "START;")
	var gaps []time.Duration
	for round := range *losses {
		victim := c.Node(c.owners()[[]string{"deduplicator once", "window_processor counted", "window_processor minutes", "correlator pairs", "ingestor orders"}[rand.IntN(5)]])
		others, back := c.Running(victim), victim.Start
		sender := &localcluster.Sender{Nodes: others}
		records, bodies := splitRound(round)
		c.must(b.writer.ProduceSync(c.ctx, records...).FirstErr())
		posted := c.meanwhile(func(ctx context.Context) error {
			for _, body := range bodies[1:] {
				if _, err := (&localcluster.Sender{Nodes: others}).Post(ctx, "/orders", body); err != nil {
					return err
				}
			}
			return nil
		})
		b.awaitCopies(t, c.ctx)
		switch round % 3 {
		case 0:
			c.must(victim.Kill())
		case 1:
			c.must(victim.Freeze())
			back = victim.Thaw
		case 2:
			c.must(victim.Wipe())
		}
		began := time.Now()
		if round%2 == 0 { // otherwise it is back before or around its failover
			_, err := sender.Post(c.ctx, "/orders", bodies[0])
			c.must(err)
			gaps = append(gaps, time.Since(began).Round(time.Millisecond))
		} else {
			<-time.After(rand.N(5 * time.Second))
		}
		c.must(back())
		_, err := sender.Post(c.ctx, "/orders", bodies[0])
		c.must(err)
		posted()
		c.awaitSums(b, (round+1)*ordersPerRound, "counted")
		c.shows(c.startAll(), "three voters, and two holders of every state", func(s localcluster.Status) bool {
			return len(s.Voters) == 3 && !strings.Contains(strings.Join(s.Sections["warnings"], ""), "copies") &&
				strings.Contains(strings.Join(s.Sections["schedule"], ""), "listeners=node-1,node-2,node-3")
		})
	}
	// An order of the next day closes the last minutes, and stays in its own.
	last := orderRecord("orders", 100_000+*losses*ordersPerRound, 0)
	c.must(b.writer.ProduceSync(c.ctx, last).FirstErr())
	_, err := (&localcluster.Sender{Nodes: c.Nodes}).Post(c.ctx, "/orders", last.Value)
	c.must(err)
	orders := *losses * ordersPerRound
	want := windowSums{orders, orders * (orders - 1) / 2}
	require.Equal(t, map[string]windowSums{"counted": want, "minutes": want}, c.awaitSums(b, orders, "counted", "minutes"))
	slices.Sort(gaps)
	t.Logf("%d losses; from a loss to the next post answered 200: %v", *losses, gaps)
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
