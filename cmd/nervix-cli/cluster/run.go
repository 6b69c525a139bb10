package cluster

import (
	"bufio"
	"context"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"

	"nervix/generated/failure"
)

const (
	serverProgram = "nervix-server"
	// longestLine is where a line of a server is broken.
	longestLine = 64 << 10
)

// FindServer returns the server beside a client program, or else the one on the search path.
func FindServer(client string) (string, error) {
	candidates := []string{serverProgram}
	if resolved, err := filepath.EvalSymlinks(client); err == nil && filepath.IsAbs(resolved) {
		candidates = []string{filepath.Join(filepath.Dir(resolved), serverProgram), serverProgram}
	}
	for _, candidate := range candidates {
		if found, err := exec.LookPath(candidate); err == nil {
			return filepath.Abs(found)
		}
	}
	return "", &failure.ServerNotStarted{Reason: "it is neither beside this program nor on PATH"}
}

// Observer hears what the servers of a Group do. Its methods are called concurrently for different nodes.
type Observer interface {
	Started(n Node, pid int)
	Wrote(n Node, line string)
	// Ended gives the exit code as a shell shows it, and whether the group asked for the end.
	Ended(n Node, pid, code int, asked bool)
}

// Group runs servers in the foreground.
type Group struct {
	// Server is the absolute path of the program.
	Server   string
	Nodes    []Node
	Observer Observer
}

// Run returns when every server has ended. The end of one leaves the others running. When stop ends, each
// server gets SIGTERM and has its own shutdown deadline; when kill ends, each is killed.
//
// A server that failed earlier does not fail a run that is stopped, since people kill nodes to see what happens.
func (g Group) Run(stop, kill context.Context) error {
	stop, abort := context.WithCancel(stop)
	defer abort()
	var running sync.WaitGroup
	var mu sync.Mutex
	var unasked, failed error
	for _, n := range g.Nodes {
		running.Go(func() {
			code, asked, err := g.serve(stop, kill, n)
			mu.Lock()
			defer mu.Unlock()
			switch ended := (&failure.NodeProcessFailed{Node: n.Name, Exit: uint64(code)}); {
			case err != nil:
				failed = err
				abort()
			case code != 0 && asked && failed == nil:
				failed = ended
			case code != 0 && unasked == nil:
				unasked = ended
			}
		})
	}
	running.Wait()
	if failed != nil || stop.Err() != nil {
		return failed
	}
	return unasked
}

// serve runs one server to its end.
func (g Group) serve(stop, kill context.Context, n Node) (code int, asked bool, _ error) {
	// The signal for the death of a parent follows the thread that started the child.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	command := exec.Command(g.Server)
	command.Dir, command.SysProcAttr = n.Folder, apart()
	command.Env = append(command.Environ(), n.Settings.Environment()...)
	output, err := command.StdoutPipe()
	if err == nil {
		command.Stderr = command.Stdout
		err = command.Start()
	}
	if err != nil {
		return 0, false, (&failure.ServerNotStarted{Reason: "the system refused it for node '" + n.Name + "'"}).WithCause(failure.Safe(err))
	}
	g.Observer.Started(n, command.Process.Pid)
	spare := context.AfterFunc(stop, func() { terminate(command.Process) })
	defer context.AfterFunc(kill, func() { _ = command.Process.Kill() })()
	g.relay(n, output)
	// The state of the process tells how it ended.
	_ = command.Wait()
	code, asked = ExitCode(command.ProcessState), !spare()
	g.Observer.Ended(n, command.Process.Pid, code, asked)
	if asked && code == signalled+int(syscall.SIGTERM) {
		code = 0 // it had not begun to serve
	}
	return code, asked, nil
}

func (g Group) relay(n Node, output io.Reader) {
	lines := bufio.NewReaderSize(output, longestLine)
	for {
		line, _, err := lines.ReadLine()
		if err != nil {
			return
		}
		g.Observer.Wrote(n, strings.ToValidUTF8(string(line), "\uFFFD"))
	}
}

// signalled plus the number of a signal is the exit code of a process that it ended.
const signalled = 128

// ExitCode is what a shell shows for an ended process.
func ExitCode(state *os.ProcessState) int {
	if status, known := state.Sys().(syscall.WaitStatus); known && status.Signaled() {
		return signalled + int(status.Signal())
	}
	return state.ExitCode()
}
