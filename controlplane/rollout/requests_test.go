package rollout

import (
	"bytes"
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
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

// prepareAll sends one request to nodes with the given drains, and returns the log of the leader. It calls meanwhile
// when everything waits.
func prepareAll(t *testing.T, drains map[string]*drain, meanwhile func()) string {
	committed, err := state.Open(vfs.NewMem(), "state")
	require.NoError(t, err)
	defer committed.Close()
	nodes := agents{}
	for name, d := range drains {
		local := agent.New(agent.Config{State: committed, Runtime: d})
		defer local.Close()
		nodes[name] = local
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
		log := prepareAll(t, map[string]*drain{"a": a, "b": b, "c": c}, func() {
			require.Equal(t, []bool{false, false, false}, b.heard)
			require.Equal(t, b.heard, c.heard)
			close(a.hold)
		})
		require.Equal(t, []bool{true, false, false}, []bool{a.detached, b.detached, c.detached})
		require.Equal(t, 1, strings.Count(log, "code=drain_phase_mismatch"))
		require.Contains(t, log, "node 'a' is in phase STOPPING of a drain while others are in CHECKING_GATES")
	})
}

// gates is a runtime whose engagement ends with a fault, once the test lets it.
type gates struct {
	drain
	fault error
	calls atomic.Int32
}

func (g *gates) Engage(ctx context.Context, _ pause.Barrier, _ pause.Identity, _ pause.Scope) error {
	g.calls.Add(1)
	<-g.hold
	return cmp.Or(ctx.Err(), g.fault)
}

func (*gates) Release(context.Context, pause.Identity) error { return nil }

// hasty gives every request up after a moment, as a lost connection would.
type hasty struct{ Agent }

func (h hasty) Handle(ctx context.Context, leader string, request agent.Request) (agent.Status, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Millisecond)
	defer cancel()
	status, err := h.Agent.Handle(ctx, leader, request)
	return status, cmp.Or(err, ctx.Err())
}

func TestAnEngagementOutlivesItsRequestAndKeepsItsFault(t *testing.T) {
	for _, fault := range []error{nil, &failure.PauseEnded{Pause: "p"}, &failure.EntityDrainTimeout{Domain: "d"}} {
		synctest.Test(t, func(t *testing.T) {
			committed, err := state.Open(vfs.NewMem(), "state")
			require.NoError(t, err)
			defer committed.Close()
			g := &gates{drain: drain{hold: make(chan struct{})}, fault: fault}
			node := agent.New(agent.Config{State: committed, Runtime: g})
			defer node.Close()
			time.AfterFunc(time.Second, func() { close(g.hold) })
			r := New(Config{Self: "a", Term: 1, State: committed, Nodes: agents{"b": hasty{node}}, Logger: slog.New(slog.DiscardHandler)})
			require.Equal(t, fault, r.Pause(t.Context(), pause.Identity{Number: 1}, pause.Scope{Domain: "d"}))
			require.EqualValues(t, 1, g.calls.Load())
		})
	}
}
