package nats

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

var buffering = revision.Quiesce{Mode: revision.QuiesceModeBuffer, MaxBytes: 1 << 20}

func TestSuccessorAdmitsWhatWasReceived(t *testing.T) {
	for name, obstruct := range map[string]func(*connectortest.Graph) func(){
		"buffered by a hold": (*connectortest.Graph).Hold, "behind backpressure": (*connectortest.Graph).Block,
	} {
		t.Run(name, func(t *testing.T) {
			s := broker(t, -1, t.TempDir())
			conn, graph := connect(t, s), &connectortest.Graph{}
			backlog := &connector.Backlog{Lost: func(records int) { t.Errorf("%d records are lost", records) }}
			start := func() (end func()) {
				return run(t, open(t, s.ClientURL(), connector.SourceConfig{Backlog: backlog, Quiesce: buffering}, 1), graph)
			}
			end := start()
			publish(t, conn, "1")
			eventually(t, func() bool { return len(graph.Records()) == 1 })
			release := obstruct(graph)
			publish(t, conn, "2")
			eventually(t, func() bool { return graph.Attempts() == 2 })
			publish(t, conn, "3", "4")
			end()
			require.EqualValues(t, 3, backlog.Bytes())

			end = start() // this one never admits anything
			publish(t, conn, "5")
			end()
			end = start()
			publish(t, conn, "6")
			release()
			eventually(t, func() bool { return len(graph.Records()) >= 6 })
			end()
			require.Equal(t, []string{"1", "2", "3", "4", "5", "6"}, graph.Records())
			require.Zero(t, backlog.Bytes())
		})
	}
}

func TestWhatIsPublishedBetweenTwoSourcesArrivesOnce(t *testing.T) {
	s := broker(t, -1, t.TempDir())
	conn, graph, lost := connect(t, s), &connectortest.Graph{}, 0
	backlog := &connector.Backlog{Lost: func(records int) { lost += records }}
	backlog.Continued.Store(true)
	var sent []string
	var heard connectortest.Heard
	send := func() {
		for range 10 {
			sent = append(sent, strconv.Itoa(len(sent)))
		}
		publish(t, conn, sent[len(sent)-10:]...)
	}
	for _, plan := range []revision.NatsSource{
		{QueueGroup: "g", Instances: 1},
		{QueueGroup: "g", Instances: 1},
		{QueueGroup: "g", Instances: 3},
		{QueueGroup: "g", Instances: 2},
		{QueueGroup: "other", Instances: 1},
	} {
		plan.Subject = "in"
		config := connector.SourceConfig{Backlog: backlog, Quiesce: buffering, Source: &plan, Notices: heard.Notices()}
		end := run(t, open(t, s.ClientURL(), config, 0), graph)
		send()
		eventually(t, func() bool { return len(graph.Records()) >= len(sent) })
		end()
		require.ElementsMatch(t, sent, graph.Records())
		require.Equal(t, plan.QueueGroup != "g", len(heard.Gaps()) > 0, "only another queue group interrupts the subscription")
		send()
	}
	require.Equal(t, sent[:30], graph.Records()[:30], "one instance keeps the order")
	backlog.Discard()
	require.Equal(t, 10, lost)
	eventually(t, func() bool { return s.NumClients() == 1 })
}

// foreignLink is that of another system, with one record that it has received.
type foreignLink struct{ backlog *connector.Backlog }

func (l foreignLink) Close() { l.backlog.Keep(connector.Payloads{Records: [][]byte{[]byte("1")}}, 1) }

func TestTheLinkOfAnotherSystemIsClosed(t *testing.T) {
	s, graph, backlog := broker(t, -1, t.TempDir()), &connectortest.Graph{}, &connector.Backlog{}
	backlog.Leave(foreignLink{backlog})
	defer run(t, open(t, s.ClientURL(), connector.SourceConfig{Backlog: backlog}, 1), graph)()
	publish(t, connect(t, s), "2")
	eventually(t, func() bool { return len(graph.Records()) > 0 })
	require.Equal(t, "1", graph.Records()[0])
}
