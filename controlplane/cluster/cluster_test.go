package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster/gossip"
	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/runtime/interconnect"
)

// The tests with several nodes are in tools/test/simulation.

func TestAvailability(t *testing.T) {
	const interval = 3 * time.Second
	outcomes := map[rune]Outcome{'h': Healthy, 'f': Failed, 'x': Exhausted}
	for _, c := range []struct {
		seconds         string // one observation each; a dot is none
		live, available bool
	}{
		{"", true, true},
		{"", false, false},
		{"fff", true, true},
		{"ffff", true, false},
		{"ffffh", true, true},
		{"fffxfff", true, true},
		{"fff...f", true, true},
		{"ffff...", true, true},
		{"h..", false, true},
		{"h...", false, false},
		{"hfx", false, true},
		{"ffff", false, false},
	} {
		p, now := peer{live: c.live, wasLive: true}, time.Unix(0, 0)
		for _, second := range c.seconds {
			if now = now.Add(time.Second); second != '.' {
				p.health.observe(outcomes[second], now, interval)
			}
		}
		require.Equal(t, c.available, p.available(now, interval), "%+v", c)
	}
}

func TestPlan(t *testing.T) {
	member := func(id consensus.MemberID) consensus.Member {
		return consensus.Member{ID: id, Node: "a", Address: "a:1"}
	}
	process := func(id consensus.MemberID) Peer {
		return Peer{Target: interconnect.Target{Node: "a", Endpoint: "a:1", Incarnation: 6}, Member: id, Live: true}
	}
	m := consensus.Membership{Voters: []consensus.MemberID{1}, Members: []consensus.Member{member(1)}}
	m.Removals = []consensus.Removal{{Node: "a", Incarnation: 5}}
	require.Nil(t, plan(m, process(1), true))
	require.Equal(t, change{{Kind: consensus.ChangeAddLearner, Member: member(2)}}, plan(m, process(2), false))
	for name, spoil := range map[string]func(*Peer){
		"dead":              func(p *Peer) { p.Live = false },
		"no endpoint":       func(p *Peer) { p.Endpoint = "" },
		"no store":          func(p *Peer) { p.Member = 0 },
		"removed":           func(p *Peer) { p.Incarnation = 5 },
		"another node's id": func(p *Peer) { p.Node, p.Member = "b", 1 },
	} {
		p := process(2)
		spoil(&p)
		require.Nil(t, plan(m, p, true), name)
	}
	m.Learners, m.Members = []consensus.MemberID{2}, append(m.Members, member(2))
	require.Nil(t, plan(m, process(2), false))
	require.Equal(t, change{{Kind: consensus.ChangeRemove, Member: member(1)}, {Kind: consensus.ChangeAddVoter, Member: member(2)}}, plan(m, process(2), true))
	require.Equal(t, change{{Kind: consensus.ChangeRemove, Member: member(2)}}, plan(m, process(3), false), "wiped again")
}

// The leader has run for a week. The node has started after it, and was cut off until gossip forgot it.
func TestRemovalKeepsAForgottenProcessOut(t *testing.T) {
	now := time.Now()
	ago := func(d time.Duration) uint64 { return uint64(now.Add(-d).UnixNano()) }
	excludes := func(leader, node time.Duration) bool {
		var m consensus.Membership
		m.Removals = []consensus.Removal{{Node: "a", Incarnation: unheardSince(ago(leader), now)}}
		return m.Excludes("a", ago(node))
	}
	const week = 7 * 24 * time.Hour
	require.True(t, excludes(week, gossip.Retention+time.Minute))
	require.True(t, excludes(time.Hour, 2*time.Hour), "it was away before the leader started")
	require.False(t, excludes(week, -time.Second), "its next process may join")
}

func TestLimitsThatCannotWorkAreRefused(t *testing.T) {
	for _, config := range []Config{{Unavailability: func() time.Duration { return time.Second }}, {Consensus: consensus.Config{Limits: consensus.Limits{ProposalBytes: 8 << 20}}}} {
		require.ErrorIs(t, config.prepare(), failure.CodeInvalidConsensusConfig)
	}
}
