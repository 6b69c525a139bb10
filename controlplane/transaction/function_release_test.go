package transaction

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
)

// A call has no new shape, so a node of release 2 would store it and could not plan it.
func TestNewFunctionsWaitUntilEveryNodeIsUpgraded(t *testing.T) {
	const graph = `CREATE SCHEMA s (a F64, t STRING, l VEC<STRING>); CREATE RELAY r SCHEMA s UNBRANCHED; CREATE RELAY q SCHEMA s UNBRANCHED;`
	for condition, fresh := range map[string]bool{
		"sin(a) > 0": true, "round(a, 1) > 0": true, "contains(l, t)": true, "t LIKE 'a%'": true,
		"round(a) <> 0": false, "contains(t, 'a')": false, "NOT CAST(a AS I64) IS NULL": false,
	} {
		create := registrytest.Statements(t, "CREATE JUNCTION j FROM r UNBRANCHED TO q INHERIT ALL WHERE "+condition+" FLUSH IMMEDIATE ON MESSAGE ERROR LOG;")
		if _, err := Compute(inputs(view(t, graph), false), "d", create); fresh {
			require.ErrorIs(t, err, failure.CodeReleasePending, condition)
		} else {
			require.NoError(t, err, condition)
		}
		_, err := Compute(inputs(view(t, graph, &record.RaiseRelease{Release: state.ReleaseOfBuild}), false), "d", create)
		require.NoError(t, err, condition)
	}
}

// A node of release 2 would answer 404.
func TestAHostForEveryNameWaitsUntilEveryNodeIsUpgraded(t *testing.T) {
	_, err := Compute(inputs(view(t, "CREATE VHOST named a.example;"), false), "d", registrytest.Statements(t, "CREATE VHOST v *;"))
	require.ErrorIs(t, err, failure.CodeReleasePending)
}
