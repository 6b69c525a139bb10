package scenario

import (
	"context"
	"encoding/json"
	"io"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/cmd/nervix-cli/output"
	"nervix/tools/harness/localcluster"
)

// TestClusterRunOutlivesItsLeader hands the nodes to nervix-cli cluster run, kills the leader by the pid
// that it prints, and ends the rest as Ctrl-C does: with a signal to the whole foreground group.
func TestClusterRunOutlivesItsLeader(t *testing.T) {
	c := startCluster(t, electing)
	for _, n := range c.Nodes {
		c.must(n.Kill())
	}
	ctx, cancel := context.WithCancel(c.ctx)
	defer cancel()
	command := exec.CommandContext(ctx, filepath.Join(binaries, "nervix-cli"), "cluster", "run", c.Directory, "--output", "json")
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	command.Cancel = func() error { return command.Process.Signal(syscall.SIGTERM) }
	events, err := command.StdoutPipe()
	c.must(err)
	c.must(command.Start())
	started, codes := make(chan output.Process, len(c.Nodes)), map[string]int{}
	var result error
	read := make(chan struct{})
	go func() {
		defer close(read)
		defer close(started)
		for decoder := json.NewDecoder(events); ; {
			var event output.Process
			switch err := decoder.Decode(&event); {
			case err != nil:
				_, _ = io.Copy(io.Discard, events)
				result = command.Wait()
				return
			case event.Type == "started":
				started <- event
			case event.Type == "ended":
				codes[event.Node] = *event.ExitCode
			}
		}
	}()
	t.Cleanup(func() { <-read })
	pids := map[string]int{}
	for range c.Nodes {
		event := <-started
		require.Positive(t, event.PID)
		pids[event.Node] = event.PID
	}

	former := c.settle(c.Nodes...)
	c.must(syscall.Kill(pids[former.Name], syscall.SIGKILL))
	want := map[string]int{former.Name: 137}
	var others []*localcluster.Node
	for _, n := range c.Nodes {
		if n != former {
			others, want[n.Name] = append(others, n), 0
		}
	}
	c.settle(others...)
	c.takes(others...)

	c.must(syscall.Kill(-command.Process.Pid, syscall.SIGINT))
	<-read
	c.must(result)
	require.Equal(t, want, codes)
}
