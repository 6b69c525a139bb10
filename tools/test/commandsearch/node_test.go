package commandsearch

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"nervix/controlplane/command"
	"nervix/controlplane/consensus"
	"nervix/controlplane/server"
	"nervix/controlplane/session"
	"nervix/controlplane/state"
	"nervix/generated/setting"
	"nervix/tools/test/simulation"
)

const (
	member, superuser = "node-1", "admin"
	pauseTimeout      = 200 * time.Millisecond
)

// node is one life of the server process.
type node struct {
	*run
	dice    *dice
	process *simulation.Process
	state   *state.Machine
	raft    *consensus.Node
	running sync.WaitGroup

	// ending asks the supervisor for a restart.
	ending context.Context
	end    context.CancelFunc
	// dead is set before the power is cut. The goroutines of the node go on, but from then on nothing that they do
	// reaches a client or the ledger.
	dead atomic.Bool
}

// must ends the process of the run: a node that does not start leaves nothing to compare.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// newMachine returns the single server of a run.
func (r *run) newMachine() *simulation.Node {
	r.cluster = simulation.New(r.t, simulation.Config{Server: func(p *simulation.Process, c *server.Config) { r.booting.hook(p, c) }, Settings: func(s *setting.Server) {
		s.RaftTick, s.AlterationDrainTimeout, s.EntityGateTimeout = 500*time.Millisecond, pauseTimeout, pauseTimeout
		s.TransactionIdleTimeout, s.CommandRetryValidity, s.TransactionTombstoneRetention = idleTimeout, retention, retention
	}})
	machine := r.cluster.Add(member)
	machine.Host = ""
	return machine
}

// boot starts a node and makes it the one that faults strike.
func (r *run) boot() {
	n := &node{run: r, dice: r.dice.fork()}
	n.ending, n.end = context.WithCancel(context.Background())
	r.booting = n
	p := r.machine.Start()
	var err error
	select {
	case <-p.Ready():
	case <-p.Done():
		err = p.Wait()
	}
	for _, d := range n.state.View().Domains() {
		err = errors.Join(err, p.Commands.Failure(d.Record.Name))
	}
	if err != nil {
		r.fail("running: the node does not recover: %v", err)
	}
	r.node.Store(n)
	r.say("the node is up")
}

// hook puts the faults between the parts of a server.
func (n *node) hook(p *simulation.Process, config *server.Config) {
	n.process = p
	config.FS = errorfs.Wrap(config.FS, errorfs.InjectorFunc(n.diskFault))
	config.Fatal = func(error) {} // The process lives a little longer than its store; see supervise.
	config.Hooks.Sessions = func(frontend session.Handler) session.Handler { return slowLogin{frontend, n.dice} }
	config.Hooks.Commands = func(c *command.Config) {
		n.state, n.raft = c.State, c.Log.(*consensus.Node)
		c.Log = newFaultyLog(n)
		n.inspectStore()
	}
}

// inspectStore shows the ledger what the last process has left, before this one goes on with it.
func (n *node) inspectStore() {
	for leadership, changed := n.raft.Leadership(); !leadership.Established; leadership, changed = n.raft.Leadership() {
		<-changed
	}
	n.observe()
	for _, e := range n.state.View().Unfinished() {
		n.reach("restart while applying")
		t, err := n.state.View().Transaction(e.Transaction)
		if err == nil && t.Commit == e.Reference {
			n.reach("restart while committing")
		}
	}
}

// observe shows the ledger the state, unless the next node may not find it.
func (n *node) observe() {
	view := n.state.View()
	if !n.dead.Load() {
		n.ledger.observe(view)
	}
}

// cutPower keeps what was synced, and none, some or all of the rest.
func (n *node) cutPower() {
	if n.dead.Swap(true) {
		return
	}
	n.process.PowerOff(vfs.CrashCloneCfg{
		UnsyncedDataPercent: pick(n.dice, 0, 50, 100), RNG: rand.New(rand.NewPCG(uint64(n.dice.below(1<<30)), 0)),
	})
	n.say("the node is down")
	n.end()
}

// close stops the node, and leaves the disk that the next one finds.
func (n *node) close() {
	_ = n.process.Stop() // It reports an injected fault once more.
	n.running.Wait()
	n.cutPower()
}
