package frontend_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/controlplane/command"
	"nervix/controlplane/frontend"
	"nervix/generated/document"
)

// line is entry → a → pass → b, and the step that a test adds behind b.
const line = `BEGIN; CREATE SCHEMA s (n I64); CREATE RELAY a SCHEMA s UNBRANCHED; CREATE RELAY b SCHEMA s UNBRANCHED; CREATE RELAY c SCHEMA s UNBRANCHED;
CREATE INGESTOR entry FROM CLIENT SCHEMA s MODE ACK PARALLEL MAX 64 ACK TIMEOUT 1m RETRY POLICY BACKOFF 1ms MAX 1ms ON QUIESCE SUSPEND
  TO a INHERIT ALL UNBRANCHED FLUSH IMMEDIATE;
CREATE JUNCTION pass FROM a UNBRANCHED TO b SET n = 100 / input.n FLUSH IMMEDIATE ON MESSAGE ERROR LOG; COMMIT;`

func withLine(t *testing.T, texts ...string) (*frontend.Server, *client.Client) {
	sessions, server := assemble(t, func(*command.Config) {})
	c := connect(t, sessions)
	for _, text := range append(append([]string{"CREATE DOMAIN d;", line}, texts...), "START;") {
		must(t, c, text)
	}
	return server, c
}

// feed submits rows until the test ends, as fast as the graph takes them.
func feed(t *testing.T, c *client.Client) {
	p := producerOf(t, c, "entry")
	record := recordOf(t, p, `[{"n":1}]`)
	var feeding sync.WaitGroup
	feeding.Go(func() {
		for tick := time.Tick(5 * time.Millisecond); t.Context().Err() == nil; <-tick {
			_, _ = p.Submit(t.Context(), record)
		}
	})
	t.Cleanup(feeding.Wait)
}

// named waits until these are the causes, each as its part, its reason and the number of steps that it slows.
func named(t *testing.T, c *client.Client, want ...string) (shown document.Traffic) {
	t.Helper()
	require.EventuallyWithT(t, func(try *assert.CollectT) {
		shown = decoded[document.Traffic](t, must(t, c, "SHOW TRAFFIC;"))
		var got []string
		for _, cause := range shown.Causes {
			got = append(got, fmt.Sprint(cause.Part.Name, " ", cause.Reason, " ", len(cause.Slows)))
		}
		require.Equal(try, want, got)
	}, 20*time.Second, 50*time.Millisecond)
	return shown
}

func TestEachCauseIsNamed(t *testing.T) {
	const emitter = "CREATE EMITTER taken FROM b TO CLIENT SCHEMA s" + sequential + "INHERIT ALL BATCH MAX MESSAGES 4 MAX SIZE 1KiB;"
	for name, test := range map[string]func(*testing.T){
		"no consumer, then one that settles nothing": func(t *testing.T) {
			server, c := withLine(t, emitter)
			t.Cleanup(func() { server.Host.Close(t.Context()) }) // No drain could end.
			feed(t, c)
			named(t, c, "taken no_consumer 0")
			consumerOf(t, c, "taken")
			named(t, c, "taken slow_sink 0")
		},
		"missing state": func(t *testing.T) {
			_, c := withLine(t, "CREATE RELAY m SCHEMA s UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP;",
				"CREATE JUNCTION needy FROM b UNBRANCHED USING MATERIALIZED STATE m REQUIRED WAIT TO c INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;")
			feed(t, c)
			require.Equal(t, "needy slows 2 parts: rows wait for the state of relay 'm'", named(t, c, "needy missing_state 2").Causes[0].Text)
		},
		"a gate": func(t *testing.T) {
			server, c := withLine(t)
			gate := server.Host.Domain("d").Snapshot().Relays["b"].Gate()
			require.NoError(t, gate.Close(t.Context()))
			defer gate.Open()
			feed(t, c)
			named(t, c, "pass pause 1")
		},
		"memory pressure": func(t *testing.T) {
			server, c := withLine(t)
			entry := server.Host.Domain("d").Snapshot().Ingestor("entry")
			entry.Pause()
			require.Equal(t, document.List[string]{"memory_pressure"}, named(t, c, "entry memory_pressure 0").Parts[3].Held)
			entry.Resume()
			named(t, c)
		},
		"work": func(t *testing.T) {
			server, c := withLine(t, "CREATE JUNCTION busy FROM b UNBRANCHED TO c INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;")
			var working sync.WaitGroup
			t.Cleanup(working.Wait)
			for _, task := range server.Host.Domain("d").Snapshot().Tasks {
				if task.Identity().Name == "busy" {
					working.Go(func() { _ = task.Call(t.Context(), func(context.Context) { <-t.Context().Done() }) })
				}
			}
			feed(t, c)
			named(t, c, "busy working 2")
		},
		"a subscription": func(t *testing.T) {
			_, c := withLine(t)
			must(t, c, "CREATE SUBSCRIPTION unread TO b BLOCKING;")
			feed(t, c)
			named(t, c, "b subscriber 2")
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t)
		})
	}
}

