package transaction

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/tools/harness/effort"
)

const (
	draftRoute    = " INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;"
	draftIngestor = " MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s DECODE USING c TO r0 INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;"
	draftBase     = `CREATE RESOURCE f0; CREATE SCHEMA s (a I64); CREATE WIRE JSON SCHEMA w MODE LOOSE (a INTEGER);
CREATE CODEC c FROM WIRE JSON SCHEMA w TO SCHEMA s; CREATE VHOST v0 h0.example.com; CREATE ENDPOINT e0 ON v0 PATH '/0' TYPE HTTP;
CREATE RELAY r0 SCHEMA s UNBRANCHED; CREATE RELAY r1 SCHEMA s UNBRANCHED;
CREATE JUNCTION j0 FROM r0 UNBRANCHED TO r1` + draftRoute + `CREATE INGESTOR i0 FROM ENDPOINT e0` + draftIngestor
)

// draftForms are statements in groups that have to do with each other. # is a digit up to 3, ? up to 1.
var draftForms = [][]string{
	{
		"CREATE RELAY r# SCHEMA s UNBRANCHED;", "CREATE IF NOT EXISTS RELAY r# SCHEMA s UNBRANCHED;", "DROP RELAY r#;", "ALTER RELAY r# SET CAPACITY 1?;",
		"CREATE JUNCTION j? FROM r# UNBRANCHED TO r#" + draftRoute, "DROP JUNCTION j?;", "ALTER JUNCTION j? SET DETACHED;", "ALTER JUNCTION j? SET ATTACHED;",
		"ALTER JUNCTION j? REPLACE ROUTE TO r1 INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR SEND TO r# SET a = input.a;",
	},
	{
		"CREATE VHOST v? h?.example.com;", "CREATE VHOST v? h?.example.com WITH TLS f?;", "DROP VHOST v?;", "DROP ENDPOINT e?;",
		"CREATE ENDPOINT e? ON v? PATH '/?' TYPE HTTP;", "CREATE ENDPOINT e? ON v? PATH '/?' TYPE WEBSOCKETS;",
		"CREATE HTTP ENDPOINT INGESTOR i? FROM ENDPOINT e?" + draftIngestor, "DROP INGESTOR i?;",
	},
	{
		"START;", "STOP;", "CREATE RESOURCE f?;", "REBIND RESOURCE f0 TO VERSION 1;", "ALTER SCHEMA s ADD FIELD b I64 OPTIONAL;",
		"ALTER SCHEMA s DROP FIELD b;", "ALTER JUNCTION j? SET FILTER WHERE b > a;",
		"CREATE PLACEMENT p? FROM j0 TO j? PREFER COLOCATION;", "ALTER PLACEMENT p? RENAME TO p?;",
	},
}

func drawStatement(random *rand.Rand, group int) string {
	if random.IntN(5) == 0 {
		group = random.IntN(len(draftForms))
	}
	return strings.Map(func(c rune) rune {
		if digits := map[rune]int32{'#': 4, '?': 2}[c]; digits > 0 {
			return '0' + random.Int32N(digits)
		}
		return c
	}, draftForms[group][random.IntN(len(draftForms[group]))])
}

// A draft answers every append like a plan of the whole queue: the same result or the same refusal.
func TestDraftAnswersLikeTheWholePlan(t *testing.T) {
	views := []*state.View{view(t, draftBase), view(t, draftBase+"START;")}
	levels := map[model.Level]int{}
	for seed := range effort.Times(60, 450) {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		in := inputs(views[min(1, random.IntN(4))], true)
		in.PlainOnly = random.IntN(2) == 0
		if random.IntN(8) == 0 {
			in.Members = scheduler.Members{Live: []string{"other"}, Eligible: []string{"other"}[random.IntN(2):]}
		}
		var queue []statement.Statement
		var script string
		kept, err := NewDraft(in, "d", nil)
		require.NoError(t, err)
		for range 25 {
			text := drawStatement(random, seed%len(draftForms))
			next := registrytest.Statements(t, text)[0]
			plan, refusal := Compute(in, "d", append(slices.Clip(queue), next))
			got, err := kept.Append(next)
			require.Equal(t, state.Faults(refusal), state.Faults(err), "seed %d:\n%s", seed, script+text)
			if refusal != nil {
				kept, err = NewDraft(in, "d", slices.Clone(queue))
				require.NoError(t, err)
				continue
			}
			want, step := plan.Outcomes[len(queue)], plan.Steps[len(plan.Steps)-1]
			step.Complete(&want)
			require.Equal(t, want, got, "seed %d:\n%s", seed, script+text)
			queue, script = append(queue, next), script+text+"\n"
			levels[step.Level]++
		}
	}
	require.Len(t, levels, 3, "every level occurred")
}
