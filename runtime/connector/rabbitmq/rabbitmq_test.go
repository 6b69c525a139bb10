package rabbitmq

import (
	"context"
	"errors"
	"math"
	"strings"
	"testing"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/rabbitmq/rabbitmqtest"
	"nervix/runtime/connector/servertest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func client(address string) *revision.Client {
	return &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: address}}}
}

func TestAddresses(t *testing.T) {
	for address, want := range map[string]string{
		"amqp://h": "h:5672 /", "amqp://h/": "h:5672 /", "amqps://u:p@h/%2f": "h:5671 /", "amqp://h:1/a%2fb?heartbeat=5": "h:1 a/b",
	} {
		d, err := newDialer(client(address), nil)
		require.NoError(t, err)
		require.Equal(t, want, d.address+" "+d.vhost)
	}
	for _, address := range []string{"amqp://u:sec#ret@h", "amqps://h?cacertfile=/secret", "http://secret", "amqp://u:secret%@h"} {
		err := Check(client(address), false)
		require.ErrorIs(t, err, failure.CodeConnectorSetting)
		require.NotContains(t, err.Error(), "secret")
	}
}

func await(t *testing.T, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, connectortest.Patience, 2*time.Millisecond)
}

// end is an ingestor or an emitter.
type end struct {
	*connectortest.Graph
	connectortest.Heard
	publish func(...connector.Message) []error
}

func consume(t *testing.T, address, queue string, graph *connectortest.Graph) *end {
	e := &end{Graph: graph}
	graph.Acknowledged = true
	source, err := OpenSource(t.Context(), connector.SourceConfig{
		Ingestor: "i", Client: client(address), Source: &revision.RabbitMQSource{Queue: queue, Instances: 1}, Headers: true, Notices: e.Notices(),
		Delivery: revision.Delivery{Mode: revision.AckModeSequential, AckTimeout: int64(time.Minute), Retry: revision.Retry{Backoff: 1, Max: 1}},
	})
	require.NoError(t, err)
	ended := make(chan error, 1)
	go func() { ended <- source.Run(t.Context(), graph) }()
	t.Cleanup(func() { require.NoError(t, <-ended) })
	<-source.Ready()
	return e
}

func emit(t *testing.T, address, queue string, timeout time.Duration, exchange ...string) *end {
	e := &end{}
	s, err := OpenSink(t.Context(), connector.SinkConfig{
		Emitter: "e", Client: client(address), Sink: &revision.RabbitMQSink{Queue: queue, Exchange: strings.Join(exchange, "")}, Notices: e.Notices(),
		Delivery: revision.Delivery{Mode: revision.AckModeParallel, Window: 8, AckTimeout: int64(timeout)},
	})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close(context.Background())) })
	e.publish = func(messages ...connector.Message) []error {
		outcomes := make([]error, len(messages))
		s.Publish(t.Context(), messages, outcomes)
		return outcomes
	}
	return e
}

func record(payload string, header ...string) connector.Message {
	message := connector.Message{Payload: []byte(payload)}
	if len(header) > 0 {
		message.Headers = []connector.Header{{Name: header[0], Value: header[1]}}
	}
	return message
}

func routed(payload, exchange, key string) connector.Message {
	return connector.Message{Payload: []byte(payload), Attributes: &connector.Attributes{Exchange: exchange, Topic: key, HasTopic: true}}
}

