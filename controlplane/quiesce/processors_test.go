package quiesce_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry/registrytest"
	"nervix/generated/model"
)

// Error relays and materialized dependencies are edges of the graph, so no kind of processor
// changes them without a pause (CP-265).
func TestErrorRelaysAndDependenciesPauseEveryProcessor(t *testing.T) {
	const (
		route = " %s TO out INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR %s;"
		skip  = "USING MATERIALIZED STATE last REQUIRED SKIP"
		send  = "SEND TO alone SET a = 0"
	)
	for kind, form := range map[string]string{
		"JUNCTION":         "FROM in1 UNBRANCHED" + route,
		"DEDUPLICATOR":     "FROM in1 DEDUPLICATE ON a MAX TIME 1s UNBRANCHED" + route,
		"REORDERER":        "FROM in1 BY a MAX TIME 1s UNBRANCHED" + route,
		"REINGESTOR":       "FROM in1 %s TO out INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR %s;",
		"WINDOW PROCESSOR": "FROM in1 WIDTH 2 MESSAGES STEP 2 MESSAGES UNBRANCHED %s TO out SET a = SUM(input.a) ON MESSAGE ERROR %s;",
		"CORRELATOR": `LEFT FROM in1 RIGHT FROM in2 CORRELATE WHERE left.a = right.a MATCH EARLIEST MAX TIME 5s
			ON CORRELATION TIMEOUT DROP, DROP UNBRANCHED %s TO out SET a = left.a FLUSH IMMEDIATE ON MESSAGE ERROR %s;`,
		"INFERENCER": `FROM in1 USING RESOURCE m VERSION 1 FILE 'n' INPUTS {'x' DENSE TENSOR<F32>[BATCH] = a AS F32}
			OUTPUT SCHEMA {'y' DENSE TENSOR<F32>[BATCH]} UNBRANCHED %s TO scores SET value = y FLUSH IMMEDIATE ON MESSAGE ERROR %s;`,
		"WASM PROCESSOR": `FROM in1 USING RESOURCE m VERSION 1 FILE 'g' MAX FUEL 5 MAX MEMORY 1MiB UNBRANCHED %s
			TO out ON MESSAGE ERROR %s ON GLOBAL ERROR LOG;`,
	} {
		t.Run(kind, func(t *testing.T) {
			others, create := registrytest.Graph(t, kinds), "CREATE "+kind+" subject "+form
			base := registrytest.Apply(t, others, fmt.Sprintf(create, skip, send))
			for change, text := range map[string]string{
				"another error relay": fmt.Sprintf(create, skip, "SEND TO out SET a = 0"),
				"no error relay":      fmt.Sprintf(create, skip, "LOG"),
				"another dependency":  fmt.Sprintf(create, "USING MATERIALIZED STATE last REQUIRED WAIT", send),
				"no dependency":       fmt.Sprintf(create, "", send),
			} {
				changed := registrytest.Apply(t, others, text)
				require.Equal(t, model.LevelEntityPause, quiesce.Classify(base, changed, true).Level, change)
				require.Equal(t, model.LevelEntityPause, quiesce.Classify(changed, base, true).Level, "back from %s", change)
			}
		})
	}
}
