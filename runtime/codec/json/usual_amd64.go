package json

import (
	"golang.org/x/sys/cpu"

	"nervix/runtime/codec"
)

// hasVectors reports whether scanUsual may be called.
func hasVectors() bool { return cpu.X86.HasAVX2 && cpu.X86.HasBMI1 }

// The assembler learns only the layouts and constants of this package.
type buffers codec.Column

const (
	mostText   = codec.MaximumText
	mostDigits = codec.ShortDigits
)

// Only the assembly uses them, which linters do not read.
var _, _, _ = (*buffers)(nil), mostText, mostDigits

// scanUsual scans members from the key at an index on, as long as each is the expected one, has a usual value, and a comma or
// the closing brace right behind that. It returns the index behind the last of those characters, the last member, and how many were
// fields. It never fails: of the first other member it leaves no trace.
//
//go:noescape
func scanUsual(d *Decoder, last *member, at, row int) (end int, reached *member, fields int, closed bool)
