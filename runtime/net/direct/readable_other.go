//go:build !unix

package direct

import "syscall"

// Readable cannot look at the socket here, and says that a read would wait.
func Readable(syscall.RawConn) bool { return false }
