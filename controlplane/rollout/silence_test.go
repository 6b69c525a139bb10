package rollout_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/controlplane/rollout"
	"nervix/runtime/interconnect"
)

func TestOneLateProbeDoesNotSilenceANode(t *testing.T) {
	for failing, silent := range map[time.Duration]bool{0: false, time.Second: false, 2 * time.Second: true} {
		now := time.Now()
		health := cluster.Health{Outcome: cluster.Failed, At: now, Since: now.Add(-failing)}
		liveness := rollout.NewLiveness("a", always(unavailability), membership, func() []cluster.Peer {
			return []cluster.Peer{{Target: interconnect.Target{Node: "b"}, Available: true, Health: health}}
		})
		require.Equal(t, silent, liveness.Others()[0].Silent, "after %s", failing)
	}
}

func TestANodeThatTakesNoConnectionIsSilentAfterOneProbe(t *testing.T) {
	now := time.Now()
	health := cluster.Health{Outcome: cluster.Failed, At: now, Since: now, Unreachable: true}
	b := rollout.NewLiveness("a", always(unavailability), membership, func() []cluster.Peer {
		return []cluster.Peer{{Target: interconnect.Target{Node: "b"}, Available: true, Health: health}}
	}).Others()[0]
	require.Equal(t, []bool{true, false}, []bool{b.Silent, b.Lost})
}
