package command

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/google/uuid"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/controlplane/agent"
	"nervix/controlplane/consensus"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/setting"
	"nervix/grammar"
	"nervix/runtime/pause"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// fakeRuntime is below the shipped rollout and agent. It records what it is asked for and fails or blocks on demand.
type fakeRuntime struct {
	mu    sync.Mutex
	calls []string
	fail  map[string]error // by call
	gate  chan struct{}    // when set, Prepare waits for it
	hook  func(call string)
	// widens makes the next Prepare tell that it rebuilt the domain.
	widens bool
	// paused are the scopes that it was asked to pause.
	paused []pause.Scope
	// engaged has the domains of the pauses that are not released.
	engaged sync.Map
	// announced has the domains whose endpoints answer although they are not installed.
	announced sync.Map
}

func (f *fakeRuntime) call(ctx context.Context, text string) error {
	f.mu.Lock()
	f.calls = append(f.calls, text)
	gate, err, hook := f.gate, f.fail[text], f.hook
	f.mu.Unlock()
	if hook != nil {
		hook(text)
	}
	if gate != nil {
		select {
		case <-gate:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return err
}

func (f *fakeRuntime) Engage(ctx context.Context, _ pause.Barrier, id pause.Identity, scope pause.Scope) error {
	f.set(func(f *fakeRuntime) { f.paused = append(f.paused, scope) })
	level := model.LevelEntityPause
	if scope.Whole {
		level = model.LevelDomainPause
	}
	err := f.call(ctx, fmt.Sprintf("pause %s %s", scope.Domain, level))
	if err == nil {
		f.engaged.Store(id, scope.Domain)
	}
	return err
}

// Status lets every forced emitter that the latest pause affects hand over seven rows.
func (f *fakeRuntime) Status(pause.Identity) (status pause.Status) {
	f.mu.Lock()
	defer f.mu.Unlock()
	scope := f.paused[len(f.paused)-1]
	for _, name := range scope.Forced {
		if slices.Contains(scope.Entities, model.KindEmitter.String()+" "+name) {
			status.Handovers = append(status.Handovers, pause.Handover{Emitter: name, Rows: 7})
		}
	}
	return status
}

func (f *fakeRuntime) Announce(d *state.Domain) { f.announced.Store(d.Record.Name, nil) }

func (f *fakeRuntime) Depose(context.Context, uint64) error { return nil }

func (f *fakeRuntime) Release(ctx context.Context, id pause.Identity) error {
	if domain, engaged := f.engaged.LoadAndDelete(id); engaged {
		return f.call(ctx, fmt.Sprint("resume ", domain))
	}
	return nil
}

func (f *fakeRuntime) Prepare(ctx context.Context, _ pause.Barrier, _ *state.View, domain string) (bool, error) {
	err := f.call(ctx, "prepare "+domain)
	f.mu.Lock()
	defer f.mu.Unlock()
	widened := f.widens
	f.widens = false
	return widened, err
}

func (f *fakeRuntime) Activate(ctx context.Context, domain string) error {
	return f.call(ctx, "activate "+domain)
}

// take returns the calls since the last take.
func (f *fakeRuntime) take() []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	calls := f.calls
	f.calls = nil
	return calls
}

func (f *fakeRuntime) set(change func(f *fakeRuntime)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	change(f)
}

// fakeCluster is a cluster of one, of which a test may replace parts before the node starts.
type fakeCluster struct {
	Single
	runtime    agent.Runtime
	remove     func(context.Context, string) error
	distribute func(context.Context, *record.ResourceVersion) error
	silent     func() bool
	upgraded   func() bool
	compile    func(context.Context, *state.Domain)
	// others are further live nodes, for which the agent of this one answers.
	others []string
}

func clusterOf(c *Config) *fakeCluster { return c.Cluster.(*fakeCluster) }

func (c *fakeCluster) Remove(ctx context.Context, node string) error { return c.remove(ctx, node) }
func (c *fakeCluster) Silent() bool                                  { return c.Single.Silent() || c.silent != nil && c.silent() }

func (c *fakeCluster) Upgraded(consensus.Member) bool { return c.upgraded == nil || c.upgraded() }

func (c *fakeCluster) Members() scheduler.Members {
	members := c.Single.Members()
	members.Live = append(members.Live, c.others...)
	return members
}

func (c *fakeCluster) Distribute(ctx context.Context, upload *record.ResourceVersion) error {
	return c.distribute(ctx, upload)
}

// fakeClock is a time that only tests move.
type fakeClock struct {
	mu  sync.Mutex
	now time.Time
}

func (c *fakeClock) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.now
}

func (c *fakeClock) advance(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.now = c.now.Add(d)
}

// node is a member with its state, runtime and service over one file system.
type node struct {
	t       testing.TB
	fs      vfs.FS
	machine *state.Machine
	raft    *consensus.Node
	runtime *fakeRuntime
	clock   *fakeClock
	agent   *agent.Agent
	service *Service
}

func settings() record.Settings { return SettingsOf(setting.NewServer()) }

