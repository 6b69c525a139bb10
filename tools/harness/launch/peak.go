package launch

import (
	"fmt"
	"os"
	"strings"
)

// PeakMemory returns that of the running server.
func (s *Server) PeakMemory() int64 { return PeakMemory(s.command.Process.Pid) }

// PeakMemory returns the most resident memory that a process has had, in bytes; 0 where /proc does not tell.
func PeakMemory(pid int) int64 { return memory(pid, "VmHWM:") }

// PrivateMemory is the resident memory of the running server without the pages of its program.
func (s *Server) PrivateMemory() int64 { return memory(s.command.Process.Pid, "RssAnon:") }

func memory(pid int, label string) int64 {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	_, line, _ := strings.Cut(string(status), label)
	var kibibytes int64
	_, _ = fmt.Sscan(line, &kibibytes)
	return kibibytes << 10
}