func TestWhatIsParticularToTheBroker(t *testing.T) {
	b := rabbitmqtest.New(t)
	address := "amqp://" + b.Address

	t.Run("a refused login names no password", func(t *testing.T) {
		e := consume(t, "amqp://guest:wrong@"+b.Address, "q", &connectortest.Graph{})
		await(t, func() bool { return e.State() != nil })
		require.ErrorIs(t, e.State(), failure.CodeBrokerRefusal)
		require.NotContains(t, e.State().Error(), "wrong")
	})
	t.Run("a quorum queue keeps a message that fails 30 times", func(t *testing.T) {
		q := b.Queue(t, amqp.Table{"x-queue-type": "quorum"})
		require.NoError(t, q.Send("a", "b"))
		e := consume(t, address, q.Name, &connectortest.Graph{Outcome: func(record string, before int) (<-chan struct{}, error) {
			if record == "a" && before < 30 {
				return nil, connectortest.ErrFailed
			}
			return nil, nil
		}})
		await(t, func() bool { return strings.Join(e.Records(), "") == strings.Repeat("a", 31)+"b" })
	})
	t.Run("a deleted queue is a gap, and is consumed when it is back", func(t *testing.T) {
		q := b.Queue(t, nil)
		e := consume(t, address, q.Name, &connectortest.Graph{})
		await(t, func() bool { return q.Declare().Consumers == 1 })
		q.Delete()
		await(t, func() bool { return e.State() != nil && strings.Contains(e.State().Error(), "404") })
		require.Len(t, e.Gaps(), 1)
		q.Declare()
		require.NoError(t, q.Publish(amqp.Publishing{Headers: amqp.Table{
			"b": true, "d": amqp.Decimal{Scale: 2, Value: 150}, "l": []any{int32(1), "x"}, "n": int64(1) << 60, "t": time.Unix(0, 0), "void": nil,
		}}))
		await(t, func() bool { return len(e.Headers()) == 1 })
		require.Equal(t, []connector.Header{
			{Name: "b", Value: "true"},
			{Name: "d", Value: "150e-2"},
			{Name: "l", Value: `[1,"x"]`},
			{Name: "n", Value: "1152921504606846976"},
			{Name: "t", Value: "1970-01-01T00:00:00Z"},
		}, e.Headers()[0])
	})
	t.Run("a queue that ends while the connection is lost is a gap on both sides", func(t *testing.T) {
		q, proxy := b.Queue(t, nil), servertest.NewProxy(t, b.Address)
		in, out := consume(t, "amqp://"+proxy.Address, q.Name, &connectortest.Graph{}), emit(t, address, q.Name, time.Minute)
		require.NoError(t, out.publish(record("a"))[0])
		await(t, func() bool { return len(in.Records()) > 0 })
		proxy.Stop()
		q.Delete()
		proxy.Start()
		await(t, func() bool { return len(in.Gaps()) == 1 })
		for range 2 {
			require.ErrorIs(t, out.publish(record("b"))[0], errNoQueue)
		}
		require.Len(t, out.Gaps(), 1)
	})
	t.Run("a stream is a warning", func(t *testing.T) {
		q := b.Queue(t, amqp.Table{"x-queue-type": "stream"})
		e := consume(t, address, q.Name, &connectortest.Graph{})
		await(t, func() bool { return q.Send("a") == nil && len(e.Warnings()) > 0 })
	})
	t.Run("a full queue blames no record", func(t *testing.T) {
		q := b.Queue(t, amqp.Table{"x-max-length": 2, "x-overflow": "reject-publish"})
		e := emit(t, address, q.Name, time.Minute)
		outcomes := e.publish(record("a"), record("b"), record("c"))
		require.NoError(t, errors.Join(outcomes[:2]...))
		require.ErrorIs(t, outcomes[2], errNack)
		require.False(t, connector.IsRecordError(outcomes[2]))
		q.Taken()
		await(t, func() bool { return e.publish(record("c"))[0] == nil })
		require.Equal(t, []string{"a", "b", "c"}, q.Payloads())
	})
	t.Run("a header that would close the channel fails its record", func(t *testing.T) {
		q := b.Queue(t, nil)
		outcomes := emit(t, address, q.Name, time.Minute).publish(
			record("a", "cc", "x"), record("-", "CC", "x"), record("-", strings.Repeat("n", 256), "x"), record("-", "n", strings.Repeat("v", 128<<10)),
			record("b", "n", strings.Repeat("v", 127<<10)))
		for _, outcome := range outcomes[1:4] {
			require.ErrorIs(t, outcome, failure.CodeInvalidHeader)
		}
		require.Equal(t, []string{"a", "b"}, q.Payloads())
	})
	t.Run("a route of a row that leads nowhere stops and doubles no other", func(t *testing.T) {
		q := b.Queue(t, nil)
		q.Bind("x", "good")
		e := emit(t, address, q.Name, time.Second)
		list := []connector.Message{
			routed("a", "x", "good"), routed("b", "x", "good"), routed("b", "x", "unbound"), routed("c", "x", "good"), routed("-", "none", "good"),
			routed("-", "", "none"), routed("-", "amq.rabbitmq.trace", "good"), routed("-", "x", strings.Repeat("k", 256)), record("d"),
		}
		outcomes := e.publish(list...)
		require.Equal(t, []string{"a", "b", "c", "d"}, q.Payloads())
		for i, outcome := range outcomes {
			require.Equal(t, i == 2 || i == 7, connector.IsRecordError(outcome), "%d: %v", i, outcome)
			require.Equal(t, i < 2 || i == 3 || i == 8, outcome == nil, "%d: %v", i, outcome)
		}
		for _, stray := range list[4:7] {
			await(t, func() bool { return connector.IsRecordError(e.publish(stray)[0]) })
		}
	})
	t.Run("a route of the emitter that leads nowhere blames no row", func(t *testing.T) {
		q := b.Queue(t, nil)
		e := emit(t, address, "k", time.Minute, "own")
		require.ErrorIs(t, e.publish(routed("a", "own", "other"))[0], failure.CodeSinkUnavailable)
		q.Bind("own", "other")
		require.ErrorIs(t, e.publish(routed("a", "own", "k"))[0], errUnbound)
	})
	t.Run("a frozen connection confirms nothing", func(t *testing.T) {
		q, proxy := b.Queue(t, nil), servertest.NewProxy(t, b.Address)
		e := emit(t, "amqp://"+proxy.Address, q.Name, 200*time.Millisecond)
		await(t, func() bool { return e.publish(record("a"))[0] == nil })
		thaw := proxy.Freeze()
		defer thaw()
		require.ErrorIs(t, e.publish(record("b"))[0], failure.CodeUnconfirmed)
		thaw()
		await(t, func() bool { return e.publish(record("c"))[0] == nil })
		require.Contains(t, q.Payloads(), "c")
	})
	t.Run("an alarm is shown and awaited", func(t *testing.T) {
		q := b.Queue(t, nil)
		e := emit(t, address, q.Name, 2*time.Second)
		b.Control("set_vm_memory_high_watermark", "absolute", "1MB")
		sent := make(chan error, 1)
		go func() { sent <- errors.Join(e.publish(record("a"), record("b"))...) }()
		await(t, func() bool { return len(e.Warnings()) > 0 })
		require.Contains(t, e.Warnings()[0].Text, "memory")
		select {
		case err := <-sent:
			require.FailNow(t, "the wait has ended under the alarm", "%v", err)
		case <-time.After(2 * time.Second):
		}
		b.Control("set_vm_memory_high_watermark", "0.6")
		require.NoError(t, <-sent)
		require.Equal(t, []string{"a", "b"}, q.Payloads())
	})
}

func TestAValueWithinAHeaderReadsAsItDoesAlone(t *testing.T) {
	list := []any{[]byte("ab"), amqp.Decimal{Scale: 1, Value: 15}, time.Unix(0, 0).In(time.FixedZone("", 3600)), math.NaN(), []byte{0xff}, nil, 1.5}
	require.Equal(t, `{"a":["ab",15e-1,"1970-01-01T00:00:00Z","NaN","/w==",null,1.5]}`, textOf(amqp.Table{"a": list}))
}
