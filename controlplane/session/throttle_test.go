package session

import (
	"context"
	"net/netip"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

var here, there = netip.MustParseAddr("127.0.0.1"), netip.MustParseAddr("127.0.0.2")

// delayed makes a wrong attempt and requires its refusal to wait between half of a delay and all of it.
func delayed(t *testing.T, th *throttle, who claimant, delay time.Duration) {
	t.Helper()
	at, err := th.check(t.Context(), who, func() bool { return false })
	require.NoError(t, err)
	require.InDelta(t, delay*3/4, time.Until(at), float64(delay/4))
}

func TestRepeatedFailuresAreDelayedProgressively(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		th, alice := newThrottle(DefaultConfig().Throttle), claimant{origin: here, user: "alice"}
		for _, millis := range []int{250, 250, 250, 350, 450, 550, 650, 750, 850} {
			delayed(t, th, alice, time.Duration(millis)*time.Millisecond)
		}
		delayed(t, th, claimant{origin: here, user: "bob"}, th.config.Base)
		delayed(t, th, claimant{origin: there, user: "alice"}, th.config.Base)
		time.Sleep(th.config.Memory)
		delayed(t, th, alice, th.config.Base)
	})
}

func TestChangingNamesEscapesNoDelay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		th := newThrottle(DefaultConfig().Throttle)
		th.config.Users = 10
		for i := range 1000 {
			_, err := th.check(t.Context(), claimant{origin: here, user: strconv.Itoa(i)}, func() bool { return false })
			require.NoError(t, err)
		}
		delayed(t, th, claimant{origin: here, user: "new"}, th.config.Cap)
		require.Len(t, th.known, 10)
	})
}

// The guessers do not wait for their refusals, so the queue is always full.
func TestGuessesAreBoundedAndUsersPass(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		config := DefaultConfig()
		th, alice := newThrottle(config.Throttle), claimant{origin: here, user: "alice"}
		ctx, cancel := context.WithTimeout(t.Context(), config.AuthDeadline)
		defer cancel()
		var guessers sync.WaitGroup
		var guesses atomic.Int64
		for range 1000 {
			guessers.Go(func() {
				for ctx.Err() == nil {
					_, _ = th.check(ctx, alice, func() bool { return guesses.Add(1) == 0 })
				}
			})
		}
		synctest.Wait()
		login := func(who claimant) time.Duration {
			began := time.Now()
			_, err := th.check(ctx, who, func() bool { return true })
			require.NoError(t, err)
			return time.Since(began)
		}
		require.LessOrEqual(t, login(claimant{origin: there, user: "alice"}), 2*th.config.Pace)
		require.LessOrEqual(t, login(claimant{origin: here, user: "bob"}), 2*th.config.Pace)
		login(alice)
		guessers.Wait()
		require.InDelta(t, 2000+2500, guesses.Load(), 2)
		require.Empty(t, th.waiting)
	})
}

func TestSlowCheckHoldsUpOnlyItsClaimant(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		th, outcome := newThrottle(DefaultConfig().Throttle), make(chan bool)
		var begun atomic.Int64
		for _, who := range []claimant{{here, "alice", false}, {here, "alice", false}, {here, "bob", false}, {there, "alice", false}} {
			go func() {
				_, _ = th.check(t.Context(), who, func() bool { return begun.Add(1) > 0 && <-outcome })
			}()
		}
		time.Sleep(time.Second)
		require.EqualValues(t, 3, begun.Load())
		close(outcome)
		synctest.Wait()
		require.EqualValues(t, 4, begun.Load())
	})
}
