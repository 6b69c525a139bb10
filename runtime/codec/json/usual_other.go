//go:build !amd64

package json

func hasVectors() bool { return false }

// scanUsual leaves every member to Decoder.record.
func scanUsual(_ *Decoder, last *member, at, _ int) (end int, reached *member, fields int, closed bool) {
	return at, last, 0, false
}
