package replay

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/batch"
	"nervix/runtime/connector"
	"nervix/runtime/execution/offline"
)

// A relay that is written to a file is read in full, so the same graph then gives the results of the general way.
func TestTextsThatNothingReadsChangeNoResult(t *testing.T) {
	const passing = "CREATE JUNCTION j FROM events INTO passed INHERIT ALL"
	random := rand.New(rand.NewPCG(1, 2))
	var records [][]byte
	for id := range 100 {
		records = append(records, fmt.Appendf(nil, `{"a":"a%d","b":"b%d","c":"c%d","id":%d}%40s`, random.IntN(3), random.IntN(3), random.IntN(3), id, ""))
	}
	for _, c := range []struct{ route, steps, unread string }{
		{"", "CREATE JUNCTION j FROM events WHERE a = 'a1' INTO results INHERIT c;", "b"},
		{"INHERIT ALL WHERE output.b = 'b1'", "CREATE JUNCTION j FROM events INTO results INHERIT id;", "ac"},
		{"", passing + "; CREATE WINDOW PROCESSOR w FROM passed WIDTH 1d ALIGNED GROUP BY b INTO results SET top = max(c), n = count(*);", "a"},
		{"", passing + " WHERE output.a = 'a2'; CREATE JUNCTION k FROM passed INTO results SET size = length(b);", "c"},
		{"BRANCHED BY by_a", "CREATE JUNCTION j FROM events INTO results SET k = branch.a;", "bc"},
		{"", "CREATE JUNCTION j FROM events INTO results INHERIT ALL;", ""},
	} {
		plan := planOf(t, `CREATE CLIENT broker TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:1'}; CREATE BRANCH by_a (a STRING) TTL 1d;
			CREATE INGESTOR others FROM ENDPOINT '/others' DECODE JSON (id I64) INTO others;
			CREATE INGESTOR events FROM ENDPOINT '/events' DECODE JSON (a STRING, b STRING, c STRING, id I64) INTO events `+c.route+";"+c.steps+
			"CREATE EMITTER results FROM results TO NATS broker SUBJECT s MODE NO_ACK RETRY POLICY BACKOFF 1s MAX 1s ENCODE JSON;")
		run := func(relays map[string]func(*batch.Batch) error) (results []string, unread string) {
			replay, err := offline.NewReplay(t.Context(), plan.Revision, offline.Config{
				Report: new(seen).Report, Relays: relays,
				Emitters: map[string]func([]connector.Message) error{"results": func(messages []connector.Message) error {
					for _, message := range messages {
						results = append(results, string(message.Payload))
					}
					return nil
				}},
			})
			require.NoError(t, err)
			defer replay.Close()
			feed := plan.Entries("ingestor:events")[0].Feed(pieces(records, 30, nil), func(err error) { t.Error(err) })
			feed.LeaveOut = func(fields []bool) {
				for i, name := range strings.Split("abc", "") {
					if fields[i] {
						unread += name
					}
				}
			}
			require.NoError(t, replay.Play(t.Context(), []offline.Feed{feed}))
			_, err = replay.Finish(t.Context())
			require.NoError(t, err)
			return results, unread
		}
		want, unread := run(map[string]func(*batch.Batch) error{"events": func(*batch.Batch) error { return nil }})
		require.NotEmpty(t, want)
		require.Empty(t, unread)
		got, unread := run(nil)
		require.Equal(t, want, got, c.steps)
		require.Equal(t, c.unread, unread, c.steps)
	}
}

// A join, which gets no row here, makes all rows of its graph carry shares.
func TestSparingSharesChangesNoResult(t *testing.T) {
	for _, c := range [][2]string{
		{"", "CREATE JUNCTION j FROM events WHERE k > 0 INTO results SET id = 100 / (id % 50);"},
		{"", "CREATE WINDOW PROCESSOR w FROM events WIDTH 9s STEP 3s ALIGNED GROUP BY k INTO results SET ids = sum(id);"},
		{"BRANCHED BY by_k", "CREATE WINDOW PROCESSOR w FROM events GAP 2s INTO results SET ids = sum(id);"},
	} {
		text := `CREATE CLIENT broker TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:1'}; CREATE BRANCH by_k (k I64) TTL 1m;
			CREATE INGESTOR others FROM ENDPOINT '/others' DECODE JSON (id I64) INTO others;
			CREATE INGESTOR events FROM ENDPOINT '/events' DECODE JSON (id I64, k I64, at DATETIME) TIMESTAMP AT at INTO events ` + c[0] + ";" + c[1] +
			"CREATE EMITTER results FROM results TO NATS broker SUBJECT s MODE NO_ACK RETRY POLICY BACKOFF 1s MAX 1s ENCODE JSON;"
		files := [2][][]byte{drawFiles(rand.New(rand.NewPCG(3, 0)))[0]}
		want, _ := inPieces(t, planOf(t, text+"CREATE JUNCTION c FROM others INTO copied; CREATE JOIN idle FROM others WITH copied ON id = right.id MATCH LATEST ON MISSING DROP INTO unused;"), files, 40)
		got, _ := inPieces(t, planOf(t, text), files, 40)
		require.Greater(t, len(want), 10)
		require.Equal(t, want, got, c[1])
	}
}
