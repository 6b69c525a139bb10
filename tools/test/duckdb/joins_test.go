package duckdb

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
)

// drawSides draws the rows of both sides in one table: the even ones are left. Their times are up to 25 minutes out of order,
// and so coarse that many are equal, or lie exactly at the end of a span.
func drawSides(t *testing.T, rows int) table {
	chosen := slices.DeleteFunc(slices.Clone(columns), func(c column) bool { return !slices.Contains([]string{"id", "k", "x", "s"}, c.name) })
	return drawTable(t, append(chosen,
		column{"n", "I64", "BIGINT", false, oneOf(-1, 0, 1, 2)},
		column{"gone", "BOOL", "BOOLEAN", false, oneOf(true, false, false)},
		column{"ts", "DATETIME", "TIMESTAMPTZ", true, func(r *rand.Rand, row int) any {
			return time.Date(2020, 3, 1, 0, 5*(row/20+r.IntN(6)), 0, 0, time.UTC)
		}}), rows)
}

// join pairs the rows with equal k and n.
type join struct {
	name string
	// branched joins have a branch for each k, and the null has one too.
	branched bool
	// match follows the key in NSPL. from joins l and r in SQL, where KEY is the key, and SIZE the number of rows that are sent together.
	match, from string
}

const (
	// The right side must not move on to the present while a node is away.
	timing = " LATENESS 35m IDLE 1h "
	// Of the versions with one time, the last counts.
	asof   = "(FROM l ASOF JOIN (FROM r QUALIFY id = max(id) OVER (PARTITION BY k, n, ts)) r ON KEY AND l.ts >= r.ts SELECT l.id AS own, r.*)"
	latest = `(FROM l JOIN r ON KEY AND r.id // SIZE <= l.id // SIZE SELECT l.id AS own, r.*
		QUALIFY row_number() OVER (PARTITION BY l.id ORDER BY r.ts DESC, r.id DESC) = 1)`
	alive = " r ON own = l.id AND r.gone IS NOT TRUE"
)

var joins = []join{
	{
		"around", true, "AND x < right.x MATCH WITHIN 20m BEFORE 10m AFTER" + timing + "ON MISSING NULL",
		"l LEFT JOIN r ON KEY AND l.x < r.x AND r.ts BETWEEN l.ts - INTERVAL 20 MINUTE AND l.ts + INTERVAL 10 MINUTE",
	},
	{"following", false, "MATCH WITHIN 30m AFTER" + timing + "ON MISSING DROP", "l JOIN r ON KEY AND r.ts BETWEEN l.ts AND l.ts + INTERVAL 30 MINUTE"},
	{"dated", true, "MATCH ASOF" + timing + "DELETE WHEN gone ON MISSING NULL", "l LEFT JOIN " + asof + alive},
	{"fresh", false, "MATCH ASOF" + timing + "DELETE WHEN gone TTL 15m ON MISSING DROP", "l JOIN " + asof + alive + " AND l.ts < r.ts + INTERVAL 15 MINUTE"},
	{"newest", true, "MATCH LATEST DELETE WHEN gone ON MISSING NULL", "l LEFT JOIN " + latest + alive},
	{"newest_of_all", false, "MATCH LATEST DELETE WHEN gone ON MISSING NULL", "l LEFT JOIN " + latest + alive},
}

// sides are the ingestors and the topics of the left and of the right rows.
var sides = [2]string{"rows", "partners"}

