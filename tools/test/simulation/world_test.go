package simulation_test

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/cryptotest"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/controlplane/consensus"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation"
)

// world is a bubble with machines that run the shipped transport, gossip and consensus.
type world struct {
	*testing.T
	*simulation.Network
	ca        *simulation.Authority
	machines  []*machine
	log       transcript
	snapshots atomic.Int64
	allVote   atomic.Bool
}

// machine outlives its processes. Other goroutines than the test's read only running.
type machine struct {
	w          *world
	name, host string
	seeds      []string
	found      bool
	addresses  cluster.Addresses
	disk       *vfs.MemFS
	state      *journal
	running    atomic.Pointer[process]
	// mute keeps it from opening connections.
	mute atomic.Bool
	// barred is the one machine to which it cannot open any.
	barred atomic.Pointer[machine]
}

type process struct {
	*cluster.Cluster
	hub   *interconnect.Hub
	state *journal
}

type transcript struct {
	mu   sync.Mutex
	text strings.Builder
}

func (t *transcript) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.text.Write(p)
}

func (t *transcript) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.text.String()
}

func simulate(t *testing.T, test func(*world)) {
	simulateOn(t, 1, simulation.Conditions{Latency: time.Millisecond}, test)
}

func simulateOn(t *testing.T, seed uint64, conditions simulation.Conditions, test func(*world)) {
	cryptotest.SetGlobalRandom(t, seed)
	synctest.Test(t, func(t *testing.T) {
		w := &world{T: t, Network: simulation.NewNetwork(seed, conditions)}
		w.ca = simulation.NewAuthority(t, w.Entropy("ca"))
		defer func() {
			for _, m := range w.machines {
				if p := m.running.Load(); p != nil && t.Failed() {
					t.Logf("%s: %+v\n%+v", m.name, p.Node().Status(), p.Peers())
				}
				m.crash()
			}
			if time.Sleep(time.Minute); t.Failed() {
				t.Log(w.log.String())
			}
		}()
		test(w)
	})
}

func (w *world) machine(name string, seeds ...string) *machine {
	m := &machine{w: w, name: name, host: name, seeds: seeds}
	m.wipe()
	w.machines = append(w.machines, m)
	return m
}

// form returns the voters of a new cluster, each with all others as seeds.
func (w *world) form(names ...string) []*machine {
	all := w.start(names...)
	w.agree(all...)
	return all
}

func (w *world) start(names ...string) (all []*machine) {
	var seeds []string
	for _, name := range names {
		seeds = append(seeds, name+":1")
	}
	for i, name := range names {
		m := w.machine(name, seeds...)
		m.found = i == 0
		m.start()
		m.found, all = false, append(all, m)
	}
	return all
}

func (m *machine) logger() *slog.Logger {
	return slog.New(slog.NewTextHandler(&m.w.log, nil)).With("on", m.name)
}

func (m *machine) identity() interconnect.Identity {
	return interconnect.Identity{Cluster: "test", Node: m.name, Endpoint: m.host + ":1"}
}

func (m *machine) bundle() interconnect.Bundle {
	certificate, key := m.w.ca.Issue(m.identity().URI(), m.host)
	return interconnect.Bundle{CA: m.w.ca.PEM, Certificate: certificate, Key: key}
}

func (m *machine) newHub() *interconnect.Hub {
	host := m.w.Host(m.host)
	listener, err := host.Listen("1")
	require.NoError(m.w, err)
	credentials, err := interconnect.NewCredentials(m.identity(), m.bundle(), nil)
	require.NoError(m.w, err)
	hub, err := interconnect.New(interconnect.Config{Credentials: credentials, Listener: listener, Dial: m.dialer(host)})
	require.NoError(m.w, err)
	return hub
}

func (m *machine) start() {
	time.Sleep(1009 * time.Nanosecond) // no two processes tick together or share an incarnation
	hub, log := m.newHub(), m.logger()
	log.Info("start")
	c, err := cluster.Start(m.w.Context(), cluster.Config{Hub: hub, Addresses: m.addresses, Seeds: m.seeds, Found: m.found, AllVote: m.w.allVote.Load, Logger: log, Consensus: consensus.Config{
		Self: consensus.Member{Node: m.name, Address: m.identity().Endpoint}, Dir: "/consensus", FS: m.disk, StateMachine: m.state,
		Limits: consensus.Limits{CompactEntries: 32, TailEntries: 8},
		Events: consensus.Events{
			LeadershipChanged: func(l consensus.Leadership) { log.Info("leadership", "is", l) },
			MembershipChanged: func(is consensus.Membership) { log.Info("membership", "is", fmt.Sprint(is)) },
			SnapshotInstalled: func(consensus.Position) { m.w.snapshots.Add(1) },
		},
	}})
	require.NoError(m.w, err)
	hub.Start()
	m.running.Store(&process{c, hub, m.state})
}

