//go:build !linux || race

package direct

import "net"

// Conn returns the connection as it is. Only Linux promises the numbers of its system calls, and the race detector
// must see that a read follows the write of the peer.
func Conn(plain net.Conn) net.Conn { return plain }