// graphOfJoins gives each join a relay of its name. In the source, SIDE is the name of a side.
func graphOfJoins(tb table, source string, partitions int) string {
	var fields []string
	for _, c := range tb.columns {
		fields = append(fields, c.name+" "+c.ours+map[bool]string{false: " OPTIONAL"}[c.required])
	}
	graph := fmt.Sprintf("CREATE BRANCH by_k (k STRING OPTIONAL) TTL 1h PARTITIONS %d;", partitions)
	for _, side := range sides {
		graph += strings.ReplaceAll("\nCREATE INGESTOR SIDE FROM "+source+" DECODE JSON ("+strings.Join(fields, ", ")+
			") TIMESTAMP AT ts INTO plain_SIDE INTO keyed_SIDE BRANCHED BY by_k;", "SIDE", side)
	}
	for _, j := range joins {
		from, key, keyed := "plain", "k = right.k AND n = right.n", " WHERE k IS NOT NULL AND n IS NOT NULL"
		if j.branched {
			from, key, keyed = "keyed", "n = right.n", " WHERE n IS NOT NULL"
		}
		if strings.Contains(j.match, "WITHIN") {
			keyed = "" // Only a table refuses a null key.
		}
		graph += fmt.Sprintf("\nCREATE JOIN %s FROM %s_rows WHERE id >= 0 WITH %[2]s_partners%s ON %s %s\n"+
			"INTO %[1]s INHERIT id, k, s SET partner = right.id, since = right.ts, label = right.s, y = x + right.x, made = now();", j.name, from, keyed, key, j.match)
	}
	return graph
}

// question lets a left row of LATEST see the right rows up to the end of its part.
func (j join) question(part int) question {
	// Beside IS NOT DISTINCT FROM, the ASOF JOIN of DuckDB 1.5 takes nulls for equal in the wrong column.
	key := map[bool]string{true: "coalesce(l.k, '') = coalesce(r.k, '')", false: "l.k = r.k"}[j.branched] + " AND l.n = r.n"
	return question{name: j.name, key: []string{"id", "partner"}, query: `WITH l AS (FROM rows WHERE id % 2 = 0), r AS (FROM rows WHERE id % 2 = 1)
		SELECT l.id, l.k, l.s, r.id AS partner, r.ts AS since, r.s AS label, l.x + r.x AS y FROM ` +
		strings.NewReplacer("KEY", key, "SIZE", fmt.Sprint(part)).Replace(j.from)}
}

// pairs are the results of a join. One that is sent again has the same line, and one that is made again differs in made.
type pairs map[string]row

func (p pairs) add(t *testing.T, lines []byte) {
	for line := range bytes.Lines(lines) {
		r := parse(t, line)[0]
		delete(r, "made")
		p[string(bytes.TrimSpace(line))] = r
	}
}

func linesOfSide(lines [][]byte, side int) (own [][]byte) {
	for i := side; i < len(lines); i += 2 {
		own = append(own, lines[i])
	}
	return own
}

func TestJoinsUnderRun(t *testing.T) {
	table, folder := drawSides(t, *yearRows), t.TempDir()
	run := []string{"run", filepath.Join(folder, "joins.nspl")}
	require.NoError(t, os.WriteFile(run[1], []byte("CREATE DOMAIN d;"+graphOfJoins(table, "ENDPOINT '/SIDE'", 1)), 0o600))
	path := func(name string) string { return filepath.Join(folder, name+".jsonl") }
	for side, name := range sides {
		require.NoError(t, os.WriteFile(path(name), bytes.Join(linesOfSide(table.lines, side), []byte("\n")), 0o600))
		run = append(run, "--in", name+"="+path(name))
	}
	for _, j := range joins {
		run = append(run, "--out", j.name+"="+path(j.name))
	}
	output(t, filepath.Join(programs(t), "nervix-cli"), run...)
	for _, j := range joins {
		t.Run(j.name, func(t *testing.T) {
			lines, err := os.ReadFile(path(j.name))
			require.NoError(t, err)
			got, q := parse(t, lines), j.question(len(table.lines))
			for _, r := range got {
				delete(r, "made")
			}
			require.NoError(t, q.differences(table.ask(t, q), got))
		})
	}
}

// sendSides writes the right rows first, so that LATEST must find them.
func (s *servers) sendSides(lines [][]byte) {
	for side, topic := range slices.Backward(sides[:]) {
		var records []*kgo.Record
		for _, line := range linesOfSide(lines, side) {
			records = append(records, &kgo.Record{Topic: topic, Value: line})
		}
		require.NoError(s.t, s.writer.ProduceSync(s.t.Context(), records...).FirstErr())
	}
}

