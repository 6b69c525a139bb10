package replay

import (
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/runtime/batch"
	"nervix/runtime/codec/file"
	"nervix/runtime/connector"
	"nervix/runtime/execution/offline"
)

// joined replays a graph behind the relays events and others, which ends at results.
type joined struct {
	*seen
	t      *testing.T
	plan   *Plan
	replay *offline.Replay
	// batches counts those of events.
	batches int
}

func newJoined(t *testing.T, steps string) *joined {
	text := "CREATE CLIENT broker TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:1'};"
	for _, name := range ingestors {
		text += fmt.Sprintf("CREATE INGESTOR %[1]s FROM ENDPOINT '/%[1]s' DECODE JSON (id I64, k I64, at DATETIME) TIMESTAMP AT at INTO %[1]s;", name)
	}
	text += steps + "CREATE EMITTER results FROM results TO NATS broker SUBJECT s MODE NO_ACK RETRY POLICY BACKOFF 1s MAX 1s ENCODE JSON;"
	j := &joined{seen: &seen{}, t: t, plan: planOf(t, text)}
	var err error
	j.replay, err = offline.NewReplay(t.Context(), j.plan.Revision, offline.Config{
		Report: j.Report,
		Relays: map[string]func(*batch.Batch) error{"events": func(*batch.Batch) error { j.batches++; return nil }},
		Emitters: map[string]func([]connector.Message) error{
			"results": func(messages []connector.Message) error { j.Publish(t.Context(), messages, nil); return nil },
		},
	})
	require.NoError(t, err)
	t.Cleanup(j.replay.Close)
	return j
}

// pieces returns a file. With silent it is a pipe, which calls that after each piece before it goes on.
func pieces(records [][]byte, size int, silent func()) datafile.Cutter {
	begun := false
	return func() (datafile.Piece, error) {
		if begun && silent != nil {
			silent()
		}
		if len(records) == 0 {
			return datafile.Piece{}, io.EOF
		}
		count := min(size, len(records))
		piece, err := file.Records(records[:count], nil)()
		records, begun, piece.Idle = records[count:], true, silent != nil
		return piece, err
	}
}

// run plays a file into each ingestor, ends the input, and returns the results.
func (j *joined) run(files ...datafile.Cutter) []string {
	var feeds []offline.Feed
	for i, file := range files {
		feeds = append(feeds, j.plan.Entries("ingestor:" + ingestors[i])[0].Feed(file, func(err error) { j.add(err.Error()) }))
	}
	require.NoError(j.t, j.replay.Play(j.t.Context(), feeds))
	left, err := j.replay.Finish(j.t.Context())
	require.NoError(j.t, err)
	for _, step := range left {
		require.Zero(j.t, step.Retained+step.Waiting)
	}
	return j.sorted()
}

// atSeconds returns records of one key whose ids are their seconds.
func atSeconds(seconds ...int) (records [][]byte) {
	for _, second := range seconds {
		records = append(records, recordAt(second, 0, began.Add(time.Duration(second)*time.Second)))
	}
	return records
}

func pairsOf(match string) string {
	return "CREATE JOIN j FROM events WITH others ON k = right.k MATCH " + match + " ON MISSING NULL INTO results INHERIT id SET partner = coalesce(right.id, -1);"
}

func pair(id, partner int) string { return fmt.Sprintf(`{"id":%d,"partner":%d}`, id, partner) }

// The gaps between rows are longer than IDLE, and a file that is behind the clock must not look idle in them.
func TestJoinsOfFilesDoNotDependOnTheirPieces(t *testing.T) {
	const readsClock = "CREATE JUNCTION clock FROM events INTO stamped SET at = now();"
	random := rand.New(rand.NewPCG(1, 2))
	var sides [2][]int
	for second := range 400 {
		side := random.IntN(2)
		sides[side] = append(sides[side], 20*second)
	}
	for match, partners := range map[string]func(left int) []int{
		"LATEST": func(int) []int { return sides[1][len(sides[1])-1:] },
		"ASOF": func(left int) []int {
			before, _ := slices.BinarySearch(sides[1], left)
			return sides[1][max(before-1, 0):before]
		},
		"WITHIN 50s AFTER LATENESS 1s": func(left int) []int {
			return slices.DeleteFunc(slices.Clone(sides[1]), func(right int) bool { return right < left || right > left+50 })
		},
	} {
		var want []string
		for _, left := range sides[0] {
			found := partners(left)
			if len(found) == 0 {
				found = []int{-1}
			}
			for _, partner := range found {
				want = append(want, pair(left, partner))
			}
		}
		slices.Sort(want)
		for _, sizes := range [][2]int{{1, 1}, {7, 1000}, {1000, 7}, {30, 20}} {
			for _, beside := range []string{"", readsClock} {
				j := newJoined(t, pairsOf(match)+beside)
				got := j.run(pieces(atSeconds(sides[0]...), sizes[0], nil), pieces(atSeconds(sides[1]...), sizes[1], nil))
				require.Equal(t, want, got, "%s in pieces of %v %s", match, sizes, beside)
				if beside == "" {
					require.Equal(t, (len(sides[0])+sizes[0]-1)/sizes[0], j.batches, "each piece is one batch")
				}
			}
		}
	}
}

