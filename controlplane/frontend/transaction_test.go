package frontend_test

import (
	"context"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/controlplane/client"
	"nervix/controlplane/command"
	"nervix/controlplane/consensus"
	"nervix/controlplane/rollout"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	"nervix/generated/message"
	wire "nervix/generated/session"
	"nervix/tools/harness/effort"
)

// tapped keeps the connections of a client, so that a test can cut them.
type tapped struct {
	mu    sync.Mutex
	conns []net.Conn
	count int
}

func (w *tapped) connect(t *testing.T, server *sessiontest.Server) *client.Client {
	t.Helper()
	c, err := client.Dial(t.Context(), client.Config{
		Address: server.Address, User: "admin", Password: "pw", Domain: "d",
		Dial: func(ctx context.Context, address string) (net.Conn, error) {
			conn, err := server.Dial(ctx, address)
			w.mu.Lock()
			defer w.mu.Unlock()
			w.conns, w.count = append(w.conns, conn), w.count+1
			return conn, err
		},
	})
	require.NoError(t, err)
	t.Cleanup(func() { c.Close(context.Background()) })
	return c
}

func (w *tapped) cut() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, conn := range w.conns {
		// A connection that is closed already is cut.
		_ = conn.Close()
	}
	w.conns = nil
}

// A session that attaches a transaction selects its domain, and so does one that reconnects (CP-053).
func TestAttachSelectsTheDomain(t *testing.T) {
	server := start(t)
	first, second, w := connect(t, server), connect(t, server), &tapped{}
	must(t, first, "CREATE DOMAIN d;")
	must(t, first, "CREATE DOMAIN e;")
	id := must(t, first, "BEGIN;").Transaction.ID
	_, err := second.SelectDomain(t.Context(), "e")
	require.NoError(t, err)
	must(t, second, "CREATE SCHEMA elsewhere (a I64);")
	attached := must(t, second, "ATTACH TRANSACTION '"+id+"';")
	require.Equal(t, &wire.DomainSelection{Domain: "d"}, attached.Selection)
	require.Equal(t, "d", second.Domain())
	must(t, second, "CREATE SCHEMA s (a I64);")
	must(t, second, "COMMIT;")
	must(t, second, "SHOW CREATE SCHEMA s;")

	third := w.connect(t, server)
	_, err = third.SelectDomain(t.Context(), "e")
	require.NoError(t, err)
	must(t, third, "BEGIN;")
	w.cut()
	must(t, third, "CREATE SCHEMA s (b I64);")
	require.Equal(t, 2, w.count)
	require.Equal(t, "e", third.Domain())
	require.Equal(t, "e", must(t, third, "SHOW TRANSACTIONS;").Transaction.Domain)
}

// deaf loses its leader: nothing that needs one is answered.
type deaf struct {
	command.Log
	lost *atomic.Bool
}

func (d deaf) ReadIndex(ctx context.Context) (consensus.Position, error) {
	if d.lost.Load() {
		return consensus.Position{}, &failure.LeaderUnknown{}
	}
	return d.Log.ReadIndex(ctx)
}

// A node lists the transactions that it knows of without a leader (CP-173).
func TestTransactionsAreListedWithoutALeader(t *testing.T) {
	lost := &atomic.Bool{}
	server := startWith(t, func(c *command.Config) { c.Log = deaf{c.Log, lost} })
	c := connect(t, server)
	must(t, c, "CREATE DOMAIN d;")
	id := must(t, c, "BEGIN;").Transaction.ID
	must(t, c, "CREATE SCHEMA s (a I64);")
	outside := connect(t, server)
	lost.Store(true)
	require.Contains(t, must(t, outside, "SHOW CLUSTER STATUS;").Lines, "- d status=Stopped pace=UNPACED")
	redirected := run(t, outside, "SHOW PLACEMENTS;")
	require.ErrorIs(t, redirected.Err(), failure.CodeNoLeaderAddress)
	require.Empty(t, redirected.Redirect.Endpoint)
	lines := must(t, outside, "SHOW TRANSACTIONS;").Lines
	require.Len(t, lines, 1)
	require.Contains(t, lines[0], id+" owner=admin domain=d state=OPEN pending=1 ")
	require.Equal(t, id, must(t, c, "SHOW TRANSACTIONS;").Transaction.ID)
}

// stalling holds every Prepare until the gate opens.
type stalling struct {
	command.Cluster
	stall   *atomic.Bool
	entered chan struct{}
	gate    chan struct{}
}

func (s stalling) Agent(node string) rollout.Agent { return stalled{s.Cluster.Agent(node), s} }

type stalled struct {
	rollout.Agent
	by stalling
}

func (s stalled) Handle(ctx context.Context, leader string, request agent.Request) (agent.Status, error) {
	if request.Duty == message.DutyPrepare && s.by.stall.CompareAndSwap(true, false) {
		close(s.by.entered)
		select {
		case <-s.by.gate:
		case <-ctx.Done():
			return agent.Status{}, ctx.Err()
		}
	}
	return s.Agent.Handle(ctx, leader, request)
}

