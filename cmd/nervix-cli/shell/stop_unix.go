//go:build unix

package shell

import (
	"os"
	"os/signal"
	"syscall"
	"time"
)

// stopPatience bounds the wait for the stop. The system ignores it where no shell could end it.
const stopPatience = 500 * time.Millisecond

// stopProcess does what Ctrl-Z does on a terminal that is not raw, and returns when the process goes on.
func stopProcess() {
	continued := make(chan os.Signal, 1)
	signal.Notify(continued, syscall.SIGCONT)
	defer signal.Stop(continued)
	if syscall.Kill(0, syscall.SIGTSTP) != nil {
		return
	}
	select {
	case <-continued:
	case <-time.After(stopPatience):
	}
}
