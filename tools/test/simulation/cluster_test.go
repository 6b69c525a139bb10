package simulation_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/controlplane/cluster/rafttransport"
	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

func trio(t *testing.T, test func(w *world, leader, b, c *machine)) {
	simulate(t, func(w *world) {
		all := w.form("a", "b", "c")
		i := slices.Index(all, w.leader(all...))
		test(w, all[i], all[(i+1)%3], all[(i+2)%3])
	})
}

func TestNobodyFoundsUnasked(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.machine("a"), w.machine("b", "a:1")
		a.start()
		b.start()
		time.Sleep(20 * time.Second)
		require.True(w, a.sees(b).Live)
		require.Zero(w, a.status().LastIndex+b.status().LastIndex)
	})
}

func TestNextLeaderHasEveryCommand(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		a.propose("x")
		a.crash()
		crashed := time.Now()
		next := w.leader(b, c)
		next.propose("y")
		w.Log("the next command was taken after", time.Since(crashed))
		require.Equal(w, []string{"x", "y"}, next.state.commands())
	})
}

func TestWholeRestartNeedsNoSeeds(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		a.propose("x")
		before := a.status().Membership
		for _, m := range w.machines {
			m.crash()
			m.Settings.Seeds = "nowhere:1"
		}
		w.repair()
		require.Equal(w, before, w.agree(a, b, c).status().Membership)
		require.Equal(w, []string{"x"}, c.state.commands())
		require.Regexp(w, `(?m)^a: .* msg="seed did not answer" endpoint=nowhere:1 .*no such host`, w.Cluster.Output())
	})
}

func TestRecoveredEndpointsAreOnlyHints(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		for _, m := range w.machines {
			m.crash()
			m.Settings.Seeds = ""
		}
		b.Host, c.Host = c.Host, b.Host
		w.repair()
		w.agree(a, b, c)
		for _, m := range []*machine{b, c} {
			require.Equal(w, interconnect.Target{Node: m.Name, Endpoint: m.Host + ":1", Incarnation: m.sees(m).Incarnation}, a.sees(m).Target)
		}
	})
}

func TestARestartedVoterThatReachesNobodyKeepsItsTerm(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		term := a.status().Term
		c.ToAll(w.Cut)
		a.propose("x")
		c.crash()
		c.start()
		time.Sleep(15 * time.Second)
		require.Equal(w, term, c.status().Term)
		w.repair()
		require.Equal(w, term, w.agree(a, b, c).status().Term)
	})
}

func TestEveryNodeServesEveryClassWhoeverLeads(t *testing.T) {
	echo := func(quota int) *operation.Request[*message.Chunk, *message.Chunk] {
		op := operation.Operation{Name: fmt.Sprint("echo", quota), Quota: operation.Quota(quota), Deadline: time.Second, Limit: 100}
		return &operation.Request[*message.Chunk, *message.Chunk]{Operation: op, Request: message.DecodeChunk, Answer: message.DecodeChunk}
	}
	trio(t, func(w *world, a, b, c *machine) {
		serves := func(m *machine) {
			for quota := range operation.Quotas {
				require.NoError(w, interconnect.HandleCall(m.running.Load().Hub, echo(quota),
					func(_ context.Context, _ interconnect.Peer, q *message.Chunk) (*message.Chunk, error) { return q, nil }))
			}
		}
		answer := func(when string, ring ...*machine) {
			for i, m := range ring {
				for quota := range operation.Quotas {
					_, err := interconnect.Call(w.Context(), m.running.Load().Hub, ring[(i+1)%len(ring)].Name, echo(quota), &message.Chunk{})
					require.NoError(w, err, when)
				}
			}
		}
		for _, m := range w.machines {
			serves(m)
		}
		answer("with the first leader", a, b, c)
		a.handOver()
		answer("after a handover", a, b, c)

		next := w.leader(b, c)
		rest := slices.DeleteFunc([]*machine{a, b, c}, func(m *machine) bool { return m == next })
		next.crash()
		w.until("an election", func() bool {
			answer("without a leader", rest...)
			return rest[0].status().Established || rest[1].status().Established
		})
		next.start()
		serves(next)
		w.agree(a, b, c)
		time.Sleep(2 * time.Second)
		answer("after a restart", a, b, c)
	})
}

func TestARotationARestartAndAMoveChangeWhatIsTheirs(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		look := func() (cluster.Peer, interconnect.Peer) {
			w.agree(a, b, c)
			time.Sleep(2 * time.Second)
			bound, ready := a.running.Load().Hub.Ready(c.Name)
			require.True(w, ready)
			return a.sees(c), bound
		}
		// changed tells which of node, endpoint, incarnation, generation and epoch an event changes.
		changed := func(event func()) []bool {
			was, wasBound := look()
			event()
			is, bound := look()
			return []bool{bound.Node != wasBound.Node, is.Endpoint != was.Endpoint, is.Incarnation != was.Incarnation, is.Generation != was.Generation, bound.Epoch != wasBound.Epoch}
		}
		require.Equal(w, []bool{false, false, false, false, false}, changed(c.rotate))
		require.Equal(w, []bool{false, false, true, true, true}, changed(func() { c.crash(); c.start() }))
		require.Equal(w, []bool{false, true, true, true, true}, changed(func() { c.crash(); c.Host = "elsewhere"; c.start() }))
	})
}

