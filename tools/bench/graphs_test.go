package bench

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
)

// Every graph of the command peers is one that the product runs.
func TestGraphsArePlanned(t *testing.T) {
	values := map[string]string{
		"NATS_URL": "nats://127.0.0.1:4222", "KAFKA_ADDR": "127.0.0.1:9092", "MQTT_URL": "mqtt://127.0.0.1:1883",
		"POSTGRES_URL": "postgres://bench@127.0.0.1:5432/bench", "RECEIVER_URL": "http://127.0.0.1:8080", "FORMAT": "JSON", "PER_BATCH": "1000",
	}
	serversBusiness := regexp.MustCompile(`(?m)^(CREATE DOMAIN|USE|BEGIN|COMMIT;|START|UPLOAD).*`)
	graphs, err := filepath.Glob("peers/graphs/*.nspl")
	require.NoError(t, err)
	require.NotEmpty(t, graphs)
	for _, graph := range graphs {
		t.Run(filepath.Base(graph), func(t *testing.T) {
			text, err := os.ReadFile(graph)
			require.NoError(t, err)
			models := os.Expand(serversBusiness.ReplaceAllString(string(text), ""), func(name string) string { return cmp.Or(values[name], "name") })
			require.NotEmpty(t, planned(t, models).Nodes)
		})
	}
}

// lines is a sink that fills its text, and then tells so.
type lines struct {
	text []byte
	full chan struct{}
}

func (l *lines) Publish(_ context.Context, messages []connector.Message, _ []error) {
	for i := range messages {
		l.text = append(append(l.text, messages[i].Payload...), '\n')
	}
	if len(l.text) == cap(l.text) {
		close(l.full)
	}
}

func (l *lines) Close(context.Context) error { return nil }

// What a graph allocates for 256 KiB of records, from their admission to the sink, are the values of their columns and a dozen objects.
func TestResultsAndAllocations(t *testing.T) {
	var input, want bytes.Buffer
	for i := 0; input.Len() < 256<<10; i++ {
		fill := bytes.Repeat([]byte("-"), 100)
		fmt.Fprintf(&input, `{"id":%d,"value":"ab%cd%s","tenant":"t1","amount":1.5,"ts":"2026-01-01T00:00:00Z"}`+"\n", i, 'w'+rune(i%2), fill)
		if i%2 == 1 {
			fmt.Fprintf(&want, `{"id":%d,"value":"ABXD%s","tenant":"t1","amount":1.5,"ts":"2026-01-01T00:00:00+00:00"}`+"\n", i, fill)
		}
	}
	const pieces, warming = 200, 20
	sink := &lines{text: make([]byte, 0, pieces*want.Len()), full: make(chan struct{})}
	_, source := startHost(t, filterMap, sink)
	var before, after runtime.MemStats
	for i := range pieces {
		if i == warming {
			runtime.ReadMemStats(&before)
		}
		_, err := source.admission.Admit(t.Context(), connector.Payloads{Lines: input.Bytes(), Arrived: time.Now().UnixNano()})
		require.NoError(t, err)
	}
	runtime.ReadMemStats(&after)
	select {
	case <-sink.full:
	case <-time.After(patience):
		require.FailNow(t, "results are missing")
	}
	require.True(t, bytes.Equal(bytes.Repeat(want.Bytes(), pieces), sink.text))
	require.Less(t, float64(after.Mallocs-before.Mallocs)/(pieces-warming), 18.0)
}
