//go:build !linux

package syslog

import "net"

// countDrops finds none: only Linux tells of the datagrams that it has dropped.
func countDrops(*net.UDPConn) func(control []byte) int { return func([]byte) int { return 0 } }
