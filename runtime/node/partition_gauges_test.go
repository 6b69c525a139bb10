package node

import (
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"nervix/runtime/ack"
)

func TestGaugesOfGuestsAddTheirPartitionsUp(t *testing.T) {
	first := driveObedient(t)
	second := obeying{driveIn(t, first.env, first.clock, obedient()), first.log}
	second.task.work.Start()
	first.give("a", 0, counts)
	second.give("b", 1, counts)
	g, _ := transformOf[*guestProcessor](first.task)
	shown := func() []float64 {
		return []float64{testutil.ToFloat64(g.measures.instancesShown), testutil.ToFloat64(g.measures.savesShown)}
	}
	require.Equal(t, []float64{2, 2}, shown())
	second.task.work.Stop(ack.ErrStopped)
	require.Equal(t, []float64{1, 1}, shown())
}
