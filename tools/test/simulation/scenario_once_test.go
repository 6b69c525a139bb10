package simulation_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/tools/harness/effort"
	"nervix/tools/test/simulation"
)

// exactly makes a domain in which each record, and a result of a window for it, go to a topic each, and with their ids to an outlet.
func (c *archiving) exactly(reader, writer *simulation.Node) *outlet {
	_, err := kadm.NewClient(c.writer).CreateTopics(c.ctx, 1, 1, nil, "records", "results", "positions")
	c.must(err)
	out := c.newOutlet()
	c.run("CREATE DOMAIN served;", out.client(),
		"CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '"+c.broker.ListenAddrs()[0]+"', 'auto.offset.reset' = 'earliest'};")
	c.on(reader, "CREATE INGESTOR log FROM KAFKA log TOPIC digits OFFSET BY CONSUMER GROUP g DECODE JSON (block I64, digit I64) INTO records;",
		"CREATE WINDOW PROCESSOR each FROM records WIDTH 1 MESSAGES STEP 1 MESSAGES INTO results SET block = max(block), digit = max(digit);")
	for _, relay := range []string{"records", "results"} {
		c.on(writer, fmt.Sprintf("CREATE EMITTER %[1]s FROM %[1]s TO KAFKA log TOPIC %[1]s EXACTLY ONCE USING TOPIC positions ENCODE JSON;", relay),
			fmt.Sprintf("CREATE EMITTER %[1]s_ids FROM %[1]s TO HTTP sink PATH '/' ENCODE JSON INHERIT ALL SET relay = '%[1]s', id = row_id();", relay))
	}
	c.run("START;")
	return out
}

// committedIn returns the values that a consumer with read_committed gets of a topic now.
func (c *archiving) committedIn(topic string) (values []string) {
	reader, err := kgo.NewClient(append(c.writer.Opts(), kgo.ConsumeTopics(topic), kgo.FetchIsolationLevel(kgo.ReadCommitted()))...)
	c.must(err)
	defer reader.Close()
	for {
		ctx, cancel := context.WithTimeout(c.ctx, 100*time.Millisecond)
		records := reader.PollFetches(ctx).Records()
		cancel()
		if len(records) == 0 {
			return values
		}
		for _, record := range records {
			values = append(values, string(record.Value))
		}
	}
}

// hasEachOnce requires every record of some digits once in both topics, and twice in the outlet: under two ids that nothing else has.
func (c *archiving) hasEachOnce(out *outlet, digits int) {
	c.t.Helper()
	c.awaitCommitted(digits)
	var want []string
	for digit := range digits {
		for block := range digitBlocks {
			want = append(want, fmt.Sprintf(`{"block":%d,"digit":%d}`, block, 1<<(2*digit)))
		}
	}
	c.until("the results have come", func() bool { return len(c.committedIn("results")) >= len(want) && len(out.received()) >= 2*len(want) })
	time.Sleep(10 * time.Second)
	require.ElementsMatch(c.t, want, c.committedIn("records"))
	require.ElementsMatch(c.t, want, c.committedIn("results"))
	rows, ids := map[string][]string{}, map[string]bool{}
	for line := range out.received() {
		var row struct {
			Block, Digit int
			Relay, ID    string
		}
		c.must(json.Unmarshal([]byte(line), &row))
		require.False(c.t, ids[row.ID], "two rows have the id of %s", line)
		ids[row.ID] = true
		rows[row.Relay] = append(rows[row.Relay], fmt.Sprintf(`{"block":%d,"digit":%d}`, row.Block, row.Digit))
	}
	require.ElementsMatch(c.t, want, rows["records"])
	require.ElementsMatch(c.t, want, rows["results"])
}

// atRequest calls act at the n-th next request of a kind. The broker then takes the request, unless act returns an error.
func atRequest(broker *kfake.Cluster, key kmsg.Key, n int64, act func() error) (reached func() bool) {
	var seen atomic.Int64
	broker.ControlKey(key.Int16(), func(request kmsg.Request) (kmsg.Response, error, bool) {
		broker.KeepControl()
		if produce, is := request.(*kmsg.ProduceRequest); is && produce.TransactionID == nil || seen.Add(1) != n {
			return nil, nil, false
		}
		err := act()
		return nil, err, err != nil
	})
	return func() bool { return seen.Load() >= n }
}

// The node of the emitters dies at a request that is lost or taken. The source dies with it, or repeats what was open.
func TestEachResultOnceThroughACrashAroundACommit(t *testing.T) {
	points := []kmsg.Key{kmsg.EndTxn, kmsg.Produce, kmsg.OffsetCommit}
	for run := range effort.Times(2, 24) {
		taken, n, point, alone := run%2 == 1, int64(1+run/2%2), points[run/4%3], run < 12
		t.Run(fmt.Sprint(point.Name(), " ", n, " taken ", taken, " alone ", alone), func(t *testing.T) {
			withBroker(t, uint64(run), func(t *testing.T, c *archiving) {
				reader, writer := c.Nodes[0], c.Nodes[0]
				if !alone {
					writer = c.Nodes[1]
				}
				out := c.exactly(reader, writer)
				c.produce(0, 2, 3)
				c.awaitCommitted(2)
				time.Sleep(time.Second)
				reached := atRequest(c.broker, point, n, func() error {
					if writer.Kill(); taken {
						return nil
					}
					return errors.New("lost")
				})
				for digit := 2; digit < 6; digit++ {
					c.produce(digit, digit+1, 3)
					time.Sleep(time.Second)
				}
				require.True(t, reached())
				if n == 1 {
					c.awaitCommitted(6) // another node has taken over
				}
				c.startAll()
				c.produce(6, 8, 3)
				c.hasEachOnce(out, 8)
			})
		})
	}
}

// The node is cut off from the others within a commit, and goes on when its successor has written later records.
func TestAFormerOwnerDoublesNoResult(t *testing.T) {
	withBroker(t, 1, func(t *testing.T, c *archiving) {
		former, thawed := c.Nodes[0], make(chan struct{})
		out := c.exactly(former, former)
		c.produce(0, 2, 3)
		c.awaitCommitted(2)
		time.Sleep(time.Second)
		reached := atRequest(c.broker, kmsg.EndTxn, 1, func() error {
			former.ToAll(c.Cut)
			c.broker.SleepControl(func() { <-thawed })
			return nil
		})
		c.produce(2, 4, 3)
		time.Sleep(20 * time.Second)
		close(thawed)
		require.True(t, reached())
		c.produce(4, 6, 3)
		c.awaitCommitted(6)
		former.ToAll(c.Heal)
		c.produce(6, 8, 3)
		c.hasEachOnce(out, 8)
	})
}

// The window of the backup would number its next results as those that the sinks have got since.
func TestNoNewResultIsTakenForARepetitionAfterARestore(t *testing.T) {
	withBroker(t, 1, func(t *testing.T, c *archiving) {
		out := c.exactly(c.Nodes[0], c.Nodes[1])
		c.produce(0, 2, 3)
		c.awaitCommitted(2)
		file, _ := c.backUp()
		for _, digits := range []int{4, 6} {
			c.produce(digits-2, digits, 3)
			c.hasEachOnce(out, digits)
			c.replaceNodes()
			c.restore("RESTORE DOMAIN served FROM 'x' RESUME WITHOUT SOURCE OFFSETS;", file)
		}
		c.produce(6, 8, 3)
		c.hasEachOnce(out, 8)
	})
}
