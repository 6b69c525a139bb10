package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// fakeMakefile notes each target that runs, and fails those that BROKEN names.
const fakeMakefile = `OPTIONAL ?= waiting slow FLAGS=-a -b
plan:
	@printf '%s\n' 'alone first' 'alone second' '$(OPTIONAL)' 'waiting slower' 'computing hot' 'computing hotter'
build first second slow slower hot hotter:
	@echo $@ >>bin/ran; test -z '$(filter $@,$(BROKEN))'
`

func TestTheScriptGoesOnAfterAFailureAndResumes(t *testing.T) {
	root, git := newRepository(t)
	require.NoError(t, os.CopyFS(filepath.Join(root, ".ci"), os.DirFS(filepath.Join(repository, ".ci"))))
	write(t, root, "Makefile", fakeMakefile)
	write(t, root, ".gitignore", "bin")
	commit := func() string {
		git("add", ".")
		git("commit", "-m", "change")
		return git("rev-parse", "--short", "HEAD")
	}
	// run expects that a command line runs exactly these targets, and fails only if a target is broken.
	run := func(line, targets string) string {
		t.Helper()
		write(t, root, "bin/ran", "")
		command := exec.Command("sh", "-c", line)
		command.Dir, command.Env = root, []string{"PATH=" + os.Getenv("PATH")}
		said, err := command.CombinedOutput()
		require.Equal(t, strings.Contains(line, "BROKEN"), err != nil, "%v: %s", err, said)
		ran, err := os.ReadFile(filepath.Join(root, "bin/ran"))
		require.NoError(t, err)
		require.ElementsMatch(t, strings.Fields(targets), strings.Fields(string(ran)), "%s", said)
		return string(said)
	}
	const all = "build first second slow slower hot hotter"

	broken := commit()
	_, failures, _ := strings.Cut(run("BROKEN='first slow hot' .ci/run", all), "\nFailed:\n")
	failures, _, _ = strings.Cut(failures, "\n\n")
	require.ElementsMatch(t, []string{"make first", "make slow 'FLAGS=-a -b'", "make hot"}, strings.Split(failures, "\n"))

	write(t, root, "repair", "")
	require.Contains(t, run("RESUME=1 BROKEN=build .ci/run", "build"), "Failed:\nmake build\n")
	run("RESUME=1 BROKEN=slow .ci/run", "build first slow hot")
	// Each tier has its own notes.
	run("RESUME=1 .ci/run full", all)

	// The failed part runs although the new commit does not call for it.
	mended := commit()
	said := run("RESUME=1 OPTIONAL='left make slow, since nothing has changed' .ci/run", "build slow")
	require.Contains(t, said, "Not run again at "+mended+":\nmake first passed at "+broken+" with uncommitted changes\nmake second passed at "+broken+"\n")
	require.NotContains(t, said, "Left out")
	require.NotContains(t, said, "Failed")

	run("RESUME=1 CI=true .ci/run", all)
	// A new run forgets what has passed before.
	run("BROKEN=second .ci/run", all)
	run("RESUME=1 .ci/run", "build second")
}
