package pause

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

var (
	first = Identity{Node: "a", Run: 2, Number: 1}
	shop  = Scope{Domain: "shop", Relays: []string{"in", "out"}}
)

// withTable runs a test with a table whose drains take a second. held counts what is paused.
func withTable(t *testing.T, test func(t *testing.T, table *Table, held *atomic.Int32)) {
	synctest.Test(t, func(t *testing.T) {
		var held atomic.Int32
		table := NewTable(func(ctx context.Context, _ Barrier, _ Scope) (func(), error) {
			select {
			case <-ctx.Done():
				return nil, ctx.Err()
			case <-time.After(time.Second):
				held.Add(1)
				return func() { held.Add(-1) }, nil
			}
		})
		test(t, table, &held)
		table.Close()
		require.Zero(t, held.Load())
	})
}

func TestSameIdentityAndScopeAreOnePause(t *testing.T) {
	withTable(t, func(t *testing.T, table *Table, held *atomic.Int32) {
		gone, cancel := context.WithCancel(t.Context())
		cancel()
		require.ErrorIs(t, table.Engage(gone, Alone, first, shop, time.Minute), context.Canceled)
		require.Equal(t, Draining, table.Status(first).State)
		go func() { assert.NoError(t, table.Engage(t.Context(), Alone, first, shop, time.Minute)) }()
		require.NoError(t, table.Engage(t.Context(), Alone, first, Scope{Domain: "shop", Relays: []string{"out", "in", "out"}}, time.Minute))
		synctest.Wait()
		require.EqualValues(t, 1, held.Load())
		require.ErrorIs(t, table.Engage(t.Context(), Alone, first, Scope{Domain: "shop"}, time.Minute), failure.CodePauseScopeMismatch)
		_ = table.Release(gone, first)
		synctest.Wait()
		require.Zero(t, held.Load())
	})
}

func TestForeignIdentitySeesAndRemovesNothing(t *testing.T) {
	withTable(t, func(t *testing.T, table *Table, held *atomic.Int32) {
		require.NoError(t, table.Engage(t.Context(), Alone, first, shop, time.Minute))
		for _, foreign := range []Identity{{"b", 2, 1}, {"a", 1, 1}, {"a", 2, 2}} {
			require.Equal(t, Status{}, table.Status(foreign))
			require.ErrorIs(t, table.Engage(t.Context(), Alone, foreign, shop, time.Minute), failure.CodePauseBusy)
			require.NoError(t, table.Release(t.Context(), foreign))
		}
		require.Equal(t, Drained, table.Status(first).State)
		require.EqualValues(t, 1, held.Load())
	})
}

func TestEndedPauseNeverBeginsAgain(t *testing.T) {
	withTable(t, func(t *testing.T, table *Table, held *atomic.Int32) {
		require.NoError(t, table.Engage(t.Context(), Alone, first, shop, time.Minute))
		time.Sleep(time.Minute)
		require.Equal(t, Expired, table.Status(first).State)
		for id := first; id.Number < 2*remembered; id.Number++ {
			require.Zero(t, held.Load())
			require.ErrorIs(t, table.Engage(t.Context(), Alone, first, shop, time.Minute), failure.CodePauseEnded)
			require.NoError(t, table.Release(t.Context(), id))
			require.ErrorIs(t, table.Engage(t.Context(), Alone, id, shop, time.Minute), failure.CodePauseEnded)
		}
		require.Len(t, table.known, remembered)
		require.NoError(t, table.Engage(t.Context(), Alone, Identity{"a", 3, 1}, shop, time.Minute))
	})
}

func TestADeadlineEndsOnlyItsOwnPause(t *testing.T) {
	withTable(t, func(t *testing.T, table *Table, held *atomic.Int32) {
		second := first
		second.Number++
		require.NoError(t, table.Engage(t.Context(), Alone, first, shop, time.Minute))
		require.NoError(t, table.Release(t.Context(), first))
		require.NoError(t, table.Engage(t.Context(), Alone, second, shop, time.Hour))
		time.Sleep(time.Hour - time.Minute)
		require.Equal(t, []any{Drained, int32(1)}, []any{table.Status(second).State, held.Load()})
		time.Sleep(time.Minute)
		require.Equal(t, []any{Expired, int32(0)}, []any{table.Status(second).State, held.Load()})
	})
}

func TestACallerThatIsGoneLeavesNothingHalfDone(t *testing.T) {
	withTable(t, func(t *testing.T, table *Table, held *atomic.Int32) {
		ctx, leave := context.WithCancel(t.Context())
		require.NoError(t, table.Engage(ctx, Alone, first, shop, time.Minute))
		leave()
		synctest.Wait()
		require.Equal(t, []any{Drained, int32(1)}, []any{table.Status(first).State, held.Load()})
		_ = table.Release(ctx, first) // it may or may not wait for the end
		synctest.Wait()
		require.Equal(t, []any{Released, int32(0)}, []any{table.Status(first).State, held.Load()})
	})
}
