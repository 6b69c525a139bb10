package inspect

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/controlplane/consensus"
	"nervix/controlplane/state"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/runtime/interconnect"
)

var statusTime = time.Unix(1_800_000_000, 0)

// probed returns a live peer whose last probe is one second old, and whose outcome is four seconds old.
func probed(name string, outcome cluster.Outcome, available bool) cluster.Peer {
	return cluster.Peer{
		Target: interconnect.Target{Node: name, Endpoint: name + ":5"}, Live: true, Available: available, Generation: 1,
		Health: cluster.Health{Outcome: outcome, At: statusTime.Add(-time.Second), Since: statusTime.Add(-4 * time.Second)},
	}
}

// viewOf returns a state with empty domains.
func viewOf(t *testing.T, domains ...string) *state.View {
	machine, err := state.Open(vfs.NewMem(), "state")
	require.NoError(t, err)
	defer func() { require.NoError(t, machine.Close()) }()
	commands := []record.Command{&record.Configure{Settings: record.Settings{RetryValidity: 900_000, HistoryCapacity: 100}}}
	for i, name := range domains {
		reference := "01a3185c-5000-7000-8000-00000000000" + string(rune('0'+i))
		commands = append(commands, &record.Admit{Execution: record.Execution{Reference: reference, Owner: "u", Statement: &statement.StartDomain{}}},
			&record.Record{Reference: reference, Effect: &record.DomainCreation{Name: name}, Final: true})
	}
	for i, command := range commands {
		proposal, err := state.Encode(statusTime.UnixMilli(), command)
		require.NoError(t, err)
		_, err = machine.Apply(t.Context(), []consensus.Entry{{Position: consensus.Position{Index: uint64(i + 1), Term: 1}, Kind: consensus.EntryCommand, Command: proposal}})
		require.NoError(t, err)
	}
	return machine.View()
}

func TestStatusOfAHealthyCluster(t *testing.T) {
	a := probed("a", cluster.Healthy, true)
	a.Addresses.Session, a.Generation, a.SameBuild = "a:1", 2, true
	c := &Cluster{
		ID: "demo", Self: "b", Role: "Follower", Leader: "a", Term: 3, Index: 9, Applied: 8, Seeds: []string{"a:5", "b:5"},
		Members: []Member{{Name: "b", Address: "b:5"}, {Name: "a", Address: "a:5", Voter: true}},
		Peers:   []cluster.Peer{a}, Now: statusTime, UnavailabilityInterval: 10 * time.Second,
	}
	require.Equal(t, []string{
		"[chitchat]", "cluster_id: demo", "seed_nodes: a:5,b:5", "self: b", "live_nodes: a,b",
		"[raft]", "raft.id: b", "raft.current_leader: a", "raft.current_term: 3", "raft.state: Follower",
		"raft.node_unavailability_timeout: 10s", "raft.cordoned_nodes: (none)", "raft.last_log_index: 9", "raft.last_applied: 8",
		"raft.cluster_release: 2", "raft.membership:", "- a [voter] a:5", "- b [learner] b:5",
		"[interconnect]", "- a: addr=a:5 status=connected generation=2 observation=healthy age=1s availability=available sessions=a:1",
		"[domains]", "- hidden status=Stopped pace=UNPACED", "- open status=Stopped pace=UNPACED",
		"[schedule]", "- domain=open nodes=none", "- 1 schedule(s) hidden; the right READ on a domain shows its own",
		"[warnings]", "- none",
	}, Status(c, viewOf(t, "hidden", "open"), func(domain string) bool { return domain == "open" }))
}

