package dedup

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/runtime/store/nodestate"
)

var place = nodestate.Place{Domain: "d", Kind: "deduplicator", Name: "once"}

// part lets a checkpointer write keys.
type part struct{ *Keys }

func (p part) Capture(_ context.Context, whole bool) (nodestate.Changes, error) {
	return p.Keys.Capture(whole), nil
}
func (part) Urgent() <-chan struct{} { return nil }
func (part) Kept()                   {}
func (part) Released(error)          {}

func keep(store *nodestate.Store, k *Keys) *nodestate.Checkpointer {
	return store.Keep(nodestate.Config{Place: place, Fingerprint: nodestate.Fingerprint{Text: "keys"}, Part: part{k}, Interval: time.Hour})
}

func load(t testing.TB, store *nodestate.Store) *Keys {
	var restoring Restoring
	shape, _ := restoring.Shape()
	_, err := store.Load(place, nodestate.Fingerprint{Text: "keys"}, shape, func(s nodestate.Section) error {
		restoring.Add(s)
		return nil
	})
	require.NoError(t, err)
	return restoring.Keys()
}

func openStore(t testing.TB) *nodestate.Store {
	store, err := nodestate.Open(vfs.NewMem(), "nodes", nil)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, store.Close()) })
	return store
}

// The key a is saved late, because its row was on its way, and b twice, because it has expired in between.
func TestLoadedKeysExpireByTheirLatestTimes(t *testing.T) {
	store, k := openStore(t), NewKeys()
	checkpointer := keep(store, k)
	a, _ := k.insert(split([]byte("a")), 10)
	*k.entry(a) |= open
	b, _ := k.insert(split([]byte("b")), 20)
	k.insert(split([]byte("c")), 30)
	require.NoError(t, checkpointer.Save(t.Context()))
	*k.entry(a) &^= open
	k.saved.confirmed = []uint64{a}
	k.remove(b)
	k.insert(split([]byte("b")), 40)
	require.NoError(t, checkpointer.Stop(t.Context(), nil))

	for before, want := range map[int64]string{5: "abc", 15: "bc", 25: "bc", 35: "b", 45: ""} {
		loaded, known := load(t, store), ""
		loaded.expire(before)
		for _, key := range "abc" {
			if _, isNew := loaded.insert(split([]byte{byte(key)}), 50); !isNew {
				known += string(key)
			}
		}
		require.Equal(t, want, known, before)
	}
}

// BenchmarkLoadAndWrite is what a new owner does with a million keys.
func BenchmarkLoadAndWrite(b *testing.B) {
	store, k := openStore(b), NewKeys()
	for i := range 1_000_000 {
		k.insert(split(fmt.Appendf(nil, "\x01sixteen of branch%016d", i)), int64(i/100))
	}
	require.NoError(b, keep(store, k).Stop(b.Context(), nil))
	for b.Loop() {
		require.NoError(b, keep(store, load(b, store)).Stop(b.Context(), nil))
	}
}
