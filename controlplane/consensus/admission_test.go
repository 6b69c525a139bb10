package consensus

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

func TestARestartedMemberIsAdmittedOnceItHasCaughtUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		w, disk := newNetwork(ctx, 1), vfs.NewMem()
		defer w.tasks.Wait()
		defer cancel()
		a, b, c := openClusterSeat(t, w, "a", vfs.NewMem()), openClusterSeat(t, w, "b", vfs.NewMem()), openClusterSeat(t, w, "c", disk)
		defer a.stop(t)
		defer b.stop(t)
		a.lead(t)
		for _, s := range []*seat{b, c} {
			r, err := a.ChangeMembership(ctx, MembershipChange{Kind: ChangeAddVoter, Member: s.cfg.Self})
			require.NoError(t, err)
			until(t, "the member follows", func() bool { return s.Status().Applied.Index >= r.Position.Index })
		}
		cut := func(is bool) { w.set(func() { w.cut[c.cfg.Self.ID] = is }) }
		cut(true)
		c.stop(t)
		missed, err := a.Propose(ctx, []byte("missed"))
		require.NoError(t, err)

		c = openClusterSeat(t, w, "c", disk)
		defer c.stop(t)
		admitted := make(chan error, 1)
		go func() { admitted <- c.Admit(ctx) }()
		time.Sleep(time.Minute)
		require.Empty(t, admitted)
		cut(false)
		require.NoError(t, <-admitted)
		require.GreaterOrEqual(t, c.Status().Applied.Index, missed.Position.Index)

		cut(true)
		time.Sleep(time.Minute)
		require.NoError(t, c.Admit(ctx), "a lost connection takes nothing back")
	})
}
