package commandsearch

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"google.golang.org/grpc/test/bufconn"

	"nervix/controlplane/agent"
	"nervix/controlplane/command"
	"nervix/controlplane/consensus"
	"nervix/controlplane/frontend"
	"nervix/controlplane/inspect"
	"nervix/controlplane/session"
	"nervix/controlplane/state"
	"nervix/generated/metric"
	"nervix/generated/setting"
	"nervix/runtime/connector"
	"nervix/runtime/connector/intake"
	"nervix/runtime/execution"
)

const (
	member, superuser = "node-1", "admin"
	pauseTimeout      = 200 * time.Millisecond
)

// node is one life of the server process.
type node struct {
	*run
	dice     *dice
	disk     *vfs.MemFS
	state    *state.Machine
	raft     *consensus.Node
	host     *execution.Host
	intake   *intake.Server
	agent    *agent.Agent
	commands *command.Service
	sessions *session.Server
	listener *bufconn.Listener
	running  sync.WaitGroup

	// ending asks the supervisor for a restart.
	ending context.Context
	end    context.CancelFunc
	// dead is set before the disk is copied into survivor. The goroutines of the node go on, but from then on
	// nothing that they do reaches a client or the ledger.
	dead     atomic.Bool
	cut      sync.Once
	survivor *vfs.MemFS
}

// must ends the process of the run: a node that does not start leaves nothing to compare.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// boot starts a node on a disk and makes it the one that clients reach.
func (r *run) boot(disk *vfs.MemFS) {
	n := &node{run: r, dice: r.dice.fork(), disk: disk, listener: bufconn.Listen(1 << 16)}
	n.ending, n.end = context.WithCancel(context.Background())
	fs := errorfs.Wrap(disk, errorfs.InjectorFunc(n.diskFault))
	n.state = must(state.Open(fs, "state"))
	n.raft = must(consensus.Open(r.t.Context(), consensus.Config{
		Self: consensus.Member{ID: consensus.MemberIDOf(member), Node: member}, Dir: "consensus", FS: fs, StateMachine: n.state,
		Bootstrap: true, Timing: consensus.Timing{Tick: 500 * time.Millisecond},
	}))
	for leadership, changed := n.raft.Leadership(); !leadership.Established; leadership, changed = n.raft.Leadership() {
		<-changed
	}
	n.observe()
	for _, e := range n.state.View().Unfinished() {
		r.reach("restart while applying")
		if t, err := n.state.View().Transaction(e.Transaction); err == nil && t.Commit == e.Reference {
			r.reach("restart while committing")
		}
	}
	ready := make(chan struct{})
	n.assemble(ready)
	err := n.commands.Recover(r.t.Context())
	if err == nil {
		<-ready
	}
	for _, d := range n.state.View().Domains() {
		err = errors.Join(err, n.commands.Failure(d.Record.Name))
	}
	if err != nil {
		r.fail("running: the node does not recover: %v", err)
	}
	n.running.Go(func() { _ = n.sessions.Serve(n.listener) }) // It fails only when the node has stopped already.
	r.node.Store(n)
	r.say("the node is up")
}

func (n *node) assemble(ready chan<- struct{}) {
	log, metrics, table := slog.New(slog.DiscardHandler), must(metric.New(nil)), intake.NewTable(0)
	notices := frontend.NewNotices(member, log)
	n.intake = intake.NewServer(table, intake.Options{Logger: log})
	n.host = execution.NewHost(execution.Config{
		Node: member, Connectors: connector.Registry{intake.Name: intake.System(table)}, Endpoints: endpoints{table},
		Reporter: notices, Metrics: metrics, DrainTimeout: pauseTimeout, GateTimeout: pauseTimeout,
	})
	domains := agent.NewDomains(n.state.View, n.host, metrics, log)
	n.agent = agent.New(agent.Config{State: n.state, Runtime: domains, Ready: sync.OnceFunc(func() { close(ready) })})
	settings := setting.NewServer()
	settings.TransactionIdleTimeout, settings.CommandRetryValidity, settings.TransactionTombstoneRetention = idleTimeout, retention, retention
	n.commands = command.New(command.Config{
		Log: newFaultyLog(n), State: n.state, Node: member, Cluster: command.NewSingle(member, n.agent, domains), Settings: command.SettingsOf(settings), Superuser: superuser, Logger: log,
	})
	n.sessions = session.New(session.DefaultConfig(), slowLogin{&frontend.Server{
		Commands: n.commands, Agent: n.agent, Host: n.host, Peers: frontend.NoPeers(member), Absent: n.commands.Failure,
		Notices: notices, Cluster: func() *inspect.Cluster { return &inspect.Cluster{Self: member} },
	}, n.dice})
}

// observe shows the ledger the state, unless the next node may not find it.
func (n *node) observe() {
	if view := n.state.View(); !n.dead.Load() {
		n.ledger.observe(view)
	}
}

// cutPower keeps what was synced, and none, some or all of the rest.
func (n *node) cutPower() {
	n.cut.Do(func() {
		n.dead.Store(true)
		n.survivor = n.disk.CrashClone(vfs.CrashCloneCfg{
			UnsyncedDataPercent: pick(n.dice, 0, 50, 100), RNG: rand.New(rand.NewPCG(uint64(n.dice.below(1<<30)), 0)),
		})
		n.say("the node is down")
		n.end()
	})
}

// close stops the node and returns the disk that the next one finds.
func (n *node) close() *vfs.MemFS {
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer cancel()
	n.sessions.Stop(ctx)
	n.commands.Close()
	n.agent.Close()
	n.host.Close(context.Background())
	n.running.Wait()
	// Both report an injected fault once more.
	_, _ = n.raft.Close(), n.state.Close()
	n.cutPower()
	return n.survivor
}
