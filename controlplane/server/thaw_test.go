package server

import (
	"context"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/ack"
)

// frozenNode has the domains moved and same. The test makes its pulses, so a freeze is a time without them.
type frozenNode struct {
	*thaw
	// log is the revision of moved at the leader, or 0 without one. runs is the revision that is installed.
	log, runs uint64
}

func at(moved uint64) revisions {
	return func(domain string) uint64 { return map[string]uint64{"moved": moved, "same": 2}[domain] }
}

func (*frozenNode) unavailability() time.Duration   { return 3 * time.Second }
func (*frozenNode) applied() revisions              { return at(1) }
func (n *frozenNode) installed(string) uint64       { return n.runs }
func (*frozenNode) ownsEmitter(_, name string) bool { return name == "kept" }

func (n *frozenNode) committed(ctx context.Context) revisions {
	if n.log == 0 {
		<-ctx.Done()
		return nil
	}
	return at(n.log)
}

// live makes pulses for a time, and returns whether posts to each domain wait then.
func (n *frozenNode) live(ctx context.Context, d time.Duration) [2]bool {
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(pulseInterval) {
		n.beat(ctx)
	}
	return [2]bool{n.hold("moved") != nil, n.hold("same") != nil}
}

func freeze(t *testing.T, d time.Duration, test func(*testing.T, *frozenNode)) {
	synctest.Test(t, func(t *testing.T) {
		n := &frozenNode{runs: 1}
		n.thaw = newThaw(n, slog.New(slog.DiscardHandler))
		require.Equal(t, [2]bool{}, n.live(t.Context(), time.Second))
		time.Sleep(d)
		test(t, n)
	})
}

func TestPostsWaitAfterAFreezeUntilTheirDomainIsUpToDate(t *testing.T) {
	freeze(t, 3*time.Second, func(t *testing.T, n *frozenNode) {
		first := n.hold("same")
		require.True(t, first.Lossless && !first.Over(), "a post comes before the first pulse")
		n.log = 1
		require.Equal(t, [2]bool{true, true}, n.live(t.Context(), thawDelay), "the failover may be on its way into the log")
		require.True(t, first.Over())
		n.log = 5
		require.Equal(t, [2]bool{true, false}, n.live(t.Context(), time.Second))
		n.runs = 5
		require.Equal(t, [2]bool{}, n.live(t.Context(), 0))
	})
}

func TestPostsGoOnAfterAFreezeWithoutALeader(t *testing.T) {
	freeze(t, time.Minute, func(t *testing.T, n *frozenNode) {
		require.Equal(t, [2]bool{true, true}, n.live(t.Context(), thawTimeout-time.Second))
		require.Equal(t, [2]bool{}, n.live(t.Context(), 2*time.Second))
	})
}

func TestShortFreezeHoldsNoPost(t *testing.T) {
	freeze(t, 1500*time.Millisecond, func(t *testing.T, n *frozenNode) {
		require.Equal(t, [2][2]bool{}, [2][2]bool{n.live(t.Context(), 0), n.live(t.Context(), pulseInterval)})
	})
}

func TestEmittersWriteAfterAFreezeOnlyIfTheyAreStillOwned(t *testing.T) {
	freeze(t, 3*time.Second, func(t *testing.T, n *frozenNode) {
		permit := func(name string, fenced bool) error {
			ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
			defer cancel()
			return n.permit(ctx, "moved", revision.Identity{Name: name}, fenced)
		}
		require.ErrorIs(t, permit("kept", false), context.DeadlineExceeded, "a write comes before the first pulse")
		n.live(t.Context(), time.Second)
		require.ErrorIs(t, permit("kept", false), context.DeadlineExceeded, "no leader has answered")
		n.log = 5
		for _, wait := range []time.Duration{time.Second, 2 * thawTimeout} {
			n.live(t.Context(), wait)
			require.NoError(t, permit("kept", false))
			require.ErrorIs(t, permit("lost", false), ack.ErrStopped)
		}
		n.runs = 5
		require.NoError(t, permit("lost", false), "a later move drains the emitter")
		require.ErrorIs(t, permit("lost", true), ack.ErrStopped)
		require.NoError(t, permit("kept", true))
	})
}
