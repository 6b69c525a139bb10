package execution

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
)

func TestBacklogOutlivesItsSourceAndIsLostAloud(t *testing.T) {
	b := newBench(t)
	var backlog *connector.Backlog
	system := b.host.config.Connectors["NATS"]
	system.OpenSource = func(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
		backlog = config.Backlog
		return newPipe(), nil
	}
	b.host.config.Connectors["NATS"] = system
	r := b.passing("pass")
	r.Nodes[0].Plan.(*revision.Ingestor).Source = &revision.NatsSource{}
	b.run(r)
	backlog.Keep(connector.Payloads{Records: [][]byte{[]byte("1"), []byte("2")}}, 2)

	b.run(r)
	require.EqualValues(t, 2, backlog.Bytes(), "the source of a rebuilt domain gets it")
	require.Zero(t, b.lost("stopped"))
	backlog.Keep(connector.Payloads{Records: [][]byte{[]byte("no room")}}, 2)
	require.Equal(t, 1, b.lost("stopped"))

	for range 100 {
		backlog.Drop(2, connector.DropOverrun)
	}
	require.Equal(t, 200, b.lost("dropped"))

	b.move(1, passive(r), &revision.Lifecycle{Mode: revision.BuildModePassive})
	require.Equal(t, 3, b.lost("stopped"))
	log := strings.Join(b.events.texts(), "\n")
	require.Contains(t, log, "2 row(s) that no source delivers again were received and never admitted")
	require.Contains(t, log, "messages were dropped because the graph did not keep up")
	require.Less(t, len(b.events.texts()), 50, "drops are gathered")
}
