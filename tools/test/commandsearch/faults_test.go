package commandsearch

import (
	"context"
	"net"
	"path"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"nervix/controlplane/consensus"
	"nervix/controlplane/session"
	"nervix/generated/failure"
)

// odds say at which share of its chances, one in so many, a fault strikes. Each run leaves some faults out, so that
// the frequent ones do not hide the others.
type odds struct{ connection, proposal, disk, power, jam int }

func drawOdds(d *dice) odds {
	return odds{
		connection: pick(d, 0, 25, 25, 80), proposal: pick(d, 0, 10, 40), disk: pick(d, 0, 0, 400), power: pick(d, 0, 150, 600),
		jam: pick(d, 0, 10),
	}
}

// strikes draws a fault of a node that is up.
func (n *node) strikes(d *dice, oneIn int, fault string) bool {
	if !n.stormy.Load() || n.node.Load() != n || n.ending.Err() != nil || !d.oneIn(oneIn) {
		return false
	}
	n.say("fault: %s", fault)
	n.reach(fault)
	return true
}

// step is a point at which the process may end.
func (n *node) step() {
	switch {
	case n.strikes(n.dice, 2*n.odds.power, "power cut"):
		n.cutPower()
	case n.strikes(n.dice, 6*n.odds.power, "orderly stop"):
		n.end()
	}
}

// diskFault fails writes and syncs of the journals. A failure of any other file ends the process by design.
func (n *node) diskFault(op errorfs.Op) error {
	writes := op.Kind == errorfs.OpFileWrite || op.Kind == errorfs.OpFileSync || op.Kind == errorfs.OpFileSyncData
	if !writes || path.Ext(op.Path) != ".log" {
		return nil
	}
	n.step()
	// The server outlives the failure only of the two stores that end consensus.
	store := path.Base(path.Dir(op.Path))
	if store != "nodes" && n.strikes(n.dice, n.odds.disk, store+" store failed") {
		return errorfs.ErrInjected
	}
	return nil
}

// faultyLog is a consensus log that takes time and fails in the ways that its contract allows.
type faultyLog struct {
	*node
	// turn keeps the order of a log: nothing overtakes a proposal whose waiter has left.
	turn chan struct{}
	// refusals is how many further proposals find the log overloaded.
	refusals atomic.Int64
}

func newFaultyLog(n *node) *faultyLog { return &faultyLog{node: n, turn: make(chan struct{}, 1)} }

func (l *faultyLog) ReadIndex(ctx context.Context) (consensus.Position, error) {
	return l.raft.ReadIndex(ctx)
}

func (l *faultyLog) Propose(ctx context.Context, command []byte) (consensus.Result, error) {
	switch {
	case l.refusals.Add(-1) >= 0:
		return consensus.Result{}, &failure.ConsensusOverloaded{}
	case l.strikes(l.dice, 2*l.odds.proposal, "proposal refused"):
		return consensus.Result{}, pick[error](l.dice, &failure.ConsensusOverloaded{}, &failure.LeaderUnknown{})
	case l.strikes(l.dice, 2*l.odds.proposal, "unknown and lost"):
		return l.unknown()
	}
	var result consensus.Result
	var err error
	applied := make(chan struct{})
	l.turn <- struct{}{}
	l.running.Go(func() {
		defer close(applied)
		time.Sleep(l.dice.upTo(pick(l.dice, 0, 2*time.Millisecond, 20*time.Millisecond)))
		result, err = l.raft.Propose(context.WithoutCancel(ctx), command)
		l.observe()
		l.step()
		<-l.turn
		time.Sleep(l.dice.upTo(pick(l.dice, 0, 0, 10*time.Millisecond)))
	})
	if l.strikes(l.dice, 2*l.odds.proposal, "unknown and late") {
		return l.unknown()
	}
	select {
	case <-ctx.Done():
		return consensus.Result{}, new(failure.ProposalOutcomeUnknown).WithCause(ctx.Err())
	case <-applied:
	}
	if l.strikes(l.dice, l.odds.proposal, "unknown and applied") {
		return l.unknown()
	}
	return result, err
}

// unknown leaves a proposal's outcome open, and sometimes refuses all of its further tries.
func (l *faultyLog) unknown() (consensus.Result, error) {
	if l.dice.oneIn(10) {
		l.refusals.Store(20)
	}
	return consensus.Result{}, &failure.ProposalOutcomeUnknown{}
}

// slowLogin makes reconnections take time. A slow dial would stop the fake clock, because gRPC may hold a mutex then.
type slowLogin struct {
	session.Handler
	dice *dice
}

func (s slowLogin) Authenticate(ctx context.Context, user, password string) (session.Identity, error) {
	sleep(ctx, s.dice.upTo(pick(s.dice, 0, 0, 0, 150*time.Millisecond)))
	return s.Handler.Authenticate(ctx, user, password)
}

// faultyConn is the client's end of a connection that may break at any read or write.
type faultyConn struct {
	net.Conn
	node   *node
	user   *user
	dice   *dice
	broken atomic.Bool
}

func (u *user) dial(ctx context.Context, address string) (net.Conn, error) {
	u.steady.Store(nil)
	n := u.node.Load()
	conn, err := u.cluster.Connect(ctx, address)
	if err != nil {
		return nil, err
	}
	return &faultyConn{Conn: conn, node: n, user: u, dice: u.network.fork()}, nil
}

func (c *faultyConn) Write(data []byte) (int, error) {
	if c.breaks("request lost") {
		return 0, net.ErrClosed
	}
	return c.Conn.Write(data)
}

func (c *faultyConn) Read(into []byte) (int, error) {
	count, err := c.Conn.Read(into)
	if c.breaks("answer lost") {
		return 0, net.ErrClosed
	}
	return count, err
}

func (c *faultyConn) breaks(fault string) bool {
	if !c.broken.Load() && (c.node.dead.Load() || c.node.strikes(c.dice, c.node.odds.connection, fault)) {
		c.user.say("loses its connection")
		c.sever()
	}
	return c.broken.Load()
}

// sever ends the connection for the client alone.
func (c *faultyConn) sever() {
	c.broken.Store(true)
	_ = c.SetReadDeadline(time.Now()) // It cannot fail in memory.
}

// Close may reach the server late. Its session then works on beside the one that replaces it.
func (c *faultyConn) Close() error {
	if !c.broken.Load() || !c.node.strikes(c.dice, 2, "half-open connection") {
		return c.Conn.Close()
	}
	// Close must end a waiting Read, as that of a socket does. gRPC has moved the deadline by now.
	c.sever()
	time.AfterFunc(c.dice.upTo(time.Second), func() { _ = c.Conn.Close() })
	return nil
}
