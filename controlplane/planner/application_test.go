package planner_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry/registrytest"
	"nervix/generated/model"
	"nervix/generated/revision"
)

const clientSteps = `CREATE SCHEMA s (a I64, b VEC<JSON> OPTIONAL); CREATE RELAY r SCHEMA s UNBRANCHED;
CREATE INGESTOR i FROM CLIENT SCHEMA s MODE ACK SEQUENTIAL ACK TIMEOUT 3s RETRY POLICY BACKOFF 1s MAX 2s ON QUIESCE SUSPEND
  TO r INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE DETACHED EMITTER e FROM r TO CLIENT SCHEMA s MODE ACK PARALLEL MAX 4 ACK TIMEOUT 3s RETRY POLICY BACKOFF 1s MAX 2s
  INHERIT ALL BATCH MAX MESSAGES 10 MAX SIZE 1KiB FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`

func TestClientStepsAndTheirContracts(t *testing.T) {
	plan := func(old, new string) (*revision.ClientSource, *revision.ExecutionRevision, *revision.Emitter) {
		graph := registrytest.Graph(t, strings.ReplaceAll(clientSteps, old, new))
		in := planner.Step(graph, model.Key{Kind: model.KindIngestor, Name: "i"}).Nodes[0].Plan.(*revision.Ingestor)
		out := planner.Step(graph, model.Key{Kind: model.KindEmitter, Name: "e"})
		return in.Source.(*revision.ClientSource), out, out.Nodes[0].Plan.(*revision.Emitter)
	}
	source, alone, emitter := plan("", "")
	sink := emitter.Sink.(*revision.ClientSink)
	require.Empty(t, alone.Clients)
	require.Equal(t, "s", alone.Schemas[sink.Exchange.Schema].Name)
	require.Equal(t, []string{"I64", "VEC<JSON>"}, sink.Exchange.Types)
	require.Equal(t, []uint64{10, 1024}, []uint64{sink.MaxMessages, sink.MaxBytes})
	require.Equal(t, revision.Delivery{Mode: revision.AckModeParallel, Window: 4, AckTimeout: 3e9, Retry: revision.Retry{Backoff: 1e9, Max: 2e9}}, emitter.Delivery)
	require.True(t, emitter.Detached)
	require.Len(t, emitter.Construction.Operations, 2)
	_, _, sequential := plan("PARALLEL MAX 4", "SEQUENTIAL")
	require.Equal(t, []any{revision.AckModeSequential, 1}, []any{sequential.Delivery.Mode, int(sequential.Delivery.Window)})

	for _, c := range []struct {
		old, new string
		kept     bool
	}{
		{"FLUSH IMMEDIATE", "FLUSH EACH 1s MAX BATCH SIZE 1MiB", true},
		{"SCHEMA s MODE", "SCHEMA s REQUIRE USER ann MODE", true},
		{"a I64", "a I32", false},
		{"TIMEOUT 3s", "TIMEOUT 4s", false},
		{"INHERIT ALL", "INHERIT ALL SET a = 1", false},
	} {
		otherSource, _, other := plan(c.old, c.new)
		require.Equal(t, c.kept, source.Equal(otherSource), c.new)
		require.Equal(t, c.kept, sink.Equal(other.Sink.(*revision.ClientSink)), c.new)
	}
}
