package store

import (
	"bytes"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/pmezard/go-difflib/difflib"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"
)

var given = flag.String("binaries", "", "directory of the programs to test; empty builds them")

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

// build returns a directory with the programs, as they are shipped.
func build(t *testing.T) string {
	if *given != "" {
		return *given
	}
	programs := t.TempDir()
	command := exec.CommandContext(t.Context(), "go", "build", "-o", programs+string(filepath.Separator), "nervix/cmd/nervix-server", "nervix/cmd/nervix-cli")
	command.Env = append(os.Environ(), "CGO_ENABLED=0")
	output, err := command.CombinedOutput()
	require.NoErrorf(t, err, "the programs do not build:\n%s", output)
	return programs
}
