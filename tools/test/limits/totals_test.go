package limits

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/launch"
	"nervix/tools/harness/localcluster"
)

const totalsGraph = `CREATE INGESTOR values_in FROM ENDPOINT '/values' DECODE JSON (id I64, v I64) INTO given;
	CREATE WINDOW PROCESSOR sums FROM given WIDTH ALL GROUP BY id EMIT EACH 100ms
		INTO sums SET total = count(*), cents = sum(v), mean = avg(v), most = max(v), latest = last(v), spread = stddev(v);
	CREATE JUNCTION complete FROM sums INTO totals INHERIT id, total WHERE total = %d;`

// footprint is what a server needs, in bytes.
type footprint struct{ State, Saved, Heap, Folder, Resident int64 }

func TestTotalsDoNotGrowWithTheirRows(t *testing.T) {
	const groups, perPost, few, many = 1000, 10_000, 100_000, 10_000_000
	const storeBuffer = 16 << 20
	programs := t.TempDir()
	cli, err := launch.Program("nervix-cli", programs)
	require.NoError(t, err)
	binary, err := launch.Program("nervix-server", programs)
	require.NoError(t, err)
	server, err := launch.Start(t.Context(), binary, t.TempDir())
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, server.Stop(), server.Output()) })
	user, err := client.Dial(t.Context(), client.Config{Address: server.Session, User: "admin"})
	require.NoError(t, err)
	emitter, requireTotals := totalsAt(t)
	startDomain(t, user, fmt.Sprintf(totalsGraph, many/groups)+emitter)

	var lines []byte
	for range perPost / groups {
		lines = append(lines, valued(groups, rand.IntN(1e6))...)
	}
	sent, archive := 0, filepath.Join(t.TempDir(), "shop.nvxb")
	after := func(rows int) footprint {
		for ; sent < rows; sent += perPost {
			answer, err := (&localcluster.Node{HTTP: server.HTTP}).Post(t.Context(), "/values", lines)
			require.NoError(t, err)
			require.Equal(t, http.StatusOK, answer.Status, answer.Body)
		}
		told, err := exec.CommandContext(t.Context(), cli, "--address", server.Session, "backup", "domain", "shop", "--output", archive).CombinedOutput()
		require.NoError(t, err, "%s", told)
		saved, err := os.Stat(archive)
		require.NoError(t, err)
		read := func(series string) int64 { return int64(gauge(t, server.Observability, series)) }
		// The live heap is that of the last collection, and the garbage of these requests brings the next ones about.
		for enough := read("go_gc_duration_seconds_count") + 3; read("go_gc_duration_seconds_count") < enough; {
		}
		f := footprint{
			State: read(`nervix_memory_reserved_bytes{holding="state"}`), Saved: saved.Size(), Heap: read("nervix_memory_used_bytes"),
			Folder: read("nervix_store_size_bytes"), Resident: read("process_resident_memory_bytes"),
		}
		t.Logf("%d rows: %+v, after %.1f s of CPU", rows, f, gauge(t, server.Observability, processTime))
		return f
	}
	small, half, large := after(few), after(many/2), after(many)
	requireTotals(groups, many/groups)
	require.Positive(t, small.State)
	require.Equal(t, small.State, large.State)
	// The saved state is written anew once it has more than twelve versions of each group.
	require.Less(t, large.Saved, 13*small.State)
	// The buffers and journals of the store fill up with the writes of any state, and then stay as they are.
	require.Less(t, large.Heap, min(small.Heap+3*storeBuffer, half.Heap+storeBuffer))
	require.Less(t, large.Folder, min(small.Folder+6*storeBuffer, half.Folder+2*storeBuffer))
}
