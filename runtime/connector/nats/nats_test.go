package nats

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/tools/harness/effort"
)

const patience = effort.Patience

func TestMain(m *testing.M) {
	goleak.VerifyTestMain(m)
}

// broker starts a real server; port -1 takes a free one.
func broker(t *testing.T, port int, store string) *server.Server {
	s, err := server.NewServer(&server.Options{
		Host: "127.0.0.1", Port: port, JetStream: true, StoreDir: store, NoSigs: true, NoLog: true, MaxPayload: 4096,
	})
	require.NoError(t, err)
	s.Start()
	require.True(t, s.ReadyForConnections(patience))
	t.Cleanup(func() { stop(s) })
	return s
}

func stop(s *server.Server) {
	s.Shutdown()
	s.WaitForShutdown()
}

func client(url string, settings ...revision.Setting) *revision.Client {
	return &revision.Client{Name: "c", System: Name, Settings: append(settings, revision.Setting{Key: "ADDR", Value: url})}
}

// open gives a configuration its client, and a plan unless it has one.
func open(t *testing.T, url string, config connector.SourceConfig, instances uint64, settings ...revision.Setting) connector.Source {
	config.Domain, config.Ingestor, config.Client = "d", "i", client(url, settings...)
	config.Source = cmp.Or[revision.Source](config.Source, &revision.NatsSource{Subject: "in", QueueGroup: "g", Instances: instances})
	source, err := System().OpenSource(t.Context(), config)
	require.NoError(t, err)
	return source
}

// run starts a source and stops it with the test.
func run(t *testing.T, source connector.Source, graph *connectortest.Graph) (end func()) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- source.Run(ctx, graph) }()
	<-source.Ready()
	end = sync.OnceFunc(func() {
		cancel()
		require.NoError(t, <-done)
	})
	t.Cleanup(end)
	return end
}

func connect(t *testing.T, s *server.Server) *nats.Conn {
	conn, err := nats.Connect(s.ClientURL())
	require.NoError(t, err)
	t.Cleanup(conn.Close)
	return conn
}

func publish(t *testing.T, conn *nats.Conn, records ...string) {
	for _, record := range records {
		require.NoError(t, conn.Publish("in", []byte(record)))
	}
	require.NoError(t, conn.Flush())
}

func eventually(t *testing.T, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, patience, 2*time.Millisecond)
}

func TestInstancesShareTheQueueGroup(t *testing.T) {
	s := broker(t, -1, t.TempDir())
	graph, conn := &connectortest.Graph{}, connect(t, s)
	run(t, open(t, s.ClientURL(), connector.SourceConfig{}, 3), graph)
	varz, err := s.Subsz(&server.SubszOptions{Subscriptions: true, Test: "in"})
	require.NoError(t, err)
	require.Len(t, varz.Subs, 3)
	publish(t, conn, strings.Fields(strings.Repeat("x ", 300))...)
	eventually(t, func() bool { return len(graph.Records()) == 300 })
}

func TestSlowConsumerIsReported(t *testing.T) {
	s := broker(t, -1, t.TempDir())
	graph, conn := &connectortest.Graph{}, connect(t, s)
	release := graph.Block()
	var dropped atomic.Int64
	backlog := &connector.Backlog{Dropped: func(records int, _ connector.DropReason) { dropped.Add(int64(records)) }}
	run(t, open(t, s.ClientURL(), connector.SourceConfig{Backlog: backlog}, 1), graph)
	publish(t, conn, "first")
	eventually(t, func() bool { return graph.Attempts() == 1 })
	payload := make([]byte, 4000)
	flood := 64<<20/len(payload) + 2000
	for range flood {
		require.NoError(t, conn.Publish("in", payload))
	}
	require.NoError(t, conn.Flush())
	eventually(t, func() bool { return graph.State() != nil })
	require.ErrorIs(t, graph.State(), failure.CodeSlowConsumer)
	release()
	// The backlog is still there when the graph moves again, so the first of these may be lost too.
	sent := 1 + flood
	eventually(t, func() bool {
		publish(t, conn, "last")
		sent++
		records := graph.Records()
		return len(records) > 0 && records[len(records)-1] == "last" && graph.State() == nil
	})
	eventually(t, func() bool { return len(graph.Records())+int(dropped.Load()) == sent })
}

