package simulation_test

import (
	"context"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/cryptotest"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/controlplane/cluster/rafttransport"
	"nervix/controlplane/consensus"
	"nervix/controlplane/server"
	"nervix/generated/setting"
	"nervix/tools/test/simulation"
	"nervix/tools/test/simulation/simnet"
)

// world is a cluster whose transport, gossip and consensus a test looks into.
type world struct {
	*testing.T
	*simulation.Cluster
	machines  []*machine
	snapshots atomic.Int64
	allVote   atomic.Bool
}

// machine is a node of a world. Other goroutines than the test's read only running.
type machine struct {
	*simulation.Node
	w         *world
	addresses cluster.Addresses
	state     *journal
	running   atomic.Pointer[process]
	// mute keeps it from opening connections.
	mute atomic.Bool
	// barred is the one machine to which it cannot open any.
	barred atomic.Pointer[machine]
}

type process struct {
	*simulation.Process
	state *journal
}

func simulate(t *testing.T, test func(*world)) {
	simulateOn(t, 1, simnet.Conditions{Latency: time.Millisecond}, test)
}

func simulateOn(t *testing.T, seed uint64, conditions simnet.Conditions, test func(*world)) {
	cryptotest.SetGlobalRandom(t, seed)
	w := new(world)
	config := simulation.Config{Seed: seed, Conditions: conditions, Server: w.hook, Settings: func(s *setting.Server) {
		s.NodeUnavailabilityInterval, s.ProposalSizeLimit = 10*time.Second, rafttransport.MaxEntryBytes
	}}
	simulation.Run(t, config, func(t *testing.T, c *simulation.Cluster) {
		w.T, w.Cluster = t, c
		defer func() {
			for _, m := range w.machines {
				p := m.running.Load()
				if p != nil && t.Failed() {
					t.Logf("%s: %+v\n%+v", m.Name, p.Consensus.Status(), p.Group.Peers())
				}
				m.crash()
			}
		}()
		test(w)
	})
}

// hook gives a process its journal, a log that is soon compacted, and the faults of its dials.
func (w *world) hook(p *simulation.Process, config *server.Config) {
	m := w.machines[slices.Index(w.Nodes, p.Node)]
	config.Hooks.Consensus = func(c *consensus.Config) {
		m.state = m.state.reopen(c.StateMachine)
		c.StateMachine, c.Limits.CompactEntries, c.Limits.TailEntries = m.state, 32, 8
		c.Events.SnapshotInstalled = func(consensus.Position) { w.snapshots.Add(1) }
	}
	config.Hooks.Group = func(c *cluster.Config) { c.Addresses, c.AllVote = m.addresses, w.allVote.Load }
	dial := config.Dial
	config.Dial = func(ctx context.Context, network, endpoint string) (net.Conn, error) {
		barred := m.barred.Load()
		if m.mute.Load() || barred != nil && strings.HasPrefix(endpoint, barred.Host+":") {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		return dial(ctx, network, endpoint)
	}
}

func (w *world) machine(name string, seeds ...string) *machine {
	m := &machine{Node: w.Add(name), w: w, state: new(journal)}
	m.Settings.Seeds = strings.Join(seeds, ",")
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
		m.Settings.FoundCluster = i == 0
		m.start()
		m.Settings.FoundCluster, all = false, append(all, m)
	}
	return all
}

func (m *machine) start() {
	p := m.Start()
	m.running.Store(&process{p, m.state})
}

// crash ends the process, which must not have ended by itself.
func (m *machine) crash() {
	p := m.running.Swap(nil)
	if p == nil {
		return
	}
	m.Logger().Info("crash")
	synctest.Wait() // Nothing arrives or is sent before time moves on.
	assert.NoError(m.w, p.Group.Err())
	p.Kill()
	// The clients of a world reach into the process, and must get no answer that the disk lacks.
	assert.NoError(m.w, p.Group.Close())
}

func (m *machine) wipe() {
	m.crash()
	m.Wipe()
}

func (m *machine) status() consensus.Status { return m.running.Load().Consensus.Status() }

func (m *machine) sees(other *machine) cluster.Peer {
	for _, p := range m.running.Load().Group.Peers() {
		if p.Node == other.Name {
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
		_, err := m.running.Load().Consensus.Propose(ctx, []byte(command))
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
		if m.running.Load() == nil {
			return false
		}
		_, stored := m.state.Applied()
		if len(stored.Members) != len(all) || len(stored.Voters) != min(len(all), cluster.MostVoters) || stored.Birth == 0 {
			return false
		}
	}
	for _, m := range all {
		_, stored := m.state.Applied()
		for _, other := range all {
			if member, _ := stored.Member(other.status().Self); member.Address != other.Identity().Endpoint {
				return false
			}
		}
	}
	return true
}

func (m *machine) handOver() {
	ctx, cancel := context.WithTimeout(m.w.Context(), 10*time.Second)
	defer cancel()
	m.running.Load().Group.HandOver(ctx)
	require.NoError(m.w, ctx.Err())
}
