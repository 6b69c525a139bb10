package mqtt

import (
	"slices"
	"strconv"
	"testing"

	"github.com/eclipse/paho.golang/paho"
	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector/mqtt/mqtttest"
)

// leaveWaiting runs an ingestor, stops it, and sends messages that wait in its sessions.
func (n *node) leaveWaiting(t *testing.T, b *mqtttest.Broker, c *revision.Client, instances uint64) []string {
	_, stop := n.listen(t, c, durable("a/#", instances))
	stop()
	require.NoError(t, b.Send("a/1", numbers(90)...))
	return numbers(90)
}

func TestARenamedIngestorReadsWhatWaitedForItsEarlierName(t *testing.T) {
	t.Parallel()
	for _, id := range []string{"", "k{{instance}}"} {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			b, n := mqtttest.New(t), &node{}
			c := client("addr", b.URL(), "client_id", id)
			waiting := n.leaveWaiting(t, b, c, 3)
			n.ingestors = []string{"j"}
			graph, stop := n.listen(t, c, durable("a/#", 1))
			eventually(t, func() bool { return len(graph.Records()) >= len(waiting) && len(n.sessions.List()) == 1 })
			require.NoError(t, b.Send("a/1", "live"))
			eventually(t, func() bool { return slices.Contains(graph.Records(), "live") })
			stop()
			require.ElementsMatch(t, append(waiting, "live"), graph.Records())
			require.Empty(t, n.Gaps())
		})
	}
}

func TestTheSessionOfADroppedIngestorThatNobodyTakesIsNamedOnce(t *testing.T) {
	t.Parallel()
	b, n := mqtttest.New(t), &node{}
	c := client("addr", b.URL())
	waiting := n.leaveWaiting(t, b, c, 1)

	n.ingestors = []string{"beside", "i"}
	_, stop := n.listen(t, c, durable("a/#", 1))
	stop()
	require.Empty(t, n.Gaps(), "the ingestor is still there")

	n.ingestors = []string{"j", "beside"}
	for range 2 {
		_, stop = n.listen(t, c, durable("b/#", 1))
		stop()
	}
	require.Len(t, n.Gaps(), 1)
	require.Contains(t, n.Gaps()[0].Text, "of the dropped ingestor 'i' stays at the broker")

	n.ingestors = []string{"beside"}
	graph, stop := n.listen(t, c, durable("a/#", 1))
	require.NoError(t, b.Send("a/1", "live"))
	expect(t, graph, "live")
	require.Len(t, n.sessions.List(), 3, "an ingestor that has read the same messages takes nothing over")
	stop()

	n.ingestors = []string{"i"}
	graph, _ = n.listen(t, c, durable("a/#", 1))
	expect(t, graph, append(waiting, "live")...)
}

func TestACleanSessionReadsWhatWaitedUnderItsClientID(t *testing.T) {
	bothVersions(t, func(t *testing.T, version string) {
		b, n := mqtttest.New(t), &node{}
		c := client("addr", b.URL(), "protocol_version", version, "client_id", "k{{instance}}")
		waiting := n.leaveWaiting(t, b, c, 3)
		clean := &revision.MQTTSource{Topic: "a/#", Instances: 1, QoS: 1}
		graph, stop := n.listen(t, c, clean)
		eventually(t, func() bool { return len(graph.Records()) >= len(waiting) && len(n.sessions.List()) <= 1 })
		stop()
		require.ElementsMatch(t, waiting, graph.Records())
		require.Empty(t, n.Gaps())
		require.Empty(t, n.sessions.List())

		d, err := newDialer(c, nil)
		require.NoError(t, err)
		left, err := d.dial(t.Context(), session{clientID: "k0", persistent: true})
		require.NoError(t, err)
		left.part()
		require.False(t, left.resumed, "the persistent session has ended")
	})
}

func TestACleanSessionTellsThatItsPersistentOneIsLost(t *testing.T) {
	t.Parallel()
	b, n := mqtttest.New(t), &node{}
	c := client("addr", b.URL(), "client_id", "k")
	n.leaveWaiting(t, b, c, 1)
	b.Forget()
	n.listen(t, c, &revision.MQTTSource{Topic: "a/#", QoS: 1})
	require.Len(t, n.Gaps(), 1)
	require.Contains(t, n.Gaps()[0].Text, "no longer has the session")
	require.Empty(t, n.sessions.List())
}

