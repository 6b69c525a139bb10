package command

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/state"
	"nervix/generated/failure"
)

// startUpgrading returns a node whose cluster is of the former release, until the function has upgraded its members.
func startUpgrading(t *testing.T) (_ *node, upgrade func()) {
	var upgraded atomic.Bool
	n := start(t, func(c *Config) { clusterOf(c).upgraded = upgraded.Load })
	return n, func() {
		upgraded.Store(true)
		require.Eventually(t, func() bool { return n.service.View().Raised() }, 20*time.Second, time.Millisecond)
	}
}

func TestASingleServerBeginsAtTheReleaseOfItsBuild(t *testing.T) {
	require.Equal(t, state.ReleaseOfBuild, start(t, nil).service.View().Release())
}

func TestTheReleaseIsRaisedWhenEveryMemberHasShownTheBuild(t *testing.T) {
	n, upgrade := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	require.Equal(t, 2, n.service.View().Release())
	upgrade()
}

func TestNothingIsHandedOverBeforeTheRaise(t *testing.T) {
	n, upgrade := startUpgrading(t)
	n.must("s", "", "CREATE DOMAIN d;")
	n.must("s", "d", schema)
	n.must("s", "d", relay)
	relocate := "RELOCATE RELAY r ONTO NODE n1 FOLLOW PREFERENCES;"
	for _, text := range []string{"DRAIN NODE n1;", relocate, "REBALANCE;"} {
		_, err := n.run("s", "d", text)
		require.ErrorIs(t, err, failure.CodeReleasePending, text)
	}
	require.Empty(t, n.service.View().Cordoned)
	upgrade()
	n.must("s", "d", relocate)
}
