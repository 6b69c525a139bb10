package replay

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/batch"
	"nervix/runtime/connector"
	"nervix/runtime/execution/offline"
	"nervix/tools/harness/effort"
)

// inTurns are graphs behind the ingestors events and others, each with the routes of those two.
var inTurns = map[string][3]string{
	"a deduplicator": {"", "", "CREATE DEDUPLICATOR d FROM events DEDUPLICATE ON k MAX TIME 7s INTO results;"},
	"two deduplicators in branches": {"BRANCHED BY by_k", "", `CREATE DEDUPLICATOR d FROM events DEDUPLICATE ON id % 3 MAX TIME 20s INTO fresh WHERE id % 7 > 0;
		CREATE DEDUPLICATOR e FROM fresh DEDUPLICATE ON id % 2 MAX TIME 31s INTO results;`},
	"a deduplicator and windows": {"", "", `CREATE DEDUPLICATOR d FROM events DEDUPLICATE ON k MAX TIME 3s INTO fresh;
		CREATE WINDOW PROCESSOR w FROM fresh WIDTH 10s ALIGNED GROUP BY k INTO results SET since = window_start(), ids = sum(id) ORDER BY ids DESC, k LIMIT 3;`},
	"a deduplicator of elements": {"", "", `CREATE JUNCTION lists FROM events INTO lists SET ks = split(concat(k AS STRING, ',', (id % 9) AS STRING), ',');
		CREATE JUNCTION items FROM lists UNNEST ks AS item INTO items; CREATE DEDUPLICATOR d FROM items DEDUPLICATE ON item MAX TIME 4s INTO results;`},
	"a correlator":             {"", "", correlating("left.k = right.k MATCH EARLIEST", "DROP, DROP", "results")},
	"a correlator in branches": {"BRANCHED BY by_k", "BRANCHED BY by_k", correlating("left.id % 3 != right.id % 3 MATCH LATEST", "DROP, DROP", "results")},
	"a correlator without keys, and a deduplicator": {"", "", correlating("left.k < right.k MATCH LATEST", "DROP, DROP", "pairs") +
		"CREATE DEDUPLICATOR d FROM pairs DEDUPLICATE ON id % 4 MAX TIME 5s INTO results;"},
	"the timeouts of a correlator": {"", "", "CREATE RELAY results (id I64, k I64, at DATETIME);" +
		correlating("left.k = right.k MATCH EARLIEST", "SEND TO results, DROP", "pairs") + "CREATE JUNCTION j FROM pairs INTO seen;"},
	"a correlator of one file": {"INTO second WHERE id % 3 > 0", "", `CREATE CORRELATOR c LEFT FROM second RIGHT FROM events CORRELATE WHERE left.k = right.id % 4
		MATCH EARLIEST MAX TIME 6s ON CORRELATION TIMEOUT DROP, DROP INTO results SET id = left.id, partner = right.id;`},
	"state that ends with its branch": {"BRANCHED BY by_k", "MATERIALIZED BRANCHED BY by_k", reading("REQUIRED SKIP", "results")},
	"rows that wait for state": {"BRANCHED BY by_k", "MATERIALIZED BRANCHED BY by_k", reading("REQUIRED WAIT", "known") +
		"CREATE DEDUPLICATOR d FROM known DEDUPLICATE ON id % 2 MAX TIME 3s INTO results;"},
}

func correlating(condition, timeouts, into string) string {
	return "CREATE CORRELATOR c LEFT FROM events RIGHT FROM others CORRELATE WHERE " + condition + " MAX TIME 6s ON CORRELATION TIMEOUT " + timeouts +
		" INTO " + into + " SET id = left.id, partner = right.id;"
}

func reading(absent, into string) string {
	return "CREATE JUNCTION j FROM events USING MATERIALIZED STATE others " + absent + " INTO " + into + " INHERIT id SET partner = relay_state.others.id;"
}

// A graph that reads the clock takes no turns, so each of its records is fed alone, at its time.
func TestWholeBatchesGiveTheResultsOfSingleRecordsInTheirOrder(t *testing.T) {
	for name, parts := range inTurns {
		t.Run(name, func(t *testing.T) {
			text := "CREATE CLIENT broker TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:1'};"
			if parts[0] == "BRANCHED BY by_k" {
				text += "CREATE BRANCH by_k (k I64) TTL 40s;"
			}
			for i, name := range ingestors {
				text += fmt.Sprintf("CREATE INGESTOR %[1]s FROM ENDPOINT '/%[1]s' DECODE JSON (id I64, k I64, at DATETIME) TIMESTAMP AT at INTO %[1]s %s;", name, parts[i])
			}
			text += parts[2] + "CREATE EMITTER results FROM results TO NATS broker SUBJECT s MODE NO_ACK RETRY POLICY BACKOFF 1s MAX 1s ENCODE JSON"
			plan, slow := planOf(t, text+";"), planOf(t, text+" INHERIT ALL WHERE to_epoch(now()) > 0;")
			for seed := range uint64(effort.Times(3, 30)) {
				files := drawFiles(rand.New(rand.NewPCG(seed, 0)))
				want, _ := inPieces(t, slow, files, 1)
				require.Greater(t, len(want), 10)
				for _, size := range []int{1, 7, 1000} {
					got, batches := inPieces(t, plan, files, size)
					require.Equal(t, want, got, "seed %d, pieces of %d", seed, size)
					require.True(t, size < 1000 || batches < len(files[0])/2, "%d records took %d batches", len(files[0]), batches)
				}
			}
		})
	}
}

// drawFiles has equal times, late rows, pauses, and a key that only the first file keeps alive. The second file is the shorter one.
func drawFiles(random *rand.Rand) (files [2][][]byte) {
	at, keys := began, 2+random.IntN(12)
	for id := range 600 {
		at = at.Add(time.Duration(random.IntN(3)) * 500 * time.Millisecond)
		if random.IntN(80) == 0 {
			at = at.Add(time.Duration(random.IntN(50)) * time.Second)
		}
		side, late := random.IntN(8)/7, time.Duration(random.IntN(20)/19*4)*time.Second
		files[side] = append(files[side], recordAt(id, random.IntN(keys), at.Add(-late)))
	}
	return files
}

// inPieces returns the results in their order, and the number of batches that the relay events has got.
func inPieces(t *testing.T, plan *Plan, files [2][][]byte, size int) (results []string, batches int) {
	replay, err := offline.NewReplay(t.Context(), plan.Revision, offline.Config{
		Report: new(seen).Report,
		Relays: map[string]func(*batch.Batch) error{"events": func(*batch.Batch) error { batches++; return nil }},
		Emitters: map[string]func([]connector.Message) error{"results": func(messages []connector.Message) error {
			for _, message := range messages {
				results = append(results, string(message.Payload))
			}
			return nil
		}},
	})
	require.NoError(t, err)
	defer replay.Close()
	var feeds []offline.Feed
	for i, name := range ingestors {
		file := pieces(files[i], size, nil)
		feeds = append(feeds, plan.Entries("ingestor:" + name)[0].Feed(file, func(err error) { t.Error(err) }))
	}
	require.NoError(t, replay.Play(t.Context(), feeds))
	_, err = replay.Finish(t.Context())
	require.NoError(t, err)
	return results, batches
}
