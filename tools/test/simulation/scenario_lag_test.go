package simulation_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/document"
)

func TestEveryNodeShowsTheLagBehindAStalledSink(t *testing.T) {
	for offsets, owners := range map[string]int{"DOMAIN": 1, "CONSUMER GROUP g": 2} {
		withJoins(t, 1, func(t *testing.T, c *joining) {
			c.topics("facts")
			c.create("served")
			c.run("CREATE BRANCH by_k (k I64) TTL 1h PARTITIONS 2;",
				"CREATE INGESTOR facts FROM KAFKA log TOPIC facts OFFSET BY "+offsets+" INSTANCES 2 MODE ACK PARALLEL MAX 2 BATCH TIMEOUT 20ms ON QUIESCE SUSPEND "+
					factFields+" INTO pairs BRANCHED BY by_k;", emitsPairs, "START;")
			shows := func(first, second int) {
				want := []string{fmt.Sprint("lag records: ", first+second), fmt.Sprint("lag of partition 0: ", first), fmt.Sprint("lag of partition 1: ", second)}
				c.until(want[0], func() bool { return slices.Contains(c.run("DESCRIBE INGESTOR facts;"), want[0]) })
				time.Sleep(3 * time.Second) // the other instance measures too
				var series []string
				for _, n := range c.Nodes {
					s := c.session(at(n))
					require.Subset(t, c.completed(s, "DESCRIBE INGESTOR facts;"), want)
					shown := awaitDocument(c.running, s, "SHOW TRAFFIC", func(*document.Traffic) bool { return true })
					require.Equal(t, &document.Lag{Amount: uint64(first + second), Unit: document.LagUnitRecords}, trafficOf(shown, "ingestor", "facts").Lag)
					page, err := c.call(http.MethodGet, n.Settings.ObservabilityListen+"/metrics", "", nil)
					c.must(err)
					for line := range strings.Lines(page.Body) {
						if strings.HasPrefix(line, "nervix_source_lag") {
							series = append(series, line)
						}
					}
				}
				sample := fmt.Sprintln(`nervix_source_lag_records{domain="served",target="facts",target_kind="INGESTOR"}`, first+second)
				require.Equal(t, slices.Repeat([]string{sample}, owners), series)
			}
			shows(0, 0)
			resume := c.out.stall()
			for id := range 9 {
				c.write("facts", fact{id, id, 0})
			}
			shows(5, 4)
			resume()
			shows(0, 0)
		})
	}
}

func TestDroppedRowsShowUntilTheyAreReset(t *testing.T) {
	withJoins(t, 1, func(t *testing.T, c *joining) {
		c.topics("facts")
		c.create("served")
		c.on(c.Nodes[1], ownedReader("facts"), c.endpoint("dated"),
			"CREATE WINDOW PROCESSOR minutes FROM dated WIDTH 1m DURATION ALIGNED INTO pairs SET id = sum(id);", "START;")
		s := c.session(at(c.Nodes[0]))
		shows := func(want ...string) {
			time.Sleep(time.Second) // askers share a recent reading
			awaitDocument(c.running, s, "SHOW TRAFFIC", func(shown *document.Traffic) bool {
				return slices.EqualFunc(shown.Dropped, want, func(d document.DroppedRows, want string) bool { return fmt.Sprint(d.Part.Name, " ", d.Rows) == want })
			})
		}
		garble := func() {
			c.must(c.writer.ProduceSync(c.ctx, &kgo.Record{Topic: "facts", Value: []byte("?")}).FirstErr())
		}
		garble()
		c.send("dated", fact{1, 0, 3600})
		shows("facts 1")
		c.run("RELOCATE INGESTOR facts ONTO NODE node-3 FOLLOW PREFERENCES;")
		garble()
		c.send("dated", fact{2, 0, 0})
		shows("facts 2", "minutes 1")
		c.run("STOP;", "DROP WINDOW PROCESSOR minutes;", "START;")
		shows("facts 2", "minutes 1")
		status := func() string { return strings.Join(c.completed(s, "SHOW CLUSTER STATUS;"), "\n") }
		require.Contains(t, status(), "ingestor 'facts' in domain 'served' on node 'node-3' has dropped 1 row(s)")

		require.Equal(t, []string{"dismissed 2 dropped row(s) of ingestor 'facts'", "dismissed 1 dropped row(s) of window processor 'minutes'"}, c.run("RESET DROPPED ROWS;"))
		require.NotContains(t, status(), "has dropped")
		garble()
		shows("facts 1")
	})
}