func TestSettingsAreChecked(t *testing.T) {
	for code, settings := range map[failure.Code][]revision.Setting{
		failure.CodeConnectorSettingMissing: nil,
		failure.CodeConnectorSetting:        {{Key: "addr", Value: "nats://secret@h"}, {Key: "tls_cert_file", Value: "x"}},
	} {
		_, err := System().OpenSink(context.Background(), connector.SinkConfig{
			Client: &revision.Client{Name: "c", Settings: settings}, Sink: &revision.NatsSink{Subject: "out"},
		})
		require.ErrorIs(t, err, code)
		require.NotContains(t, err.Error(), "secret")
	}
}

func openSinkTo(t *testing.T, url string, delivery revision.Delivery) connector.Sink {
	sink, err := System().OpenSink(context.Background(), connector.SinkConfig{
		Domain: "d", Emitter: "e", Client: client(url), Sink: &revision.NatsSink{Subject: "out"}, Delivery: delivery,
	})
	require.NoError(t, err)
	t.Cleanup(func() { _ = sink.Close(context.Background()) }) // the broker may be gone by then
	return sink
}

func messages(payloads ...string) []connector.Message {
	var out []connector.Message
	for _, payload := range payloads {
		out = append(out, connector.Message{Payload: []byte(payload)})
	}
	return out
}

func send(sink connector.Sink, messages []connector.Message) []error {
	outcomes := make([]error, len(messages))
	sink.Publish(context.Background(), messages, outcomes)
	return outcomes
}

func TestSinkPublishesCore(t *testing.T) {
	s := broker(t, -1, t.TempDir())
	reader := connect(t, s)
	subscription, err := reader.SubscribeSync("out")
	require.NoError(t, err)
	require.NoError(t, reader.Flush(), "the server knows of it before anything is sent")
	sink := openSinkTo(t, s.ClientURL(), revision.Delivery{})
	batch := messages("a", strings.Repeat("x", 5000), "b", "c")
	batch[0].Headers = []connector.Header{{Name: "k", Value: "1"}, {Name: "K2", Value: "x"}, {Name: "k", Value: "2"}}
	batch[2].Headers = []connector.Header{{Name: "bad name", Value: "1"}}
	outcomes := send(sink, batch)
	require.NoError(t, outcomes[0])
	require.ErrorIs(t, outcomes[1], failure.CodeMessageTooLarge)
	require.ErrorIs(t, outcomes[2], failure.CodeInvalidHeader)
	require.True(t, connector.IsRecordError(outcomes[1]) && connector.IsRecordError(outcomes[2]))
	require.NoError(t, outcomes[3])
	require.NoError(t, sink.Close(context.Background()))
	first, err := subscription.NextMsg(patience)
	require.NoError(t, err)
	require.Equal(t, "a", string(first.Data))
	require.Equal(t, []string{"1", "2"}, first.Header["k"])
	second, err := subscription.NextMsg(patience)
	require.NoError(t, err)
	require.Equal(t, "c", string(second.Data))
}

