package nodestate_test

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/runtime/store/nodestate"
)

func TestStateBelongsToTheDomainThatClaimedIt(t *testing.T) {
	store, err := nodestate.Open(vfs.NewMem(), "nodes", nil)
	require.NoError(t, err)
	defer func() { require.NoError(t, store.Close()) }()
	save := func(domain string) {
		require.NoError(t, store.Write(nodestate.Place{Domain: domain, Kind: "ingestor", Name: "in"}, 0, nodestate.Write{Whole: true}))
	}
	holds := func(domain string) bool {
		places, err := store.Places(domain)
		require.NoError(t, err)
		return len(places) > 0
	}
	save("d")
	save("unclaimed")
	require.NoError(t, store.Claim("d", 0, 4))
	require.True(t, holds("d"), "a domain of release 1 keeps its state")
	require.NoError(t, store.Claim("d", 7, 8))
	require.False(t, holds("d"), "a namesake inherits nothing")
	save("d")
	require.NoError(t, store.Claim("d", 7, 12))
	require.True(t, holds("d"), "a restart keeps the state")

	require.NoError(t, store.Release(func(domain string, claimed uint64) bool { return domain == "d" && claimed == 8 }))
	require.False(t, holds("d"))
	require.True(t, holds("unclaimed"))
	require.NoError(t, store.Claim("unclaimed", 20, 20))
	require.False(t, holds("unclaimed"))
}
