//go:build unix

package direct

import "syscall"

// Readable reports whether a read of a socket would not wait. Package net cannot tell that without waiting itself.
func Readable(socket syscall.RawConn) (is bool) {
	err := socket.Control(func(fd uintptr) { is = !wouldWait(fd) })
	return is || err != nil
}