func TestTheEndOfInputReleasesEveryLeftRow(t *testing.T) {
	const counted = "CREATE WINDOW PROCESSOR w FROM pairs WIDTH 1m ALIGNED INTO results SET id = count(*), partner = time_diff(now(), window_start(), '1h');"
	for _, match := range []string{"LATEST", "ASOF", "WITHIN 1h AFTER"} {
		chain := strings.Replace(pairsOf(match), "INTO results", "INTO first", 1)
		chain = strings.Replace(chain, "INHERIT id", "INHERIT id, k", 1) +
			"CREATE JOIN second FROM first WITH others ON k = right.k MATCH " + match + " ON MISSING NULL INTO pairs INHERIT id;"
		got := newJoined(t, chain+counted).run(pieces(atSeconds(1, 2, 61), 1, nil), pieces(nil, 1, nil))
		require.Equal(t, []string{pair(1, 0), pair(2, 0)}, got, match)
	}
}

func TestAMisdatedRowMakesNoOtherLateBehindAWholePart(t *testing.T) {
	got := newJoined(t, pairsOf("ASOF")).run(pieces(atSeconds(1, 5000, 2, 3, 4, 5), 2, nil), pieces(atSeconds(0, 4000, 9000), 3, nil))
	require.Equal(t, []string{pair(1, 0), pair(2, 0), pair(3, 0), pair(4, 0), pair(5, 0), pair(5000, 4000)}, got)
}

func TestLatestWaitsForATableThatIsMadeAtTheEnd(t *testing.T) {
	steps := "CREATE WINDOW PROCESSOR w FROM others WIDTH ALL GROUP BY k INTO sums SET id = sum(id);" + strings.Replace(pairsOf("LATEST"), "WITH others", "WITH sums", 1)
	require.Equal(t, []string{pair(1, 5)}, newJoined(t, steps).run(pieces(atSeconds(1), 1, nil), pieces(atSeconds(2, 3), 1, nil)))
}

func TestLatestGetsTheLastVersionOfATotal(t *testing.T) {
	total := func(from, extent, into string) string {
		return fmt.Sprintf("CREATE WINDOW PROCESSOR %[3]s FROM %[1]s WIDTH %[2]s GROUP BY k EMIT EACH 1m INTO %[3]s SET id = sum(id);", from, extent, into)
	}
	join := strings.Replace(pairsOf("LATEST"), "WITH others", "WITH sums", 1)
	for _, steps := range []string{
		total("others", "ALL", "sums"),
		total("others", "DAY", "sums"),
		total("others", "ALL LATEST BY id", "sums"),
		total("others", "ALL", "parts") + total("parts", "ALL LATEST BY k", "sums"),
		"CREATE JOIN known FROM others WITH events ON k = right.k MATCH LATEST ON MISSING DROP INTO known;" + total("known", "ALL", "sums"),
	} {
		for _, size := range []int{1, 10} {
			got := newJoined(t, steps+join).run(pieces(atSeconds(1, 301), size, nil), pieces(atSeconds(2, 100, 300), size, nil))
			require.Equal(t, []string{pair(1, 402), pair(301, 402)}, got, "%s in pieces of %d", steps, size)
		}
	}

	j, shown := newJoined(t, total("others", "ALL", "sums")+join), []string(nil)
	j.run(pieces(atSeconds(4), 1, func() { shown = j.sorted() }), pieces(atSeconds(2, 3), 1, nil))
	require.Equal(t, []string{pair(4, 5)}, shown, "the rows of a pipe do not wait for its end")
}

func TestAsofGetsTheLastFinishedWindow(t *testing.T) {
	for extent, partners := range map[string][3]int{
		"WIDTH 1m ALIGNED":                               {60, 70, 70},
		"WIDTH 1m ALIGNED TIMESTAMP AT END":              {-1, 60, 70},
		"WIDTH 1m ALIGNED LATENESS ALL TIMESTAMP AT END": {-1, 60, 70},
		"WIDTH 1m ALIGNED EMIT EACH 1h TIMESTAMP AT END": {-1, 60, 70},
		"GAP 30s TIMESTAMP AT END":                       {-1, 10, 120},
	} {
		steps := "CREATE WINDOW PROCESSOR w FROM others " + extent + " INTO sums SET k = 0, id = sum(id);" + strings.Replace(pairsOf("ASOF"), "WITH others", "WITH sums", 1)
		for _, size := range []int{1, 10} {
			got := newJoined(t, steps).run(pieces(atSeconds(30, 90, 120), size, nil), pieces(atSeconds(10, 50, 70), size, nil))
			require.ElementsMatch(t, []string{pair(30, partners[0]), pair(90, partners[1]), pair(120, partners[2])}, got, "%s in pieces of %d", extent, size)
		}
	}
}

func TestRowsOfAPipeAreJoinedBeforeItIsWaitedFor(t *testing.T) {
	var j *joined
	var shown []int
	look := func() { shown = append(shown, len(j.sorted())) }

	j = newJoined(t, pairsOf("LATEST"))
	require.Equal(t, []string{pair(1, 9), pair(2, 9)}, j.run(pieces(atSeconds(1, 2), 1, look), pieces(atSeconds(8, 9), 1, nil)))
	require.Equal(t, []int{1, 2}, shown, "the file of the table is played first")

	j, shown = newJoined(t, pairsOf("LATEST")), nil
	require.Equal(t, []string{pair(1, 8), pair(2, 8)}, j.run(pieces(atSeconds(1, 2), 1, nil), pieces(atSeconds(8, 9), 1, look)))
	require.Equal(t, []int{2, 2}, shown, "a silent table has caught up")

	j, shown = newJoined(t, pairsOf("ASOF")), nil
	require.Len(t, j.run(pieces(atSeconds(1, 30, 60), 1, look), pieces(atSeconds(0), 1, nil)), 3)
	require.Equal(t, []int{0, 1, 2}, shown)
}