func TestSinkConfirms(t *testing.T) {
	s := broker(t, -1, t.TempDir())
	js, err := jetstream.New(connect(t, s))
	require.NoError(t, err)
	for _, mode := range []revision.AckMode{revision.AckModeSequential, revision.AckModeParallel} {
		sink := openSinkTo(t, s.ClientURL(), revision.Delivery{Mode: mode, Window: 3, AckTimeout: int64(patience)})
		outcomes := send(sink, messages("lost", "lost", "lost", "lost", "lost"))
		for _, err := range outcomes {
			require.ErrorIs(t, err, failure.CodeNoStream)
			require.ErrorContains(t, err, "no stream found for given subject")
			require.False(t, connector.IsRecordError(err))
		}
		// In memory: the server removes the folder of a deleted stream late, and may take that of the next one with it.
		config := jetstream.StreamConfig{Name: "S", Subjects: []string{"out"}, MaxMsgSize: 100, Storage: jetstream.MemoryStorage}
		stream, err := js.CreateStream(context.Background(), config)
		require.NoError(t, err)
		outcomes = send(sink, messages("1", strings.Repeat("x", 200), "2", "3", "4", "5"))
		require.True(t, connector.IsRecordError(outcomes[1]), "%v", outcomes[1])
		outcomes[1] = nil
		require.Equal(t, make([]error, 6), outcomes)
		for i := range 5 {
			stored, err := stream.GetMsg(context.Background(), uint64(i+1))
			require.NoError(t, err)
			require.Equal(t, fmt.Sprint(i+1), string(stored.Data))
		}
		require.NoError(t, js.DeleteStream(context.Background(), "S"))
	}
}

func TestDuplicatesOfJetStreamAreCounted(t *testing.T) {
	s := broker(t, -1, t.TempDir())
	js, err := jetstream.New(connect(t, s))
	require.NoError(t, err)
	_, err = js.CreateStream(t.Context(), jetstream.StreamConfig{Name: "S", Subjects: []string{"out"}})
	require.NoError(t, err)
	opened := openSinkTo(t, s.ClientURL(), revision.Delivery{Mode: revision.AckModeSequential, AckTimeout: int64(patience)}).(*sink)
	opened.notices = connector.NewNotices(func(connector.Notice) {})
	batch := messages("1", "2", "3")
	for i := range batch {
		batch[i].Headers = []connector.Header{{Name: jetstream.MsgIDHeader, Value: "same"}}
	}
	require.Equal(t, make([]error, 3), send(opened, batch))
	fact := opened.notices.List()[0]
	require.Equal(t, []string{"skipped rows", "2"}, []string{fact.Subject, fact.Text})
}

func TestAStreamThatConfirmsWhatItDoesNotKeepIsTold(t *testing.T) {
	s := broker(t, -1, t.TempDir())
	js, err := jetstream.New(connect(t, s))
	require.NoError(t, err)
	for want, config := range map[string]jetstream.StreamConfig{
		"in memory": {Storage: jetstream.MemoryStorage}, "has no consumer": {Retention: jetstream.InterestPolicy},
	} {
		config.Name, config.Subjects = "S", []string{"out"}
		_, err = js.CreateStream(t.Context(), config)
		require.NoError(t, err)
		opened := openSinkTo(t, s.ClientURL(), revision.Delivery{Mode: revision.AckModeSequential, AckTimeout: int64(patience)}).(*sink)
		opened.notices = connector.NewNotices(func(connector.Notice) {})
		require.Equal(t, make([]error, 1), send(opened, messages("1")))
		require.Len(t, opened.notices.List(), 1)
		require.Contains(t, opened.notices.List()[0].Text, want)
		require.NoError(t, js.DeleteStream(t.Context(), "S"))
	}
}

func TestASilentServerIsLeftWithinFifteenSeconds(t *testing.T) {
	d, err := newDialer(client(broker(t, -1, t.TempDir()).ClientURL()), "d.i", reconnect, nil)
	require.NoError(t, err)
	conn, err := d.dial(t.Context(), nil)
	require.NoError(t, err)
	defer conn.close(t.Context())
	require.Equal(t, 15*time.Second, conn.Opts.PingInterval*time.Duration(conn.Opts.MaxPingsOut+1))
}

func portOf(t *testing.T, address string) (number int) {
	_, err := fmt.Sscan(address[strings.LastIndexByte(address, ':')+1:], &number)
	require.NoError(t, err)
	return number
}

func TestSinkWithoutABroker(t *testing.T) {
	s := broker(t, -1, t.TempDir())
	url := s.ClientURL()
	stop(s)
	sink := openSinkTo(t, url, revision.Delivery{})
	require.ErrorIs(t, send(sink, messages("a"))[0], failure.CodeSinkUnavailable)
}
