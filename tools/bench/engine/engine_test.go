package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
)

// Every graph of the benchmarks is one that the product runs.
func TestGraphsArePlanned(t *testing.T) {
	t.Setenv("NATS_URL", "nats://127.0.0.1:4222")
	t.Setenv("KAFKA_ADDR", "127.0.0.1:9092")
	t.Setenv("MQTT_URL", "mqtt://127.0.0.1:1883")
	t.Setenv("POSTGRES_URL", "postgres://bench@127.0.0.1:5432/bench")
	t.Setenv("RECEIVER_URL", "http://127.0.0.1:8080")
	t.Setenv("FORMAT", "JSON")
	t.Setenv("PER_BATCH", "1000")
	for _, name := range []string{"TOPIC_IN", "TOPIC_OUT", "GROUP", "GUEST", "FILE"} {
		t.Setenv(name, "name")
	}
	graphs, err := filepath.Glob("../peers/graphs/*.nspl")
	require.NoError(t, err)
	require.NotEmpty(t, graphs)
	for _, graph := range graphs {
		planned, err := plan(graph)
		require.NoError(t, err, graph)
		require.NotEmpty(t, planned.Nodes, graph)
	}
}

const patience = 30 * time.Second

// pieces admits the same lines again and again, and counts the allocations of the process after the first tenth.
type pieces struct {
	lines     []byte
	count     int
	ready     chan struct{}
	allocated float64 // for each piece
}

func (p *pieces) Ready() <-chan struct{} { return p.ready }

func (p *pieces) Run(ctx context.Context, admission connector.Admission) error {
	close(p.ready)
	var before, after runtime.MemStats
	for i := range p.count {
		if i == p.count/10 {
			runtime.ReadMemStats(&before)
		}
		if _, err := admission.Admit(ctx, connector.Payloads{Lines: p.lines, Arrived: time.Now().UnixNano()}); err != nil {
			return err
		}
	}
	runtime.ReadMemStats(&after)
	p.allocated = float64(after.Mallocs-before.Mallocs) / float64(p.count-p.count/10)
	<-ctx.Done()
	return nil
}

// Records come out of the graph of w1b-lines filtered and mapped. What the engine allocates for 256 KiB of them, from their
// admission to the sink, are the values of their columns and a dozen objects.
func TestResultsAndAllocations(t *testing.T) {
	var input, want bytes.Buffer
	for i := 0; input.Len() < 256<<10; i++ {
		fill := bytes.Repeat([]byte("-"), 100)
		fmt.Fprintf(&input, `{"id":%d,"value":"ab%cd%s","tenant":"t1","amount":1.5,"ts":"2026-01-01T00:00:00Z"}`+"\n", i, 'w'+rune(i%2), fill)
		if i%2 == 1 {
			fmt.Fprintf(&want, `{"id":%d,"value":"ABXD%s","tenant":"t1","amount":1.5,"ts":"2026-01-01T00:00:00+00:00"}`+"\n", i, fill)
		}
	}
	source := &pieces{lines: input.Bytes(), count: 200, ready: make(chan struct{})}
	o := options{graph: "../peers/graphs/filter.nspl", sink: filepath.Join(t.TempDir(), "out")}
	o.source = func(context.Context, connector.SourceConfig) (connector.Source, error) { return source, nil }
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- o.run(ctx) }()
	require.Eventually(t, func() bool { // seldom, because looking allocates, too
		written, err := os.Stat(o.sink)
		return err == nil && written.Size() == int64(source.count*want.Len())
	}, patience, time.Second)
	stop()
	require.NoError(t, <-ended)
	got, err := os.ReadFile(o.sink)
	require.NoError(t, err)
	require.True(t, bytes.Equal(bytes.Repeat(want.Bytes(), source.count), got))
	require.Less(t, source.allocated, 18.0)
}
