package rollout_test

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/controlplane/cluster"
	"nervix/controlplane/command"
	"nervix/controlplane/consensus"
	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/rollout"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/record"
	"nervix/generated/revision"
	"nervix/generated/setting"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/execution"
	"nervix/runtime/forward"
	"nervix/runtime/interconnect"
	"nervix/runtime/replica"
	"nervix/runtime/report"
	"nervix/runtime/store/nodestate"
	"nervix/tools/test/simulation/simnet"
)

const (
	unavailability = 10 * time.Second
	drainTimeout   = 30 * time.Second
)

var names = []string{"a", "b", "c"}

// world is three nodes in a bubble, with the shipped code from commands to tasks on a simulated network. They share
// one state machine in place of consensus, and the world tells them what their probes would find.
type world struct {
	*testing.T
	*simnet.Network
	ca      *simnet.Authority
	machine *state.Machine
	log     chan struct{} // holds a value while an entry is applied
	index   uint64
	term    uint64

	// domain is the one that statements act in, unless that is d.
	domain string
	// interruptions counts the drains of stopping nodes that a leader has logged as interrupted.
	interruptions atomic.Int64
	references    atomic.Uint64
	// mismatches counts the nodes that a leader has found in another phase of a drain than the others.
	mismatches atomic.Int64
	// written counts the bytes of all requests between the nodes, and read those of the answers.
	written, read atomic.Int64
	// pauses counts those that the nodes have engaged.
	pauses atomic.Int64

	// replicas is the replica count of every leader.
	replicas uint32
	// partitions is what startJudged gives its branch.
	partitions int

	leader *node
	resign func()

	mu    sync.Mutex
	nodes map[string]*node
	runs  uint64
	// elected is the name of the leader.
	elected string
	disks   map[string]*vfs.MemFS
	// processes are all that were started.
	processes []*node
	// silent has the nodes that the others do not reach, and the pairs that are apart, with the time since when.
	silent map[string]time.Time
	// unprobed is a node of whose process no probe has an answer yet.
	unprobed string
	emitted  []string
	events   []string
	// stalled is closed when sinks take records again; nil while they do.
	stalled chan struct{}
	// delay is what each publication takes, and logDelay each report.
	delay, logDelay atomic.Int64
	// answerDelay lies between the effect of a proposal and its answer.
	answerDelay atomic.Int64
	// failingOver runs once, before the next failover enters the log.
	failingOver atomic.Pointer[func(*record.Reassignment)]
	// trap is the point at which the next fault strikes.
	trap atomic.Pointer[trap]
	// refusal is what the log answers to failovers; nil while it takes them.
	refusal atomic.Pointer[error]
	// logged has the lines of the leaders.
	logged []string
	// built runs once, when node a has next built a revision.
	built atomic.Pointer[func()]
	// sourceStarts runs before each source is ready, and asked before each request of the leader to a node.
	sourceStarts atomic.Pointer[func(connector.SourceConfig)]
	asked        atomic.Pointer[func(node string, request agent.Request)]
	// distributing runs while an upload goes to the nodes.
	distributing atomic.Pointer[func()]
	// learning tells that the cluster has a fourth member, which does not vote and never answers.
	learning atomic.Bool
	// probesHang tells that no probe ends, and that gossip misses nobody.
	probesHang atomic.Bool
	// sourceEnds runs once, when a source has next been told to end.
	sourceEnds atomic.Pointer[func()]
	// closeDelay is what the close of a sink takes, and sinksOverlapped tells that two were open at a time.
	closeDelay, openSinks atomic.Int64
	sinksOverlapped       atomic.Bool
	// refusedSinks is how many of the next sinks cannot be opened.
	refusedSinks atomic.Int64
	// upgrading tells that a member has not shown this build, so the release of the cluster is not raised.
	upgrading atomic.Bool
}

// node is one process.
type node struct {
	*world
	name        string
	incarnation uint64
	stage       cluster.Stage
	hub         *interconnect.Hub
	store       *nodestate.Store // nil once it is closed
	metrics     *metric.Families
	port        *forward.Port
	app         *agent.Domains
	agent       *agent.Agent
	// stop ends what the server runs beside its listeners.
	stop     func()
	commands *command.Service
	current  atomic.Bool
	sources  sync.Map // of connector.Admission, by ingestor
}

