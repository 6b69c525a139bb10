//go:build unix && !linux

package direct

import "syscall"

func wouldWait(fd uintptr) bool {
	_, _, err := syscall.Recvfrom(int(fd), make([]byte, 1), syscall.MSG_PEEK)
	return err == syscall.EAGAIN
}
