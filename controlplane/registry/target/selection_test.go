package target_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/registry/target"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// chain has the junctions a to e. The first two must run together, each wants the next near, and b wants e apart.
func chain() string {
	text := "CREATE SCHEMA s (v I64); CREATE RELAY r0 SCHEMA s UNBRANCHED;"
	for i, name := range []string{"a", "b", "c", "d", "e"} {
		text += fmt.Sprintf("CREATE RELAY r%d SCHEMA s UNBRANCHED;", i+1) +
			fmt.Sprintf("CREATE JUNCTION %s FROM r%d UNBRANCHED TO r%d INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;", name, i, i+1)
	}
	return text + `CREATE PLACEMENT hard FROM a TO b REQUIRE COLOCATION RANK 1; CREATE PLACEMENT bc FROM b TO c PREFER COLOCATION RANK 1;
CREATE PLACEMENT cd FROM c TO d PREFER COLOCATION RANK 1; CREATE PLACEMENT de FROM d TO e PREFER COLOCATION RANK 1;
CREATE PLACEMENT calm FROM b TO d NEUTRAL RANK 2; CREATE PLACEMENT rest FROM c TO e NEUTRAL RANK 2;
CREATE PLACEMENT apart FROM b TO e SUGGEST SEPARATION RANK 3;`
}

func TestSelect(t *testing.T) {
	graph := registrytest.Graph(t, chain())
	rules := registry.NewRules(graph, model.PlacementPolicyNeutral)
	for text, want := range map[string]string{
		"JUNCTION a ONTO NODE n IGNORE PREFERENCES":                                   "a 1 selected, b 1 required",
		"JUNCTION a ONTO NODE n FOLLOW PREFERENCES":                                   "a 1 selected follows, b 1 required follows, c 2 preferred follows, d 3 preferred follows",
		"JUNCTION a ONTO NODE n FOLLOW PREFERENCES FOR JUNCTION c IGNORE PREFERENCES": "a 1 selected follows, b 1 required follows, c 2 preferred",
		"JUNCTION a ONTO NODE n FOLLOW PREFERENCES FOR JUNCTION b IGNORE PREFERENCES": "a 1 selected, b 1 required",
		"JUNCTION c ONTO NODE n IGNORE PREFERENCES FOR JUNCTION c FOLLOW PREFERENCES": "a 1 required, b 1 preferred, c 2 selected follows, d 3 preferred",
		"JUNCTION b, JUNCTION e, JUNCTION a ONTO NODE n IGNORE PREFERENCES":           "a 1 selected, b 1 selected, e 2 selected",
		"FROM JUNCTION b TO JUNCTION d ONTO NODE n IGNORE PREFERENCES":                "r2 1 selected, r3 2 selected, a 3 required, b 3 selected, c 4 selected, d 5 selected",
		"FROM JUNCTION d TO JUNCTION b ONTO NODE n IGNORE PREFERENCES":                "junction 'd' cannot be named here: no records flow from a member of FROM to one of TO",
		"JUNCTION a ONTO NODE n IGNORE PREFERENCES FOR JUNCTION c FOLLOW PREFERENCES": "junction 'c' cannot be named here: it is not among those that move",
		"JUNCTION a ONTO NODE n IGNORE PREFERENCES FOR JUNCTION a FOLLOW PREFERENCES FOR JUNCTION b IGNORE PREFERENCES": "junction 'b' cannot be named here: " +
			"it must run with junction 'a', for which FOR names the other strategy",
	} {
		m := &registrytest.Statements(t, "RELOCATE "+text+";")[0].(*statement.Relocate).Relocation
		require.NoError(t, target.Relocation(graph, m), text)
		selection, err := target.Select(graph, rules, m)
		if err != nil {
			require.EqualError(t, err, want, text)
			continue
		}
		var got []string
		for _, taken := range selection.Taken {
			got = append(got, fmt.Sprint(taken.Key.Name, " ", taken.Group, " ", taken.Reason, map[bool]string{true: " follows"}[taken.Follow]))
		}
		require.Equal(t, want, strings.Join(got, ", "), text)
	}
}
