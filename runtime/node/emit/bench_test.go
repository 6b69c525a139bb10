package emit

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/node/nodetest"
)

// BenchmarkEmitter constructs and encodes records for a sink that takes everything.
func BenchmarkEmitter(b *testing.B) {
	for _, keys := range []int{1, nodetest.Keys} {
		b.Run(fmt.Sprintf("keys=%d", keys), func(b *testing.B) {
			env, clock := nodetest.Environment(b)
			emitter, err := New(b.Context(), env, &revision.Node{}, &revision.Emitter{
				Inputs: []revision.Input{{Relay: 0}}, Sink: &revision.NatsSink{}, Construction: nodetest.Inherit(2), Flush: revision.Flush{},
			})
			require.NoError(b, err)
			nodetest.Consume(b, env, clock, keys, func(one *batch.Batch) { emitter.work.Consume(b.Context(), 0, one, nil) })
		})
	}
}
