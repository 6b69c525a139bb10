package node

import (
	"io"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
)

func TestGaugesOfGuestsAddTheirPartitionsUp(t *testing.T) {
	first := driveObedient(t)
	second := obeying{driveIn(t, first.env, first.clock, obedient()), first.log}
	second.task.work.start()
	first.give("a", 0, counts)
	second.give("b", 1, counts)
	g, _ := transformOf[*guestProcessor](first.task)
	shown := func() []float64 {
		return []float64{testutil.ToFloat64(g.measures.instancesShown), testutil.ToFloat64(g.measures.savesShown)}
	}
	require.Equal(t, []float64{2, 2}, shown())
	second.task.work.stop(ack.ErrStopped)
	require.Equal(t, []float64{1, 1}, shown())
}

func TestNoPartitionHidesTheFailedConnectionOfAnother(t *testing.T) {
	env, _ := benchEnvironment(t)
	var tasks []*Task
	for _, name := range []string{"out#0/2", "out#1/2"} {
		task := newTask(env, revision.Identity{Kind: revision.NodeKindEmitter, Name: name})
		task.work = &emitter{task: task, link: newConnection(env, task.identity)}
		tasks = append(tasks, task)
	}
	shown := env.Metrics.ConnectionReady.With(metric.TargetLabels{Domain: env.Revision.Domain, TargetKind: revision.NodeKindEmitter.String(), Target: "out"})
	Link(tasks)
	tasks[0].work.(*emitter).link.report(io.EOF)
	tasks[1].work.(*emitter).ready()
	require.Zero(t, testutil.ToFloat64(shown))
	Link(tasks[1:]) // the other has moved away
	require.Equal(t, 1.0, testutil.ToFloat64(shown))
}