// ownerOfJoin waits until every join of a cluster has a replica.
func (s *servers) ownerOfJoin(name string) (owner *localcluster.Node) {
	s.until(func() error {
		status, err := s.Nodes[0].Status(s.t.Context())
		owner = s.Node(status.Owners("d")["join "+name])
		if err == nil && (owner == nil || len(s.Nodes) > 1 && slices.ContainsFunc(status.Sections["schedule"], func(line string) bool {
			return strings.Contains(line, "kind=join") && strings.Contains(line, "replicas=-")
		})) {
			err = fmt.Errorf("an owner or replicas are missing: %q", status.Sections["schedule"])
		}
		return err
	})
	return owner
}

// TestJoinsOnServers kills the owner of a join after each part of the table but the first, and splits the partitions halfway.
// In a cluster, every fifth victim stays away until the replicas have taken over.
func TestJoinsOnServers(t *testing.T) {
	const part = 400
	kills := max(effort.Kills(2), 2)
	table, want := drawSides(t, part*(kills+1)), map[string][]row{}
	for _, j := range joins {
		want[j.name] = table.ask(t, j.question(part))
	}
	for _, size := range []struct{ nodes, partitions int }{{1, 1}, {3, 1}, {3, 7}} {
		t.Run(fmt.Sprintf("%d nodes %d partitions", size.nodes, size.partitions), func(t *testing.T) {
			t.Parallel() // A cluster mostly waits until it has noticed a kill.
			in, got := &inbox{bodies: map[string][][]byte{}}, map[string]pairs{}
			sink := httptest.NewServer(in)
			t.Cleanup(sink.Close)
			s := startServers(t, table, size.nodes, 1)
			graph := s.client + graphOfJoins(table, "KAFKA log TOPIC SIDE OFFSET BY CONSUMER GROUP SIDE", size.partitions) +
				"CREATE CLIENT sink TYPE HTTP CONFIG {'endpoint' = '" + sink.URL + "'};"
			for _, j := range joins {
				graph += fmt.Sprintf("CREATE EMITTER %s_out FROM %[1]s TO HTTP sink PATH '/%[1]s' ENCODE JSON BATCH MAX MESSAGES 1000 MAX SIZE 1MiB;", j.name)
				got[j.name] = pairs{}
			}
			await := func(name string, rows int) {
				s.until(func() error {
					for _, body := range in.take("/" + name) {
						got[name].add(t, body)
					}
					return atLeast(name, len(got[name]), rows)
				})
			}
			s.execute("CREATE DOMAIN d;", "BEGIN;"+graph+"COMMIT;", "START;")

			for round := range kills + 1 {
				victim := s.ownerOfJoin(joins[round%len(joins)].name)
				s.sendSides(table.lines[round*part:][:part])
				if round > 0 {
					<-time.After(rand.N(200 * time.Millisecond))
					require.NoError(t, victim.Kill())
					if size.nodes == 1 || round%5 != 2 {
						require.NoError(t, victim.Start())
					}
				}
				// The next part would change the table for the rows that still wait.
				for _, j := range joins {
					if strings.Contains(j.match, "LATEST") {
						await(j.name, (round+1)*part/2)
					}
				}
				if !victim.Running() {
					require.NoError(t, victim.Start())
				}
				s.until(func() error { return victim.Ready(t.Context()) })
				if round == kills/2 {
					s.execute(fmt.Sprintf("ALTER BRANCH by_k SET PARTITIONS %d;", 2*size.partitions))
				}
			}

			// A last row without a key moves the time of each side past all others.
			s.sendSides(slices.Repeat([][]byte{[]byte(`{"id":-1,"ts":"2025-01-01T00:00:00Z"}`)}, 2))
			for _, j := range joins {
				await(j.name, len(want[j.name]))
			}
			s.execute("STOP;") // A result too many would show in what the drain emits.
			for _, j := range joins {
				await(j.name, 0)
				require.NoError(t, j.question(part).differences(want[j.name], slices.Collect(maps.Values(got[j.name]))), j.name)
			}
		})
	}
}

