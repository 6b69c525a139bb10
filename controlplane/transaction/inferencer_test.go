package transaction

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
)

// A node of release 2 could not run its share of the domain.
func TestAnInferencerStartsOnceEveryNodeIsUpgraded(t *testing.T) {
	const graph = `CREATE RESOURCE files; CREATE SCHEMA s (a F32); CREATE RELAY r SCHEMA s UNBRANCHED; CREATE RELAY q SCHEMA s UNBRANCHED;
CREATE INFERENCER n FROM r USING RESOURCE files FILE 'm.onnx' INPUTS { 'x' DENSE TENSOR<F32>[BATCH] = a } OUTPUT SCHEMA { 'y' DENSE TENSOR<F32>[BATCH] }
UNBRANCHED TO q SET a = y FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`
	start := registrytest.Statements(t, "START;")
	_, err := Compute(inputs(view(t, graph), false), "d", start)
	require.ErrorIs(t, err, failure.CodeReleasePending)
	_, err = Compute(inputs(view(t, graph, &record.RaiseRelease{Release: state.ReleaseOfBuild}), false), "d", start)
	require.NoError(t, err)
}
