package frontend_test

import (
	"context"
	"log/slog"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/controlplane/client"
	"nervix/controlplane/command"
	"nervix/controlplane/consensus"
	"nervix/controlplane/frontend"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/runtime/pause"
)

// lagging is a log whose next read barrier does what a test says first.
type lagging struct {
	command.Log
	next atomic.Pointer[func() error]
}

func (l *lagging) ReadIndex(ctx context.Context) (consensus.Position, error) {
	if first := l.next.Swap(nil); first != nil {
		if err := (*first)(); err != nil {
			return consensus.Position{}, err
		}
	}
	return l.Log.ReadIndex(ctx)
}

func startLagging(t *testing.T) (*sessiontest.Server, *frontend.Server, *lagging) {
	log := new(lagging)
	sessions, server := assemble(t, func(c *command.Config) { log.Log, c.Log = c.Log, log })
	return sessions, server, log
}

// The node may lack the entry that has created the user, and a client gives up on a wrong password.
func TestNodeThatMayBeBehindCallsNoPasswordWrong(t *testing.T) {
	sessions, server, log := startLagging(t)
	server.Commands.Resign()
	dial := func(user, password string) error {
		c, err := client.Dial(t.Context(), client.Config{Address: sessions.Address, Dial: sessions.Dial, User: user, Password: password})
		if err == nil {
			c.Close(t.Context())
		}
		return err
	}
	leaderless := new(func() error { return &failure.LeaderUnknown{} })
	log.next.Store(leaderless)
	require.ErrorIs(t, dial("ann", "p"), failure.ClassUnavailable)
	log.next.Store(leaderless)
	require.NoError(t, dial("admin", "pw"))
	require.NotErrorIs(t, dial("ann", "p"), failure.ClassUnavailable)

	// Sessions slow down whoever causes a failure of this class.
	log.next.Store(leaderless)
	_, err := server.Authenticate(t.Context(), "admin", "guess")
	require.ErrorIs(t, err, failure.ClassAuthentication)
}

// A node that is behind learns of a lost right only through the barrier of the read itself.
func TestReadIsCheckedAgainstTheStateThatItShows(t *testing.T) {
	sessions, _, log := startLagging(t)
	admin, ann := withAnn(t, sessions, "READ ON DOMAIN d")
	log.next.Store(new(func() error { return outcome(admin.Execute(t.Context(), "REVOKE READ ON DOMAIN d FROM ann;")) }))
	result := run(t, ann, "SHOW CREATE SCHEMA s;")
	require.ErrorIs(t, result.Err(), failure.ClassPermission)
	require.Empty(t, result.Lines)

	log.next.Store(new(func() error { return outcome(admin.Execute(t.Context(), "DROP USER ann;")) }))
	_, err := ann.ListDomains(t.Context())
	require.ErrorIs(t, err, failure.ClassAuthentication)
}

// The runtime of a node is empty during a rebuild and after its domains have ended. It would show a relay without rows.
func TestReadOfTheRuntimeWaitsForItsExecution(t *testing.T) {
	sessions, server, log := startLagging(t)
	c := connect(t, sessions)
	must(t, c, "CREATE DOMAIN d;")
	must(t, c, declarations)
	require.NoError(t, server.Host.Remove(t.Context(), pause.Alone, "d"))
	// One barrier finds the owner. The first look then finds no execution, and the barrier of the second look brings it.
	second := func() error {
		metrics, _ := metric.New(nil)
		_, err := agent.NewDomains(server.Commands.View, server.Host, metrics, slog.New(slog.DiscardHandler)).Prepare(t.Context(), pause.Alone, nil, "d")
		return err
	}
	first := func() error { log.next.Store(&second); return nil }
	log.next.Store(new(func() error { log.next.Store(&first); return nil }))
	must(t, c, "DESCRIBE RELAY r;")
	require.NotNil(t, server.Host.Domain("d"))
}
