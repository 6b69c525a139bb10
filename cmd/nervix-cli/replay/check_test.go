package replay_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/cmd/nervix-cli/replay"
	"nervix/controlplane/check"
	"nervix/generated/failure"
)

// long writes one transaction with so many schemas, each with a relay and a junction, and one relay with state.
func long(schemas int) string {
	var text strings.Builder
	text.WriteString("CREATE DOMAIN d; USE d; BEGIN;\n")
	for i := range schemas {
		fmt.Fprintf(&text, `CREATE SCHEMA s%[1]d (a STRING, b I64, c F64, d BOOL, e DATETIME); CREATE RELAY r%[1]d SCHEMA s%[1]d UNBRANCHED;
CREATE RELAY to%[1]d SCHEMA s%[1]d UNBRANCHED;
CREATE JUNCTION j%[1]d FROM r%[1]d UNBRANCHED TO to%[1]d INHERIT ALL WHERE input.b > 0 FLUSH IMMEDIATE ON MESSAGE ERROR LOG;
`, i)
	}
	return text.String() + "CREATE RELAY latest SCHEMA s0 UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP; COMMIT;"
}

func judge(t testing.TB, script string) *check.Checker {
	checker := check.New(check.Options{})
	require.Empty(t, checker.Script(script, func(int) {}))
	return checker
}

// Editors check while one types. What follows the judging must neither parse the script again nor build all of it.
func TestRefusalsCostAFractionOfJudging(t *testing.T) {
	script := long(300)
	var checker *check.Checker
	judging := testing.AllocsPerRun(1, func() { checker = judge(t, script) })
	building := testing.AllocsPerRun(1, func() { require.Empty(t, mistakes(replay.Checked(checker, nil).Refusals(t.Context(), false))) })
	require.Less(t, building, judging/5)
}

func TestDefaultThatCannotBeComputedIsRefused(t *testing.T) {
	checker := judge(t, long(2)+`CREATE SCHEMA one (n I64); CREATE RELAY state SCHEMA one UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP;
CREATE JUNCTION reader FROM r1 UNBRANCHED USING MATERIALIZED STATE state DEFAULT { n = 9223372036854775807 + length('a') }
  TO to1 INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`)
	graph := replay.Checked(checker, nil)
	require.NotEmpty(t, mistakes(graph.Refusals(t.Context(), true)))
	require.Equal(t, mistakes(graph.Refusals(t.Context(), true)), mistakes(graph.Refusals(t.Context(), false)))
}

// BenchmarkCheck does what nervix-cli check does.
func BenchmarkCheck(b *testing.B) {
	script := long(2500)
	b.ReportAllocs()
	for b.Loop() {
		require.Empty(b, mistakes(replay.Checked(judge(b, script), nil).Refusals(b.Context(), false)))
	}
}

func mistakes(found []check.Finding, _ []failure.Projection) []check.Finding { return found }
