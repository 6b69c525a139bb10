//go:build !unix

package web

import "syscall"

// readable cannot look at the socket here, so only what was read together with an answer is seen.
func readable(syscall.RawConn) bool { return false }
