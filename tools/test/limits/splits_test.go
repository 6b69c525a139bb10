package limits

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
	"nervix/runtime/node"
)

func (e *engine) task(name string) *node.Task {
	tasks := e.host.Domain("shop").Snapshot().Tasks
	return tasks[slices.IndexFunc(tasks, func(task *node.Task) bool { return task.Identity().Name == name })]
}

// The batch has 128 rows in two branches, whose keys have 1 MB each.
func TestWideBranchKeyIsNotCopiedToEachRow(t *testing.T) {
	const (
		rows   = 128
		from   = ` FROM keyed COLLECT FOR 1h `
		to     = ` BRANCHED BY wide TO done SET t = (length(branch.t) AS STRING), id = `
		branch = ` INHERIT ALL BRANCHED BY wide SET t = repeat((input.id / 64) AS STRING, 1000000)` + atOnce
		graph  = `CREATE SCHEMA text (t STRING); CREATE BRANCH wide SCHEMA text TTL 1h;
			CREATE RELAY keyed SCHEMA row BRANCHED BY wide; CREATE RELAY done SCHEMA row BRANCHED BY wide;
			CREATE REINGESTOR there FROM short TO keyed` + branch + `;
			CREATE REINGESTOR back FROM done TO results INHERIT ALL UNBRANCHED` + atOnce + `;`
	)
	for name, c := range map[string]struct {
		nodes   string
		pending int
	}{
		"junction": {`CREATE JUNCTION n` + from + to + `input.id` + atOnce + `;`, rows},
		"window":   {`CREATE WINDOW PROCESSOR n` + from + `WIDTH 1 MESSAGES STEP 1 MESSAGES` + to + `MAX(input.id) ON MESSAGE ERROR LOG;`, rows},
		"correlator": {`CREATE RELAY copies SCHEMA row BRANCHED BY wide; CREATE JUNCTION copy FROM keyed BRANCHED BY wide TO copies INHERIT ALL` + atOnce + `;
			CREATE CORRELATOR n LEFT` + from + `RIGHT FROM copies COLLECT FOR 1h CORRELATE WHERE left.id = right.id MATCH EARLIEST MAX TIME 1h
			ON CORRELATION TIMEOUT DROP, DROP` + to + `left.id` + atOnce + `;`, 2 * rows},
	} {
		t.Run(name, func(t *testing.T) {
			e := startSwelling(t, "plain", graph+c.nodes)
			var got []byte
			e.take = func(messages []connector.Message) {
				for _, message := range messages {
					got = append(append(got, message.Payload...), '\n')
				}
			}
			_, err := e.admission.Admit(t.Context(), connector.Payloads{Lines: shortRows(rows, "x"), Arrived: time.Now().UnixNano()})
			require.NoError(t, err)
			e.await("the collected rows", func() bool { return e.task("n").Pending() == c.pending })
			before := allocated()
			require.NoError(t, e.task("n").Flush(t.Context()))
			e.await("the records", func() bool { return e.emitted.Load() == rows })
			require.ElementsMatch(t, strings.Fields(string(shortRows(rows, "1000000"))), strings.Fields(string(got)))
			require.Less(t, allocated()-before, uint64(64<<20))
		})
	}
}

func TestLargeStateAndPairsAreSplit(t *testing.T) {
	const (
		rows  = 10
		large = ` SET id = input.id, t = repeat(input.t, 8000000)`
		state = ` USING MATERIALIZED STATE latest REQUIRED WAIT`
		read  = ` SET id = input.id, t = (length(relay_state.latest.t) AS STRING)`
	)
	for name, nodes := range map[string]string{
		"emitter": `CREATE RELAY latest SCHEMA row UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP;
			CREATE JUNCTION fill FROM short WHERE input.id = 0 UNBRANCHED TO latest` + large + atOnce + `;
			CREATE EMITTER n FROM short` + state + toSink + `plain` + read + ` FLUSH IMMEDIATE
			ON MESSAGE ERROR SEND TO results SET id = input.id, t = error.message ON GENERAL ERROR LOG;`,
		"branches": `CREATE BRANCH two SCHEMA key TTL 1h; CREATE RELAY keyed SCHEMA row BRANCHED BY two;
			CREATE RELAY latest SCHEMA row BRANCHED BY two WITH MATERIALIZED STATE LAST BY TIMESTAMP;
			CREATE REINGESTOR there FROM short TO keyed INHERIT ALL BRANCHED BY two SET id = input.id % 2` + atOnce + `;
			CREATE JUNCTION fill FROM keyed WHERE input.id < 2 BRANCHED BY two TO latest` + large + atOnce + `;
			CREATE EMITTER n FROM keyed` + state + toSink + `plain` + read + atOnce + ` ON GENERAL ERROR LOG;`,
		"pairs": `CREATE RELAY wide SCHEMA row UNBRANCHED; CREATE JUNCTION fill FROM short UNBRANCHED TO wide` + large + atOnce + `;
			CREATE CORRELATOR n LEFT FROM short RIGHT FROM wide CORRELATE WHERE left.id = right.id MATCH EARLIEST MAX TIME 1h
			ON CORRELATION TIMEOUT DROP, DROP UNBRANCHED TO long SET id = left.id, t = concat(right.t, left(upper(right.t), 0))` + atOnce + `;`,
	} {
		t.Run(name, func(t *testing.T) {
			e := startSwelling(t, "plain", nodes)
			require.ElementsMatch(t, strings.Fields(string(shortRows(rows, "8000000"))), e.exchange(shortRows(rows, "x"), rows))
			e.await("a budget that holds only the state", func() bool { return e.budget.Reserved() < 40<<20 })
		})
	}
}
