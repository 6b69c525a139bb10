package mqtt

import (
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/eclipse/paho.golang/paho"
	"github.com/stretchr/testify/require"

	"nervix/generated/checkpoint"
	"nervix/generated/revision"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/mqtt/mqtttest"
)

// releasedID is the client id that release 2 made up for the ingestor i of the domain d with the filter ships/+.
const releasedID = "nervix-d-i-8e8944b8-0"

func TestTheSessionOfRelease2IsKeptUntilTheFilterChanges(t *testing.T) {
	bothVersions(t, func(t *testing.T, version string) {
		b, n := mqtttest.New(t), &node{}
		c := client("addr", b.URL(), "protocol_version", version)
		b.Leave(releasedID, 1, "ships/+")
		for _, record := range []string{"upgrade", "restart"} {
			require.NoError(t, b.Send("ships/4", record))
			graph, stop := n.listen(t, c, durable("ships/+", 1))
			expect(t, graph, record)
			stop()
		}
		require.NotContains(t, b.Log(), identity("d", "i", "session"))

		require.NoError(t, b.Send("ships/4", numbers(100)...))
		graph, stop := n.listen(t, c, durable("ships/#", 1))
		expect(t, graph, numbers(100)...)
		require.NoError(t, b.Send("ships/4", "changed"))
		eventually(t, func() bool { return len(n.sessions.List()) == 1 })
		stop()
		require.Equal(t, append(numbers(100), "changed"), graph.Records())
		require.Empty(t, n.Gaps())

		d, err := newDialer(c, nil)
		require.NoError(t, err)
		left, err := d.dial(t.Context(), session{clientID: releasedID, persistent: true})
		require.NoError(t, err)
		left.part()
		require.False(t, left.resumed, "the earlier session has ended")
	})
}

// A crash may come between the first connections of two instances.
func TestAnInstanceKeepsItsSessionOfRelease2WhenOnlyAnotherIsRemembered(t *testing.T) {
	t.Parallel()
	b, n := mqtttest.New(t), &node{}
	c := client("addr", b.URL())
	shared := sharePrefix + identity("d", "i", "group ") + "-2/ships/+"
	second := strings.TrimSuffix(releasedID, "0") + "1"
	b.Leave(releasedID, 1, shared)
	b.Leave(second, 1, shared)
	_, stop := n.listen(t, c, durable("ships/+", 2))
	stop()
	require.NoError(t, n.sessions.Replace(func(known checkpoint.Session) bool { return known.ID == second }))

	require.NoError(t, b.Send("ships/4", numbers(10)...))
	graph, _ := n.listen(t, c, durable("ships/+", 2))
	eventually(t, func() bool { return len(graph.Records()) >= 10 })
	require.ElementsMatch(t, numbers(10), graph.Records())
}

// refusingOnce passes connections on to a broker, but for the second.
func refusingOnce(t *testing.T, b *mqtttest.Broker) (url string) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	var passing sync.WaitGroup
	pass := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		_ = to.Close()
	}
	passing.Go(func() {
		for number := 1; ; number++ {
			near, err := listener.Accept()
			if err != nil {
				return
			}
			if number == 2 {
				_ = near.Close()
			} else if far, err := net.Dial("tcp", b.Address); err == nil {
				passing.Go(func() { pass(far, near) })
				passing.Go(func() { pass(near, far) })
			}
		}
	})
	t.Cleanup(func() {
		_ = listener.Close()
		passing.Wait()
	})
	return "mqtt://" + listener.Addr().String()
}

func TestTheQuestionForASessionOfRelease2IsNotTakenForOne(t *testing.T) {
	t.Parallel()
	b := mqtttest.New(t)
	_, stop := new(node).listen(t, client("addr", b.URL()), durable("ships/+", 1))
	stop()
	require.NoError(t, b.Send("ships/4", "waited"))
	graph, _ := new(node).listen(t, client("addr", refusingOnce(t, b), "protocol_version", "5"), durable("ships/+", 1))
	expect(t, graph, "waited")
}

func TestAnotherFilterUnderOneClientIDGivesOneRow(t *testing.T) {
	bothVersions(t, func(t *testing.T, version string) {
		for _, instances := range []uint64{1, 2} {
			b, n := mqtttest.New(t), &node{}
			for _, filter := range []string{"trucks/#", "trucks/+/fuel", "+/7/fuel"} {
				graph, stop := n.listen(t, client("addr", b.URL(), "protocol_version", version, "client_id", "fleet{{instance}}"), durable(filter, instances))
				require.NoError(t, b.Send("trucks/7/fuel", numbers(8)...))
				eventually(t, func() bool { return len(graph.Records()) >= 8 })
				stop()
				require.ElementsMatch(t, numbers(8), graph.Records())
			}
		}
	})
}

