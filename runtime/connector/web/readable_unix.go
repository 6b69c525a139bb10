//go:build unix

package web

import "syscall"

// readable reports whether a read of a socket would not wait. Package net cannot tell that without waiting itself.
func readable(socket syscall.RawConn) (is bool) {
	err := socket.Control(func(fd uintptr) {
		_, _, err := syscall.Recvfrom(int(fd), make([]byte, 1), syscall.MSG_PEEK) // the sockets of Go never block
		is = err != syscall.EAGAIN
	})
	return is || err != nil
}
