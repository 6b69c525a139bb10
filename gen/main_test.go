package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUnknownFamilyIsRefusedBeforeAnythingIsWritten(t *testing.T) {
	root := t.TempDir()
	require.ErrorContains(t, run(root, []string{"machine", "cheese"}), `unknown family "cheese"; families are failure, machine`)
	entries, err := os.ReadDir(root)
	require.NoError(t, err)
	require.Empty(t, entries)
}

func TestSelectedFamilyRunsAlone(t *testing.T) {
	root := t.TempDir()
	require.NoError(t, os.CopyFS(filepath.Join(root, "spec", "machine"), os.DirFS("machine/testdata/spec/machine")))
	require.NoError(t, run(root, []string{"machine"}))
	entries, err := os.ReadDir(filepath.Join(root, "generated"))
	require.NoError(t, err)
	require.Len(t, entries, 2, "the package and the reference pages")
	require.ErrorContains(t, run(root, nil), "failure:\n", "a fault names its family")
}

func TestASpecThatOutgrowsItsKeptReleaseNeedsTheNextNumber(t *testing.T) {
	root := t.TempDir()
	folder := filepath.Join(root, "spec", "released")
	require.NoError(t, os.CopyFS(filepath.Join(root, "spec"), os.DirFS("../spec")))
	require.NoError(t, keep(root, 90))
	require.NoError(t, os.WriteFile(filepath.Join(folder, "build"), []byte("90\n"), 0o644))
	require.NoError(t, checkBuildRelease(root))

	require.NoError(t, os.WriteFile(filepath.Join(folder, "90.functions"), []byte("# A release without functions.\n"), 0o644))
	require.ErrorContains(t, checkBuildRelease(root), "90.functions, so this build must become release 91")
	require.NoError(t, os.WriteFile(filepath.Join(folder, "build"), []byte("91\n"), 0o644))
	require.NoError(t, checkBuildRelease(root))
}