func simulate(t *testing.T, seed uint64, test func(*world)) { simulateWith(t, seed, 1, test) }

func simulateWith(t *testing.T, seed uint64, replicas uint32, test func(*world)) {
	simulateFrom(t, seed, replicas, false, test)
}

func simulateFrom(t *testing.T, seed uint64, replicas uint32, upgrading bool, test func(*world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{
			T: t, Network: simnet.NewNetwork(seed, simnet.Conditions{Latency: time.Millisecond, Jitter: 2 * time.Millisecond}),
			log: make(chan struct{}, 1), nodes: map[string]*node{}, silent: map[string]time.Time{}, resign: func() {},
			disks: map[string]*vfs.MemFS{}, replicas: replicas, partitions: 1,
		}
		w.upgrading.Store(upgrading)
		w.ca = simnet.NewAuthority(t, w.Entropy("ca"))
		var err error
		w.machine, err = state.Open(vfs.NewMem(), "state")
		require.NoError(t, err)
		if upgrading { // only the raise reads the members from the state
			w.index++
			_, err = w.machine.Apply(t.Context(), []consensus.Entry{{Position: consensus.Position{Index: w.index}, Kind: consensus.EntryMembership, Membership: membership()}})
			require.NoError(t, err)
		}
		defer func() {
			w.resign()
			for _, name := range names {
				w.nodes[name].end()
			}
			require.NoError(t, w.machine.Close())
			time.Sleep(time.Minute)
		}()
		for _, name := range names {
			w.disks[name] = vfs.NewCrashableMem()
			w.start(name)
		}
		w.elect("a")
		w.must("CREATE DOMAIN d;")
		test(w)
	})
}

func elapse(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// Propose implements command.Log.
func (w *world) Propose(ctx context.Context, proposal []byte) (consensus.Result, error) {
	if envelope, err := record.DecodeEnvelope(proposal); err == nil {
		if failover, is := envelope.Command.(*record.Reassignment); is {
			if hook := w.failingOver.Swap(nil); hook != nil {
				(*hook)(failover)
			}
			if refusal := w.refusal.Load(); refusal != nil {
				return consensus.Result{}, *refusal
			}
		}
		if _, is := envelope.Command.(*record.RecordStep); is {
			w.visit(ctx, unrecorded, "")
			defer w.visit(ctx, recorded, "")
		}
		if _, is := envelope.Command.(*record.RaiseRelease); is {
			if w.visit(ctx, unraised, ""); ctx.Err() != nil {
				return consensus.Result{}, ctx.Err()
			}
			defer w.visit(ctx, raised, "")
		}
	}
	result, err := w.apply(ctx, proposal)
	if delay := time.Duration(w.answerDelay.Load()); delay > 0 && !clock.Sleep(ctx, delay) {
		return consensus.Result{}, ctx.Err()
	}
	return result, err
}

func (w *world) apply(ctx context.Context, proposal []byte) (consensus.Result, error) {
	w.log <- struct{}{}
	defer func() { <-w.log }()
	w.index++
	entry := consensus.Entry{Position: consensus.Position{Index: w.index, Term: w.term}, Kind: consensus.EntryCommand, Command: proposal}
	results, err := w.machine.Apply(context.WithoutCancel(ctx), []consensus.Entry{entry})
	if err != nil {
		return consensus.Result{}, err
	}
	return consensus.Result{Value: results[0]}, nil
}

// ReadIndex implements command.Log.
func (w *world) ReadIndex(context.Context) (consensus.Position, error) {
	return w.machine.View().Position, nil
}

// Admit implements agent.Consensus.
func (*world) Admit(context.Context) error { return nil }

// WaitApplied implements agent.Consensus.
func (w *world) WaitApplied(ctx context.Context, _ uint64) (consensus.Position, error) {
	return w.ReadIndex(ctx)
}

func (w *world) leading() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.elected
}

