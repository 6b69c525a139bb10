package scenario

import (
	"encoding/json"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/lake/laketest"
	"nervix/tools/harness/effort"
)

func TestSeaweedFS(t *testing.T) {
	weed := laketest.NewSeaweed(t)
	locations := weed.Create(t,
		laketest.Table{Name: "plant.readings", Columns: []string{"sensor string", "celsius long", "at timestamptz"}, Partitions: []string{"at day"}},
		laketest.Table{Name: "plant.ids", Columns: []string{"id long required"}, Partitions: []string{"id bucket[2]"}})
	t.Run("the graphs of the pages", func(t *testing.T) {
		const reading = `{"sensor":"boiler","celsius":97,"at":"2026-01-05T09:30:00Z"}`
		start := func(t *testing.T, page string, pairs ...string) {
			startPlant(t, begun(t), page, append(pairs, "http://localhost:8333", weed.S3, "{{ secret s3_id }}", laketest.AccessKey, "{{ secret s3_key }}", laketest.SecretKey,
				"COMMIT EACH 1m", "COMMIT EACH 10ms")...).takes("/readings", reading)
		}
		t.Run("objects", func(t *testing.T) {
			start(t, "objects.md")
			require.Equal(t, []string{`{"at":"2026-01-05 09:30:00+00:00","celsius":97,"day":"2026-01-05","sensor":"boiler"}`}, weed.Foreign(t, "objects", "parquet", "s3://objects/readings"))
		})
		t.Run("iceberg", func(t *testing.T) {
			start(t, "iceberg.md", "http://localhost:8181", weed.Catalog)
			require.Equal(t, []string{`{"at":"2026-01-05 09:30:00+00:00","celsius":97,"sensor":"boiler"}`}, weed.Foreign(t, "scan", "plant.readings"))
		})
	})
	t.Run("kills during commits", func(t *testing.T) {
		folder := t.TempDir()
		const often = " COMMIT EACH 1ms MAX SIZE 1MiB MODE ACK RETRY POLICY BACKOFF 50ms MAX 200ms"
		running := startLake(t, begun(t, "--sink-folders", folder), lakeClients(weed.S3, weed.Catalog), lakeIntake,
			"CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '"+folder+"'};",
			"CREATE EMITTER a FROM rows TO ICEBERG ON S3 store TABLE ids LOCATION '"+locations[1]+"' CATALOG tables"+often+";",
			"CREATE EMITTER b FROM rows TO PARQUET ON S3 store LOCATION 's3://objects/parquet' PARTITION BY {'odd' = (id % 2) AS STRING}"+often+";",
			"CREATE EMITTER c FROM rows TO LINES ON S3 store LOCATION 's3://objects/lines'"+often+" ENCODE JSON;",
			"CREATE EMITTER d FROM rows TO PARQUET ON FOLDER disk LOCATION 'parquet'"+often+";")
		acknowledged, sent := running.killsDuringCommits(weed)
		for _, command := range []string{"scan plant.ids", "objects parquet s3://objects/parquet", "objects json s3://objects/lines", "objects parquet " + folder} {
			times := make([]int, sent)
			rows := weed.Foreign(t, strings.SplitN(command, " ", 3)...)
			for _, text := range rows {
				var row struct{ ID int }
				require.NoError(t, json.Unmarshal([]byte(text), &row))
				times[row.ID]++
			}
			require.Empty(t, slices.DeleteFunc(slices.Clone(acknowledged), func(id int) bool { return times[id] > 0 }), "missing in %s", command)
			require.Equal(t, 1, slices.Max(times), "no row was sent twice, but %s has one so often", command)
			t.Logf("%s: %d rows of %d, of which %d were acknowledged", command, len(rows), sent, len(acknowledged))
		}
	})
}

// killsDuringCommits kills the server and the store in turns, each at some point of the commits of a post. No post is repeated.
func (p plant) killsDuringCommits(weed *laketest.Seaweed) (acknowledged []int, sent int) {
	const each = 500
	kills := effort.Kills(1)
	random := rand.New(rand.NewPCG(uint64(kills), 0))
	post := func(meanwhile func()) bool {
		status := p.offer("/rows", idRows(sent, each)...)
		meanwhile()
		taken := <-status == http.StatusOK
		for id := sent; taken && id < sent+each; id++ {
			acknowledged = append(acknowledged, id)
		}
		sent += each
		return taken
	}
	recovers := func() { p.until(func() (any, bool) { return p.written(), post(func() {}) }) }
	for round := range 2 * kills {
		recovers()
		began := time.Now()
		require.True(p.t, post(func() {}))
		within := time.Duration(random.Float64() * float64(time.Since(began)))
		post(func() {
			if <-time.After(within); round%2 == 0 {
				require.NoError(p.t, p.kill())
				require.NoError(p.t, p.start())
			} else {
				weed.Kill()
				weed.Start()
			}
		})
	}
	recovers()
	p.cli("STOP;")
	return acknowledged, sent
}
