package rollout_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/execution/subscriptions"
)

// viewer counts the rows of a subscription.
type viewer struct{ rows atomic.Int64 }

func (v *viewer) Deliver(_ context.Context, rows subscriptions.Rows) error {
	v.rows.Add(rows.Record.NumRows())
	return nil
}

func (*viewer) Ended(error) {}

// Every node has a subscription from the start, and gets a new one to another relay after the event.
func TestSubscriptionsOnEveryNodeGetTheRows(t *testing.T) {
	for name, event := range sweepNamed(map[string]func(*world){
		"election": func(w *world) { w.elect("b") },
		"rebuild":  func(w *world) { w.must(replaced("CREATE BRANCH by_k SCHEMA key TTL 1h;")) },
		"move":     func(w *world) { w.must("ALTER DOMAIN SET PLACEMENT REQUIRE COLOCATION;") },
		"schema":   func(w *world) { w.must(replaced("CREATE SCHEMA row (v I64, k STRING, at DATETIME OPTIONAL);")) },
		"failover": func(w *world) {
			heal := w.isolate("c")
			elapse(2 * unavailability)
			heal()
		},
	}) {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				startChain(w, acknowledged)
				var viewers []*viewer
				subscribe := func(relay string) {
					for _, node := range names {
						viewers = append(viewers, &viewer{})
						_, err := w.nodes[node].app.Subscribe(subscriptions.Request{Domain: "d", Relay: relay}, viewers[len(viewers)-1])
						require.NoError(w, err)
					}
				}
				subscribe("r2")
				event(w)
				elapse(30 * time.Second)
				subscribe("r1")
				require.True(w, w.confirmed("a", "in", row("x", 1)))
				elapse(time.Second)
				var got []int64
				for _, v := range viewers {
					got = append(got, v.rows.Load())
				}
				require.Equal(w, []int64{1, 1, 1, 1, 1, 1}, got)
			})
		})
	}
}
