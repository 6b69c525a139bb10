package limits

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	natsclient "github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/launch"
)

// rowServer is a server with 384 MiB whose graph takes posts and reports to a bus.
type rowServer struct {
	*launch.Server
	t       *testing.T
	user    *client.Client
	results *natsclient.Subscription
}

func startRowServer(t *testing.T, binary, nodes string) *rowServer {
	server, err := launch.Start(t.Context(), binary, t.TempDir(), "--memory-limit", "384MiB", "--drain-timeout", "100ms", "--alteration-drain-timeout", "100ms")
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, server.Stop(), server.Output()) })
	s, bus := &rowServer{Server: server, t: t}, numberedBus(t)
	s.results, err = bus.SubscribeSync("results")
	require.NoError(t, err)
	require.NoError(t, bus.Flush())
	s.user, err = client.Dial(t.Context(), client.Config{Address: server.Session, User: "admin"})
	require.NoError(t, err)
	t.Cleanup(func() { s.user.Close(context.Background()) })
	s.execute(`CREATE DOMAIN shop;`)
	_, err = s.user.SelectDomain(t.Context(), "shop")
	require.NoError(t, err)
	s.execute(`BEGIN; CREATE CLIENT bus TYPE NATS CONFIG {'addr' = '` + bus.ConnectedUrl() + `'};
		CREATE VHOST shop shop; CREATE ENDPOINT door ON shop PATH '/' TYPE HTTP;` + swelling + nodes + reporting + `COMMIT;`)
	s.execute(`START;`)
	return s
}

func (s *rowServer) execute(text string) {
	ctx, cancel := context.WithTimeout(s.t.Context(), patience)
	defer cancel()
	result, err := s.user.Execute(ctx, text)
	require.NoError(s.t, err)
	require.NoError(s.t, result.Err())
}

func (s *rowServer) post(lines []byte) {
	request, err := http.NewRequestWithContext(s.t.Context(), http.MethodPost, "http://"+s.HTTP, bytes.NewReader(lines))
	require.NoError(s.t, err)
	request.Host, request.Close = "shop", true
	request.Header.Set("Content-Type", "application/x-ndjson")
	answer, err := http.DefaultClient.Do(request)
	require.NoError(s.t, err)
	defer answer.Body.Close()
	require.Equal(s.t, http.StatusAccepted, answer.StatusCode)
}

func (s *rowServer) next() string {
	message, err := s.results.NextMsg(patience)
	require.NoError(s.t, err, s.Output())
	return string(message.Data) + "\n"
}

func posted(decoder, route string) string {
	return `CREATE INGESTOR rows_in FROM ENDPOINT door MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s DECODE USING ` + decoder +
		` TO ` + route + ` UNBRANCHED` + atOnce + ` ON GENERAL ERROR LOG;`
}

func TestCostlyRowsOnAServer(t *testing.T) {
	binary, err := launch.Program("nervix-server", t.TempDir())
	require.NoError(t, err)
	t.Run("memory", func(t *testing.T) { rowsStayWithinMemory(t, binary) })
	t.Run("kept values", func(t *testing.T) { keptValuesStayWithinMemory(t, binary) })
	t.Run("searches", func(t *testing.T) { searchesEndWithOwners(t, binary) })
}

// Eighty rows of 16 MB each are more than three times the memory of the server.
func rowsStayWithinMemory(t *testing.T, binary string) {
	const repeated = ` UNBRANCHED TO long SET id = input.id, t = repeat(input.t, 16000000)` + atOnce + `;`
	for name, nodes := range map[string]string{
		"repeat":            posted("plain", "short INHERIT ALL") + `CREATE JUNCTION n FROM short` + repeated,
		"repeat with state": posted("plain", "short INHERIT ALL") + `CREATE DEDUPLICATOR n FROM short DEDUPLICATE ON input.id MAX TIME 1h` + repeated,
		"materialized state": posted("plain", "short INHERIT ALL") + `CREATE BRANCH half SCHEMA key TTL 1h;
			CREATE RELAY keyed SCHEMA row BRANCHED BY half; CREATE RELAY joined SCHEMA row BRANCHED BY half;
			CREATE RELAY kept SCHEMA row BRANCHED BY half WITH MATERIALIZED STATE LAST BY TIMESTAMP;
			CREATE REINGESTOR apart FROM short TO keyed INHERIT ALL BRANCHED BY half SET id = input.id / 40` + atOnce + `;
			CREATE JUNCTION n FROM keyed BRANCHED BY half USING MATERIALIZED STATE kept DEFAULT { id = 0, t = repeat('x', 16000000) }
			TO joined SET id = input.id, t = (length(relay_state.kept.t) AS STRING)` + atOnce + `;
			CREATE REINGESTOR back FROM joined TO results INHERIT ALL UNBRANCHED` + atOnce + `;`,
		"jaq": `CREATE CODEC wide FROM JSON TO SCHEMA row WITH JAQ TRANSFORMATIONS ON INGESTION '.w = (.t | length) * 16e6 | {id, t: ("0" * .w)}';` +
			posted("wide", "long INHERIT ALL"),
		"absent array": `CREATE SCHEMA wide (id I64, t STRING, a ARRAY<F64, 2000000> OPTIONAL);
			CREATE WIRE JSON SCHEMA wide MODE STRICT (id INTEGER, t STRING, a ARRAY OPTIONAL);
			CREATE CODEC wide FROM WIRE JSON SCHEMA wide TO SCHEMA wide;` + posted("wide", "results SET id = message.id, t = '16000000' WHERE is_null(input.a)"),
	} {
		t.Run(name, func(t *testing.T) {
			s := startRowServer(t, binary, nodes)
			s.post(shortRows(80, "x"))
			var got []string
			for range 80 {
				got = append(got, s.next())
			}
			want := slices.Collect(strings.Lines(string(shortRows(80, "16000000"))))
			if strings.Contains(nodes, "BRANCHED BY") { // branches have no order among them
				require.ElementsMatch(t, want, got)
			} else {
				require.Equal(t, want, got)
			}
			peak := s.PeakMemory()
			t.Log(peak>>20, "MiB at the peak")
			require.Less(t, peak, int64(768<<20))
		})
	}
}

