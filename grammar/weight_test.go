package grammar_test

import (
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/grammar"
	"nervix/tools/harness/effort"
)

// Each of these texts of 8 MiB would keep more than a gigabyte.
func TestRequestsAreBounded(t *testing.T) {
	for name, filter := range effort.SampleMap(3, map[string]string{
		"wide": "f(" + strings.Repeat("1,", 30_000) + "1)",
		"deep": strings.Repeat("a+", 450) + "1",
		"both": strings.Repeat("f(", 450) + strings.Repeat("1,", 120_000) + "1" + strings.Repeat(")", 450),
	}) {
		text := "CREATE SUBSCRIPTION s TO r WHERE " + filter + ";"
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := grammar.ParseBounded(strings.Repeat(text, 8<<20/len(text)))
		runtime.ReadMemStats(&after)
		require.ErrorIs(t, err, failure.CodeRequestTooComplex, name)
		require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(1<<30), name)
	}
}
