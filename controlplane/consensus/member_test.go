package consensus

import (
	"fmt"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestMemberIDBelongsToTheStore(t *testing.T) {
	run := func(fs vfs.FS, id MemberID) MemberID {
		s := openSeat(t, fs, func(c *Config) { c.Self.ID = id })
		defer s.stop(t)
		s.lead(t)
		return s.Status().Self
	}
	fs, named := vfs.NewMem(), vfs.NewMem()
	drawn := run(fs, 0)
	require.Equal(t, drawn, run(fs, 0))
	require.NotEqual(t, drawn, run(vfs.NewMem(), 0))
	require.Equal(t, run(named, MemberIDOf("a")), run(named, 0))
	_, err := tryOpenSeat(fs, func(c *Config) { c.Self = Member{Node: "b"} })
	require.ErrorIs(t, err, failure.CodeConsensusMismatch)

	j, err := openJournal(fs, "/state")
	require.NoError(t, err)
	_, err = RebuildLog(Config{Self: Member{Node: "a"}, Dir: "/consensus", FS: fs, StateMachine: j})
	require.NoError(t, err)
	require.NoError(t, j.db.Close())
	require.Equal(t, drawn, run(fs, 0))
}

func TestOnlyAnEmptyStoreFounds(t *testing.T) {
	s := openSeat(t, vfs.NewMem(), func(c *Config) { c.Bootstrap = false })
	defer s.stop(t)
	require.NoError(t, s.Found(t.Context()))
	s.lead(t)
	require.ErrorIs(t, s.Found(t.Context()), failure.CodeMembershipRefused)
}

func TestLineageKeepsItsBirthAndTheLastRemovals(t *testing.T) {
	var m, decoded Membership
	require.Equal(t, make([]byte, 6), m.encode(), "an empty lineage takes no byte")
	recovery := Recovery{Node: "a", Former: 6, Index: 56, UnixMillis: 9}
	m.Recovery = recovery
	for i := range uint64(maxMembers + 1) {
		m.Lineage = m.extended(Lineage{Birth: 7 + i, Removals: []Removal{{fmt.Sprint(i), 5}, {fmt.Sprint(i), 4}}})
	}
	require.NoError(t, decoded.UnmarshalBinary(m.encode()))
	require.Equal(t, m, decoded)
	require.EqualValues(t, 7, m.Birth)
	require.Equal(t, recovery, m.Recovery)
	require.True(t, m.Excludes("1", 5))
	require.False(t, m.Excludes("1", 6))
	require.False(t, m.Excludes("0", 5))
}
