package app_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestExplainNeedsNoServer(t *testing.T) {
	c := &console{t: t}
	for _, code := range []string{"connect_failed", "error[connect_failed]:", "Connect-Failed"} {
		r := c.run("explain", code)
		require.Equal(t, run{out: "connect_failed: No connection to the server.\n\nmessage: cannot connect to {Address}\n" +
			"class: Unavailable. " + failure.ClassUnavailable.Meaning() + "\nexit code: 3\n"}, r)
	}
	require.Contains(t, c.run("explain", "subscribe_timeout").out, "exit code: 124\n")

	r := c.run("explain", "conect_failed")
	require.Equal(t, 2, r.code)
	require.Contains(t, r.err, "did you mean connect_failed?")
	require.Contains(t, c.run("explain", "handshake").err, "tls_handshake_failed")
	require.NotContains(t, c.run("explain", "").err, "did you mean")
}

func TestExplainListsEveryCode(t *testing.T) {
	c := &console{t: t}
	require.Equal(t, len(failure.All()), strings.Count(c.run("explain").out, "\n"))
	listed := 0
	for line := range strings.Lines(c.run("explain", "-o", "json").out) {
		var document map[string]any
		require.NoError(t, json.Unmarshal([]byte(line), &document))
		for _, field := range []string{"type", "code", "meaning", "message", "area", "class", "class_meaning", "exit_code"} {
			require.NotEmpty(t, document[field], line)
		}
		listed++
	}
	require.Equal(t, len(failure.All()), listed)
}

func TestDiagnosticsPointToExplain(t *testing.T) {
	c := &console{t: t}
	require.Contains(t, c.run("-f", t.TempDir()+"/missing").err, "= see: nervix-cli explain read_failed\n")
	require.Contains(t, c.run("-o", "plain", "-f", t.TempDir()+"/missing").err, "= see: generated/reference/failures.md#read_failed\n")
}
