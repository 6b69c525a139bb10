package store

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/pmezard/go-difflib/difflib"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/tools/harness/launch"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// Every store of a release opens whole with the build of today, and goes on.
func TestReleasedStores(t *testing.T) {
	if testing.Short() {
		t.Skip("starts server processes")
	}
	archives, err := filepath.Glob("../testdata/8225780/*.tar.gz")
	require.NoError(t, err)
	require.NotEmpty(t, archives)
	want, err := os.ReadFile("../testdata/8225780/single-expected.txt")
	require.NoError(t, err)
	corrections, err := os.ReadFile("../corrections.txt")
	require.NoError(t, err)
	if warning := regexp.MustCompile(`(?m)^\+(level=WARN .*)$`).FindSubmatch(corrections); warning != nil {
		want = bytes.Replace(want, []byte("complained about\nnothing"), append([]byte("complained about\n"), warning[1]...), 1)
	}
	programs := build(t)
	for _, archive := range archives {
		t.Run(filepath.Base(archive), func(t *testing.T) {
			var got bytes.Buffer
			require.NoError(t, Check(t.Context(), programs, archive, &got))
			if got.String() != string(want) {
				difference, err := difflib.GetUnifiedDiffString(difflib.UnifiedDiff{
					A: difflib.SplitLines(string(want)), FromFile: "what the release stored",
					B: difflib.SplitLines(got.String()), ToFile: "what this build opens", Context: 1,
				})
				require.NoError(t, err)
				t.Errorf("%s does not open whole:\n%s", archive, difference)
			}
		})
	}
}

// build returns a directory with both programs.
func build(t *testing.T) string {
	directory := t.TempDir()
	_, err := launch.Program("nervix-cli", directory)
	require.NoError(t, err)
	server, err := launch.Program("nervix-server", directory)
	require.NoError(t, err)
	return filepath.Dir(server)
}
