package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/tools/harness/effort"
	"nervix/tools/harness/launch"
)

// current keeps the highest version of each group of a query.
type current struct {
	mu     sync.Mutex
	groups map[string]version
}

type version struct {
	Channel       string
	Auction, Bids int
	Bidder, Place int
	Category      int
	Item          string
	Version       int64
	line          []byte
}

func (c *current) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	c.mu.Lock()
	defer c.mu.Unlock()
	for line := range bytes.Lines(body) {
		var v version
		if err != nil || json.Unmarshal(line, &v) != nil {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		key := fmt.Sprint(v.Channel, v.Auction)
		if v.Bids == 0 && v.Item == "" { // the result is a category, the last bid of a bidder, or a bid with a rank
			key = fmt.Sprint(v.Category, v.Auction, cmp.Or(v.Place, v.Bidder))
		}
		if v.Version > c.groups[key].Version {
			v.line = bytes.Replace(bytes.TrimSpace(line), fmt.Appendf(nil, `"version":%d,`, v.Version), nil, 1)
			c.groups[key] = v
		}
	}
}

func (c *current) read() (lines []byte, bids int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, v := range c.groups {
		lines, bids = append(append(lines, v.line...), '\n'), bids+v.Bids
	}
	return lines, bids
}

// TestAServerKeepsNexmarkCurrent posts the bids in parts. The day never ends, and after each part the results count every bid so far.
// Those of the queries 4, 9, 18 and 19 count nothing, and are compared only at the end.
func TestAServerKeepsNexmarkCurrent(t *testing.T) {
	duckdb := os.Getenv("DUCKDB")
	if duckdb == "" {
		t.Skip("make duckdb installs DuckDB and compares with it")
	}
	b := &bench{dir: t.TempDir()}
	cli, err := launch.Program("nervix-cli", b.dir)
	require.NoError(t, err)
	program, err := launch.Program("nervix-server", b.dir)
	require.NoError(t, err)
	writeEvents(b.dir, 50_000)
	// These replacements make a table of what a window reads.
	tables := map[string][]string{
		"q04": {"INTO won SET", "EMIT EACH 10ms INTO won SET", "won WIDTH ALL", "won WIDTH ALL LATEST BY auction"},
		"q18": {"WIDTH ALL", "WIDTH ALL LATEST BY auction, bidder"},
		"q19": {"WIDTH ALL", "WIDTH ALL LATEST BY ts, bidder, price"},
	}
	for _, name := range []string{"q04", "q09", "q15", "q16", "q17", "q18", "q19"} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), effort.Patience)
			defer cancel()
			run := func(program string, arguments ...string) {
				command := exec.CommandContext(ctx, program, arguments...)
				command.Dir = b.dir
				output, err := command.CombinedOutput()
				require.NoError(t, err, "%s", output)
			}
			results := &current{groups: map[string]version{}}
			sink := httptest.NewServer(results)
			defer sink.Close()
			server, err := launch.Start(ctx, program, t.TempDir())
			require.NoError(t, err)
			defer func() { require.NoError(t, server.Stop()) }()

			_, inputs := b.writeQuery("nexmark/" + name)
			daily, err := os.ReadFile(filepath.Join(b.dir, "query.nspl"))
			require.NoError(t, err)
			graph := strings.NewReplacer(append(tables[name],
				"INTO result SET", "EMIT EACH 10ms INTO result SET version = window_version(),", "NO_ACK SEQUENTIAL", "ACK PARALLEL MAX 10000",
			)...).Replace(string(daily)) +
				"CREATE CLIENT sink TYPE HTTP CONFIG {'endpoint' = '" + sink.URL + "'};" +
				"CREATE EMITTER out FROM result TO HTTP sink PATH '/' ENCODE JSON BATCH MAX MESSAGES 1000 MAX SIZE 1MiB; START;"
			require.NoError(t, os.WriteFile(filepath.Join(b.dir, "query.nspl"), []byte(graph), 0o600))
			run(cli, "--address", server.Session, "apply", "--yes", "query.nspl")

			post := func(stream string, after func(rows int)) {
				rows, err := os.ReadFile(filepath.Join(b.dir, stream+".jsonl"))
				require.NoError(t, err)
				for part := range slices.Chunk(slices.Collect(bytes.Lines(rows)), 5000) {
					answer, err := http.Post("http://"+server.HTTP+"/"+stream, "application/x-ndjson", bytes.NewReader(bytes.Join(part, nil)))
					require.NoError(t, err)
					require.NoError(t, answer.Body.Close())
					require.Equal(t, http.StatusOK, answer.StatusCode)
					after(len(part))
				}
			}
			if strings.Contains(inputs, "auction") {
				post("auction", func(int) {})
			}
			sent, counted := 0, 0
			post("bid", func(rows int) {
				if !strings.Contains(graph, "bids = ") {
					return
				}
				for sent += rows; counted < sent && ctx.Err() == nil; time.Sleep(4 * poll) {
					_, counted = results.read()
				}
				require.Equal(t, sent, counted)
			})
			run(duckdb, "-no-init", "-bail", "-f", "query.sql")
			want := sortedRows(filepath.Join(b.dir, "want.json"))
			got := func() []string {
				lines, _ := results.read()
				require.NoError(t, os.WriteFile(filepath.Join(b.dir, "got.json"), lines, 0o600))
				return sortedRows(filepath.Join(b.dir, "got.json"))
			}
			for !slices.Equal(want, got()) && ctx.Err() == nil {
				time.Sleep(20 * poll)
			}
			require.Equal(t, want, got())
		})
	}
}
