package consensus

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestRebuildLog(t *testing.T) {
	for name, c := range map[string]struct{ self, learner, refusal string }{
		"alone":        {self: "a"},
		"another name": {self: "b", refusal: "the state belongs to node 'a'"},
		"one of two":   {self: "a", learner: "b", refusal: "the cluster has 2 members"},
	} {
		t.Run(name, func(t *testing.T) {
			fs := vfs.NewMem()
			s := openSeat(t, fs, nil)
			s.lead(t)
			before, err := s.Propose(t.Context(), []byte("before"))
			require.NoError(t, err)
			require.NoError(t, s.Close())
			if c.learner != "" {
				at, membership := s.journal.Applied()
				membership.Members = append(membership.Members, testMember(c.learner))
				membership.Learners = []MemberID{MemberIDOf(c.learner)}
				at.Index++
				_, err = s.journal.Apply(t.Context(), []Entry{{Position: at, Kind: EntryMembership, Membership: membership}})
				require.NoError(t, err)
			}
			require.NoError(t, fs.RemoveAll("/consensus"))
			cfg := Config{Self: testMember(c.self), Dir: "/consensus", FS: fs, StateMachine: s.journal, Bootstrap: true}
			_, err = Open(t.Context(), cfg)
			require.ErrorIs(t, err, failure.CodeStoreDamaged)

			aside, err := RebuildLog(cfg)
			require.NoError(t, s.journal.db.Close())
			if c.refusal != "" {
				require.ErrorIs(t, err, failure.CodeLogNotRebuilt)
				require.ErrorContains(t, err, c.refusal)
				return
			}
			require.NoError(t, err)
			require.Equal(t, "/consensus.damaged-1", aside)
			s = openSeat(t, fs, nil)
			defer s.stop(t)
			s.lead(t)
			after, err := s.Propose(t.Context(), []byte("after"))
			require.NoError(t, err)
			require.Equal(t, uint64(2), after.Value)
			require.Greater(t, after.Position.Term, before.Position.Term)
		})
	}
}
