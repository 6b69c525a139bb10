package watermark

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/clock"
)

func TestARemoteSnapshotLastsUntilAnAnswerShowsItsEnd(t *testing.T) {
	source, remote := New(&clock.Wall{}, false), NewRemote("i", func() {})
	pending := func() bool {
		_, is := remote.LatestSnapshot()
		return is
	}
	ask := func() bool {
		question := remote.Question()
		remote.Hear(1, question, new(source.Answer(question)))
		return pending()
	}
	require.False(t, pending())
	remote.ExpectSnapshot(SnapshotNumber(0))
	require.True(t, pending(), "before the first answer")
	require.False(t, ask(), "a node of release 4 tells of no snapshot")
	source.Snapshot(0, false)
	require.True(t, ask())
	source.Snapshot(0, true)
	require.False(t, ask())
	remote.ExpectSnapshot(SnapshotNumber(7))
	require.True(t, ask(), "the other node has not heard of the rewind yet")
	source.Snapshot(7, true)
	require.False(t, ask())
}