// TestTopicsOfChangesKeepTablesEqualToTheirSource reads the changes of one table in Debezium's envelope, and as a compacted topic.
func TestTopicsOfChangesKeepTablesEqualToTheirSource(t *testing.T) {
	const keys, rounds = 200, 3
	in := &inbox{bodies: map[string][][]byte{}}
	sink := httptest.NewServer(in)
	t.Cleanup(sink.Close)
	s := startServers(t, table{}, 1, 1)
	s.execute("CREATE DOMAIN d;", "BEGIN;"+s.client+`
		CREATE INGESTOR changes FROM KAFKA log TOPIC rows OFFSET BY DOMAIN
		  DECODE JSON (op STRING, former I64 OPTIONAL PATH '$.before.id', id I64 OPTIONAL PATH '$.after.id', v I64 OPTIONAL PATH '$.after.v')
		  INTO envelopes INHERIT v SET id = coalesce(message.id, message.former), gone = message.op = 'd';
		CREATE INGESTOR values_in FROM KAFKA log TOPIC partners OFFSET BY DOMAIN ON TOMBSTONE KEEP DECODE JSON (v I64 OPTIONAL)
		  INTO compacted INHERIT v SET id = metadata.key AS I64, gone = metadata.tombstone;
		CREATE INGESTOR asked FROM ENDPOINT '/asked' DECODE JSON (id I64) INTO asked;
		CREATE JOIN one FROM asked WITH envelopes ON id = right.id MATCH LATEST DELETE WHEN gone ON MISSING NULL INTO one INHERIT id SET a = right.v;
		CREATE JOIN both FROM one WITH compacted ON id = right.id MATCH LATEST DELETE WHEN gone ON MISSING NULL
		  INTO both INHERIT id SET a = coalesce(input.a, -1), b = coalesce(right.v, -1);
		CREATE CLIENT sink TYPE HTTP CONFIG {'endpoint' = '`+sink.URL+`'};
		CREATE EMITTER out FROM both TO HTTP sink PATH '/' ENCODE JSON BATCH MAX MESSAGES 1000 MAX SIZE 1MiB; COMMIT;`, "START;")

	random, source := rand.New(rand.NewPCG(1, 2)), slices.Repeat([]int{-1}, keys)
	for range rounds {
		var records []*kgo.Record
		for v := range 1000 {
			id := random.IntN(keys)
			add := func(topic string, value []byte) {
				records = append(records, &kgo.Record{Topic: topic, Key: fmt.Append(nil, id), Value: value})
			}
			if source[id] >= 0 && random.IntN(3) == 0 {
				source[id] = -1
				add("rows", fmt.Appendf(nil, `{"before":{"id":%d,"v":null},"after":null,"op":"d"}`, id))
				add("rows", nil)
				add("partners", nil)
				continue
			}
			source[id] = v
			add("rows", fmt.Appendf(nil, `{"before":null,"after":{"id":%d,"v":%d},"op":"u"}`, id, v))
			add("partners", fmt.Appendf(nil, `{"v":%d}`, v))
		}
		require.NoError(t, s.writer.ProduceSync(t.Context(), records...).FirstErr())
		s.execute("STOP;", "START;")
		var asked []byte
		var want, got []string
		for id, v := range source {
			asked, want = fmt.Appendf(asked, "{\"id\":%d}\n", id), append(want, fmt.Sprintf(`{"id":%d,"a":%d,"b":%[2]d}`, id, v))
		}
		_, err := (&localcluster.Sender{Nodes: s.Nodes}).Post(t.Context(), "/asked", asked)
		require.NoError(t, err)
		s.until(func() error {
			got = append(got, strings.Fields(string(bytes.Join(in.take("/"), []byte("\n"))))...)
			return atLeast("both", len(got), keys)
		})
		require.ElementsMatch(t, want, got)
	}
}
