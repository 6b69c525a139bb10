package mqtt

import (
	"bufio"
	"context"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

// scripted is a broker that says what Mosquitto cannot be made to say. It grants every subscription, and answers
// each publication with PUBACK, as RabbitMQ does. One whose payload begins with "full" gets the code of a full queue.
type scripted struct {
	address string

	mu   sync.Mutex
	seen []string
}

// script starts one with properties of its CONNACK.
func script(t *testing.T, properties string) *scripted {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	b := &scripted{address: listener.Addr().String()}
	var serving sync.WaitGroup
	serving.Go(func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			serving.Go(func() { b.serve(conn, properties) })
		}
	})
	t.Cleanup(func() {
		_ = listener.Close()
		serving.Wait()
	})
	return b
}

func (b *scripted) serve(conn net.Conn, properties string) {
	defer conn.Close()
	var v version
	in := bufio.NewReader(conn)
	for p, err := readPacket(in); err == nil && p.first != disconnect; p, err = readPacket(in) {
		var answer []byte
		switch {
		case p.first == connect:
			p.text()
			v = version(p.number(1))
			p.number(3)
			p.properties(v)
			b.note("connect " + string(p.text()))
			answer = appendPacket(nil, connack, v.appendProperties([]byte{0, 0}, []byte(properties)))
		case p.first == subscribe:
			head := v.appendProperties(slices.Clone(p.bytes(2)), nil)
			p.properties(v)
			b.note("subscribe " + string(p.text()))
			answer = appendPacket(nil, suback, append(head, 1))
		case p.first&0xf0 == publish:
			line, body := "publish "+string(p.text()), slices.Clone(p.bytes(2))
			if p.properties(v); p.first&retainFlag != 0 {
				line += " retained"
			}
			if b.note(line + " " + string(p.body)); strings.HasPrefix(string(p.body), "full") {
				body = append(body, brokersOwnRule)
			}
			answer = appendPacket(nil, puback, body)
		}
		_, _ = conn.Write(answer)
	}
}

func (b *scripted) note(line string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.seen = append(b.seen, line)
}

// got lists the packets of one kind.
func (b *scripted) got(kind string) (list []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, line := range b.seen {
		if rest, is := strings.CutPrefix(line, kind+" "); is {
			list = append(list, rest)
		}
	}
	return list
}

func (b *scripted) publish(t *testing.T, qos byte, notices *connector.Notices, messages []connector.Message, settings ...string) []error {
	s, err := openSink(t.Context(), connector.SinkConfig{
		Emitter: "e", Client: client(append(settings, "addr", b.address)...), Sink: &revision.MQTTSink{Topic: "t", QoS: qos}, Notices: notices,
		Delivery: revision.Delivery{Mode: revision.AckModeParallel, Window: 3, AckTimeout: int64(patience)},
	})
	require.NoError(t, err)
	defer s.Close(context.Background())
	outcomes := make([]error, len(messages))
	s.Publish(t.Context(), messages, outcomes)
	return outcomes
}

func TestWhatABrokerAnnouncesIsObeyed(t *testing.T) {
	t.Parallel()
	b, n := script(t, "\x2a\x00\x28\x00\x11\x00\x00\x00\x08\x25\x00"), &node{}
	c := client("addr", b.address, "client_id", "n{{instance}}")
	graph, stop := n.listen(t, c, durable("a/t", 3))
	require.NoError(t, graph.State())
	require.Equal(t, []string{"a/t"}, b.got("subscribe"))
	require.Contains(t, connectortest.Standing(n.notices, sharing), "one instance reads all")
	require.Equal(t, "8s", connectortest.Standing(n.notices, "session expiry"))
	stop()
	for filter, reason := range map[string]string{"$share/g/t": "no shared subscriptions", "a/+": "no wildcard subscriptions"} {
		graph, _ := listen(t, c, durable(filter, 1))
		require.ErrorContains(t, graph.State(), reason)
	}
	outcome := b.publish(t, 1, nil, []connector.Message{{Attributes: &connector.Attributes{Retain: true}}})[0]
	require.ErrorContains(t, outcome, "it retains no messages")
	require.False(t, connector.IsRecordError(outcome))
}

func TestAFullQueueBlamesNoRecord(t *testing.T) {
	t.Parallel()
	outcomes := script(t, "").publish(t, 1, nil, []connector.Message{{Payload: []byte("a")}, {Payload: []byte("full")}, {Payload: []byte("b")}})
	require.ErrorIs(t, outcomes[1], failure.CodeSinkUnavailable)
	require.False(t, connector.IsRecordError(outcomes[1]))
	require.Equal(t, []error{nil, nil}, []error{outcomes[0], outcomes[2]}, "what the broker has taken is not sent again")
}

func TestABrokerThatLowersTheQoSGetsOneCopy(t *testing.T) {
	t.Parallel()
	b, notices := script(t, ""), new(connectortest.Heard).Notices()
	require.Equal(t, []error{nil}, b.publish(t, 2, notices, []connector.Message{{Payload: []byte("a")}}, "protocol_version", "3.1.1"))
	require.Equal(t, []string{"t a"}, b.got("publish"))
	require.Contains(t, connectortest.Standing(notices, "QoS"), "lowers QoS 2")
}

func TestRecordsChooseTheirTopicsUnderAnExactClientID(t *testing.T) {
	t.Parallel()
	to := func(topic string, retain bool) connector.Message {
		return connector.Message{Payload: []byte("x"), Attributes: &connector.Attributes{Topic: topic, HasTopic: true, Retain: retain}}
	}
	b := script(t, "")
	outcomes := b.publish(t, 1, nil, []connector.Message{
		to("", false), to("v/+", false), to("v/\uffff", false), to(strings.Repeat("/", 201), false),
		to("$SYS/x", false), to("$share/g/x", false), to("v/1", true),
		{Payload: []byte("x"), Attributes: &connector.Attributes{}},
	}, "client_id", "other", "emitter_client_id", "device-7")
	for _, outcome := range outcomes[:6] {
		require.ErrorIs(t, outcome, failure.CodeInvalidTopic)
		require.True(t, connector.IsRecordError(outcome))
	}
	require.Equal(t, []error{nil, nil}, outcomes[6:])
	require.Equal(t, []string{"v/1 retained x", "t x"}, b.got("publish"))
	require.Equal(t, []string{"device-7"}, b.got("connect"))
}
