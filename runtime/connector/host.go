package connector

import (
	"net/netip"
	"net/url"
	"strings"
)

// EveryHost is the name of a virtual host that takes the requests which no other name takes.
const EveryHost = "*"

// IsLoopback reports whether a host is this machine. The unspecified address counts too, because users copy it from servers
// that listen on it.
func IsLoopback(host string) bool {
	if host == "localhost" {
		return true
	}
	address, err := netip.ParseAddr(strings.Trim(host, "[]"))
	return err == nil && (address.IsLoopback() || address.IsUnspecified())
}

// CanonicalPath returns one spelling for all percent-encodings of a path. An encoded slash stays encoded.
func CanonicalPath(path string) string {
	segments := strings.Split(path, "/")
	for i, segment := range segments {
		if plain, err := url.PathUnescape(segment); err == nil {
			segment = plain
		}
		segments[i] = url.PathEscape(segment)
	}
	return strings.Join(segments, "/")
}