func TestSubscriptionsThatNobodyRemembersAreEnded(t *testing.T) {
	t.Parallel()
	b := mqtttest.New(t)
	c := client("addr", b.URL(), "client_id", "fleet")
	b.Leave("fleet", 1, "trucks/#")
	require.NoError(t, b.Send("trucks/7/fuel", "waited", "waited"))
	graph, stop := listen(t, c, durable("trucks/+/fuel", 1))
	require.NoError(t, b.Send("trucks/7/fuel", "first", "a", "a", "b"))
	eventually(t, func() bool { return slices.Contains(graph.Records(), "b") })
	stop()
	// Nothing tells the earlier copy of the first message from one that has waited.
	require.Equal(t, []string{"waited", "waited", "a", "a", "b"}, slices.DeleteFunc(graph.Records(), func(record string) bool { return record == "first" }))
	require.Contains(t, graph.Records(), "first")

	require.NoError(t, b.Send("trucks/7/fuel", "once"))
	graph, _ = listen(t, c, durable("trucks/+/fuel", 1))
	require.NoError(t, b.Send("trucks/7/fuel", "end"))
	expect(t, graph, "once", "end")
}

func TestTheSessionOfAnEarlierClientIDIsNamedOnce(t *testing.T) {
	t.Parallel()
	b, n := mqtttest.New(t), &node{}
	for _, id := range []string{"old", "new", "new"} {
		_, stop := n.listen(t, client("addr", b.URL(), "client_id", id), durable("t", 1))
		stop()
	}
	require.Len(t, n.Gaps(), 1)
	require.Contains(t, n.Gaps()[0].Text, "client id 'old' stays at the broker")
}

func TestTheReturnToAnEarlierSessionTellsOfItsRepetitions(t *testing.T) {
	t.Parallel()
	b, n := mqtttest.New(t), &node{}
	for _, id := range []string{"old", "new"} {
		_, stop := n.listen(t, client("addr", b.URL(), "client_id", id), durable("t", 1))
		stop()
	}
	require.Empty(t, n.Warnings())
	n.listen(t, client("addr", b.URL(), "client_id", "old"), durable("t", 1))
	require.Len(t, n.Warnings(), 1)
	require.Contains(t, n.Warnings()[0].Text, "client id 'old' has gone on collecting")
}

func TestACleanSessionTellsOfItsAbsence(t *testing.T) {
	t.Parallel()
	b, n := mqtttest.New(t), &node{}
	n.listen(t, client("addr", b.URL()), &revision.MQTTSource{Topic: "t", QoS: 1})
	b.Stop()
	b.Start()
	eventually(t, func() bool { return len(n.Gaps()) == 1 })
	require.Empty(t, n.sessions.List())
}

func TestASessionWithQoS2IsTakenOver(t *testing.T) {
	bothVersions(t, func(t *testing.T, version string) {
		b := mqtttest.New(t)
		b.Leave("old", 2, "a/#")
		for _, payload := range numbers(30) { // more than MQTT 3.1.1 gets without PUBCOMP
			require.NoError(t, b.Publish(&paho.Publish{Topic: "a/t", QoS: 2, Payload: []byte(payload)}))
		}
		c := client("addr", b.URL(), "protocol_version", version, "client_id", "old")
		graph, stop := listen(t, c, durable("a/#", 1))
		expect(t, graph, numbers(30)...)
		stop()
		graph, _ = listen(t, c, durable("a/#", 1))
		require.NoError(t, b.Send("a/t", "next"))
		expect(t, graph, "next")
	})
}

func TestRetainedMessagesComeOnceToWhoAsks(t *testing.T) {
	bothVersions(t, func(t *testing.T, version string) {
		for _, instances := range []uint64{1, 2} {
			b, n := mqtttest.New(t), &node{}
			require.NoError(t, b.Publish(&paho.Publish{Topic: "hall/7", QoS: 1, Retain: true, Payload: []byte("state")}))
			for _, run := range [][2]string{{"false", "live"}, {"true", "state live"}, {"true", "live"}} {
				graph, stop := n.listen(t, client("addr", b.URL(), "protocol_version", version, "read_retained", run[0]), durable("hall/+", instances))
				require.NoError(t, b.Send("hall/8", "live"))
				want := strings.Fields(run[1])
				eventually(t, func() bool { return len(graph.Records()) >= len(want) })
				stop()
				require.ElementsMatch(t, want, graph.Records())
				require.Equal(t, "hall/8", graph.Topics()[slices.Index(graph.Records(), "live")])
			}
		}
	})
}

func TestSharingIsInDoubtUntilAMessageArrives(t *testing.T) {
	t.Parallel()
	b, n := mqtttest.New(t), &node{}
	graph, _ := n.listen(t, client("addr", b.URL(), "protocol_version", "3.1.1"), durable("t", 2))
	require.Contains(t, connectortest.Standing(n.notices, sharing), "cannot tell")
	require.NoError(t, b.Send("t", "a"))
	expect(t, graph, "a")
	require.Empty(t, connectortest.Standing(n.notices, sharing))
}
