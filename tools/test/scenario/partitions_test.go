package scenario

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

var partitions = flag.Int("partitions", 1, "run only the scenarios with a branch, and give each branch so many partitions")

// unboundedBranch leaves out a branch with MAX INSTANCES, which bounds each partition and so evicts other keys.
var unboundedBranch = regexp.MustCompile(`(BRANCH [^;\n]* TTL \w+)([;'])`)

// withPartitions returns copies of the scripts that declare such a branch.
func withPartitions(t *testing.T, scripts []string) (copies []string) {
	directory := t.TempDir()
	for _, script := range scripts {
		text, err := os.ReadFile(script)
		require.NoError(t, err)
		if unboundedBranch.Match(text) {
			copies = append(copies, filepath.Join(directory, filepath.Base(script)))
			text = unboundedBranch.ReplaceAll(text, fmt.Appendf(nil, "$1 PARTITIONS %d$2", *partitions))
			require.NoError(t, os.WriteFile(copies[len(copies)-1], text, 0o600))
		}
	}
	if copies == nil {
		t.Skip("no script has a branch")
	}
	return copies
}
