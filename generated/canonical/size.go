// Code generated from spec/ by go generate. DO NOT EDIT.

package canonical

import "capnproto.org/go/capnp/v3"

// Records of a release are as long as it wrote them; fields that came later lengthen only those that
// have a value there. Old bytes therefore stay canonical, and digests stay what they were.

// Size is how much room a record has.
type Size = capnp.ObjectSize

// SizeOf gives the size for a number of data words and pointers.
func SizeOf(words, pointers int) Size {
	return Size{DataSize: capnp.Size(8 * words), PointerCount: uint16(pointers)}
}

// UnionSize gives the size of every union: a word for the number of its variant, and a pointer to that.
func UnionSize() Size { return SizeOf(1, 1) }

// Reach gives the size of a record that holds something up to a place.
func Reach(size, place Size) Size {
	return Size{DataSize: max(size.DataSize, place.DataSize), PointerCount: max(size.PointerCount, place.PointerCount)}
}

// Longest gives the size of the elements of a list, which are all as long as its longest value.
func Longest[T any](values []T, size func(*T) Size) Size {
	var longest Size
	for i := range values {
		longest = Reach(longest, size(&values[i]))
	}
	return longest
}
