package check_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/check"
)

func TestWarningsOfResultsThatAreDatedEarly(t *testing.T) {
	const torn = "in which of these windows a result counts"
	window := func(extent string) string {
		return "CREATE WINDOW PROCESSOR second FROM passed " + extent + " INTO second SET k = max(k);"
	}
	join := func(sides, match string) string {
		return "CREATE JOIN j FROM " + sides + " ON k = right.k MATCH " + match + " ON MISSING DROP INTO j;"
	}
	for _, c := range [][3]string{
		{"WIDTH 2m STEP 1m ALIGNED", window("WIDTH 1h ALIGNED"), torn},
		{"WIDTH 1m ALIGNED", window("WIDTH 1h STEP 5m ALIGNED"), "valid"},
		{"WIDTH 2m ALIGNED", window("WIDTH 1h STEP 5m ALIGNED"), torn},
		{"WIDTH 1m ALIGNED OFFSET 1s", window("WIDTH 1h ALIGNED"), torn},
		{"WIDTH 1h ALIGNED", window("WIDTH DAY IN 'Europe/Berlin'"), "valid"},
		{"WIDTH 1h ALIGNED", window("WIDTH DAY IN 'Asia/Kolkata'"), torn},
		{"WIDTH DAY", window("WIDTH MONTH"), "valid"},
		{"WIDTH DAY", window("WIDTH MONTH IN 'Europe/London'"), torn},
		{"WIDTH WEEK", window("WIDTH YEAR"), torn},
		{"GAP 1m", window("WIDTH 1h ALIGNED"), torn},
		{"GAP 1m", window("WIDTH 2 MESSAGES"), "valid"},
		{"WIDTH 1m ALIGNED", join("rows WITH passed", "ASOF"), "a window that had not ended"},
		{"WIDTH 1m ALIGNED", join("passed WITH rows", "WITHIN 1m AFTER"), "the partners of that row"},
		{"WIDTH 1m ALIGNED", join("rows WITH passed", "LATEST"), "valid"},
	} {
		graph := "CREATE RELAY rows (k I64); CREATE WINDOW PROCESSOR first FROM rows " + c[0] + " INTO first SET k = count(*);" +
			"CREATE JUNCTION pass FROM first INTO passed;" + c[1]
		for text, want := range map[string]string{graph: c[2], strings.Replace(graph, "INTO first", "TIMESTAMP AT END INTO first", 1): "valid"} {
			checker := check.New(check.Options{})
			require.Equal(t, "valid\n", describe(text, checker.Script(text, unwatched)), text)
			require.Contains(t, describe(text, checker.Warnings()), want, text)
		}
	}
}
