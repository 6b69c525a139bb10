package connector

import (
	"net/netip"
	"strings"
)

// IsLoopback reports whether a host is this machine. It also holds for the unspecified address: a server that listens on it prints it.
func IsLoopback(host string) bool {
	if host == "localhost" {
		return true
	}
	address, err := netip.ParseAddr(strings.Trim(host, "[]"))
	return err == nil && (address.IsLoopback() || address.IsUnspecified())
}
