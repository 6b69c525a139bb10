package nats

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"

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
	run(t, open(t, s.ClientURL(), revision.Quiesce{}, 1), graph)
	eventually(t, func() bool {
		publish(t, conn, "a")
		return len(graph.Records()) > 0
	})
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
	require.Equal(t, time.Second, open(t, "127.0.0.1:1", revision.Quiesce{}, 1).(*source).dialer.delay(100))
}
