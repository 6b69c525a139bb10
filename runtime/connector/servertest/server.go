package servertest

import (
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"time"

	"nervix/tools/harness/effort"
)

const (
	// patience bounds the start and the end of a process.
	patience = effort.Patience
	// The system gives none of these ports to outgoing connections, and tools/harness/launch uses higher ones.
	firstPort, ports = 9300, 1700
)

// T is what the package needs of a test.
type T interface {
	Fatalf(format string, args ...any)
	Skipf(format string, args ...any)
	Cleanup(func())
	TempDir() string
}

// Find returns the path of a program. It looks on PATH, in /usr/sbin, and in the directories that fit the patterns.
func Find(t T, program string, patterns ...string) string {
	if path, err := exec.LookPath(program); err == nil {
		return path
	}
	for _, pattern := range slices.Concat(patterns, []string{"/usr/sbin"}) {
		if found, _ := filepath.Glob(filepath.Join(pattern, program)); len(found) > 0 {
			return found[len(found)-1]
		}
	}
	if os.Getenv("REQUIRE_SERVERS") == "1" {
		t.Fatalf("%s is not installed, and REQUIRE_SERVERS is 1", program)
	}
	t.Skipf("%s is not installed", program)
	return ""
}

// Address returns a free loopback address with its port. The test holds the UDP port of the same number,
// so that no other test of any process takes the address while its server is away.
func Address(t T) (address, port string) {
	for range ports {
		port = strconv.Itoa(firstPort + rand.IntN(ports))
		address = net.JoinHostPort("127.0.0.1", port)
		claim, err := net.ListenPacket("udp", address)
		if err != nil {
			continue
		}
		if isFree(address) {
			t.Cleanup(func() { _ = claim.Close() })
			return address, port
		}
		_ = claim.Close()
	}
	t.Fatalf("no free port was found")
	return "", ""
}

// isFree tries to listen at an address. A child that was forked meanwhile would keep the socket until its exec, and
// pass for the server or stand in its way.
func isFree(address string) bool {
	defer holdForks()()
	probe, err := net.Listen("tcp", address)
	return err == nil && probe.Close() == nil
}

// Server is a program that listens at one address. It belongs to one goroutine at a time.
type Server struct {
	// Ready tells whether the server works; nil means that it accepts a connection.
	Ready func() bool
	// Prepare may change the command before each start, for example its user.
	Prepare func(*exec.Cmd)
	// Interrupt asks the program for an orderly end.
	Interrupt os.Signal

	t       T
	address string
	command []string
	log     string
	process *os.Process // nil while it does not run
	exited  chan struct{}
}

// New returns a server that does not run yet. It is killed when the test ends.
func New(t T, address string, command ...string) *Server {
	s := &Server{t: t, address: address, command: command, log: filepath.Join(t.TempDir(), "log"), Interrupt: syscall.SIGTERM}
	t.Cleanup(s.Kill)
	return s
}

// Start runs the program and waits until it is ready.
func (s *Server) Start() {
	log, err := os.OpenFile(s.log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	s.check(err)
	defer log.Close()
	command := exec.Command(s.command[0], s.command[1:]...)
	command.Stdout, command.Stderr, command.SysProcAttr = log, log, endsWithParent()
	if s.Prepare != nil {
		s.Prepare(command)
	}
	s.check(command.Start())
	exited := make(chan struct{})
	s.process, s.exited = command.Process, exited
	go func() {
		defer close(exited)
		_ = command.Wait() // most runs end by a signal
	}()
	for tick, late := time.Tick(5*time.Millisecond), time.After(patience); !s.ready(); {
		select {
		case <-tick:
		case <-exited:
			s.t.Fatalf("%s ended at its start:\n%s", s.command[0], s.Log())
		case <-late:
			s.t.Fatalf("%s is not ready:\n%s", s.command[0], s.Log())
		}
	}
}

func (s *Server) ready() bool {
	if s.Ready != nil {
		return s.Ready()
	}
	conn, err := net.DialTimeout("tcp", s.address, time.Second)
	return err == nil && conn.Close() == nil
}

// Stop ends the program in order, if it runs.
func (s *Server) Stop() { s.end(s.Interrupt) }

// Kill ends the program at once, if it runs.
func (s *Server) Kill() { s.end(os.Kill) }

func (s *Server) end(signal os.Signal) {
	if s.process == nil {
		return
	}
	// Mosquitto misses a signal that comes just after it has begun to listen, so the signal is repeated.
	for late := time.After(patience); s.process != nil; {
		_ = s.process.Signal(signal) // it may have ended by itself
		select {
		case <-s.exited:
			s.process = nil
		case <-time.After(patience / 10):
		case <-late:
			s.t.Fatalf("%s does not end:\n%s", s.command[0], s.Log())
		}
	}
}

// Signal sends a signal to the running program. SIGSTOP makes a server silent until SIGCONT.
func (s *Server) Signal(signal os.Signal) { s.check(s.process.Signal(signal)) }

// Log returns what the program wrote in all its runs.
func (s *Server) Log() string {
	text, _ := os.ReadFile(s.log) // there is none before the first start
	return string(text)
}

func (s *Server) check(err error) {
	if err != nil {
		s.t.Fatalf("%s: %v", s.command[0], err)
	}
}
