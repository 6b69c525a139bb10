//go:build unix

package cluster

import (
	"os"
	"syscall"
)

// terminate asks a process to end, and wakes it if it is frozen. One that has ended needs neither.
func terminate(p *os.Process) {
	_ = p.Signal(syscall.SIGTERM)
	_ = p.Signal(syscall.SIGCONT)
}

// keepOwner gives a file the owner of the one that it replaces, so that a service can read a key that root renewed.
func keepOwner(next *os.File, former string) error {
	var was syscall.Stat_t
	if syscall.Stat(former, &was) != nil || os.Geteuid() != 0 {
		return nil
	}
	return next.Chown(int(was.Uid), int(was.Gid))
}
