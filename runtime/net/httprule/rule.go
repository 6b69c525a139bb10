package httprule

import "strings"

// Bounds of the headers of a request.
const (
	MaximumHeaders     = 128
	MaximumHeaderBytes = 32 << 10
)

const (
	maximumMethodBytes = 64
	maximumPathBytes   = 8 << 10
)

// MethodFault tells why a method is refused, as a predicate; empty when it is not.
func MethodFault(method string, body bool) string {
	switch {
	case len(method) > maximumMethodBytes || !isToken(method):
		return "must be a token of at most 64 bytes"
	case method == "CONNECT" || method == "TRACE":
		return "is not available"
	case body && (method == "GET" || method == "HEAD"):
		return "needs WITHOUT BODY"
	}
	return ""
}

// PathFault tells why a path with its query is refused; empty when it is not.
func PathFault(path string) string {
	switch {
	case !strings.HasPrefix(path, "/") || strings.HasPrefix(path, "//"):
		return "must start with exactly one '/'"
	case len(path) > maximumPathBytes:
		return "must not be longer than 8 KiB"
	}
	return ""
}

// NameFault tells why the name of a header is refused; empty when it is not.
func NameFault(name string) string {
	switch {
	case !isToken(name):
		return "must be a token"
	case reserved[strings.ToLower(name)]:
		return "is reserved for the connection"
	}
	return ""
}

// ValueFault tells why the value of a header is refused; empty when it is not (RFC 9110, 5.5).
func ValueFault(value string) string {
	if strings.ContainsFunc(value, func(c rune) bool { return c < ' ' && c != '\t' || c == 0x7f }) {
		return "must not hold a line break or another control character"
	}
	return ""
}

// reserved headers belong to the connection and to the framing of the body (RFC 9110, 7.6.1 and 8.6;
// RFC 9112, 6 and 9).
var reserved = map[string]bool{
	"connection": true, "content-length": true, "expect": true, "host": true, "keep-alive": true,
	"proxy-authenticate": true, "proxy-authorization": true, "proxy-connection": true, "te": true,
	"trailer": true, "transfer-encoding": true, "upgrade": true,
}

// isToken reports whether a text is a token of HTTP (RFC 9110, 5.6.2).
func isToken(text string) bool {
	return text != "" && !strings.ContainsFunc(text, func(c rune) bool {
		letter := c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9'
		return !letter && !strings.ContainsRune("!#$%&'*+-.^_`|~", c)
	})
}
