package main

import (
	"debug/buildinfo"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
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
	counts := map[string]int64{"kilobytes of our object files": objectBytes(t) / 1000}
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
	tiers, err := loadTiers(repository)
	require.NoError(t, err)
	counts["test binaries"] = int64(len(tiers.tests))
	for _, e := range tiers.parts[slices.IndexFunc(tiers.parts, func(p part) bool { return p.Tier == "test" })].Tests {
		packages, _, err := tiers.selection(e)
		require.NoError(t, err)
		counts["test binaries of make test"] += int64(len(packages))
	}

	text, err := os.ReadFile(filepath.Join(repository, limitsFile))
	require.NoError(t, err)
	var limits map[string]int64
	require.NoError(t, yaml.Unmarshal(text, &limits))
	assert.Len(t, limits, len(counts))
	for name, count := range counts {
		assert.LessOrEqual(t, count, limits[name], "%s: lower the count, or raise its limit in %s and give the reason in the commit", name, limitsFile)
	}
}

// objectBytes sums the compiled packages of this module that the programs contain. The sum grows with the compiler's
// work, also where the linker drops the result, as it does for generic code that each importer repeats.
func objectBytes(t *testing.T) (sum int64) {
	listed, err := output(repository, "go", "list", "-deps", "-export", "-f", "{{if and .Module .Module.Main}}{{.Export}}{{end}}", "./cmd/nervix-server", "./cmd/nervix-cli")
	require.NoError(t, err)
	for line := range strings.Lines(listed) {
		file, err := os.Stat(strings.TrimSpace(line))
		require.NoError(t, err)
		sum += file.Size()
	}
	return sum
}
