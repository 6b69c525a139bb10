package connectortest

import (
	"net"
	"strconv"
	"testing"

	"github.com/nats-io/nats-server/v2/server"
	natsgo "github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/nats"
)

func (fixtures) NatsSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		b := newNatsBroker(t)
		subject := "in"
		return SourcePeer{
			Server: b, Send: b.send, Redefine: func() { subject = map[string]string{"in": "*", "*": "in"}[subject] },
			Open: func(config connector.SourceConfig, instances uint64) (connector.Source, error) {
				config.Client, config.Source = b.client(), &revision.NatsSource{Subject: subject, QueueGroup: "g", Instances: instances}
				return nats.System().OpenSource(t.Context(), config)
			},
		}
	}
}

// A consumer forgets its place with a purge, so a source that was away cannot tell of one.
func (fixtures) JetStreamSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		b := newNatsBroker(t)
		js := b.connect()
		defer js.Conn().Close()
		_, err := js.CreateStream(t.Context(), jetstream.StreamConfig{Name: "IN", Subjects: []string{"in"}})
		require.NoError(t, err)
		return SourcePeer{
			Server: b, Send: b.send, Keeps: true,
			Open: func(config connector.SourceConfig, instances uint64) (connector.Source, error) {
				config.Client, config.Source = b.client(), &revision.JetStreamSource{Stream: "IN", Consumer: "g", Instances: instances}
				return nats.OpenStream(t.Context(), config)
			},
		}
	}
}

func (fixtures) NatsSink() SinkFixture {
	return func(t *testing.T, mode string) SinkPeer {
		b, subject := newNatsBroker(t), "out"
		peer := SinkPeer{
			Server: b, Received: b.received, Refused: connector.Message{Payload: make([]byte, 5000)}, Refusal: failure.CodeMessageTooLarge,
			Obstruct: func() func() {
				limit := func(messages int64) {
					js := b.connect()
					defer js.Conn().Close()
					_, err := js.UpdateStream(t.Context(), jetstream.StreamConfig{Name: "S", Subjects: []string{"out"}, MaxMsgs: messages, Discard: jetstream.DiscardNew})
					require.NoError(t, err)
				}
				limit(1)
				return func() { limit(-1) }
			},
			Divert: func() string {
				js := b.connect()
				defer js.Conn().Close()
				subject = "other"
				_, err := js.CreateStream(t.Context(), jetstream.StreamConfig{Name: subject})
				require.NoError(t, err)
				return "out"
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client, config.Sink = b.client(), &revision.NatsSink{Subject: subject}
				return nats.System().OpenSink(t.Context(), config)
			},
		}
		if mode != "NO_ACK" {
			peer.Misname = func() string {
				subject = "none"
				return "no stream found for given subject 'none'"
			}
		}
		return peer
	}
}

// natsBroker is a real server. A stream keeps what is published to the subject out, confirmed or not.
type natsBroker struct {
	t      *testing.T
	store  string
	port   int
	server *server.Server
}

func newNatsBroker(t *testing.T) *natsBroker {
	b := &natsBroker{t: t, store: t.TempDir(), port: server.RANDOM_PORT}
	b.Start()
	t.Cleanup(b.Stop)
	js := b.connect()
	defer js.Conn().Close()
	_, err := js.CreateStream(t.Context(), jetstream.StreamConfig{Name: "S", Subjects: []string{"out"}})
	require.NoError(t, err)
	return b
}

func (b *natsBroker) Start() {
	s, err := server.NewServer(&server.Options{
		Host: "127.0.0.1", Port: b.port, JetStream: true, StoreDir: b.store, NoSigs: true, NoLog: true, MaxPayload: 4096,
	})
	require.NoError(b.t, err)
	s.Start()
	require.True(b.t, s.ReadyForConnections(Patience))
	b.server, b.port = s, s.Addr().(*net.TCPAddr).Port
}

func (b *natsBroker) Stop() {
	b.server.Shutdown()
	b.server.WaitForShutdown()
}

func (b *natsBroker) url() string { return "nats://127.0.0.1:" + strconv.Itoa(b.port) }

func (b *natsBroker) client() *revision.Client {
	return &revision.Client{Name: "c", System: nats.Name, Settings: []revision.Setting{{Key: "addr", Value: b.url()}}}
}

func (b *natsBroker) connect() jetstream.JetStream {
	conn, err := natsgo.Connect(b.url(), natsgo.Timeout(Patience))
	require.NoError(b.t, err)
	js, err := jetstream.New(conn, jetstream.WithDefaultTimeout(Patience))
	require.NoError(b.t, err)
	return js
}

func (b *natsBroker) send(list []connector.Message) error {
	conn, err := natsgo.Connect(b.url(), natsgo.Timeout(Patience))
	if err != nil {
		return err
	}
	defer conn.Close()
	for _, message := range list {
		out := &natsgo.Msg{Subject: "in", Data: message.Payload, Header: natsgo.Header{}}
		for _, header := range message.Headers {
			out.Header.Add(header.Name, header.Value)
		}
		if err := conn.PublishMsg(out); err != nil {
			return err
		}
	}
	return conn.Flush()
}

func (b *natsBroker) received() (list []connector.Message) {
	js := b.connect()
	defer js.Conn().Close()
	stream, err := js.Stream(b.t.Context(), "S")
	require.NoError(b.t, err)
	for before := range stream.CachedInfo().State.Msgs {
		stored, err := stream.GetMsg(b.t.Context(), before+1)
		require.NoError(b.t, err)
		message := connector.Message{Payload: stored.Data}
		for name, values := range stored.Header {
			for _, value := range values {
				message.Headers = append(message.Headers, connector.Header{Name: name, Value: value})
			}
		}
		list = append(list, message)
	}
	return list
}
