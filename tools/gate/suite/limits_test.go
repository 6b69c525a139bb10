package main

import (
	"debug/buildinfo"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"nervix/tools/harness/launch"
)

const limitsFile = "tools/gate/limits.yaml"

// The limits are counts and sizes, because times differ between machines.
func TestTheBuildStaysWithinItsLimits(t *testing.T) {
	if os.Getenv("TEST_BINARIES") == "" || runtime.GOOS+"/"+runtime.GOARCH != "linux/amd64" {
		t.Skip("this machine does not have the programs that make builds for linux/amd64")
	}
	counts := map[string]int64{}
	for _, name := range []string{"nervix-server", "nervix-cli"} {
		path, err := launch.Program(name, "")
		require.NoError(t, err)
		file, err := os.Stat(path)
		require.NoError(t, err)
		built, err := buildinfo.ReadFile(path)
		require.NoError(t, err)
		counts["kilobytes of "+name] = file.Size() / 1000
		counts["modules of "+name] = int64(len(built.Deps))
		for _, dependency := range built.Deps {
			assert.NotContains(t, dependency.Path, "k8s.io", "%s contains a module of Kubernetes", name)
		}
	}

	text, err := os.ReadFile(filepath.Join(repository, limitsFile))
	require.NoError(t, err)
	var limits map[string]int64
	require.NoError(t, yaml.Unmarshal(text, &limits))
	assert.Len(t, limits, len(counts))
	for name, count := range counts {
		assert.LessOrEqual(t, count, limits[name], "%s: lower the count; %s says when a limit may be raised", name, limitsFile)
	}
}
