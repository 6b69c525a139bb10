package clock

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestWallFollowsCorrectionsWithoutGoingBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var set time.Duration
		utc := func() int64 { return time.Now().Add(set).UnixNano() }
		wall := NewWall(utc)
		require.Equal(t, utc(), wall.Now())
		set += time.Hour
		before := wall.Now()
		require.Equal(t, utc(), before, "forwards at once")
		set -= time.Minute
		require.Equal(t, before, wall.Now())
		time.Sleep(16 * time.Second)
		require.Equal(t, before+int64(15*time.Second), wall.Now())
		require.Equal(t, wall.Now(), wall.At(utc()))
		set += time.Second
		require.Equal(t, before+int64(15*time.Second), wall.Now(), "a step within the lead")
		time.Sleep(16 * time.Minute)
		require.Equal(t, utc(), wall.Now(), "the system has caught up")
	})
}

func TestFakeTimeLeavesTheWallOfTheMachineAlone(t *testing.T) {
	before := Wall{}.Now()
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(100 * 365 * 24 * time.Hour)
		require.Equal(t, time.Now().UnixNano(), Wall{}.Now())
	})
	require.GreaterOrEqual(t, Wall{}.Now(), before)
	require.WithinDuration(t, time.Now(), time.Unix(0, Wall{}.Now()), time.Hour)
}

func TestReadingFromBeforeAStepBackIsNotInTheFuture(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var set time.Duration
		wall := NewWall(func() int64 { return time.Now().Add(set).UnixNano() })
		arrived := wall.Now()
		set -= time.Hour
		require.Equal(t, arrived, wall.At(arrived))
	})
}

func TestOvertakenReaderDoesNotSetTheWallBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var set time.Duration
		var meanwhile func()
		wall := NewWall(func() int64 {
			if run := meanwhile; run != nil {
				meanwhile = nil
				run()
			}
			return time.Now().Add(set).UnixNano()
		})
		seen := wall.Now()
		meanwhile = func() {
			time.Sleep(time.Second)
			seen = wall.Now()
			set -= time.Hour
		}
		wall.Now()
		require.GreaterOrEqual(t, wall.Now(), seen)
	})
}
