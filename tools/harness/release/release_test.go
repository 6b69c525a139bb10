package release

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// repository makes one with a program, whose text changes with each given version.
func repository(t *testing.T, versions ...string) string {
	directory := t.TempDir()
	git := func(arguments ...string) {
		_, err := run(t.Context(), directory, "git", append([]string{"-c", "user.name=t", "-c", "user.email=t@example.com"}, arguments...)...)
		require.NoError(t, err)
	}
	git("init", "--quiet")
	require.NoError(t, os.WriteFile(filepath.Join(directory, "go.mod"), []byte("module example\n\ngo 1.26\n"), 0o600))
	for _, version := range versions {
		program := "package main\n\nfunc main() { print(\"" + version + "\") }\n"
		require.NoError(t, os.WriteFile(filepath.Join(directory, "main.go"), []byte(program), 0o600))
		git("add", ".")
		git("commit", "--quiet", "--message", version)
		git("tag", version)
	}
	return directory
}

func TestBuildsEarlierCommits(t *testing.T) {
	from, cache := repository(t, "one", "two"), t.TempDir()
	for range 2 { // the second time from the cache
		tree, err := Open(t.Context(), from, cache, "one")
		require.NoError(t, err)
		require.NoError(t, tree.Build(t.Context(), ".", "."))
		_, err = run(t.Context(), from, "sh", "-c", `test "$("$1" 2>&1)" = one`, "sh", filepath.Join(tree.Programs, "example"))
		require.NoError(t, err)
	}
	left, err := filepath.Glob(filepath.Join(cache, "*", "part-*"))
	require.NoError(t, err)
	require.Empty(t, left)
}

// A shallow clone lacks earlier commits; the error says what to do.
func TestMissingCommit(t *testing.T) {
	from, clone := repository(t, "one", "two"), t.TempDir()
	_, err := run(t.Context(), clone, "git", "clone", "--quiet", "--depth=1", "file://"+from, ".")
	require.NoError(t, err)
	_, err = Open(t.Context(), clone, t.TempDir(), "one")
	var missing *MissingError
	require.ErrorAs(t, err, &missing)
	require.ErrorContains(t, err, "git fetch --unshallow")
}
