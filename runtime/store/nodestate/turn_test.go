package nodestate

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/semaphore"
)

func TestWholeWritesTakeTurnsAndNoneHoldsTheOthersUpForLong(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		room, began := semaphore.NewWeighted(wholeBytes), time.Now()
		take := func(ctx context.Context, kept int64) {
			next := takeTurn(ctx, room)
			t.Cleanup(next.end)
			next.keep(kept)
		}
		for range 1000 {
			take(t.Context(), 1<<10)
		}
		for range 3 {
			take(t.Context(), 1<<30)
		}
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		take(ended, 0)
		require.Zero(t, time.Since(began), "small writes wait side by side")
		take(t.Context(), 0)
		require.Equal(t, turnLease, time.Since(began))
	})
}
