//go:build !race

package direct

import (
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"syscall"
	"unsafe"
)

// mostBytes bounds one call, during which the collector cannot stop the goroutine.
const mostBytes = 256 << 10

// Conn returns the connection with direct reads and writes. One that is no TCP socket is returned as it is.
func Conn(plain net.Conn) net.Conn {
	socket, is := plain.(*net.TCPConn)
	if !is {
		return plain
	}
	raw, err := socket.SyscallConn()
	if err != nil {
		return plain
	}
	c := &conn{TCPConn: socket}
	c.reads.prepare("read", syscall.SYS_READ, raw.Read)
	c.writes.prepare("write", syscall.SYS_WRITE, raw.Write)
	return c
}

type conn struct {
	*net.TCPConn
	reads, writes direction
}

// direction makes the calls of one kind. Its fields stand in for a closure, which each call would allocate.
type direction struct {
	name  string
	trap  uintptr
	await func(try func(fd uintptr) bool) error
	try   func(fd uintptr) bool

	mu    sync.Mutex
	bytes []byte
	count uintptr
	errno syscall.Errno
}

func (d *direction) prepare(name string, trap uintptr, await func(func(uintptr) bool) error) {
	d.name, d.trap, d.await = name, trap, await
	d.try = func(fd uintptr) bool {
		for d.errno = syscall.EINTR; d.errno == syscall.EINTR; {
			d.count, _, d.errno = syscall.RawSyscall(d.trap, fd, uintptr(unsafe.Pointer(&d.bytes[0])), uintptr(len(d.bytes)))
		}
		return d.errno != syscall.EAGAIN
	}
}

// call moves some of the bytes, which are not empty. Its failures are those of package net. The caller holds the lock.
func (d *direction) call(c net.Conn, bytes []byte) (int, error) {
	d.bytes = bytes[:min(len(bytes), mostBytes)]
	err := d.await(d.try)
	d.bytes = nil
	if failed, is := errors.AsType[*net.OpError](err); is {
		err = failed.Err
	} else if err == nil && d.errno != 0 {
		err = os.NewSyscallError(d.name, d.errno)
	}
	if err != nil {
		return 0, &net.OpError{Op: d.name, Net: "tcp", Source: c.LocalAddr(), Addr: c.RemoteAddr(), Err: err}
	}
	return int(d.count), nil
}

func (c *conn) Read(into []byte) (int, error) {
	if len(into) == 0 {
		return 0, nil
	}
	c.reads.mu.Lock()
	defer c.reads.mu.Unlock()
	count, err := c.reads.call(c, into)
	if count == 0 && err == nil {
		err = io.EOF
	}
	return count, err
}

func (c *conn) Write(bytes []byte) (written int, err error) {
	c.writes.mu.Lock()
	defer c.writes.mu.Unlock()
	for count := 0; written < len(bytes) && err == nil; written += count {
		count, err = c.writes.call(c, bytes[written:])
	}
	return written, err
}
