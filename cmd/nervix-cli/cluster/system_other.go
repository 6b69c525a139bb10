//go:build !unix

package cluster

import (
	"os"
	"syscall"
)

// apart leaves a server on the console, whose Ctrl-C is the only way to ask it for its end.
func apart() *syscall.SysProcAttr { return nil }

func terminate(*os.Process) {}

func keepOwner(*os.File, string) error { return nil }
