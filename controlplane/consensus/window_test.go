package consensus

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// deaf is a transport to a follower that the test plays. It keeps the appends that have entries.
type deaf chan *raftpb.Message

func (d deaf) Send(messages []*raftpb.Message) {
	for _, m := range messages {
		if m.GetType() == raftpb.MessageType_MsgApp && len(m.Entries) > 0 {
			d <- m
		}
	}
}

func (deaf) SendSnapshot(context.Context, *raftpb.Message, SnapshotSource) error {
	return errors.ErrUnsupported
}

func TestAFollowerIsSentABoundedWindowOfBoundedAppends(t *testing.T) {
	for name, c := range map[string]struct {
		// before and after count the commands on either side of the only answer of the follower.
		before, after, size, appends int
	}{
		"small commands":       {0, 40, 10, 16},
		"large commands":       {0, 10, 2 << 20, 8},
		"a follower that lags": {10, 0, 300 << 10, 4},
	} {
		t.Run(name, func(t *testing.T) {
			sent, follower := make(deaf, 100), testMember("b")
			a := openSeat(t, vfs.NewMem(), func(config *Config) { config.Transport = sent })
			defer a.stop(t)
			a.lead(t)
			joined, err := a.ChangeMembership(t.Context(), MembershipChange{Kind: ChangeAddLearner, Member: follower})
			require.NoError(t, err)
			// turn returns the followers, once the loop has sent what it had.
			turn := func() []MemberID {
				following, err := a.Following(t.Context(), 1000)
				require.NoError(t, err)
				return following
			}
			propose := func(commands int) {
				for range commands {
					_, err := a.Propose(t.Context(), make([]byte, c.size))
					require.NoError(t, err)
				}
				turn()
			}
			propose(c.before)
			for len(sent) > 0 {
				<-sent
			}
			require.NoError(t, a.Step(t.Context(), &raftpb.Message{
				Type: raftpb.MessageType_MsgAppResp.Enum(), From: new(uint64(follower.ID)), To: new(uint64(a.cfg.Self.ID)),
				Term: new(joined.Position.Term), Index: new(joined.Position.Index),
			}))
			require.Eventually(t, func() bool { return slices.Contains(turn(), follower.ID) }, time.Minute, time.Millisecond)
			propose(c.after)
			require.Len(t, sent, c.appends)
			for range c.appends {
				m := <-sent
				require.LessOrEqual(t, len(m.Entries)*c.size, max(c.size, 1<<20))
			}
		})
	}
}