func (w *world) start(name string) *node {
	identity := interconnect.Identity{Cluster: "test", Node: name, Endpoint: name + ":1"}
	certificate, key := w.ca.Issue(identity.URI(), name)
	credentials, err := interconnect.NewCredentials(identity, interconnect.Bundle{CA: w.ca.PEM, Certificate: certificate, Key: key}, nil)
	require.NoError(w, err)
	listener, err := w.Host(name).Listen("1")
	require.NoError(w, err)
	w.runs++
	n := &node{world: w, name: name, incarnation: w.runs}
	n.hub, err = interconnect.New(interconnect.Config{
		Credentials: credentials, Listener: listener, Dial: n.dial, Entropy: w.Entropy(fmt.Sprint(name, w.runs)), Raised: func() bool { return w.machine.View().Raised() },
	})
	require.NoError(w, err)
	n.assemble()
	n.hub.Start()
	w.mu.Lock()
	defer w.mu.Unlock()
	for other, peer := range w.nodes {
		if other != name && peer.store != nil {
			require.NoError(w, n.hub.Join(interconnect.Target{Node: other, Endpoint: other + ":1", Incarnation: peer.incarnation}))
			require.NoError(w, peer.hub.Join(interconnect.Target{Node: name, Endpoint: name + ":1", Incarnation: n.incarnation}))
		}
	}
	w.nodes[name], w.processes = n, append(w.processes, n)
	delete(w.silent, name)
	return n
}

func (n *node) dial(ctx context.Context, network, endpoint string) (net.Conn, error) {
	conn, err := n.Host(n.name).Dial(ctx, network, endpoint)
	return counted{conn, &n.written, &n.read}, err
}

// counted adds up the bytes that cross a connection.
type counted struct {
	net.Conn
	written, read *atomic.Int64
}

func (c counted) Read(p []byte) (int, error) {
	count, err := c.Conn.Read(p)
	c.read.Add(int64(count))
	return count, err
}

func (c counted) Write(p []byte) (int, error) {
	c.written.Add(int64(len(p)))
	return c.Conn.Write(p)
}

func (n *node) assemble() {
	quiet := slog.New(slog.DiscardHandler)
	metrics, _ := metric.New(nil)
	liveness := rollout.NewLiveness(n.name, always(unavailability), n.membership, n.peers)
	var err error
	n.metrics = metrics
	n.store, err = nodestate.Open(n.disks[n.name], "nodes", nil)
	require.NoError(n, err)
	n.port, err = forward.New(forward.Config{Self: n.name, Hub: n.hub, Nodes: liveness.Others, Metrics: metrics})
	require.NoError(n, err)
	peers, err := execution.NewPeers(n.port)
	require.NoError(n, err)
	liveness.Replicas = func() int { return int(n.machine.View().Settings.ReplicaCount) }
	log := &agent.Copies{Self: n.name, State: n.machine, Consensus: n.world, Hub: n.hub, Leader: n.leading}
	copies := replica.New(replica.Config{
		Self: n.name, Store: n.store, Log: log, Hub: n.hub, Nodes: liveness.Others, Metrics: metrics, Logger: quiet,
		Patience: func() time.Duration { return unavailability },
	})
	require.NoError(n, errors.Join(log.Serve(), copies.Serve()))
	settings := command.SettingsOf(setting.NewServer())
	settings.ReplicaCount = n.replicas
	host := execution.NewHost(execution.Config{
		Node: n.name, Peers: peers, Endpoints: n, Reporter: n, Metrics: metrics, DrainTimeout: drainTimeout, Store: n.store, Replicas: copies,
		Content:    models{},
		Connectors: connector.Registry{"ENDPOINT": {OpenSource: n.openSource}, "KAFKA": {OpenSource: n.openSource}, "NATS": {OpenSink: n.openSink}},
	})
	n.app = agent.NewDomains(n.machine.View, host, metrics, quiet)
	n.agent = agent.New(agent.Config{State: n.machine, Runtime: trapped{n.app, n}, Ready: func() { n.current.Store(true) }, Stuck: copies.Stuck})
	n.commands = command.New(command.Config{
		Node: n.name, Log: n.world, State: n.machine, Cluster: several{Several: rollout.Several{Liveness: liveness, Local: n.agent, Hub: n.hub}, world: n.world},
		Metrics: metrics, Logger: slog.New(slog.NewTextHandler(n, nil)), Settings: settings, Superuser: "admin",
	})
	require.NoError(n, n.agent.Serve(n.hub, liveness.Called))
	require.NoError(n, n.commands.Serve(n.hub))
	ctx, cancel := context.WithCancel(context.Background())
	var tasks sync.WaitGroup
	tasks.Go(func() { liveness.Run(ctx) })
	tasks.Go(func() { copies.Run(ctx) })
	tasks.Go(func() { n.app.ClearDropped(ctx, n.machine, n.store, nil) })
	n.stop = func() { cancel(); tasks.Wait() }
}

