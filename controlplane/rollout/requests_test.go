package rollout

import (
	"bytes"
	"context"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/machine"
	"nervix/generated/message"
	"nervix/runtime/pause"
)

// drain is a runtime whose installation waits in some phases. It notes what the barrier has answered.
type drain struct {
	agent.Runtime
	phases []machine.DrainState
	// hold keeps a detached drain from ending.
	hold     chan struct{}
	busy     bool
	heard    []bool
	detached bool
}

func (*drain) Depose(context.Context, uint64) error { return nil }

func (d *drain) Prepare(ctx context.Context, barrier pause.Barrier, _ *state.View, _ string) (bool, error) {
	for _, phase := range d.phases {
		d.heard = append(d.heard, barrier.Wait(ctx, phase, d.busy))
	}
	d.detached = barrier.Detached()
	if d.hold != nil {
		<-d.hold
	}
	return false, nil
}

// agents are the nodes of a cluster without a network.
type agents map[string]Agent

func (a agents) Members() scheduler.Members {
	return scheduler.Members{Live: slices.Sorted(maps.Keys(a))}
}
func (a agents) Silent() bool            { return false }
func (a agents) Agent(node string) Agent { return a[node] }

// release2 is a node that names no phase, and refuses what was added to a request since.
type release2 struct {
	Agent
	t *testing.T
}

func (r release2) Handle(ctx context.Context, leader string, request agent.Request) (agent.Status, error) {
	if request.Detach {
		r.t.Error("a node of release 2 cannot decode this request")
	}
	status, err := r.Agent.Handle(ctx, leader, request)
	status.Phase = ""
	return status, err
}

// prepareAll sends one request to nodes with the given drains, and returns the log of the leader. It calls meanwhile
// when everything waits.
func prepareAll(t *testing.T, drains map[string]*drain, old string, meanwhile func()) string {
	committed, err := state.Open(vfs.NewMem(), "state")
	require.NoError(t, err)
	defer committed.Close()
	nodes := agents{}
	for name, d := range drains {
		local := agent.New(agent.Config{State: committed, Runtime: d})
		defer local.Close()
		nodes[name] = local
		if name == old {
			nodes[name] = release2{local, t}
		}
	}
	var log bytes.Buffer
	r := New(Config{Self: "a", Term: 1, State: committed, Nodes: nodes, Logger: slog.New(slog.NewTextHandler(&log, nil))})
	ended := make(chan answers)
	go func() {
		all, _ := r.send(t.Context(), agent.Request{Duty: message.DutyPrepare, Domain: "d"})
		ended <- all
	}()
	synctest.Wait()
	meanwhile()
	all := <-ended
	require.True(t, r.complete(all))
	require.NoError(t, all.fault())
	return log.String()
}

var (
	swapping = []machine.DrainState{machine.DrainStateCheckingGates, machine.DrainStateFlushingProducers, machine.DrainStateFlushingOwner}
	stopping = []machine.DrainState{machine.DrainStateStopping, machine.DrainStateFreezing, machine.DrainStateSettling}
)

// The others must not wait for it: its rows may need the gates that they open at their end.
func TestNodeInAnotherPhaseDrainsWithoutTheOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, b, c := &drain{phases: stopping, busy: true, hold: make(chan struct{})}, &drain{phases: swapping}, &drain{phases: swapping}
		log := prepareAll(t, map[string]*drain{"a": a, "b": b, "c": c}, "", func() {
			require.Equal(t, []bool{false, false, false}, b.heard)
			require.Equal(t, b.heard, c.heard)
			close(a.hold)
		})
		require.Equal(t, []bool{true, false, false}, []bool{a.detached, b.detached, c.detached})
		require.Equal(t, 1, strings.Count(log, "code=drain_phase_mismatch"))
		require.Contains(t, log, "node 'a' is in phase STOPPING of a drain while others are in CHECKING_GATES")
	})
}

func TestNodeOfRelease2MatchesAnyPhase(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, b, c := &drain{phases: swapping}, &drain{phases: stopping, busy: true}, &drain{phases: swapping}
		require.Empty(t, prepareAll(t, map[string]*drain{"a": a, "b": b, "c": c}, "b", func() {}))
		for _, d := range []*drain{a, b, c} {
			require.Equal(t, []bool{true, true, true}, d.heard)
			require.False(t, d.detached)
		}
	})
}
