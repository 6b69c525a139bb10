package cluster

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestAChangeThatOutlastsItsWaitStaysOpenUntilItEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Cluster
		require.ErrorIs(t, c.changes.run(func() error { return &failure.MembershipRefused{} }), failure.CodeMembershipRefused)
		require.False(t, c.changes.open())

		began, applied := time.Now(), make(chan error)
		require.ErrorIs(t, c.changes.run(func() error { return <-applied }), failure.CodeProposalOutcomeUnknown)
		require.Equal(t, 10*time.Second, time.Since(began))
		require.ErrorIs(t, c.remove("b"), failure.CodeMembershipRefused)
		require.NoError(t, c.reconcile(), "it must not even look at the membership")

		close(applied)
		synctest.Wait()
		require.False(t, c.changes.open())
	})
}