// Write takes the lines that a leader logs.
func (w *world) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte(failure.CodeDrainPhaseMismatch)) {
		w.mismatches.Add(1)
	}
	if bytes.Contains(line, []byte(`the drain of a stopping node was interrupted" node=b account=`)) {
		w.interruptions.Add(1)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.logged = append(w.logged, string(line))
	return len(line), nil
}

// several is a command.Cluster whose voters never change, and that stores no resources.
type several struct {
	rollout.Several
	world *world
}

func (s several) Agent(node string) rollout.Agent {
	return overheard{s.Several.Agent(node), node, s.world}
}

// overheard shows the requests to a node to the test.
type overheard struct {
	rollout.Agent
	node  string
	world *world
}

func (o overheard) Handle(ctx context.Context, leader string, request agent.Request) (agent.Status, error) {
	if asked := o.world.asked.Load(); asked != nil {
		(*asked)(o.node, request)
	}
	return o.Agent.Handle(ctx, leader, request)
}

func (several) Remove(context.Context, string) error { return errors.ErrUnsupported }

func (several) Redirect() error                                { return &failure.NoLeaderAddress{} }
func (s several) Upgraded(consensus.Member) bool               { return !s.world.upgrading.Load() }
func (several) Takeover(*state.View) (*record.Takeover, error) { return nil, nil }

func (s several) Distribute(context.Context, *record.ResourceVersion) error {
	if distributing := s.world.distributing.Load(); distributing != nil {
		(*distributing)()
	}
	return nil
}

func (w *world) membership() consensus.Membership {
	m := membership()
	if w.learning.Load() {
		m.Members, m.Learners = append(m.Members, consensus.Member{ID: 4, Node: "learner"}), []consensus.MemberID{4}
	}
	return m
}

func always(interval time.Duration) func() time.Duration {
	return func() time.Duration { return interval }
}

func membership() (m consensus.Membership) {
	for i, name := range names {
		m.Members, m.Voters = append(m.Members, consensus.Member{ID: consensus.MemberID(i + 1), Node: name}), append(m.Voters, consensus.MemberID(i+1))
	}
	return m
}

func (n *node) peers() (list []cluster.Peer) {
	n.mu.Lock()
	defer n.mu.Unlock()
	now := time.Now()
	for name, other := range n.nodes {
		p := cluster.Peer{Target: interconnect.Target{Node: name, Incarnation: other.incarnation}, Available: true, Stage: other.stage}
		p.Health = cluster.Health{Outcome: cluster.Healthy, At: now}
		for _, end := range []string{name, n.name, name + n.name} {
			if since, silent := n.silent[end]; silent {
				p.Health, p.Available = cluster.Health{Outcome: cluster.Failed, At: now, Since: since}, now.Sub(since) < unavailability
			}
		}
		if name == n.unprobed || n.probesHang.Load() {
			p.Health, p.Available = cluster.Health{}, name != n.unprobed
		}
		list = append(list, p)
	}
	return list
}

// elect begins a new term.
func (w *world) elect(name string) {
	w.resign()
	w.log <- struct{}{}
	w.term++
	<-w.log
	touch, err := state.Encode(time.Now().UnixMilli(), &record.Touch{})
	require.NoError(w, err)
	_, err = w.Propose(w.Context(), touch)
	require.NoError(w, err)
	w.mu.Lock()
	n := w.nodes[name]
	w.elected = name
	w.mu.Unlock()
	require.NoError(w, n.commands.Recover(w.Context()))
	w.leader, w.resign = n, n.commands.Resign
}

