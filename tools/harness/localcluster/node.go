package localcluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"nervix/cmd/nervix-cli/cluster"
)

const (
	logFile = "server.log"
	// longestLog bounds how much of a server's output is shown.
	longestLog = 8 << 10
)

var greeting = regexp.MustCompile(`^(\n|  [ a-zA-Z]|Next: |nervix-server .* is ready)`)

// Node is a server whose store and ports outlive its runs.
type Node struct {
	Name, Folder string
	// Binaries is the directory of the nervix-server that the next run starts; at first that of the Config.
	Binaries string
	// Endpoint, Session, Console, HTTP, HTTPS and Observability are the addresses of its listeners.
	Endpoint, Session, Console, HTTP, HTTPS, Observability string

	cluster *Cluster
	host    *host // nil on loopback
	command *exec.Cmd
	// ended is closed when the present run is over; told says that its end was asked for.
	ended chan struct{}
	told  bool
}

// Set appends flags to server.env. They count from the next start on.
func (n *Node) Set(settings map[string]string) error {
	file, err := os.OpenFile(filepath.Join(n.Folder, cluster.SettingsFile), os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	for flag, value := range settings {
		_, failed := fmt.Fprintf(file, "%s='%s'\n", cluster.Variable(flag), value)
		err = errors.Join(err, failed)
	}
	return errors.Join(err, file.Close())
}

// Start starts a run without waiting for it.
func (n *Node) Start() error {
	if n.Running() {
		return fmt.Errorf("%s runs already", n.Name)
	}
	settings, err := cluster.ReadSettings(n.Folder)
	if err = errors.Join(err, n.crashed()); err != nil {
		return err
	}
	log, err := os.OpenFile(filepath.Join(n.Folder, logFile), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	// The process has its own descriptor of the file.
	defer log.Close()
	command := n.host.command(filepath.Join(n.Binaries, "nervix-server"))
	command.Dir, command.Stdout, command.Stderr = n.Folder, log, log
	inherited := slices.DeleteFunc(command.Environ(), func(variable string) bool { return strings.HasPrefix(variable, "NERVIX_") })
	// Go's own resolver is the one that is shipped, and tests rely on the names that it never asks for.
	command.Env = slices.Concat(inherited, settings.Environment(), []string{"GODEBUG=netdns=go"})
	if err := command.Start(); err != nil {
		return err
	}
	ended := make(chan struct{})
	n.command, n.ended, n.told = command, ended, false
	go func() {
		// The state of the process tells how it ended.
		_ = command.Wait()
		close(ended)
	}()
	return nil
}

// Running reports whether the node has a process, frozen or not.
func (n *Node) Running() bool {
	select {
	case <-n.ended:
		return false
	default:
		return n.ended != nil
	}
}

// PID returns the id of the latest process.
func (n *Node) PID() int { return n.command.Process.Pid }

// ProcessTime returns the CPU time of the latest process. While that runs, it is 0 where /proc does not tell.
func (n *Node) ProcessTime() time.Duration {
	if !n.Running() {
		return n.command.ProcessState.UserTime() + n.command.ProcessState.SystemTime()
	}
	stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", n.PID()))
	var user, system time.Duration
	if fields := strings.Fields(string(stat)); len(fields) > 14 {
		_, _ = fmt.Sscan(fields[13]+" "+fields[14], &user, &system)
	}
	return (user + system) * 10 * time.Millisecond
}

// crashed fails if the last run ended by itself.
func (n *Node) crashed() error {
	if n.ended == nil || n.told || n.Running() {
		return nil
	}
	return fmt.Errorf("%s ended by itself with exit code %d\n%s", n.Name, cluster.ExitCode(n.command.ProcessState), n.Output())
}

// Kill ends the process without any warning.
func (n *Node) Kill() error { return n.end(syscall.SIGKILL) }

// Await waits for a process that is expected to end by itself.
func (n *Node) Await(ctx context.Context) error {
	n.told = true
	select {
	case <-n.ended:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("%s runs on: %w", n.Name, ctx.Err())
	}
}

// Stop ends the process as an operator would, and requires a clean end.
func (n *Node) Stop() error {
	if err := n.end(syscall.SIGTERM); err != nil {
		return err
	}
	if code := cluster.ExitCode(n.command.ProcessState); code != 0 {
		return fmt.Errorf("%s ended with %d after SIGTERM\n%s", n.Name, code, n.Output())
	}
	return nil
}

// Freeze halts the process while its connections stay open.
func (n *Node) Freeze() error { return n.signal(syscall.SIGSTOP) }

// Thaw lets a frozen process go on.
func (n *Node) Thaw() error { return n.signal(syscall.SIGCONT) }

// Wipe kills the process if there is one, and deletes the store.
func (n *Node) Wipe() error {
	if n.Running() {
		if err := n.Kill(); err != nil {
			return err
		}
	}
	settings, err := cluster.ReadSettings(n.Folder)
	if err != nil {
		return err
	}
	return os.RemoveAll(filepath.Join(n.Folder, settings.Get("db-path")))
}

func (n *Node) signal(signal syscall.Signal) error {
	if !n.Running() {
		return errors.Join(fmt.Errorf("%s does not run", n.Name), n.crashed())
	}
	return n.command.Process.Signal(signal)
}

func (n *Node) end(signal syscall.Signal) error {
	if err := n.signal(signal); err != nil {
		return err
	}
	n.told = true
	select {
	case <-n.ended:
		return nil
	case <-time.After(patience):
		return fmt.Errorf("%s did not end within %s of the signal %q\n%s", n.Name, patience, signal, n.Output())
	}
}

func (n *Node) read(name string) (string, error) {
	text, err := os.ReadFile(filepath.Join(n.Folder, name))
	return string(text), err
}

// Output is the end of what all runs wrote, without the greeting and the audit log.
func (n *Node) Output() string {
	text, err := n.read(logFile)
	if err != nil {
		return err.Error() + "\n"
	}
	lines := slices.DeleteFunc(slices.Collect(strings.Lines(text)), func(line string) bool {
		return strings.Contains(line, "msg=audit") || greeting.MatchString(line)
	})
	text = strings.Join(lines, "")
	return text[max(0, len(text)-longestLog):]
}
