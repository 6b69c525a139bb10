package ack

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestALimitGrowsWithinItsMemoryWhileACommitIsAhead(t *testing.T) {
	w := &Limit{Free: func() int64 { return 1 << 20 }}
	w.Expect(shortWait)
	require.False(t, w.Grows())
	w.Expect(time.Minute)
	require.True(t, w.Grows())
	root := NewRoot(1, nil)
	w.Add(root, 1<<20)
	require.False(t, w.Grows())
	root.Share(0).Resolve(nil)
	require.True(t, w.Grows())
}

func TestHurryReachesOnlyTheHoldersOfOpenRows(t *testing.T) {
	w, woken := &Limit{}, 0
	w.Expect(time.Minute)
	rows := func() Set {
		root := NewRoot(2, nil)
		w.Add(root, 0)
		return chain(Records(root), 2, func(int, error) {})
	}
	wake := func() { woken++ }
	holds, held, later, hurried := Lingering{Wake: wake}, Lingering{Wake: wake}, Lingering{Wake: wake}, rows()
	holds.Add(hurried)
	held.Add(hurried)
	held.Clear()
	require.False(t, holds.Hurried())
	w.Hurry()
	held.Add(rows())
	later.Add(hurried)
	require.Equal(t, []bool{true, false, true}, []bool{holds.Hurried(), held.Hurried(), later.Hurried()})
	require.GreaterOrEqual(t, woken, 2)
}
