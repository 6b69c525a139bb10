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

func TestRenamedIngestorKeepsItsSubscriptionOrReportsTheGap(t *testing.T) {
	first := revision.NatsSource{Subject: "in", QueueGroup: "g"}
	for name, c := range map[string]struct {
		source    revision.NatsSource
		kept, gap bool
	}{
		"the same":        {first, true, false},
		"another group":   {revision.NatsSource{Subject: "in", QueueGroup: "h"}, false, true},
		"another subject": {revision.NatsSource{Subject: "other", QueueGroup: "g"}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBench(t)
			var backlogs []*connector.Backlog
			continued := false
			system := b.host.config.Connectors["NATS"]
			system.OpenSource = func(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
				backlogs = append(backlogs, config.Backlog)
				continued = backlogs[0].Continued.Load()
				return newPipe(), nil
			}
			b.host.config.Connectors["NATS"] = system
			before, after := b.passing("pass"), b.passing("pass")
			before.Nodes[0].Plan.(*revision.Ingestor).Source = &first
			after.Nodes[0].Plan.(*revision.Ingestor).Source, after.Nodes[0].Identity.Name = &c.source, "renamed"
			b.run(before)
			backlogs[0].Keep(connector.Payloads{Records: [][]byte{[]byte("1")}}, 2)

			b.move(1, after, &revision.EntitySwap{Removed: []revision.Identity{before.Nodes[0].Identity}, Added: []revision.Identity{after.Nodes[0].Identity}})
			require.Len(t, backlogs, 2)
			require.Equal(t, c.kept, continued)
			require.Equal(t, c.kept, backlogs[1].Bytes() == 1)
			require.Equal(t, c.kept, b.lost("stopped") == 0)
			gap := false
			backlogs[1].Back(connector.NewNotices(func(connector.Notice) { gap = true }))
			require.Equal(t, c.gap, gap)
		})
	}
}
