package scenario

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/controlplane/client"
)

// unnestingGraph sums the elements of lists in windows of 30. The lists have a second consumer on a broker that fails,
// so that records come again after their elements were counted.
const unnestingGraph = `BEGIN;
CREATE SCHEMA list (ids VEC<I64>);
CREATE WIRE JSON SCHEMA wire MODE STRICT (ids ARRAY);
CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA list;
CREATE SCHEMA row (id I64);
CREATE SCHEMA total (first I64, rows I64, ids I64);
CREATE WIRE JSON SCHEMA total_wire MODE STRICT (first INTEGER, rows INTEGER, ids INTEGER);
CREATE CODEC total_json FROM WIRE JSON SCHEMA total_wire TO SCHEMA total;
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '$LOG', 'auto.offset.reset' = 'earliest', 'fetch.wait.max.ms' = '20'};
CREATE CLIENT failing TYPE KAFKA CONFIG {'bootstrap.servers' = '$FAILING'};
CREATE RELAY lists SCHEMA list UNBRANCHED;
CREATE RELAY rows SCHEMA row UNBRANCHED;
CREATE RELAY totals SCHEMA total UNBRANCHED;
CREATE INGESTOR lists FROM KAFKA log TOPIC orders OFFSET BY DOMAIN
    MODE ACK PARALLEL MAX 20 BATCH TIMEOUT 2ms ACK TIMEOUT 10s RETRY POLICY BACKOFF 10ms MAX 50ms ON QUIESCE SUSPEND DECODE USING json
    TO lists INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;
CREATE JUNCTION split FROM lists UNNEST ids AS id UNBRANCHED TO rows INHERIT ALL $FLUSH;
CREATE WINDOW PROCESSOR counted FROM rows WIDTH 30 MESSAGES STEP 30 MESSAGES UNBRANCHED
    TO totals SET first = FIRST(input.id), rows = COUNT(input.id), ids = SUM(input.id) ON MESSAGE ERROR LOG;
CREATE EMITTER out FROM totals TO KAFKA log TOPIC out $WRITE total_json INHERIT ALL $FLUSH ON GENERAL ERROR LOG;
CREATE EMITTER copied FROM lists TO KAFKA failing TOPIC copies $WRITE json INHERIT ALL $FLUSH ON GENERAL ERROR LOG;
COMMIT;`

func TestKillsCountEachElementOnce(t *testing.T) { countElementsAcrossAKill(t, unnestingGraph) }

// Here a program makes a record of each element, and the junction only unwraps it.
func TestKillsCountEachRecordOfAPayloadOnce(t *testing.T) {
	countElementsAcrossAKill(t, strings.NewReplacer(
		"DECODE USING json", "DECODE USING each",
		"CREATE SCHEMA row", "CREATE CODEC each FROM JSON TO SCHEMA list WITH JAQ TRANSFORMATIONS ON INGESTION '{ids: (.ids[] | [.])}';\nCREATE SCHEMA row",
		"UNNEST ids AS id UNBRANCHED TO rows INHERIT ALL", "UNBRANCHED TO rows SET id = first(input.ids)",
	).Replace(unnestingGraph))
}

func countElementsAcrossAKill(t *testing.T, graph string) {
	p := begun(t)
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Minute)
	defer cancel()
	b := startCountingBrokers(t)
	graph = strings.NewReplacer("$LOG", b.log.ListenAddrs()[0], "$FAILING", b.failing.ListenAddrs()[0]).Replace(countingClauses.Replace(graph))
	completed(t, ctx, sessionOf(t, ctx, p, client.Config{Domain: "served"}), "CREATE DOMAIN served;", graph, "START;")
	produced := 0
	// round writes one list of further ids, and checks the windows that are full by then.
	round := func(length int) {
		ids := make([]string, length)
		for i := range ids {
			ids[i] = fmt.Sprint(produced + i)
		}
		produced += len(ids)
		require.NoError(t, b.writer.ProduceSync(ctx, &kgo.Record{Topic: "orders", Value: []byte(`{"ids":[` + strings.Join(ids, ",") + `]}`)}).FirstErr())
		full, got := produced/30*30, windowSums{}
		for got.Rows < full {
			<-time.After(20 * time.Millisecond)
			require.NoError(t, ctx.Err())
			got = sumWindows(t, topicValues(t, ctx, b.log, "out"))[""]
		}
		require.Equal(t, windowSums{full, full * (full - 1) / 2}, got)
	}
	b.broken.Store(true)
	round(100) // ten rows stay in the state
	require.NoError(t, p.kill())
	b.broken.Store(false)
	require.NoError(t, p.start())
	round(80)
}