func TestAFollowerNamesOnlyTheAddressesThatTheLeaderHasTold(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.form("a")[0], w.machine("b", "a:1")
		b.addresses.Session = "b:2"
		b.start()
		w.agree(a, b)
		leader, at := b.running.Load().Group.Leader()
		require.Equal(w, []any{"a", cluster.Addresses{}}, []any{leader, at})
		w.until("b can ask for votes", func() bool { return b.sees(a).Health.Outcome == cluster.Healthy })
		a.handOver()
		leader, at = a.running.Load().Group.Leader()
		require.Equal(w, []any{"b", cluster.Addresses{Session: "b:2"}}, []any{leader, at})
	})
}

func TestWipedFounderReplacesItsFormerSelf(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		commands := slices.Repeat([]string{strings.Repeat("x", 10_000)}, 50)
		a.propose(commands...)
		before := a.status()
		a.wipe()
		a.Settings.FoundCluster = true
		a.start()
		w.agree(a, b, c)
		require.NotEqual(w, before.Self, a.status().Self)
		require.Equal(w, before.Membership.Birth, a.status().Membership.Birth)
		require.True(w, slices.Equal(commands, a.state.commands()))
		require.Positive(w, w.snapshots.Load())
	})
}

func TestWipedNodeMakesNoQuorum(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		c.crash()
		a.propose("only on a and b")
		a.crash()
		b.wipe()
		b.start()
		c.start()
		time.Sleep(30 * time.Second)
		require.Zero(w, c.status().Leader)
		a.start()
		require.Equal(w, []string{"only on a and b"}, w.agree(a, b, c).state.commands())
	})
}

func TestClustersOfDifferentBirthsStayApart(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.form("a")[0], w.form("b")[0]
		b.crash()
		b.Settings.Seeds = "a:1"
		b.start()
		w.machine("c", "a:1", "b:1").start()
		time.Sleep(20 * time.Second)
		require.Zero(w, a.sees(b))
		require.Zero(w, b.sees(a))
		require.Equal(w, 3, len(a.status().Membership.Members)+len(b.status().Membership.Members), "c joins one of them")
		require.Contains(w, w.Cluster.Output(), (&failure.ForeignCluster{Node: "a"}).Error())
	})
}

func TestStoreOfOneNodeGrowsIntoACluster(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.machine("a"), w.machine("b", "a:1")
		a.Host = ""
		alone := a.Start()
		<-alone.Ready()
		_, err := alone.Consensus.Propose(w.Context(), []byte("x"))
		require.NoError(w, err)
		require.NoError(w, alone.Stop())
		a.Host = "a"
		w.repair()
		w.agree(a, b)
		require.Equal(w, consensus.MemberIDOf("a"), a.status().Self)
		require.Equal(w, []string{"x"}, b.state.commands())
	})
}

func TestVoterMovesToAnotherEndpoint(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		before := a.status()
		b.crash()
		b.Host = "elsewhere"
		b.start()
		after := w.agree(a, b, c).status()
		require.Equal(w, before.Membership.Voters, after.Membership.Voters)
		require.Equal(w, before.LastIndex+1, after.LastIndex)
	})
}

func TestRemovedProcessStaysOutUntilItStartsAgain(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		remove := func(node string) error { return a.running.Load().Group.Remove(w.Context(), node) }
		require.ErrorIs(w, remove(a.Name), failure.CodeLiveNode)
		require.ErrorIs(w, remove(c.Name), failure.CodeLiveNode)
		require.ErrorIs(w, remove("stranger"), failure.CodeMembershipRefused)
		c.ToAll(w.Cut)
		w.until("unavailable", func() bool { return !a.sees(c).Available })
		require.NoError(w, remove(c.Name))
		a.crash()
		b.crash()
		w.repair()
		w.until("heard again", func() bool { return a.sees(c).Available && b.sees(c).Available })
		time.Sleep(20 * time.Second)
		w.agree(a, b)
		c.crash()
		c.start()
		w.agree(a, b, c)
	})
}

func TestReplacedProcessEnds(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		older := c.running.Swap(nil)
		c.Replace()
		// The twin has the addresses of another machine.
		c.Settings.GRPCListen, c.Settings.HTTPListen, c.Settings.ObservabilityListen = "127.0.0.2:1", "", ""
		c.Host = "twin"
		c.start()
		w.until("it ends", older.Ended)
		require.ErrorIs(w, older.Wait(), failure.CodeProcessReplaced)
		w.agree(a, b, c)
	})
}

