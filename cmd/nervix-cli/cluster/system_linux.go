package cluster

import "syscall"

// apart keeps Ctrl-C from a server, to which our SIGTERM would be the second signal that ends it at once.
// The server still ends when this process is killed.
func apart() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGTERM}
}