func TestRemovedInstancesThatNobodyRemembersAreAGap(t *testing.T) {
	t.Parallel()
	for _, id := range []string{"", "k{{instance}}"} {
		for instances, gaps := range map[uint64]int{1: 1, 2: 1, 3: 0, 4: 0} {
			t.Run(id+strconv.FormatUint(instances, 10), func(t *testing.T) {
				t.Parallel()
				b, n := mqtttest.New(t), &node{}
				c := client("addr", b.URL(), "client_id", id)
				waiting := new(node).leaveWaiting(t, b, c, 3)
				first, stop := n.listen(t, c, durable("a/#", instances))
				eventually(t, func() bool { return len(first.Records()) >= 30*int(min(instances, 3)) })
				stop()
				require.Len(t, n.Gaps(), gaps)
				if gaps > 0 {
					require.Contains(t, n.Gaps()[0].Text, "INSTANCES 3 reads them")
					second, _ := n.listen(t, c, durable("a/#", 3))
					eventually(t, func() bool { return len(first.Records())+len(second.Records()) >= len(waiting) })
					require.ElementsMatch(t, waiting, slices.Concat(first.Records(), second.Records()))
				}
			})
		}
	}
}

func TestAChangedFilterNamesTheSessionOfADroppedIngestor(t *testing.T) {
	t.Parallel()
	for _, id := range []string{"", "k"} {
		b, n := mqtttest.New(t), &node{ingestors: []string{"j", "i"}}
		_, stop := n.listen(t, client("addr", b.URL()), durable("a/2/x", 1))
		stop()
		n.ingestors = []string{"i", "j"}
		for _, filter := range []string{"a/1/x", "a/+/x", "a/+/x"} {
			_, stop = n.listen(t, client("addr", b.URL(), "client_id", id), durable(filter, 1))
			stop()
			n.ingestors = []string{"i"}
		}
		require.Len(t, n.Gaps(), 1)
		require.Contains(t, n.Gaps()[0].Text, "of the dropped ingestor 'j' stays at the broker")
	}
}

func TestWhatWaitedOutsideOfTheNewFilterIsCounted(t *testing.T) {
	bothVersions(t, func(t *testing.T, version string) {
		for _, instances := range []uint64{1, 2} {
			b, n := mqtttest.New(t), &node{}
			c := client("addr", b.URL(), "protocol_version", version)
			waiting := n.leaveWaiting(t, b, c, instances)
			require.NoError(t, b.Send("a/2", "covered"))
			missed := func() (sum int) {
				for _, gap := range n.Gaps() {
					sum += int(gap.Records)
				}
				return sum
			}
			graph, stop := n.listen(t, c, durable("a/2", 1))
			expect(t, graph, "covered")
			eventually(t, func() bool { return missed() >= len(waiting) })
			stop()
			require.Equal(t, len(waiting), missed())
			require.Less(t, len(n.Gaps()), 10, "not one for each message")
			require.Contains(t, n.Gaps()[0].Text, "'a/2' does not cover")
		}
	})
}

func TestALostSessionOfAnEarlierNameIsAGap(t *testing.T) {
	t.Parallel()
	b, n := mqtttest.New(t), &node{}
	c := client("addr", b.URL())
	n.leaveWaiting(t, b, c, 1)
	b.Forget()
	n.ingestors = []string{"j"}
	n.listen(t, c, durable("a/#", 1))
	eventually(t, func() bool { return len(n.sessions.List()) == 1 })
	require.Len(t, n.Gaps(), 1)
	require.Contains(t, n.Gaps()[0].Text, "no longer has the session")
}

func TestRetainedMessagesComeWithTheSessionOfANewName(t *testing.T) {
	t.Parallel()
	for id, want := range map[string][]string{"": {"state", "live"}, "k": {"live"}} {
		b, n := mqtttest.New(t), &node{}
		c := client("addr", b.URL(), "client_id", id, "read_retained", "true")
		require.NoError(t, b.Publish(&paho.Publish{Topic: "a/1", QoS: 1, Retain: true, Payload: []byte("state")}))
		graph, stop := n.listen(t, c, durable("a/#", 1))
		expect(t, graph, "state")
		stop()
		n.ingestors = []string{"j"}
		graph, _ = n.listen(t, c, durable("a/#", 1))
		require.NoError(t, b.Send("a/1", "live"))
		expect(t, graph, want...)
	}
}
