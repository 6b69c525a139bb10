package limits

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/table/tabletest"
	"nervix/tools/harness/launch"
	"nervix/tools/harness/localcluster"
)

// captured has no state, whose writes would fill the buffers of the store however they were fed.
const captured = `CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = '%s'};
	CREATE INGESTOR changes FROM POSTGRES db PUBLICATION items SLOT items DECODE JSON (id I64, note STRING OPTIONAL)
	  INTO items INHERIT id SET place = metadata.offset WHERE message.id %% 1000 = 0;
	CREATE EMITTER store FROM items TO POSTGRES db INSERT TO TABLE seen ON CONFLICT DO NOTHING;`

// capture is a server that notes the offset of every thousandth row of a table.
type capture struct {
	*localcluster.Cluster
	t        *testing.T
	database *tabletest.Database
}

func startCapture(t *testing.T, rows int) capture {
	programs := t.TempDir()
	binary, err := launch.Program("nervix-server", programs)
	require.NoError(t, err)
	c := capture{t: t, database: postgrestest.StartLogical(t)}
	c.database.Must(t, "CREATE TABLE items (id bigint PRIMARY KEY, note text); CREATE PUBLICATION items FOR TABLE items; CREATE TABLE seen (id bigint, place bigint, PRIMARY KEY (id, place))")
	for first := 0; first < rows; first += 500_000 {
		c.database.Must(t, insertItems(first, min(rows, first+500_000)))
	}
	c.Cluster = localcluster.Start(t, localcluster.Config{Binaries: strings.TrimSuffix(binary, "nervix-server"), Nodes: 1})
	user, err := c.Dial(t.Context(), client.Config{})
	require.NoError(t, err)
	startDomain(t, user, fmt.Sprintf(captured, strings.ReplaceAll(c.database.URL(c.database.Address), "'", "%27")))
	return c
}

func insertItems(first, end int) string {
	return fmt.Sprintf("INSERT INTO items SELECT n, 'the note of row ' || n FROM generate_series(%d, %d) n", first, end-1)
}

// counted waits for a number of records, and returns their count, rounded up to thousands, and the most memory of the process so far.
func (c capture) counted(least int) (total int, peak int64) {
	require.Eventually(c.t, func() bool {
		_, err := fmt.Sscan(c.database.Must(c.t, "SELECT 1000 * count(*) FROM seen")[0], &total)
		return err == nil && total >= least
	}, 10*patience, 250*time.Millisecond)
	peak = launch.PeakMemory(c.Nodes[0].PID())
	c.t.Logf("%d records, %d MB at most", total, peak/1e6)
	return total, peak
}

func TestATransactionOfFiveMillionRowsPassesThroughAKill(t *testing.T) {
	const rows, most = 5_000_000, int64(200e6)
	c := startCapture(t, 1)
	c.counted(1)
	patient, err := pgconn.Connect(t.Context(), c.database.URL(c.database.Address)+"?sslmode=disable")
	require.NoError(t, err)
	require.NoError(t, errors.Join(patient.Exec(t.Context(), insertItems(1, 1+rows)).Close(), patient.Close(t.Context())))
	total, peak := c.counted(rows / 3)
	require.Less(t, total, rows)
	require.Less(t, peak, most)
	require.NoError(t, c.Nodes[0].Kill())
	require.NoError(t, c.Nodes[0].Start())
	total, peak = c.counted(rows + 1)
	require.Equal(t, rows+1000, total)
	require.Equal(t, []string{"1"}, c.database.Must(t, "SELECT count(DISTINCT place - id) FROM seen WHERE id > 0"), "the offsets are the same after the kill")
	require.Less(t, peak, most)
}

func TestASnapshotDoesNotGrowWithItsTable(t *testing.T) {
	const few, many, scatter = 1_000_000, 10_000_000, 16e6 // the saved offsets fill a buffer of the store
	c := startCapture(t, many)
	_, early := c.counted(few)
	total, late := c.counted(many)
	require.Equal(t, many, total)
	require.Less(t, late, early+scatter)
}