// A session hears of a transaction while its COMMIT or another change waits (CC-044).
func TestATransactionIsDescribedWhileItsSessionWaits(t *testing.T) {
	for name, c := range map[string]struct{ before, waiting, describe, state string }{
		"commit":     {"BEGIN; CREATE SCHEMA s (a I64);", "COMMIT;", "DESCRIBE TRANSACTION;", "COMMITTING"},
		"in one":     {"", "BEGIN; CREATE SCHEMA s (a I64); COMMIT;", "DESCRIBE TRANSACTION;", "COMMITTING"},
		"of another": {"", "CREATE SCHEMA s (a I64);", "DESCRIBE TRANSACTION '#';", "OPEN"},
	} {
		t.Run(name, func(t *testing.T) {
			held := stalling{stall: &atomic.Bool{}, entered: make(chan struct{}), gate: make(chan struct{})}
			server := startWith(t, func(c *command.Config) {
				held.Cluster = c.Cluster
				c.Cluster = held
			})
			own, other := connect(t, server), connect(t, server)
			must(t, own, "CREATE DOMAIN d;")
			id := must(t, other, "BEGIN; CREATE SCHEMA other (a I64);").Transaction.ID
			must(t, own, c.before)
			held.stall.Store(true)
			ended := make(chan error, 1)
			go func() {
				result, err := own.Execute(t.Context(), c.waiting)
				if err == nil {
					err = result.Err()
				}
				ended <- err
			}()
			<-held.entered
			ctx, cancel := context.WithTimeout(t.Context(), effort.Patience)
			defer cancel()
			described, err := own.Execute(ctx, strings.ReplaceAll(c.describe, "#", id))
			require.NoError(t, err)
			require.NoError(t, described.Err())
			require.Contains(t, described.Lines, "state: "+c.state)
			require.Empty(t, ended)
			close(held.gate)
			require.NoError(t, <-ended)
			require.Empty(t, own.Transaction())
		})
	}
}

// Queued statements tell what they would need; a COMMIT in their request tells what it has done (CP-418).
func TestARequestReportsTheLevelOfItsCommit(t *testing.T) {
	c := connect(t, start(t))
	must(t, c, "CREATE DOMAIN d;")
	must(t, c, "BEGIN; CREATE SCHEMA k (x I64); CREATE RELAY r SCHEMA k UNBRANCHED; START; COMMIT;")
	const add, drop = "BEGIN; ALTER SCHEMA k ADD FIELD y I64;", "ALTER SCHEMA k DROP FIELD y;"
	undone := must(t, c, add+drop+"COMMIT;")
	require.Equal(t, "quiesce level: DYNAMIC", undone.Lines[len(undone.Lines)-1])
	require.Equal(t, wire.QuiesceDynamic, undone.Quiesce)
	require.Equal(t, wire.QuiesceDomainPause, must(t, c, add+"REVERT;").Quiesce)
	require.Equal(t, wire.QuiesceDomainPause, must(t, c, add+"COMMIT; BEGIN; CREATE SCHEMA s (a I64); COMMIT;").Quiesce)
}

// Position 0 is no demand, and a wrong one is refused with both numbers (CC-034).
func TestPositionsCountFromOne(t *testing.T) {
	c := connect(t, start(t))
	must(t, c, "CREATE DOMAIN d;")
	must(t, c, "BEGIN;")
	at := func(position uint64, name string) error {
		result, err := c.Run(t.Context(), client.Command{Text: "CREATE SCHEMA " + name + " (a I64);", ExpectedPosition: &position})
		require.NoError(t, err)
		return result.Err()
	}
	require.NoError(t, at(1, "a"))
	refused := at(1, "b")
	require.ErrorIs(t, refused, failure.CodeAppendConflict)
	require.ErrorContains(t, refused, "the append expects position 1, but its position is 2")
	require.NoError(t, at(0, "b"))
	require.NoError(t, at(3, "c"))
}

// A COMMIT goes on when its waiter's connection is lost; the client comes back to it, attaches the
// transaction and waits for the retained result (CC-113).
func TestCommitWaitersComeBack(t *testing.T) {
	held := stalling{stall: &atomic.Bool{}, entered: make(chan struct{}), gate: make(chan struct{})}
	server := startWith(t, func(c *command.Config) {
		held.Cluster = c.Cluster
		c.Cluster = held
	})
	w, other := &tapped{}, connect(t, server)
	c := w.connect(t, server)
	must(t, c, "CREATE DOMAIN d;")
	id := must(t, c, "BEGIN;").Transaction.ID
	must(t, c, "CREATE SCHEMA s (a I64);")
	held.stall.Store(true)
	type answer struct {
		result *client.Result
		err    error
	}
	answers := make(chan answer, 1)
	go func() {
		result, err := c.Execute(context.Background(), "COMMIT;")
		answers <- answer{result, err}
	}()
	<-held.entered
	w.cut()
	require.Contains(t, must(t, other, "SHOW TRANSACTIONS;").Lines[0], "state=COMMITTING")
	require.Eventually(t, func() bool {
		w.mu.Lock()
		defer w.mu.Unlock()
		return w.count == 2
	}, 10*time.Second, time.Millisecond)
	require.Empty(t, answers, "it waits again")
	close(held.gate)
	came := <-answers
	require.NoError(t, came.err)
	require.NoError(t, came.result.Err())
	require.Equal(t, []string{"transaction committed: 1 commands", "quiesce level: DYNAMIC"}, came.result.Lines)
	require.Contains(t, must(t, other, "SHOW TRANSACTIONS;").Lines[0], id+" owner=admin domain=d state=COMMITTED ")
}
