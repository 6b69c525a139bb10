//go:build !unix

package tabletest

import "os/exec"

// Unprivileged leaves a command as it is where there is no root.
func Unprivileged(*exec.Cmd) {}
