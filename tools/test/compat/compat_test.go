package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func reportWith(t *testing.T, corrections string) (*report, *strings.Builder) {
	given, err := parseCorrections(corrections)
	require.NoError(t, err)
	var out strings.Builder
	return &report{out: &out, corrections: given}, &out
}

func TestDifferenceNamesTheCommand(t *testing.T) {
	r, out := reportWith(t, "")
	was := []step{{"list", []string{"a", "b", "c"}}, {"drop", []string{"gone"}}}
	r.same("clients", was, []step{{"list", []string{"a", "B", "c"}}, {"drop", []string{"gone"}}})
	require.Contains(t, out.String(), "DIFFERENT\n    list\n")
	require.Contains(t, out.String(), "     a\n    -b\n    +B\n     c\n")
	require.NotContains(t, out.String(), "drop")
	require.Error(t, r.end())
}

func TestMoreIsWelcomeLessIsNot(t *testing.T) {
	r, out := reportWith(t, "")
	r.kept("flags", []string{"--a", "--b"}, []string{"--b", "--a", "--new"})
	require.NoError(t, r.end())
	r.kept("flags", []string{"--a", "--b"}, []string{"--b"})
	require.Contains(t, out.String(), "    ---a\n")
	require.Error(t, r.end())
}

func TestCorrections(t *testing.T) {
	const text = "# A remark.\n\n# It was misspelt.\n-recived\n+received\n\n# Nobody\n# used it.\n---old\n"
	r, _ := reportWith(t, text)
	r.same("clients", []step{{"send", []string{"recived", "1"}}}, []step{{"send", []string{"received", "1"}}})
	require.ErrorContains(t, r.end(), "applies to nothing, remove it from corrections.txt: Nobody used it.")
	r.kept("flags", []string{"--old", "--kept"}, []string{"--kept"})
	require.NoError(t, r.end())

	for _, wrong := range []string{"-no reason\n+why", "# reason\n+only what is said today", "# reason\nwithout a sign"} {
		_, err := parseCorrections(wrong)
		require.Error(t, err, wrong)
	}
	_, err := newReport(nil)
	require.NoError(t, err, "corrections.txt")
}

func TestDescribeReadsWrappedHelp(t *testing.T) {
	const page = `Text with --words.

Flags:
  -a, --address string   Where it is. Environment:
                         NERVIX_ADDRESS (default
                         "here")
  -h, --help             help for it
      --old              Gone soon.

Use it.`
	require.Equal(t, []string{
		"cli --address string", "cli --address as -a", "cli --address Environment: NERVIX_ADDRESS", `cli --address (default "here")`,
		"cli --help", "cli --help as -h", "cli --old",
	}, describe("cli", page))
}

func TestFamilies(t *testing.T) {
	const page = `# TYPE go_threads gauge
go_threads 7
# TYPE nervix_calls_total counter
nervix_calls_total{kind="a,b=\"c\"",node="1"} 3
nervix_calls_total{kind="d",node="1"} 3
# TYPE nervix_up gauge
nervix_up 1
`
	require.Equal(t, []string{
		"nervix_calls_total counter", "nervix_calls_total with label kind", "nervix_calls_total with label node", "nervix_up gauge",
	}, families(page))
}

func TestDocumentsMayOnlyGainMembers(t *testing.T) {
	const was = `{"a":1,"b":[2]}`
	require.True(t, extends(was, `{"a":1,"new":{},"b":[2]}`))
	for _, is := range []string{`{"a":1}`, `{"a":1,"b":[2,3]}`, `{"a":"1","b":[2]}`, "text"} {
		require.False(t, extends(was, is), is)
	}
}