// isolate cuts a node off, until the returned function is called.
func (w *world) isolate(name string) (heal func()) {
	each := func(do func(a, b string)) {
		for _, other := range names {
			do(name, other)
		}
	}
	each(w.Cut)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.silent[name] = time.Now()
	return func() {
		each(w.Heal)
		w.mu.Lock()
		defer w.mu.Unlock()
		delete(w.silent, name)
	}
}

// separate cuts the line between two nodes, until the returned function is called.
func (w *world) separate(a, b string) (join func()) {
	w.Cut(a, b)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.silent[a+b], w.silent[b+a] = time.Now(), time.Now()
	return func() {
		w.Heal(a, b)
		w.mu.Lock()
		defer w.mu.Unlock()
		delete(w.silent, a+b)
		delete(w.silent, b+a)
	}
}

// kill ends a process without a word to the others.
func (w *world) kill(name string) {
	w.mu.Lock()
	w.silent[name] = time.Now()
	w.mu.Unlock()
	w.disks[name] = w.disks[name].CrashClone(vfs.CrashCloneCfg{})
	w.nodes[name].end()
}

// terminate ends a follower as SIGTERM does.
func (w *world) terminate(name string) {
	n := w.nodes[name]
	limit, cancel := context.WithTimeout(w.Context(), drainTimeout)
	defer cancel()
	n.agent.Leave()
	n.app.Close(limit)
	n.end()
	w.mu.Lock()
	defer w.mu.Unlock()
	w.silent[name] = time.Now()
}

// lost sums nervix_rows_lost_total over all processes.
func (w *world) lost() (rows int) {
	for _, n := range w.processes {
		for _, loss := range []string{metric.LossStopped, metric.LossEvicted, metric.LossForwarded} {
			rows += int(testutil.ToFloat64(n.metrics.RowsLostTotal.With(metric.LossLabels{Loss: loss})))
		}
	}
	return rows
}

func (n *node) end() {
	now, cancel := context.WithCancel(context.Background())
	cancel()
	n.port.Close()
	n.commands.Close()
	n.stop()
	n.agent.Close()
	n.app.Close(now)
	n.hub.Close()
	if n.store != nil {
		require.NoError(n, n.store.Close())
		n.store = nil
	}
}

// try runs statements on the leader, and returns the lines of the last one.
func (w *world) try(text string) ([]string, error) { return w.tryAs("s", cmp.Or(w.domain, "d"), text) }

// tryAs is try in any session and domain.
func (w *world) tryAs(session, domain, text string) (lines []string, _ error) {
	leader := w.leader
	admin, _ := w.machine.View().User("admin")
	for _, s := range registrytest.Statements(w, text) {
		result, err := leader.commands.Execute(w.Context(), command.Request{
			Caller: command.Caller{Session: session, User: "admin", Credentials: admin.Revision}, Domain: domain, Item: command.Item{Statement: s, Source: text},
			Reference: w.reference(),
		})
		if err != nil {
			return nil, err
		}
		lines = result.Lines
	}
	return lines, nil
}

// reference returns a new one of the time of this bubble. Package uuid would go on from the latest time of any bubble.
func (w *world) reference() string {
	now := time.Now().UnixMilli()
	return fmt.Sprintf("%08x-%04x-7000-8000-%012x", now>>16, now&0xffff, w.references.Add(1))
}

func (w *world) must(text string) []string {
	w.Helper()
	lines, err := w.try(text)
	require.NoError(w, err, text)
	return lines
}

// on runs statements while only one node may take new owners.
func (w *world) on(name, text string) {
	w.Helper()
	for _, verb := range []string{"CORDON", "UNCORDON"} {
		for _, other := range names {
			if other != name {
				w.must(verb + " NODE " + other + ";")
			}
		}
		if verb == "CORDON" {
			w.must(text)
		}
	}
}

func (w *world) scheduled(name string) record.ScheduledNode {
	d, err := w.machine.View().Domain("d")
	require.NoError(w, err)
	return *scheduler.Find(d.Schedule, d.Record.Nodes[slices.IndexFunc(d.Record.Nodes, func(n record.ScheduledNode) bool { return n.Key.Name == name })].Key)
}

