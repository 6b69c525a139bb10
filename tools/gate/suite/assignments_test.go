package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// withHeaders returns a source file whose statements begin in line 2.
func withHeaders(headers ...string) string {
	source := "package a; func f() {\n"
	for _, header := range headers {
		source += header + " {}\n"
	}
	return source + "}\n"
}

func TestWhichHeadersHideAnAssignment(t *testing.T) {
	for header, count := range map[string]int{
		"if a = f(); a":                 1,
		"if a.n += 2; a.n > 3":          1,
		"if n++; n > 3":                 1,
		"if v, ok = m[k]; ok":           1,
		"if a {} else if b = f(); b":    1,
		"if stderr = f(); a":            1,
		"if a, err = 1, f(); a":         1,
		"switch a = f(); a":             1,
		"switch a = f(); a.(type)":      1,
		"switch a := a.(type)":          0,
		"if a := f(); a":                0,
		"if v, ok := m[k]; ok":          0,
		"if a.err = f(); a.err != nil":  0,
		"if v, err = f(); err != nil":   0,
		"if endErr = f(); endErr != io": 0,
		"for a = 0; a < 3; a++":         0,
	} {
		require.Len(t, assignmentsOf("a.go", withHeaders(header)), count, header)
	}
}

func TestOnlyAddedAssignmentsAreRefused(t *testing.T) {
	root, git := newRepository(t)
	commit := func(name, text string) string {
		write(t, root, name, text)
		git("add", ".")
		git("commit", "-m", name)
		return git("rev-parse", "HEAD")
	}
	const old, released = "if a = f(); a", "if b = f(); b"
	first := commit("old.go", withHeaders(old))
	release := commit("released.go", withHeaders(released))
	commit(releasesFile, "# The releases\n"+first+"\n"+release+"\n")
	require.NoError(t, checkAssignments(root))

	git("rm", "old.go")
	commit("moved/a.go", withHeaders("\t"+old))
	require.NoError(t, checkAssignments(root))

	shallow := t.TempDir()
	git("clone", "--depth=1", "file://"+root, shallow)
	require.NoError(t, checkAssignments(shallow))

	copied := commit("copy.go", withHeaders(released))
	commit("released.go", withHeaders(released, "if c = f(); c"))
	require.EqualError(t, checkAssignments(root), "copy.go:2:4: give this assignment its own line\nreleased.go:3:4: give this assignment its own line")
	t.Setenv("CI_BASE", copied)
	require.EqualError(t, checkAssignments(root), "released.go:3:4: give this assignment its own line")
}