func (m *machine) dialer(host simulation.Host) func(context.Context, string, string) (net.Conn, error) {
	return func(ctx context.Context, network, endpoint string) (net.Conn, error) {
		if barred := m.barred.Load(); m.mute.Load() || barred != nil && strings.HasPrefix(endpoint, barred.host+":") {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		return host.Dial(ctx, network, endpoint)
	}
}

// crash ends the process. The disk keeps only what was synced before.
func (m *machine) crash() {
	p := m.running.Swap(nil)
	if p == nil {
		return
	}
	m.logger().Info("crash")
	synctest.Wait() // nothing arrives or is sent before time moves on
	m.disk, m.state = m.disk.CrashClone(vfs.CrashCloneCfg{}), &journal{page: m.state.read()}
	assert.NoError(m.w, p.Err())
	m.w.stop(p)
}

func (w *world) stop(p *process) {
	assert.NoError(w, p.Close())
	p.hub.Close()
}

func (m *machine) wipe() {
	m.crash()
	m.disk, m.state = vfs.NewCrashableMem(), new(journal)
}

// toAll applies Cut, Heal or Reset between the machine and every other.
func (m *machine) toAll(act func(a, b string)) {
	for _, other := range m.w.machines {
		if other != m {
			act(m.host, other.host)
		}
	}
}

func (m *machine) status() consensus.Status { return m.running.Load().Node().Status() }

func (m *machine) sees(other *machine) cluster.Peer {
	for _, p := range m.running.Load().Peers() {
		if p.Node == other.name {
			return p
		}
	}
	return cluster.Peer{}
}

func (m *machine) propose(commands ...string) {
	m.w.Helper()
	ctx, cancel := context.WithTimeout(m.w.Context(), time.Minute)
	defer cancel()
	for _, command := range commands {
		_, err := m.running.Load().Node().Propose(ctx, []byte(command))
		require.NoError(m.w, err)
	}
}

// until returns how long a condition took to hold.
func (w *world) until(what string, holds func() bool) time.Duration {
	w.Helper()
	begin := time.Now()
	for synctest.Wait(); !holds(); synctest.Wait() {
		require.Less(w, time.Since(begin), 3*time.Minute, what)
		time.Sleep(50 * time.Millisecond)
	}
	return time.Since(begin)
}

// leader returns an established leader, once there is one.
func (w *world) leader(among ...*machine) *machine {
	w.Helper()
	var i int
	w.until("a leader", func() bool {
		i = slices.IndexFunc(among, func(m *machine) bool { return m.status().Established })
		return i >= 0
	})
	return among[i]
}

// agree returns the leader, once these machines are the voters and have applied its whole log.
func (w *world) agree(all ...*machine) (leader *machine) {
	w.Helper()
	w.until("agreement", func() bool {
		leader = w.leader(all...)
		led := leader.status()
		return voters(all) && !slices.ContainsFunc(all, func(m *machine) bool {
			s := m.status()
			return s.Applied.Index != led.LastIndex || s.Leader != led.Self
		})
	})
	return leader
}

// voters reports whether every machine has stored that exactly these processes are members, and vote as far as there are seats.
func voters(all []*machine) bool {
	for _, m := range all {
		_, stored := m.state.Applied()
		if m.running.Load() == nil || len(stored.Members) != len(all) || len(stored.Voters) != min(len(all), cluster.MostVoters) || stored.Birth == 0 {
			return false
		}
	}
	for _, m := range all {
		_, stored := m.state.Applied()
		for _, other := range all {
			if member, _ := stored.Member(other.status().Self); member.Address != other.identity().Endpoint {
				return false
			}
		}
	}
	return true
}

func (m *machine) handOver() {
	ctx, cancel := context.WithTimeout(m.w.Context(), 10*time.Second)
	defer cancel()
	m.running.Load().HandOver(ctx)
	require.NoError(m.w, ctx.Err())
}
