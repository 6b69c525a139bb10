package nats

import (
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

// gatekeeper refuses some logins, and may forbid the others to publish.
type gatekeeper struct {
	refusals atomic.Int32
	forbids  atomic.Bool
}

func (g *gatekeeper) Check(c server.ClientAuthentication) bool {
	if g.forbids.Load() {
		c.RegisterUser(&server.User{Permissions: &server.Permissions{Publish: &server.SubjectPermission{Deny: []string{">"}}}})
	}
	return g.refusals.Add(-1) < 0
}

func (g *gatekeeper) broker(t *testing.T) *server.Server {
	s, err := server.NewServer(&server.Options{Host: "127.0.0.1", Port: -1, NoSigs: true, NoLog: true, CustomClientAuthentication: g})
	require.NoError(t, err)
	s.Start()
	require.True(t, s.ReadyForConnections(patience))
	t.Cleanup(func() { stop(s) })
	return s
}

func TestSourceGoesOnAfterRefusedLogins(t *testing.T) {
	g, graph := &gatekeeper{}, &connectortest.Graph{}
	s := g.broker(t)
	conn := connect(t, s)
	g.refusals.Store(3)
	run(t, open(t, s.ClientURL(), connector.SourceConfig{}, 1), graph)
	eventually(t, func() bool {
		publish(t, conn, "a")
		return len(graph.Records()) > 0
	})
}

func TestSourceSubscribesAgainOnceItMay(t *testing.T) {
	options := func(denied ...string) *server.Options {
		return &server.Options{Host: "127.0.0.1", Port: -1, NoSigs: true, NoLog: true, NoAuthUser: "u", Users: []*server.User{
			{Username: "u", Password: "p", Permissions: &server.Permissions{Subscribe: &server.SubjectPermission{Deny: denied}}},
		}}
	}
	s, err := server.NewServer(options("in"))
	require.NoError(t, err)
	s.Start()
	require.True(t, s.ReadyForConnections(patience))
	t.Cleanup(func() { stop(s) })
	var heard connectortest.Heard
	graph, conn := &connectortest.Graph{}, connect(t, s)
	run(t, open(t, s.ClientURL(), connector.SourceConfig{Notices: heard.Notices()}, 2), graph)
	for round := 1; round <= 2; round++ { // denied from the start, then while it receives
		eventually(t, func() bool { return errors.Is(graph.State(), nats.ErrPermissionViolation) })
		require.NoError(t, s.ReloadOptions(options("other")))
		eventually(t, func() bool { return graph.State() == nil })
		publish(t, conn, "a")
		eventually(t, func() bool { return len(graph.Records()) == round })
		require.Len(t, heard.Gaps(), round)
		subscribed, err := s.Subsz(&server.SubszOptions{Subscriptions: true, Test: "in"})
		require.NoError(t, err)
		require.Len(t, subscribed.Subs, 2)
		require.NoError(t, s.ReloadOptions(options("in")))
	}
}

func TestForbiddenSubjectIsNoSuccess(t *testing.T) {
	g := &gatekeeper{}
	g.forbids.Store(true)
	sink := openSinkTo(t, g.broker(t).ClientURL(), revision.Delivery{})
	for _, outcome := range send(sink, messages("a", "b")) {
		require.ErrorIs(t, outcome, nats.ErrPermissionViolation)
		require.False(t, connector.IsRecordError(outcome))
	}
	g.forbids.Store(false)
	require.Equal(t, []error{nil}, send(sink, messages("a")))
}

func TestSourceIsBackSoonAfterALongAbsence(t *testing.T) {
	require.Equal(t, time.Second, (&dialer{retry: reconnect}).delay(100))
}

func TestJetStreamFailsOnlyWhatItCanNeverStore(t *testing.T) {
	s, err := server.NewServer(&server.Options{Host: "127.0.0.1", Port: -1, JetStream: true, StoreDir: t.TempDir(), NoSigs: true, NoLog: true})
	require.NoError(t, err)
	s.Start()
	require.True(t, s.ReadyForConnections(patience))
	t.Cleanup(func() { stop(s) })
	js, err := jetstream.New(connect(t, s))
	require.NoError(t, err)
	config := jetstream.StreamConfig{Name: "S", Subjects: []string{"out"}, AllowMsgTTL: true, MaxBytes: 5000, Discard: jetstream.DiscardNew}
	_, err = js.CreateStream(t.Context(), config)
	require.NoError(t, err)
	sink := openSinkTo(t, s.ClientURL(), revision.Delivery{Mode: revision.AckModeParallel, Window: 8, AckTimeout: int64(patience)})

	list := messages("a", "b", "c", strings.Repeat("x", 5000-len("out")-29), "d")
	list[1].Headers = []connector.Header{{Name: "note", Value: strings.Repeat("x", 70_000)}}
	list[2].Headers = []connector.Header{{Name: "Nats-TTL", Value: "soon"}}
	outcomes := send(sink, list)
	require.Equal(t, []error{nil, nil}, []error{outcomes[0], outcomes[4]})
	for i, code := range []failure.Code{failure.CodeMessageTooLarge, failure.CodeMessageDeclined, failure.CodeMessageTooLarge} {
		require.ErrorIs(t, outcomes[1+i], code)
		require.True(t, connector.IsRecordError(outcomes[1+i]))
	}

	waits := func(payload string) {
		outcome := send(sink, messages(payload))[0]
		require.ErrorIs(t, outcome, failure.CodeSinkUnavailable)
		require.False(t, connector.IsRecordError(outcome))
	}
	fitting := strings.Repeat("x", 5000-len("out")-30)
	waits(fitting)
	stream, err := js.Stream(t.Context(), "S")
	require.NoError(t, err)
	require.NoError(t, stream.Purge(t.Context()))
	require.Equal(t, []error{nil}, send(sink, messages(fitting)))
	config.Sealed = true
	_, err = js.UpdateStream(t.Context(), config)
	require.NoError(t, err)
	waits("a")
}