func TestErrorsEndWithTheirDomain(t *testing.T) {
	t.Parallel()
	_, c := withLine(t)
	require.NoError(t, submit(t, producerOf(t, c, "entry"), `[{"n":0},{"n":1},{"n":0}]`).Wait(t.Context()))
	must(t, c, "STOP;")
	errors := decoded[document.Errors](t, must(t, c, "SHOW ERRORS;")).Errors
	require.Len(t, errors, 1)
	require.Equal(t, []any{document.Key{Kind: "junction", Name: "pass"}, "division_by_zero", uint64(2), "n1", "b"},
		[]any{*errors[0].Part, errors[0].Code, errors[0].Count, errors[0].Node, errors[0].Relay})
	must(t, c, "DROP DOMAIN d;")
	must(t, c, "CREATE DOMAIN d;")
	_, err := c.SelectDomain(t.Context(), "d")
	require.NoError(t, err)
	require.Equal(t, []string{"(none)"}, must(t, c, "SHOW ERRORS;").Lines)
}

func TestAskersShareAReadingOfOneGraph(t *testing.T) {
	t.Parallel()
	_, c := withLine(t)
	read := func() document.Traffic { return decoded[document.Traffic](t, must(t, c, "SHOW TRAFFIC FORMAT JSON;")) }
	first, next := read(), read()
	for next.UnixMillis == first.UnixMillis {
		next = read()
	}
	require.GreaterOrEqual(t, next.UnixMillis-first.UnixMillis, int64(450))
	must(t, c, "DROP RELAY c;")
	require.Len(t, read().Parts, len(first.Parts)-1)
}

func TestTrafficCountsBranchesAndRetainedRows(t *testing.T) {
	t.Parallel()
	_, c := withLine(t, "CREATE BRANCH by_n (n I64) TTL 1h;", "CREATE REINGESTOR split FROM a INTO keyed INHERIT ALL BRANCHED BY by_n;",
		"CREATE WINDOW PROCESSOR w FROM keyed WIDTH 9 MESSAGES STEP 9 MESSAGES INTO sums SET total = count(*);")
	require.NoError(t, submit(t, producerOf(t, c, "entry"), `[{"n":1},{"n":2},{"n":1}]`).Wait(t.Context()))
	require.EventuallyWithT(t, func(try *assert.CollectT) {
		result := must(t, c, "SHOW TRAFFIC;")
		require.Equal(try, document.List[document.BranchTraffic]{{Name: "by_n", Live: 2}}, decoded[document.Traffic](t, result).Branches)
		require.Contains(try, result.Lines[len(result.Lines)-1], "kind=window_processor name=w in=3 out=0 errors=0 queue=0/1 retained=3 ")
	}, 20*time.Second, 50*time.Millisecond)
}

func TestAnAddressNeedsTheRightToReadCONFIG(t *testing.T) {
	admin, ann, _, _ := editors(t, "READ ON DOMAIN d")
	must(t, admin, `BEGIN; CREATE CLIENT web TYPE HTTP CONFIG {'endpoint' = 'http://127.0.0.1:1'};
CREATE EMITTER posted FROM r TO HTTP web PATH '/' ENCODE JSON; COMMIT;`)
	require.Contains(t, must(t, admin, "SHOW GRAPH;").Document, `"address":"http://127.0.0.1:1"`)
	require.NotContains(t, must(t, ann, "SHOW GRAPH;").Document, "127.0.0.1")
}

func TestWhichFailedRowsCountAsDropped(t *testing.T) {
	const fails = "SET n = 1 / (input.n - 100) FLUSH IMMEDIATE ON MESSAGE ERROR "
	for rest, want := range map[string]uint64{
		fails + "LOG":                                      2,
		fails + "IGNORE":                                   2,
		fails + "SEND TO dead SET n = input.n":             0,
		fails + "SEND TO dead SET n = 1 / (input.n - 100)": 2,
		"INHERIT ALL WHERE input.n < 100 FLUSH IMMEDIATE":  0,
	} {
		t.Run(rest, func(t *testing.T) {
			t.Parallel()
			server, c := withLine(t, "CREATE RELAY dead SCHEMA s UNBRANCHED;", "CREATE JUNCTION last FROM b UNBRANCHED TO c "+rest+";")
			require.NoError(t, submit(t, producerOf(t, c, "entry"), `[{"n":1},{"n":2},{"n":1}]`).Wait(t.Context()))
			must(t, c, "STOP;")
			var rows uint64
			for _, dropped := range decoded[document.Traffic](t, must(t, c, "SHOW TRAFFIC;")).Dropped {
				rows += dropped.Rows
			}
			require.Equal(t, want, rows)
			must(t, c, "DROP DOMAIN d;")
			require.Empty(t, server.Host.Drops().Of("d"))
		})
	}
}
