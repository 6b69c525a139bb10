package node

import (
	"context"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/operator"
	"nervix/runtime/relay"
	"nervix/runtime/report"
)

// Rows that a source awaits come again when their node ends, whichever consumers the relay has; those
// that none awaits are lost.
func TestRowsOfAnEndingNode(t *testing.T) {
	for name, awaited := range map[string]bool{"awaited": true, "not awaited": false} {
		t.Run(name, func(t *testing.T) {
			env, _ := nodetest.Environment(t)
			task, target := newTask(env, revision.Identity{Name: "n"}), env.Relays[1]
			for _, attached := range []bool{true, false} {
				notify := make(chan struct{}, 1)
				target.Attach(&relay.Consumer{Inbox: relay.NewInbox(target.Capacity, notify), Attached: attached})
			}
			out := &output{task: task, target: target, sent: operator.NewEdge(env, task.identity, target.Name, true)}
			orders := nodetest.Orders(env, 1)
			orders[0].Acks = ack.Uniform(ack.NewRoot(1, nil), nodetest.Rows)
			out.publish(t.Context(), orders[0]) // fills the relay
			ended, end := context.WithCancel(t.Context())
			end()
			root := ack.NewRoot(nodetest.Rows, nil)
			if orders[1].Acks = ack.Records(root); !awaited {
				orders[1].Acks = ack.Uniform(ack.NewRoot(1, nil), nodetest.Rows)
			}
			out.publish(ended, orders[1])
			if awaited {
				require.Zero(t, task.lost)
				<-root.Done()
				require.ErrorIs(t, root.Err(0), context.Canceled)
			} else {
				require.Equal(t, nodetest.Rows, task.lost)
			}
		})
	}
}

type events []report.Event

func (e *events) Report(event report.Event) { *e = append(*e, event) }

func TestAGapIsReportedAndCounted(t *testing.T) {
	env, _ := nodetest.Environment(t)
	var told events
	env.Reporter = &told
	notices := newNotices(env, revision.Identity{Kind: revision.NodeKindIngestor, Name: "i"})
	notices.Gap(6, "six are gone")
	notices.Gap(0, "some are gone")
	require.EqualValues(t, 6, testutil.ToFloat64(env.Metrics.RowsLostTotal.With(metric.LossLabels{Loss: metric.LossMissed})))
	require.Len(t, told, 2)
	require.Equal(t, []any{report.Failure, "source_gap", "some are gone"}, []any{told[1].Severity, told[1].Code, told[1].Message})
}

func TestWhatASinkLosesIsReportedAndCounted(t *testing.T) {
	env, _ := nodetest.Environment(t)
	var told events
	env.Reporter = &told
	newNotices(env, revision.Identity{Kind: revision.NodeKindEmitter, Name: "e"}).Gap(2, "two are gone")
	require.EqualValues(t, 2, testutil.ToFloat64(env.Metrics.RowsLostTotal.With(metric.LossLabels{Loss: metric.LossUndelivered})))
	require.Len(t, told, 1)
	require.Equal(t, []any{report.RowLoss, "sink_unavailable", 2}, []any{told[0].Kind, told[0].Code, told[0].Rows})
}
