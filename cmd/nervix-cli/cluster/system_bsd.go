//go:build unix && !linux

package cluster

import "syscall"

// apart keeps Ctrl-C from a server, to which our SIGTERM would be the second signal that ends it at once.
func apart() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setpgid: true} }
