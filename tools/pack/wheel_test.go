package main

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestVersionsAreSpeltForPython(t *testing.T) {
	for given, want := range map[string]string{"1.2.3": "1.2.3", "1.2.3-beta.2+7.gab": "1.2.3b2+7.gab", "1.2.3-next": "1.2.3.dev0+next"} {
		require.Equal(t, want, pythonVersion(given))
	}
}

func TestTheWheelInstallsAndItsExampleRuns(t *testing.T) {
	python := os.Getenv("TEST_PYTHON")
	if python == "" {
		t.Skip("make python installs the wheel")
	}
	dist := t.TempDir()
	require.NoError(t, run([]string{"-root", "../..", "-version", version, "-libraries", "-dist", dist}, io.Discard))
	command := exec.Command(python, "-B", "-m", "pytest", "-q", "tests/installed.py")
	command.Dir = "../python"
	command.Env = append(os.Environ(), "WHEEL="+filepath.Join(dist, "nervix-"+version+"-py3-none-any.whl"))
	output, err := command.CombinedOutput()
	require.NoError(t, err, string(output))
}
