package scenario

import (
	"crypto/tls"
	"fmt"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/clickhouse/clickhousetest"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/table/tabletest"
	"nervix/tools/harness/effort"
)

func TestClickHouse(t *testing.T) {
	clickhousetest.Need(t)
	certs, mount := secured(t)
	s := clickhousetest.Start(t)
	pair, err := tls.LoadX509KeyPair(certs+"/tls.crt", certs+"/tls.key")
	require.NoError(t, err)
	// clickhouse-local does not listen for HTTPS.
	secure := httptest.NewUnstartedServer(httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: s.Address}))
	secure.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	secure.StartTLS()
	t.Cleanup(secure.Close)
	t.Run("while it runs", func(t *testing.T) {
		t.Run("the graph of its page", func(t *testing.T) {
			p, proxy := withSecret(t, "db", tabletest.Password), servertest.NewProxy(t, secure.Listener.Addr().String())
			name := s.Table(t, "sensor LowCardinality(String), celsius Int16, seen String", "")
			proxy.Stop()
			running := startPlant(t, p, "clickhouse.md", slices.Concat(mount, unanswered, []string{
				"http://localhost:8123", "https://" + proxy.Address, "TABLE history", "TABLE " + name, "= celsius}", "= celsius, 'seen' = now()}",
			})...)
			running.report(`{"sensor":"a","celsius":1}`, `{"sensor":"b","celsius":40000}`, `{"sensor":"c","celsius":3}`)
			running.shows("EMITTER history", "transient error: .*refused", "reconnect backoff: [0-9]")
			proxy.Start()
			running.holds(func() []string {
				return s.Must(t, "SELECT sensor, celsius, match(seen, '^20..-..-..T.*Z$') FROM "+name+" ORDER BY sensor")
			}, "A|1|1", "C|3|1")
			running.shows("EMITTER history", ` +messages_total sent \S+ \S+ total=2 `, "transient error: -$")
			running.until(func() (any, bool) {
				return p.written(), strings.Contains(p.written(), "out of the range of its column (column 'celsius')")
			})
			require.NotContains(t, p.written(), "w@rd")
		})
	})
	t.Run("kills", func(t *testing.T) {
		t.Run("lose no confirmed row", func(t *testing.T) {
			name := s.Table(t, "id Int64", "")
			graph := strings.Replace(storingGraph, " ON CONFLICT DO NOTHING WITH MAX BATCH 7", " WITH MAX BATCH 70", 1)
			killsLoseNoRow(t, s.Database, effort.Kills(1), fmt.Sprintf(graph, "CLICKHOUSE", s.URL(s.Address), name), func() []string {
				return s.Must(t, "SELECT id FROM "+name)
			})
		})
	})
}
