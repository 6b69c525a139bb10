package position

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/ack"
	"nervix/runtime/store/nodestate"
)

// isNew adds a row of a reader, as the only one of its batch.
func isNew(p *Set, committed, opened, offset int64) bool {
	log := &ack.Log{ID: 7}
	log.Set(committed, opened)
	p.BeginBatch()
	return p.Add(ack.Position{Log: log, Offset: offset})
}

func reloaded(t *testing.T, p *Set) *Set {
	var changes nodestate.Changes
	p.Capture(&changes, true)
	next := &Set{}
	for _, table := range changes.Named {
		named, err := table()
		require.NoError(t, err)
		next.Restore(named)
	}
	return next
}

func TestALateRowOfAFormerOwnerIsNoRewind(t *testing.T) {
	for name, opened := range map[string][2]int64{"a partition": {100, 200}, "an outbox": {ack.NeverRewound, ack.NeverRewound}} {
		t.Run(name, func(t *testing.T) {
			former, present := opened[0], opened[1]
			p := &Set{}
			require.True(t, isNew(p, 0, former, 3))
			require.True(t, isNew(p, 10, present, 12))
			for _, p := range []*Set{p, reloaded(t, p)} {
				require.False(t, isNew(p, 0, former, 3))
				require.False(t, isNew(p, 0, former, 12))
				require.False(t, isNew(p, 10, present, 12))
				require.True(t, isNew(p, 0, former, 13), "its row may be the first to come")
			}

			require.False(t, isNew(p, 500, present, 12))
			require.False(t, isNew(reloaded(t, p), 0, former, 12), "a track without positions keeps its floor")
		})
	}
}

func TestASaveHasOnlyTheWordsThatHaveGrown(t *testing.T) {
	p, restored := &Set{}, &Set{}
	for offset := range int64(100) {
		require.True(t, isNew(p, 0, 1, offset<<20))
		var changes nodestate.Changes
		p.Capture(&changes, false)
		for _, table := range changes.Named {
			named, err := table()
			require.NoError(t, err)
			require.Len(t, named.Integers(0), 1)
			restored.Restore(named)
		}
	}
	for offset := range int64(100) {
		require.False(t, isNew(restored, 0, 1, offset<<20))
	}
}

func TestALowerOffsetOfALaterReaderIsARewind(t *testing.T) {
	// A node of release 2 does not tell when it has opened a log.
	for _, opened := range []int64{300, 0} {
		p := &Set{}
		require.True(t, isNew(p, 10, 200, 12))
		p = reloaded(t, p)
		require.True(t, isNew(p, 0, opened, 3))
		require.True(t, isNew(p, 0, opened, 12))
		require.False(t, isNew(p, 0, opened, 12))
	}
}

func TestAFloorOutlastsTheOffsetsOfABroker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for opened, forgotten := range map[int64]bool{200: false, ack.Repeating: false, ack.NeverRewound: true} {
			p := &Set{}
			require.False(t, isNew(p, 10, opened, 3))
			p = reloaded(t, p)
			time.Sleep(30 * 24 * time.Hour)
			require.Equal(t, forgotten, isNew(reloaded(t, p), 0, min(opened, ack.Repeating), 3))
		}
	})
}
