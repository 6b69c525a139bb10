//go:build linux

package unauthenticated

import (
	"context"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/launch"
)

var (
	duration = flag.Duration("for", 2*time.Second, "how long each crowd stays")
	within   = flag.Duration("within", patience, "time in which each session must open")
)

const (
	patience = time.Minute
	password = "correct horse"
	graph    = `
CREATE SCHEMA item (id I64);
CREATE WIRE JSON SCHEMA item_wire MODE STRICT (id INTEGER);
CREATE CODEC item_json FROM WIRE JSON SCHEMA item_wire TO SCHEMA item;
CREATE VHOST local 127.0.0.1;
CREATE ENDPOINT door ON local PATH '/items' TYPE HTTP;
CREATE RELAY items SCHEMA item UNBRANCHED;
CREATE INGESTOR items_in FROM ENDPOINT door MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s DECODE USING item_json
    TO items INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`
)

func TestUsersAreServedAmongStrangers(t *testing.T) {
	binary, err := launch.Program("nervix-server", t.TempDir())
	require.NoError(t, err)

	for name, crowd := range map[string]struct {
		count int
		kinds []stranger
	}{
		"mixed":    {1000, []stranger{idle, silent, slow, large, guessing("admin"), guessing("absent")}},
		"silent":   {1000, []stranger{silent}},
		"guessing": {1000, []stranger{guessing("admin"), guessing("absent")}},
		"large":    {300, []stranger{large}},
	} {
		t.Run(name, func(t *testing.T) {
			s := open(t, binary)
			defer gather(t.Context(), s.Session, crowd.count, crowd.kinds...)()
			s.work()
		})
	}
	t.Run("more connections than descriptors", func(t *testing.T) {
		limited := binary + "-limited"
		require.NoError(t, os.WriteFile(limited, []byte("#!/bin/sh\nulimit -n 1024\nexec '"+binary+"' \"$@\"\n"), 0o700))
		s := open(t, limited)
		s.within = patience // newcomers queue for the few places
		require.Contains(t, s.Output(), "the limit of open files lowers")
		defer gather(t.Context(), s.Session, 1100, idle)()
		defer gather(t.Context(), s.HTTP, 300, idle)()
		defer gather(t.Context(), s.Observability, 300, idle)()
		s.work()
		require.Less(t, s.metric("process_open_fds"), 768.0)
		for _, listener := range []string{"sessions", "http", "observability"} {
			require.Positive(t, s.metric(`nervix_connections_refused_total{cause="displaced",listener="`+listener+`"}`))
		}
	})
}

// site is a server with a running graph and a subscriber.
type site struct {
	*launch.Server
	t        *testing.T
	rows     *client.Subscription
	within   time.Duration
	resident float64 // before any stranger came; the pages of the program come and go
}

// open starts the server twice, so that it has never seen the password of the user "absent" and must hash
// every guess.
func open(t *testing.T, binary string) *site {
	s, home := &site{t: t, within: *within}, t.TempDir()
	var last *client.Result
	for _, statements := range [][]string{
		{"CREATE USER absent WITH PASSWORD 'away';", "CREATE DOMAIN shop;", "BEGIN;" + graph + "COMMIT;"},
		{"START;", "CREATE SUBSCRIPTION seen TO items BLOCKING;"},
	} {
		if s.Server != nil {
			require.NoError(t, s.Stop())
		}
		server, err := launch.Start(t.Context(), binary, home, "--superuser-password", password, "--memory-limit", "512MiB")
		require.NoError(t, err)
		t.Cleanup(func() { require.NoError(t, server.Stop()) })
		s.Server = server
		c := s.login("127.0.0.1")
		t.Cleanup(func() { c.Close(context.Background()) })
		for _, text := range statements {
			last, err = c.Execute(t.Context(), text)
			require.NoError(t, err)
			require.NoError(t, last.Err())
		}
	}
	s.rows, s.resident = last.Subscriptions[0], float64(s.PrivateMemory())
	return s
}

func (s *site) login(from string) *client.Client {
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
	var c *client.Client
	s.persist(func() (err error) {
		c, err = client.Dial(s.t.Context(), client.Config{
			Address: s.Session, User: "admin", Password: password, Domain: "shop", ConnectTimeout: patience,
			Dial: func(ctx context.Context, address string) (net.Conn, error) {
				return dialer.DialContext(ctx, "tcp", address)
			},
		})
		return err
	})
	return c
}

// persist tries again unless latency is judged: on a loaded machine the test itself can fall silent
// for long enough to be displaced.
func (s *site) persist(try func() error) {
	err := try()
	for began := time.Now(); err != nil && s.within == patience && time.Since(began) < patience; {
		err = try()
	}
	require.NoError(s.t, err)
}

// work logs in from the address of the strangers and from another one, and follows records through the graph.
func (s *site) work() {
	ctx, cancel := context.WithTimeout(s.t.Context(), *duration)
	defer cancel()
	var slowest time.Duration
	var growth float64
	var id int64
	every(ctx, 100*time.Millisecond, func() bool {
		for _, from := range []string{"127.0.0.1", "127.0.0.2"} {
			began := time.Now()
			c := s.login(from)
			slowest = max(slowest, time.Since(began))
			c.Close(s.t.Context())
		}
		id++
		s.pass(id)
		s.request(http.MethodGet, s.Observability+"/readyz", "")
		growth = max(growth, float64(s.PrivateMemory())-s.resident)
		return true
	})
	s.t.Logf("%d rounds, slowest login %s, memory grew by %.0f MB, %.1f s of CPU", id, slowest, growth/1e6, s.metric("process_cpu_seconds_total"))
	require.Less(s.t, slowest, s.within)
	require.Less(s.t, growth, 100e6)
}

// pass posts a record and awaits it at the subscriber.
func (s *site) pass(id int64) {
	s.request(http.MethodPost, s.HTTP+"/items", fmt.Sprintf(`{"id":%d}`, id))
	ctx, cancel := context.WithTimeout(s.t.Context(), patience)
	defer cancel()
	// A request that was tried again may have brought an earlier record twice.
	for seen := false; !seen; {
		rows, err := s.rows.Next(ctx)
		require.NoError(s.t, err)
		seen = slices.Contains(rows.Record.Column(0).(*array.Int64).Int64Values(), id)
	}
}

// request returns the text of a successful answer over a new connection.
func (s *site) request(method, target, body string) string {
	fresh := http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: patience}
	var text []byte
	s.persist(func() error {
		request, err := http.NewRequest(method, "http://"+target, strings.NewReader(body))
		require.NoError(s.t, err)
		answer, err := fresh.Do(request)
		if err != nil {
			return err
		}
		defer answer.Body.Close()
		text, err = io.ReadAll(answer.Body)
		require.Less(s.t, answer.StatusCode, 300, "%s", text)
		return err
	})
	return string(text)
}

func (s *site) metric(series string) float64 {
	_, rest, _ := strings.Cut(s.request(http.MethodGet, s.Observability+"/metrics", ""), "\n"+series+" ")
	line, _, _ := strings.Cut(rest, "\n")
	value, err := strconv.ParseFloat(line, 64)
	require.NoError(s.t, err, series)
	return value
}
