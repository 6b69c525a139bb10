package scenario

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/mongodb/mongodbtest"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/table/tabletest"
	"nervix/tools/harness/effort"
)

// withSecret starts a server on which the domain plant has a secret.
func withSecret(t *testing.T, name, value string) *process {
	secrets := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(secrets, "plant"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(secrets, "plant", name), []byte(value), 0o600))
	return begun(t, "--secrets-dir", secrets)
}

// report posts readings to the endpoint of a page, and does not wait for the graph.
func (p plant) report(readings ...string) {
	answer, err := http.Post("http://"+strings.Replace(p.intake, "127.0.0.1", "localhost", 1)+"/readings", "application/x-ndjson", strings.NewReader(strings.Join(readings, "\n")))
	require.NoError(p.t, err)
	require.NoError(p.t, answer.Body.Close())
	require.Equal(p.t, http.StatusAccepted, answer.StatusCode)
}

// holds waits until a database has exactly these rows.
func (p plant) holds(read func() []string, rows ...string) {
	p.t.Helper()
	p.until(func() (any, bool) { got := read(); return got, slices.Equal(got, rows) })
}

// unanswered are the replacements after which the endpoint of a page answers at once.
var unanswered = []string{"'/readings'", "'/readings' MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s"}

func TestMongoDB(t *testing.T) {
	mongodbtest.Need(t)
	certs, mount := secured(t)
	s := mongodbtest.Start(t, certs)
	t.Run("while it runs", func(t *testing.T) {
		t.Run("the graph of its page", func(t *testing.T) {
			p, proxy := withSecret(t, "db", tabletest.Password), servertest.NewProxy(t, s.Address)
			name, failed := s.Collection(t, "sensor"), s.Collection(t)
			s.Run(t, `{"collMod": "`+name+`", "validator": {"celsius": {"$gte": -273}}}`)
			proxy.Stop()
			running := startPlant(t, p, "mongodb.md", slices.Concat(mount, unanswered, []string{
				"localhost:27017", proxy.Address + "/?directConnection=true", "COLLECTION latest", "COLLECTION " + name,
				"CREATE EMITTER", "CREATE RELAY failed (sensor STRING); CREATE EMITTER failed FROM failed TO MONGODB db INSERT TO COLLECTION " + failed + "; CREATE EMITTER",
				"DO UPDATE;", "DO UPDATE ON MESSAGE ERROR SEND TO failed SET sensor = input.sensor;",
			})...)
			stored := func() []string { return s.Documents(t, name) }
			running.report(`{"sensor":"a","celsius":1}`, `{"sensor":"b","celsius":-300}`, `{"sensor":"c","celsius":3}`)
			running.shows("EMITTER latest", "transient error: .*refused", "reconnect backoff: [0-9]")
			proxy.Start()
			running.holds(stored, `{"sensor":"A","celsius":1}`, `{"sensor":"C","celsius":3}`)
			running.holds(func() []string { return s.Documents(t, failed) }, `{"sensor":"b"}`)
			running.report(`{"sensor":"a","celsius":4}`)
			running.holds(stored, `{"sensor":"A","celsius":4}`, `{"sensor":"C","celsius":3}`)
			running.shows("EMITTER latest", ` +messages_total sent \S+ \S+ total=3 `, "transient error: -$")
			require.NotContains(t, p.written(), "w@rd")
		})
	})
	t.Run("kills", func(t *testing.T) {
		t.Run("lose no confirmed row", func(t *testing.T) {
			name := s.Collection(t)
			graph := strings.NewReplacer("TO TABLE", "TO COLLECTION", " ON CONFLICT DO NOTHING", "", "CONFIG {", "CONFIG {'database' = 'shop', ").Replace(storingGraph)
			killsLoseNoRow(t, s.Database, effort.Kills(1), fmt.Sprintf(graph, "MONGODB", s.URL(s.Address), name), func() (ids []string) {
				for _, document := range s.Find(t, name) {
					ids = append(ids, strconv.FormatInt(document.Lookup("id").Int64(), 10))
				}
				return ids
			})
		})
	})
}
