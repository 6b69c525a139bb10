package rollout

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/controlplane/consensus"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/message"
)

// follower is the only other node of a leader. It has a state of its own, and can fall silent.
type follower struct {
	agent.Runtime
	*agent.Agent
	machine    *state.Machine
	dead, lost atomic.Bool
}

func (*follower) Depose(context.Context, uint64) error { return nil }

func (f *follower) Heartbeat(ctx context.Context, beat *agent.Heartbeat) (*agent.Presence, error) {
	if f.dead.Load() {
		return nil, unanswered(ctx, time.Second)
	}
	return f.Agent.Heartbeat(ctx, beat)
}

func (f *follower) Handle(ctx context.Context, leader string, request agent.Request) (agent.Status, error) {
	if f.dead.Load() {
		return agent.Status{}, unanswered(ctx, time.Hour)
	}
	return f.Agent.Handle(ctx, leader, request)
}

func unanswered(ctx context.Context, deadline time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, deadline)
	defer cancel()
	<-ctx.Done()
	return ctx.Err()
}

type following struct{ *follower }

func (following) Silent() bool         { return false }
func (f following) Agent(string) Agent { return f.follower }

func (f following) Members() (members scheduler.Members) {
	if !f.lost.Load() {
		members.Live = []string{"follower"}
	}
	return members
}

// withFollower runs a test with a leader that has applied one entry more than its follower.
func withFollower(t *testing.T, test func(*testing.T, *Rollout, *follower)) {
	synctest.Test(t, func(t *testing.T) {
		open := func() *state.Machine {
			machine, err := state.Open(vfs.NewMem(), "state")
			require.NoError(t, err)
			t.Cleanup(func() { require.NoError(t, machine.Close()) })
			return machine
		}
		leader, f := open(), &follower{machine: open()}
		f.Agent = agent.New(agent.Config{State: f.machine, Runtime: f})
		defer f.Close()
		applyFirstEntry(t, leader)
		r := New(Config{Self: "leader", Term: 1, State: leader, Nodes: following{f}, Logger: slog.New(slog.DiscardHandler)})
		ctx, cancel := context.WithCancel(t.Context())
		var loop sync.WaitGroup
		defer loop.Wait()
		defer cancel()
		loop.Go(func() { r.Run(ctx) })
		synctest.Wait()
		test(t, r, f)
	})
}

func applyFirstEntry(t *testing.T, machine *state.Machine) {
	_, err := machine.Apply(t.Context(), []consensus.Entry{{Position: consensus.Position{Index: 1, Term: 1}}})
	require.NoError(t, err)
}

func took(do func()) time.Duration {
	began := time.Now()
	do()
	return time.Since(began)
}

func TestAResultWaitsForANodeThatLags(t *testing.T) {
	withFollower(t, func(t *testing.T, r *Rollout, f *follower) {
		publish := func() { r.Publish(t.Context()) }
		require.Equal(t, visibilityTimeout, took(publish))
		time.AfterFunc(1100*time.Millisecond, func() { applyFirstEntry(t, f.machine) })
		require.Equal(t, 1100*time.Millisecond, took(publish))
		require.Zero(t, took(publish))
	})
}

func TestAResultWaitsForNoNodeWhoseHeartbeatHasFailed(t *testing.T) {
	withFollower(t, func(t *testing.T, r *Rollout, f *follower) {
		publish := func() { r.Publish(t.Context()) }
		f.dead.Store(true)
		require.Equal(t, heartbeatInterval+time.Second, took(publish))
		require.Zero(t, took(publish))

		f.dead.Store(false)
		time.Sleep(2 * time.Second)
		require.Equal(t, visibilityTimeout, took(publish))
	})
}

func TestTheLossOfANodeEndsTheRequestThatWaitsForIt(t *testing.T) {
	withFollower(t, func(t *testing.T, r *Rollout, f *follower) {
		f.dead.Store(true)
		time.AfterFunc(quickInterval, func() { f.lost.Store(true) })
		require.LessOrEqual(t, took(func() {
			all, err := r.send(t.Context(), agent.Request{Duty: message.DutyStatus})
			require.NoError(t, err)
			require.Empty(t, all)
		}), quickInterval+heartbeatInterval)
	})
}
