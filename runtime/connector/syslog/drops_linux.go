package syslog

import (
	"encoding/binary"
	"net"

	"golang.org/x/sys/unix"
)

// countDrops asks the kernel to tell with each datagram how many it has dropped before, for want of room. The result
// reads that from the control messages, and returns the growth.
func countDrops(socket *net.UDPConn) func(control []byte) int {
	if raw, err := socket.SyscallConn(); err == nil { // without the option, no datagram has a count
		_ = raw.Control(func(fd uintptr) { _ = unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_RXQ_OVFL, 1) })
	}
	known := uint32(0)
	return func(control []byte) int {
		if len(control) < unix.CmsgLen(4) {
			return 0
		}
		before := known
		known = binary.NativeEndian.Uint32(control[unix.CmsgLen(0):])
		return int(known - before)
	}
}