// The node would keep 480 MB for 1 KB of records. The first rows stay, and the last ones take the error route.
func keptValuesStayWithinMemory(t *testing.T, binary string) {
	const (
		large  = `concat(input.id AS STRING, repeat(input.t, 12000000))`
		failed = ` ON MESSAGE ERROR SEND TO results SET id = input.id, t = error.message;`
		toLong = ` MAX TIME 1h UNBRANCHED TO long SET id = input.id, t = `
	)
	for name, node := range map[string]string{
		"order":  `CREATE REORDERER n FROM short BY ` + large + toLong + `input.t FLUSH IMMEDIATE` + failed,
		"rows":   `CREATE REORDERER n FROM short BY input.id` + toLong + large + ` FLUSH IMMEDIATE` + failed,
		"keys":   `CREATE DEDUPLICATOR n FROM short DEDUPLICATE ON ` + large + toLong + `input.t FLUSH IMMEDIATE` + failed,
		"window": `CREATE WINDOW PROCESSOR n FROM short WIDTH 1000 MESSAGES STEP 1 MESSAGES UNBRANCHED TO long SET id = 0, t = MAX(` + large + `)` + strings.Replace(failed, "input.id", "0", 1),
		"branches": `CREATE SCHEMA wide (t STRING); CREATE BRANCH wide SCHEMA wide TTL 1h; CREATE RELAY keyed SCHEMA row BRANCHED BY wide;
			CREATE REINGESTOR n FROM short TO keyed INHERIT ALL BRANCHED BY wide SET t = ` + large + ` FLUSH IMMEDIATE` + failed,
	} {
		t.Run(name, func(t *testing.T) {
			s := startRowServer(t, binary, posted("plain", "short INHERIT ALL")+node)
			s.post(shortRows(40, "x"))
			for refused := 0; refused < 24; {
				refused += strings.Count(s.next(), "far larger than the row")
			}
			t.Log(s.PeakMemory()>>20, "MiB at the peak")
			require.Less(t, s.PeakMemory(), int64(768<<20))
		})
	}
}

// The searches would take many minutes, far longer than the test waits for any answer.
func searchesEndWithOwners(t *testing.T, binary string) {
	search := `regexp_like(repeat(input.t, 125000), '[ab]*a[ab]{900}c')`
	s := startRowServer(t, binary, posted("plain", "short INHERIT ALL")+`
		CREATE JUNCTION n FROM short FILTER WHERE `+search+` UNBRANCHED TO long INHERIT ALL`+atOnce+`;
		CREATE JUNCTION probe FROM short FILTER WHERE input.id = 0 UNBRANCHED TO results INHERIT ALL`+atOnce+`;`)
	search = strings.Replace(search, "input.", "", 1)
	for _, end := range [][]string{{`DELETE SUBSCRIPTION viewer;`, `STOP;`, `START;`}, nil} { // the shutdown ends the second round
		s.execute(fmt.Sprintf(`CREATE SUBSCRIPTION viewer TO short WHERE %s;`, search))
		s.post(shortRows(1000, "a"))
		require.Equal(t, string(shortRows(1, "a")), s.next())
		for _, statement := range end {
			s.execute(statement)
		}
	}
	require.NotContains(t, s.Output(), "internal")
}
