package partition

import (
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"

	"nervix/generated/revision"
)

// separator sorts before every character of a name, so the partitions of a step are neighbours in a sorted list.
const separator = "#"

// Part is one of Count partitions, numbered from 0.
type Part struct{ Number, Count int }

// Whole is the only part of what is not divided.
var Whole = Part{0, 1}

// Of returns the number of the partition of a key, given its branch.Key.Digest.
func Of(digest []byte, count int) int { return int(binary.LittleEndian.Uint64(digest) % uint64(count)) }

// Has reports whether the key with a digest lies in the part.
func (p Part) Has(digest []byte) bool { return Of(digest, p.Count) == p.Number }

// Within reports whether another part has all keys of this one.
func (p Part) Within(other Part) bool {
	return p.Count%other.Count == 0 && p.Number%other.Count == other.Number
}

// Name returns that of this part of a step or relay. The names of one count sort by their numbers.
func (p Part) Name(declared string) string {
	if p == Whole {
		return declared
	}
	return fmt.Sprintf("%s%s%0*d/%d", declared, separator, len(strconv.Itoa(p.Count-1)), p.Number, p.Count)
}

// Parse is the inverse of Part.Name. Any other text is a declared name.
func Parse(name string) (declared string, _ Part) {
	declared, rest, divided := strings.Cut(name, separator)
	if !divided {
		return name, Whole
	}
	number, count, _ := strings.Cut(rest, "/")
	var p Part
	p.Number, _ = strconv.Atoi(number)
	p.Count, _ = strconv.Atoi(count)
	if p.Number < 0 || p.Number >= p.Count || p.Name(declared) != name {
		return name, Whole
	}
	return declared, p
}

// Declared returns a name of a schedule or revision without its partition.
func Declared(name string) string {
	declared, _, _ := strings.Cut(name, separator)
	return declared
}

// Step returns the identity of the step that a partition belongs to.
func Step(identity revision.Identity) revision.Identity {
	return revision.Identity{Kind: identity.Kind, Name: Declared(identity.Name)}
}
