package scenario

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/redis/redistest"
)

// TestLookups runs the scripts of testdata/lookups. They have the commands of TestDatabases for PostgreSQL, and
//
//	services    export $REDIS, which has the hash stock:lamp, and $SCORES, which knows /score/a b and echoes /echo
func TestLookups(t *testing.T) {
	if testing.Short() {
		t.Skip("starts server processes")
	}
	actions, cache, routes := dialect{system: "POSTGRES"}.actions(postgrestest.StartLogical(t)), redistest.New(t), http.NewServeMux()
	cache.Do("HSET", "stock:lamp", "amount", 3, "shelf", "07")
	routes.HandleFunc("GET /score/a%20b", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, `{"score":0.5}`) })
	routes.HandleFunc("POST /echo", func(w http.ResponseWriter, r *http.Request) { _, _ = io.Copy(w, r.Body) })
	scores := httptest.NewServer(routes)
	t.Cleanup(scores.Close)
	actions["services"] = func(ts *testscript.TestScript, _ bool, _ []string) error {
		ts.Setenv("REDIS", cache.URL())
		ts.Setenv("SCORES", scores.URL)
		return nil
	}
	scenarios(t, "lookups", actions)
}
