//go:build unix

package tabletest

import (
	"cmp"
	"os"
	"os/exec"
	"syscall"
)

// Unprivileged makes a command run as another user than root.
func Unprivileged(command *exec.Cmd) {
	if command.Dir = "/"; os.Geteuid() == 0 {
		command.SysProcAttr = cmp.Or(command.SysProcAttr, &syscall.SysProcAttr{})
		command.SysProcAttr.Credential = &syscall.Credential{Uid: nobody, Gid: nobody}
	}
}