func TestOnlyAFreshHealthyProbeIsConnected(t *testing.T) {
	old := func(p cluster.Peer) cluster.Peer {
		p.Health.At = statusTime.Add(-10 * time.Second)
		return p
	}
	unobserved := probed("p", cluster.Unobserved, true)
	unobserved.Health = cluster.Health{}
	c := &Cluster{Now: statusTime, UnavailabilityInterval: 10 * time.Second}
	for want, p := range map[string]cluster.Peer{
		"connected generation=1 observation=healthy age=1s availability=available":              probed("p", cluster.Healthy, true),
		"connecting generation=1 observation=none age=- availability=unknown":                   unobserved,
		"connecting generation=1 observation=healthy age=10s availability=unknown":              old(probed("p", cluster.Healthy, true)),
		"connecting generation=1 observation=capacity_exhausted age=1s availability=unknown":    probed("p", cluster.Exhausted, true),
		"connecting for 4s generation=1 observation=failure age=1s availability=available":      probed("p", cluster.Failed, true),
		"unavailable for 4s generation=1 observation=failure age=1s availability=unavailable":   probed("p", cluster.Failed, false),
		"unavailable for 10s generation=1 observation=healthy age=10s availability=unavailable": old(probed("p", cluster.Healthy, false)),
	} {
		require.Equal(t, "- p: addr=p:5 status="+want+" sessions=-", c.peerLine(p))
	}
}

func TestStatusWarnsWhereItsSourcesDisagree(t *testing.T) {
	gone := probed("gone", cluster.Failed, false)
	gone.Live = false
	c := &Cluster{
		Self: "self", Now: statusTime, UnavailabilityInterval: 10 * time.Second,
		// A node whose store is being replaced is a member twice.
		Members: []Member{{Name: "self"}, {Name: "gone"}, {Name: "gone"}, {Name: "unheard"}},
		Peers:   []cluster.Peer{gone, probed("stranger", cluster.Healthy, true)},
	}
	lines := Status(c, viewOf(t), nil)
	require.Subset(t, lines, []string{"live_nodes: self,stranger", "raft.current_leader: (none)", "seed_nodes: (none)"})
	require.Equal(t, []string{
		"[warnings]", "- member 'gone' is unavailable", "- member 'unheard' is not visible in gossip",
		"- no leader is known; nothing changes or fails over until one is, and this status may be out of date",
		"- node 'stranger' is visible in gossip but is no member",
		"- the cluster runs as release 2 until these members are upgraded or dropped: gone,unheard",
	}, lines[slices.Index(lines, "[warnings]"):])
}

func TestStatusWarnsWhenNoNodeMayBecomeAnOwner(t *testing.T) {
	c := &Cluster{
		Self: "self", Members: []Member{{Name: "self", Voter: true}, {Name: "gone", Voter: true}, {Name: "other", Voter: true}},
		Peers: []cluster.Peer{probed("gone", cluster.Failed, false), probed("other", cluster.Healthy, true)},
	}
	require.Empty(t, c.cordons([]string{"self"}))
	require.Len(t, c.cordons([]string{"other", "self"}), 1)
}

func TestStatusNamesTheMembersThatHoldTheReleaseBack(t *testing.T) {
	upgraded := probed("upgraded", cluster.Healthy, true)
	upgraded.SameBuild = true
	c := &Cluster{
		Self: "self", Members: []Member{{Name: "unheard"}, {Name: "self"}, {Name: "upgraded"}, {Name: "old"}},
		Peers: []cluster.Peer{upgraded, probed("old", cluster.Healthy, true), probed("stranger", cluster.Healthy, true)},
	}
	require.Equal(t, []string{"- the cluster runs as release 2 until these members are upgraded or dropped: old,unheard"}, c.lagging(viewOf(t)))
}

func TestStatusWarnsByAvailabilityAndListsGossipApart(t *testing.T) {
	quiet := probed("quiet", cluster.Healthy, true)
	quiet.Live = false
	lines := Status(&Cluster{
		Self: "self", Now: statusTime, UnavailabilityInterval: 10 * time.Second,
		Members: []Member{{Name: "self"}, {Name: "failing"}, {Name: "quiet"}}, Peers: []cluster.Peer{probed("failing", cluster.Failed, false), quiet},
	}, viewOf(t), nil)
	require.Subset(t, lines, []string{"live_nodes: failing,self", "- member 'failing' is unavailable"})
	require.NotContains(t, strings.Join(lines, "\n"), "member 'quiet'")
}
