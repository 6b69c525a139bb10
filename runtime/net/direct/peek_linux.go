package direct

import (
	"unsafe"

	"golang.org/x/sys/unix"
)

func wouldWait(fd uintptr) bool {
	var next byte
	_, _, errno := unix.RawSyscall6(unix.SYS_RECVFROM, fd, uintptr(unsafe.Pointer(&next)), 1, unix.MSG_PEEK, 0, 0)
	return errno == unix.EAGAIN
}
