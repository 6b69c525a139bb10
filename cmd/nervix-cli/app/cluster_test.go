package app_test

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/cmd/nervix-cli/app"
)

// localCluster makes the files of three nodes, whose server is a shell script.
func localCluster(t *testing.T, script string) string {
	directory, programs := filepath.Join(t.TempDir(), "demo"), t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(programs, "nervix-server"), []byte("#!/bin/sh\n"+script), 0o700))
	t.Setenv("PATH", programs+string(filepath.ListSeparator)+os.Getenv("PATH"))
	made := (&console{t: t}).run("cluster", "init", directory)
	require.Zero(t, made.code, made.err)
	require.Regexp(t, `node-1 +│ 127.0.0.1:47393 │ 127.0.0.1:47391 │ 127.0.0.1:8080`, made.out)
	require.Contains(t, made.err, "Next: nervix-cli cluster run "+directory+"\n")
	return directory
}

func TestClusterCommandsReportMistakes(t *testing.T) {
	directory, c := localCluster(t, ""), &console{t: t}
	for _, mistake := range []struct {
		arguments []string
		code      int
		text      string
	}{
		{[]string{"init", directory}, 1, "cluster_folder_taken"},
		{[]string{"init"}, 2, "the command is nervix-cli cluster init DIR"},
		{[]string{"init", ""}, 2, "the command is nervix-cli cluster init DIR"},
		{[]string{"init", directory + "2", "--node", "host:1"}, 2, "is not name=host:port"},
		{[]string{"certify", directory}, 2, "the command is nervix-cli cluster certify DIR NODE"},
		{[]string{"run", filepath.Join(directory, "node-1")}, 2, "name the folder of the whole cluster"},
		{[]string{"run", directory, "node-9"}, 2, "it has node-1, node-2, node-3"},
		{[]string{"start", directory}, 2, `unknown command "start"`},
	} {
		got := c.run(append([]string{"cluster"}, mistake.arguments...)...)
		require.Equal(t, mistake.code, got.code, got.err)
		require.Contains(t, got.err, mistake.text)
		require.Empty(t, got.out)
	}
}

func TestClusterCommandsWriteDocuments(t *testing.T) {
	directory, c := localCluster(t, `echo "$NERVIX_NODE_ID in ${PWD##*/}" >&2; printf last; exit 7`), &console{t: t}
	got := c.run("cluster", "certify", directory, "node-4", "-o", "json")
	require.Equal(t, run{out: got.out}, got)
	var node map[string]any
	require.NoError(t, json.Unmarshal([]byte(got.out), &node))
	require.Equal(t, map[string]any{
		"type": "node", "node": "node-4", "folder": filepath.Join(directory, "node-4"), "endpoint": "127.0.0.1:47423",
		"sessions": "127.0.0.1:47421", "http": "127.0.0.1:8083", "expires": node["expires"], "renewed": false,
	}, node)
	require.Regexp(t, `^20\d\d-.*Z$`, node["expires"])

	t.Setenv("NERVIX_NODE_ID", "of the shell")
	got = c.run("cluster", "run", directory, "node-4/", "node-4", "-o", "json")
	require.Equal(t, 1, got.code)
	require.Regexp(t, `^{"type":"started","node":"node-4","pid":\d+,.*}
{"type":"log","node":"node-4","text":"node-4 in node-4"}
{"type":"log","node":"node-4","text":"last"}
{"type":"ended","node":"node-4","pid":\d+,"exit_code":7,.*}
$`, got.out)
	require.Contains(t, got.err, `"code":"node_process_failed"`)
}

func TestClusterRunStopsItsServersAndThenKillsThem(t *testing.T) {
	directory := localCluster(t, `case $NERVIX_NODE_ID in
node-1) exit 3;;
node-2) trap 'echo drained; exit 0' TERM;;
node-3) trap 'echo stuck' TERM;;
esac
echo ready
while :; do sleep 0.01; done`)
	var out, errs buffer
	interruptions, code := make(chan context.CancelFunc, 2), make(chan int, 1)
	go func() {
		code <- app.Run(t.Context(), app.Environment{
			Arguments: []string{"cluster", "run", directory}, Out: &out, Err: &errs, LookupEnv: func(string) (string, bool) { return "", false },
			Interruptible: func(context.Context) (context.Context, context.CancelFunc) {
				ctx, cancel := context.WithCancel(t.Context())
				interruptions <- cancel
				return ctx, cancel
			},
		})
	}()
	shows := func(lines ...string) {
		for _, line := range lines {
			require.Eventually(t, func() bool { return strings.Contains(out.String(), line+"\n") }, patience, time.Millisecond, line)
		}
	}
	shows("node-1 * ended with exit code 3; start it again with: nervix-cli cluster run "+directory+" node-1", "node-2 | ready", "node-3 | ready")
	(<-interruptions)()
	shows("node-2 | drained", "node-2 * ended with exit code 0", "node-3 | stuck")
	(<-interruptions)()
	require.Equal(t, 1, <-code)
	require.Contains(t, errs.String(), "node 'node-3' ended with exit code 137")
}
