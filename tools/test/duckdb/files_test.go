package duckdb

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/tools/harness/effort"
)

// TestAnArchiveAndALiveTopicThroughKills lets a server write two thirds of a table as Parquet, in a folder for each key, so that
// the files are in no order of time. Another domain reads them and the rest of the topic into the same windows.
func TestAnArchiveAndALiveTopicThroughKills(t *testing.T) {
	kills, folder := effort.Kills(2), t.TempDir()
	table := drawTable(t, columns[:5], 900*kills)
	archived := len(table.lines) * 2 / 3
	q := question{key: []string{"since", "k"}, query: `SELECT time_bucket(INTERVAL 1 HOUR, ts) AS since, k, count(*) AS "rows", sum(id)::BIGINT AS ids, max(m) AS most FROM rows GROUP BY ALL`}
	want := table.ask(t, q)
	in := &inbox{bodies: map[string][][]byte{}}
	sink := httptest.NewServer(in)
	t.Cleanup(sink.Close)
	s := startServers(t, table, 1, 1, "sink-folders", folder, "source-folders", folder)
	const fields = "(id I64, ts DATETIME, k STRING OPTIONAL, n I64 OPTIONAL, m I64 OPTIONAL)"
	clients := s.client + "CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '" + folder + "'};"

	s.send(2, 3)
	s.execute("CREATE DOMAIN d;", "BEGIN;"+clients+`CREATE INGESTOR given FROM KAFKA log TOPIC rows OFFSET BY DOMAIN DECODE JSON `+fields+` INTO given;
		CREATE EMITTER archive FROM given TO PARQUET ON FOLDER disk LOCATION 'rows' PARTITION BY {'key' = coalesce(k, '')} COMMIT EACH 20ms MAX SIZE 64KiB;
		CREATE WINDOW PROCESSOR seen FROM given WIDTH ALL EMIT EACH 10ms INTO seen SET n = count(*);
		CREATE CLIENT sink TYPE HTTP CONFIG {'endpoint' = '`+sink.URL+`'};
		CREATE EMITTER seen_out FROM seen TO HTTP sink PATH '/seen' ENCODE JSON; COMMIT;`, "START;")
	s.until(func() error {
		return atLeast("the archive", bytes.Count(bytes.Join(in.take("/seen"), nil), fmt.Appendf(nil, `{"n":%d}`, archived)), 1)
	})
	s.execute("STOP;", "DROP DOMAIN d;")
	written, err := filepath.Glob(filepath.Join(folder, "rows", "*", "*.parquet"))
	require.NoError(t, err)
	require.GreaterOrEqual(t, len(written), 6)
	require.NoError(t, os.WriteFile(filepath.Join(folder, "rows", "key=bob", "damaged.parquet"), []byte("PAR1 and no more"), 0o600))

	// The rows of the archive are also posted one by one. That lets the kills come while the files are read.
	s.execute("CREATE DOMAIN d;", "BEGIN;"+clients+fmt.Sprintf(`CREATE CLIENT sink TYPE HTTP CONFIG {'endpoint' = '%s'};
		CREATE INGESTOR past FROM FILES ON FOLDER disk LOCATION 'rows' MODE ACK PARALLEL MAX 20 ON QUIESCE SUSPEND DECODE PARQUET %s TIMESTAMP AT ts INTO given INTO read;
		CREATE INGESTOR live FROM KAFKA log TOPIC rows OFFSET BY DOMAIN DECODE JSON %[2]s TIMESTAMP AT ts FILTER WHERE id >= %d TO given INHERIT ALL;
		CREATE WINDOW PROCESSOR hourly FROM given WIDTH 1h ALIGNED GROUP BY k
			INTO hourly SET since = window_start(), rows = count(*), ids = sum(id), most = max(m);
		CREATE EMITTER read_out FROM read TO HTTP sink PATH '/read' ENCODE JSON;
		CREATE EMITTER hourly_out FROM hourly TO HTTP sink PATH '/hourly' ENCODE JSON;`, sink.URL, fields, archived)+"COMMIT;", "START;")
	read, during := map[string]bool{}, 0
	count := func() {
		for _, body := range in.take("/read") {
			read[string(body)] = true
		}
	}
	for round := 1; round <= kills; round++ {
		s.send(2*kills+round, 3*kills)
		s.until(func() error {
			count()
			return atLeast("the ingestor", len(read), min(archived, archived*round*5/(4*kills)-archived/(2*kills)))
		})
		<-time.After(rand.N(5 * time.Millisecond))
		require.NoError(t, s.Nodes[0].Kill())
		if count(); len(read) < archived {
			during++
		}
		_, err := s.StartAll(t.Context())
		require.NoError(t, err)
	}
	// A later row closes the last window.
	s.table.lines = append(slices.Clone(table.lines), []byte(`{"id":1000000000,"ts":"2026-06-01T00:00:00Z"}`))
	s.send(1, 1)
	results := map[string]bool{} // one that comes again is the same
	s.until(func() error {
		var lines []string
		for _, body := range in.take("/hourly") {
			results[string(body)] = true
		}
		for line := range results {
			lines = append(lines, line)
		}
		return q.differences(want, parse(t, []byte(strings.Join(lines, "\n"))))
	})
	t.Logf("%d of %d kills came while %d files were read", during, kills, len(written))
}
