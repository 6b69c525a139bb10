package limits

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/controlplane/client"
	"nervix/tools/harness/launch"
)

// joined counts the left rows that have found the partner which they name. The verbs are the broker, MATCH, and the count to report.
const joined = `CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '%s', 'auto.offset.reset' = 'earliest'};
	CREATE INGESTOR lefts FROM KAFKA log TOPIC lefts OFFSET BY DOMAIN DECODE JSON (at DATETIME, k I64, v I64, pad STRING) TIMESTAMP AT at INTO lefts;
	CREATE INGESTOR rights FROM KAFKA log TOPIC rights OFFSET BY DOMAIN DECODE USING lefts TIMESTAMP AT at INTO rights;
	CREATE JOIN pairs FROM lefts WITH rights ON k = right.k MATCH %s ON MISSING DROP INTO pairs SET id = 0 WHERE input.v = right.v;
	CREATE WINDOW PROCESSOR sums FROM pairs WIDTH ALL GROUP BY id EMIT EACH 100ms INTO sums SET total = count(*);
	CREATE JUNCTION complete FROM sums INTO totals INHERIT id, total WHERE total = %d;`

// joining is a server beside a broker with the topics of both sides.
type joining struct {
	*launch.Server
	t      *testing.T
	broker string
	writer *kgo.Client
}

func startJoining(t *testing.T, flags ...string) *joining {
	broker, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "lefts", "rights"))
	require.NoError(t, err)
	t.Cleanup(broker.Close)
	j := &joining{t: t, broker: broker.ListenAddrs()[0]}
	j.writer, err = kgo.NewClient(kgo.SeedBrokers(j.broker), kgo.ProducerBatchCompression(kgo.NoCompression()))
	require.NoError(t, err)
	t.Cleanup(j.writer.Close)
	binary, err := launch.Program("nervix-server", t.TempDir())
	require.NoError(t, err)
	j.Server, err = launch.Start(t.Context(), binary, t.TempDir(), flags...)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, j.Stop(), j.Output()) })
	return j
}

func (j *joining) write(topic string, rows, padding int, of func(row int) (second, k, v int)) {
	pad, records := strings.Repeat("x", padding), make([]*kgo.Record, rows)
	for row := range records {
		second, k, v := of(row)
		at := time.Unix(1.6e9+int64(second), 0).UTC().Format(time.RFC3339)
		records[row] = &kgo.Record{Topic: topic, Value: fmt.Appendf(nil, `{"at":%q,"k":%d,"v":%d,"pad":"%s"}`, at, k, v, pad)}
	}
	for part := range slices.Chunk(records, 5000) {
		require.NoError(j.t, j.writer.ProduceSync(j.t.Context(), part...).FirstErr())
	}
}

// start returns what waits until so many left rows have found their partners.
func (j *joining) start(match string, rows int) (user *client.Client, await func()) {
	user, err := client.Dial(j.t.Context(), client.Config{Address: j.Session, User: "admin"})
	require.NoError(j.t, err)
	emitter, requireTotals := totalsAt(j.t)
	startDomain(j.t, user, fmt.Sprintf(joined, j.broker, match, rows)+emitter)
	return user, func() { requireTotals(1, rows) }
}

func TestNoRowIsMissingWhileAMillionKeysLoad(t *testing.T) {
	const keys, rows = 1_000_000, 10_000
	j := startJoining(t)
	j.write("rights", keys, 0, func(row int) (second, k, v int) { return 0, row, row })
	j.write("lefts", rows, 0, func(row int) (second, k, v int) { return 0, keys - 1 - row, keys - 1 - row })
	_, await := j.start("LATEST", rows)
	await()
}

func TestAJoinFinishesABacklogOfTenTimesTheMemoryLimit(t *testing.T) {
	const limit, rowBytes, perSecond = 128 << 20, 4 << 10, 100
	const rows = 10 * limit / rowBytes
	j := startJoining(t, "--memory-limit", "128MiB")
	j.write("lefts", rows, rowBytes, func(row int) (second, k, v int) { return row / perSecond, 0, row / perSecond })
	user, await := j.start("ASOF IDLE 1s", rows)
	shows := func(statement, text string) {
		require.Eventually(t, func() bool {
			result, err := user.Execute(t.Context(), statement)
			return err == nil && strings.Contains(fmt.Sprint(result), text)
		}, 10*patience, 200*time.Millisecond, text)
	}
	shows("DESCRIBE INGESTOR lefts;", "paused by join: pairs")
	j.write("rights", rows/perSecond+1, 0, func(row int) (second, k, v int) { return row, 0, row })
	// A record whose acknowledgement had timed out would count twice here.
	shows("SHOW TRAFFIC;", fmt.Sprintf("name=lefts in=%d ", rows))
	await()
	t.Logf("%d MB at most", j.PeakMemory()>>20)
	require.Less(t, j.PeakMemory(), int64(3*limit))
}
