package ingest

import (
	"bytes"
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/node/nodetest"
)

// BenchmarkIngestor decodes lines of JSON, in one group or in groups of sixteen records that are
// joined, and assigns their branches.
func BenchmarkIngestor(b *testing.B) {
	for _, group := range []int{16, nodetest.Rows} {
		b.Run(fmt.Sprintf("group=%d", group), func(b *testing.B) {
			env, clock := nodetest.Environment(b)
			env.Revision.Endpoints = []revision.Endpoint{{Name: "e"}}
			env.Connectors["ENDPOINT"] = connector.System{
				OpenSource: func(context.Context, connector.SourceConfig) (connector.Source, error) { return idleSource{}, nil },
			}
			route := revision.Route{Relay: 1, Construction: nodetest.Inherit(2), Keys: nodetest.ByTenant()}
			made, err := New(b.Context(), env, &revision.Node{}, &revision.Ingestor{
				Source: &revision.EndpointSource{}, Delivery: revision.Delivery{Mode: revision.AckModeParallel}, Routes: []revision.Route{route},
			})
			require.NoError(b, err)
			var lines bytes.Buffer
			for row := range group {
				fmt.Fprintf(&lines, "{\"tenant\":\"tenant-%d\",\"amount\":%d}\n", row%100, row)
			}
			b.ReportAllocs()
			for b.Loop() {
				for range nodetest.Rows / group {
					clock.Time++
					if _, err := made.work.Admit(b.Context(), connector.Payloads{Lines: lines.Bytes(), Arrived: clock.Time}); err != nil {
						b.Fatal(err)
					}
				}
				for found := true; found; {
					_, found = made.work.Poll(b.Context())
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*nodetest.Rows), "ns/record")
		})
	}
}
