package node

import (
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"nervix/generated/metric"
	"nervix/runtime/ack"
)

func TestGaugesOfGuestsAddTheirPartitionsUp(t *testing.T) {
	first := driveObedient(t)
	second := obeying{driveIn(t, first.env, first.clock, obedient()), first.log}
	second.task.work.Start()
	first.give("a", 0, counts)
	second.give("b", 1, counts)
	families, labels := first.env.Metrics, metric.TargetLabels{Domain: first.env.Revision.Domain, TargetKind: first.task.identity.Kind.String()}
	shown := func() []float64 {
		return []float64{testutil.ToFloat64(families.GuestInstances.With(labels)), testutil.ToFloat64(families.GuestSavesBytes.With(labels))}
	}
	require.Equal(t, []float64{2, 2}, shown())
	second.task.work.Stop(ack.ErrStopped)
	require.Equal(t, []float64{1, 1}, shown())
}
