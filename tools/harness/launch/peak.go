package launch

import (
	"fmt"
	"os"
	"strings"
)

// PeakMemory returns the most resident memory that the running server has had, in bytes; 0 where /proc does not tell.
func (s *Server) PeakMemory() int64 {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", s.command.Process.Pid))
	_, line, _ := strings.Cut(string(status), "VmHWM:")
	var kibibytes int64
	_, _ = fmt.Sscan(line, &kibibytes)
	return kibibytes << 10
}