func openNode(t testing.TB, fs vfs.FS, change func(*Config)) *node {
	t.Helper()
	n := &node{t: t, fs: fs, runtime: &fakeRuntime{fail: map[string]error{}}, clock: &fakeClock{now: time.Now()}}
	machine, err := state.Open(fs, "state")
	require.NoError(t, err)
	n.machine = machine
	n.raft, err = consensus.Open(t.Context(), consensus.Config{
		Self: consensus.Member{ID: consensus.MemberIDOf("n1"), Node: "n1"}, Dir: "consensus", FS: fs,
		StateMachine: machine, Bootstrap: true,
	})
	require.NoError(t, err)
	n.lead()
	cluster := &fakeCluster{runtime: n.runtime, remove: Single{}.Remove, distribute: Single{}.Distribute}
	cluster.Node, cluster.Forget = "n1", func(string, []model.Key) error { return nil }
	config := Config{
		Node: "n1", Log: n.raft, State: machine, Cluster: cluster, Settings: settings(), Clock: n.clock.Now,
		Superuser: "admin", Logger: slog.New(slog.NewTextHandler(io.Discard, nil)), Maintenance: time.Hour,
	}
	if change != nil {
		change(&config)
	}
	n.agent = agent.New(agent.Config{State: machine, Runtime: cluster.runtime, Compile: cluster.compile, Crashes: config.Crashes})
	cluster.Local = n.agent
	n.service = New(config)
	require.NoError(t, n.service.Recover(t.Context()))
	if config.ComingUpTimeout == 0 { // Tests that set it look at domains that are coming up.
		require.NoError(t, n.awaitDomains())
	}
	return n
}

// awaitDomains waits until no domain is coming up, and returns why those that are not up have failed.
func (n *node) awaitDomains() (failed error) {
	for _, d := range n.service.View().Domains() {
		n.service.rollout().AwaitUp(n.t.Context(), d.Record.Name)
		failed = errors.Join(failed, n.service.Failure(d.Record.Name))
	}
	return failed
}

func start(t testing.TB, change func(*Config)) *node {
	n := openNode(t, vfs.NewMem(), change)
	t.Cleanup(func() { n.stop() })
	n.runtime.take()
	return n
}

// lead waits until the member leads.
func (n *node) lead() {
	deadline := time.After(20 * time.Second)
	for {
		leadership, changed := n.raft.Leadership()
		if leadership.Established {
			return
		}
		select {
		case <-changed:
		case <-deadline:
			n.t.Fatal("the member does not lead")
		}
	}
}

// stop ends everything in order; it may be called twice.
func (n *node) stop() {
	if n.service == nil {
		return
	}
	n.service.Close()
	n.agent.Close()
	n.service = nil
	require.NoError(n.t, errors.Join(n.raft.Close(), n.machine.Close()))
}

// reopen restarts the process over the same file system.
func (n *node) reopen(change func(*Config)) {
	n.stop()
	again := openNode(n.t, n.fs, change)
	*n = *again
}

func (n *node) reference() string {
	id, err := uuid.NewV7()
	require.NoError(n.t, err)
	// The library never goes back in time, but fake time does.
	copy(id[:6], binary.BigEndian.AppendUint64(nil, uint64(time.Now().UnixMilli()))[2:])
	return id.String()
}

// request returns one statement of a session of the superuser.
func (n *node) request(session, domain, text string) Request {
	parsed, err := grammar.Parse(text)
	require.NoError(n.t, err, text)
	require.Len(n.t, parsed.Statements, 1)
	p := parsed.Statements[0]
	admin, _ := n.service.View().User("admin")
	return Request{
		Caller: Caller{Session: session, User: admin.Name, Credentials: admin.Revision}, Domain: domain,
		Item: Item{Statement: p.Statement, Source: p.Source}, Reference: n.reference(),
	}
}

func (n *node) run(session, domain, text string) (*Result, error) {
	return n.service.Execute(n.t.Context(), n.request(session, domain, text))
}

// must runs a statement that succeeds and returns its first line.
func (n *node) must(session, domain, text string) string {
	n.t.Helper()
	r, err := n.run(session, domain, text)
	require.NoError(n.t, err, text)
	require.NotEmpty(n.t, r.Lines)
	return r.Lines[0]
}

// interrupt runs a request whose waiter leaves once the runtime is asked for something, which it
// does not do until the node ends.
func (n *node) interrupt(r Request) {
	n.t.Helper()
	ctx, leave := context.WithCancel(n.t.Context())
	defer leave()
	n.runtime.set(func(f *fakeRuntime) {
		f.gate, f.hook = make(chan struct{}), func(string) { leave() }
	})
	_, err := n.service.Execute(ctx, r)
	require.ErrorIs(n.t, err, failure.CodeStillApplying)
}

// split returns the statements of a text as they were written.
func split(t testing.TB, text string) []string {
	parsed, err := grammar.Parse(text)
	require.NoError(t, err)
	texts := make([]string, len(parsed.Statements))
	for i, p := range parsed.Statements {
		texts[i] = p.Source
	}
	return texts
}