func (n *node) Prepare(*revision.ExecutionRevision) (func(), error) {
	return func() {
		if n.name != "a" {
			return
		}
		if built := n.built.Swap(nil); built != nil {
			(*built)()
		}
	}, nil
}

func (*node) Replace(string, *revision.ExecutionRevision) {}

// Report implements report.Reporter.
func (n *node) Report(event report.Event) {
	time.Sleep(time.Duration(n.logDelay.Load()))
	n.mu.Lock()
	defer n.mu.Unlock()
	n.events = append(n.events, n.name+": "+event.Text())
}

// source is an endpoint to which the test posts.
type source struct {
	*node
	config connector.SourceConfig
	ready  chan struct{}
}

func (n *node) openSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	return source{n, config, make(chan struct{})}, nil
}

func (s source) Ready() <-chan struct{} { return s.ready }

func (s source) Run(ctx context.Context, admission connector.Admission) error {
	s.sources.Store(s.config.Ingestor, admission)
	defer s.sources.CompareAndDelete(s.config.Ingestor, admission)
	if starts := s.sourceStarts.Load(); starts != nil {
		(*starts)(s.config)
	}
	close(s.ready)
	<-ctx.Done()
	if ends := s.sourceEnds.Swap(nil); ends != nil {
		(*ends)()
	}
	return nil
}

// offer posts records to a node, and reports whether they were admitted. The attempt is nil without an ACK mode.
func (w *world) offer(name, ingestor string, records ...string) (_ connector.Attempt, admitted bool) {
	attempt, err := w.admit(name, ingestor, records...)
	return attempt, err == nil
}

func (w *world) admit(name, ingestor string, records ...string) (connector.Attempt, error) {
	w.mu.Lock()
	n := w.nodes[name]
	w.mu.Unlock()
	admission, runs := n.sources.Load(ingestor)
	if !runs {
		return nil, errors.New("the source does not run")
	}
	return admission.(connector.Admission).Admit(w.Context(), connector.Payloads{Lines: []byte(strings.Join(records, "\n")), Arrived: time.Now().UnixNano()})
}

// confirmed posts one record to an ingestor with an ACK mode, and reports whether it succeeded.
func (w *world) confirmed(name, ingestor, record string) bool {
	attempt, admitted := w.offer(name, ingestor, record)
	if !admitted {
		return false
	}
	ctx, cancel := context.WithTimeout(w.Context(), 20*time.Second)
	defer cancel()
	if settled, _ := attempt.Wait(ctx, 20*time.Second); !settled {
		attempt.Abandon(context.DeadlineExceeded)
	}
	return attempt.Err(0) == nil
}

// post is offer for records that must be admitted.
func (w *world) post(name, ingestor string, records ...string) {
	w.Helper()
	_, admitted := w.offer(name, ingestor, records...)
	require.True(w, admitted)
}

type sink struct{ *world }

func (n *node) openSink(context.Context, connector.SinkConfig) (connector.Sink, error) {
	if n.refusedSinks.Add(-1) >= 0 {
		return nil, errors.New("the sink cannot be opened")
	}
	if n.openSinks.Add(1) > 1 {
		n.sinksOverlapped.Store(true)
	}
	return sink{n.world}, nil
}

func (s sink) Close(context.Context) error {
	time.Sleep(time.Duration(s.closeDelay.Load()))
	s.openSinks.Add(-1)
	return nil
}

func (s sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.mu.Lock()
	stalled := s.stalled
	s.mu.Unlock()
	time.Sleep(time.Duration(s.delay.Load()))
	if stalled != nil {
		select {
		case <-stalled:
		case <-ctx.Done():
		}
	}
	defer s.visit(ctx, published, string(messages[0].Payload))
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, m := range messages {
		if outcomes[i] = ctx.Err(); outcomes[i] == nil {
			s.emitted = append(s.emitted, string(m.Payload))
		}
	}
}

// stall keeps the sinks from taking records until the returned function is called.
func (w *world) stall() (resume func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.stalled = make(chan struct{})
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		close(w.stalled)
		w.stalled = nil
	}
}

// take returns what the sinks have got since the last call.
func (w *world) take() (records []string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	records, w.emitted = w.emitted, nil
	return records
}

func (w *world) reported() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.events)
}