func TestPeerWhoseNameIsGoneIsLiveAndUnavailable(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		healthy := func() bool { return a.sees(c).Health.Outcome == cluster.Healthy && a.sees(c).Available }
		w.until("healthy", healthy)
		w.Resolvable(c.Host, false)
		c.ToAll(w.Reset)
		took := w.until("unavailable", func() bool { return !a.sees(c).Available })
		require.InDelta(w, 12, took.Seconds(), 2.1)
		require.True(w, a.sees(c).Live)
		require.True(w, a.sees(b).Available)
		w.repair()
		w.until("healthy again", healthy)
	})
}

// A cut answers no probe and no gossip. The leader gives the node up by its failed probes, and gossip keeps it out afterwards.
func TestSilentPeerStaysUnavailableWhenGossipLosesIt(t *testing.T) {
	trio(t, func(w *world, a, _, c *machine) {
		w.until("healthy", func() bool { return a.sees(c).Health.Outcome == cluster.Healthy })
		c.ToAll(w.Cut)
		took := w.until("unavailable", func() bool { return !a.sees(c).Available })
		require.InDelta(w, 13, took.Seconds(), 3.1)
		require.True(w, a.sees(c).Live)
		w.until("its loss from gossip", func() bool {
			require.False(w, a.sees(c).Available)
			return !a.sees(c).Live
		})
		time.Sleep(time.Minute)
		require.False(w, a.sees(c).Available)
	})
}

func TestOneProbeTellsACrashedPeerFromALateOne(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		w.until("healthy", func() bool {
			return a.sees(b).Health.Outcome == cluster.Healthy && a.sees(c).Health.Outcome == cluster.Healthy
		})
		w.Cut(a.Host, b.Host)
		c.crash()
		w.until("failed", func() bool {
			return a.sees(b).Health.Outcome == cluster.Failed && a.sees(c).Health.Outcome == cluster.Failed
		})
		require.Equal(w, []bool{false, true}, []bool{a.sees(b).Health.Unreachable, a.sees(c).Health.Unreachable})
	})
}

func TestLongPartitionHealsWithoutAnElection(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		term := a.status().Term
		c.ToAll(w.Cut)
		a.propose("x")
		time.Sleep(3 * time.Minute)
		require.False(w, a.sees(c).Live)
		require.True(w, a.sees(b).Live)
		w.repair()
		require.Equal(w, term, w.agree(a, b, c).status().Term)
	})
}

func TestRotationUnderLoadFailsNoCommand(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		for i := range 150 {
			if i%10 == 0 && i < 30 {
				w.machines[i/10].rotate()
			}
			a.propose("x")
			time.Sleep(100 * time.Millisecond)
		}
		require.Len(w, w.agree(a, b, c).state.commands(), 150)
	})
}

func TestLargestCommandIsReplicated(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		a.propose(strings.Repeat("x", rafttransport.MaxEntryBytes))
		w.agree(a, b, c)
		_, err := a.running.Load().Consensus.Propose(w.Context(), make([]byte, rafttransport.MaxEntryBytes+1))
		require.ErrorIs(w, err, failure.CodeProposalTooLarge)
	})
}

func TestNodeThatReachesNoOtherIsUnavailable(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		c.mute.Store(true)
		c.ToAll(w.Reset)
		took := w.until("the leader to give c up", func() bool { return !a.sees(c).Available })
		require.InDelta(w, 13*time.Second, took, float64(3*time.Second))
		require.True(w, c.running.Load().Group.Isolated())
		require.False(w, a.running.Load().Group.Isolated() || b.running.Load().Group.Isolated())
		c.mute.Store(false)
		w.until("its return", func() bool { return a.sees(c).Available })
	})
}

func TestNodeThatCannotCallTheLeaderIsUnavailable(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		c.barred.Store(b)
		c.ToAll(w.Reset)
		time.Sleep(time.Minute)
		require.True(w, a.sees(c).Available, "only the way to the leader counts")

		c.barred.Store(a)
		c.ToAll(w.Reset)
		w.until("the leader to give c up", func() bool { return !a.sees(c).Available })
		require.True(w, c.running.Load().Group.Isolated())
		require.True(w, a.sees(b).Available)
		c.barred.Store(nil)
		w.until("its return", func() bool { return a.sees(c).Available })
	})
}

func TestNodesThatWereAllApartFindTogether(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		a.ToAll(w.Cut)
		b.ToAll(w.Cut)
		time.Sleep(time.Minute)
		require.True(w, a.running.Load().Group.Isolated() && b.running.Load().Group.Isolated() && c.running.Load().Group.Isolated())
		a.ToAll(w.Heal)
		b.ToAll(w.Heal)
		w.until("their return", func() bool { return a.sees(b).Available && b.sees(c).Available && c.sees(a).Available })
	})
}

func TestGenerationCountsProcesses(t *testing.T) {
	trio(t, func(w *world, a, b, c *machine) {
		for _, m := range w.machines {
			for _, p := range m.running.Load().Group.Peers() {
				require.EqualValues(w, 1, p.Generation, "%s of %s", m.Name, p.Node)
			}
		}
		c.crash()
		c.start()
		w.agree(a, b, c)
		require.Equal(w, []uint64{2, 2}, []uint64{a.sees(c).Generation, b.sees(c).Generation})
	})
}
