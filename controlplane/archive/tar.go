package archive

import (
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"
)

// The headers are written here and not by archive/tar: they are compared byte by byte, so they must never change.

// block is the size of a header, and what every entry is filled up to.
const block = 512

// Where the fields of a ustar header lie.
const (
	nameEnd, sizeAt, sizeEnd, sumAt, prefixAt, prefixEnd = 100, 124, 136, 148, 345, 500
)

// fits reports whether a header can hold a path.
func fits(path string) bool {
	at := strings.LastIndexByte(path, '/')
	return len(path) <= nameEnd || at > 0 && at <= prefixEnd-prefixAt && len(path)-at-1 <= nameEnd
}

// header returns that of a regular file with mode 0600 and time 0. Its path fits.
func header(path string, size int64) []byte {
	h := make([]byte, block)
	if at := strings.LastIndexByte(path, '/'); len(path) > nameEnd {
		copy(h[prefixAt:], path[:at])
		path = path[at+1:]
	}
	copy(h, path)
	copy(h[nameEnd:], "0000600\x000000000\x000000000\x00")
	if size < 1<<33 {
		copy(h[sizeAt:], fmt.Sprintf("%011o", size))
	} else { // what every tar of this century reads for 8 GiB and more
		h[sizeAt] = 0x80
		binary.BigEndian.PutUint64(h[sizeEnd-8:], uint64(size))
	}
	copy(h[sizeEnd:], "00000000000\x00        0")
	copy(h[257:], "ustar\x0000")
	sum := 0
	for _, b := range h {
		sum += int(b)
	}
	copy(h[sumAt:], fmt.Sprintf("%06o\x00", sum))
	return h
}

// manifestSize returns the size in the header of a manifest, and whether it is such a header.
func manifestSize(h []byte) (int64, bool) {
	size, err := strconv.ParseUint(string(h[sizeAt:sizeEnd-1]), 8, 33)
	return int64(size), err == nil && string(h) == string(header(manifestPath, int64(size)))
}

func padding(size int64) []byte { return make([]byte, -size&(block-1)) }

// framed returns a whole entry.
func framed(path string, content []byte) []byte {
	return append(append(header(path, int64(len(content))), content...), padding(int64(len(content)))...)
}

// ending returns the last entry, and the two empty blocks that end a tar stream.
func ending(digest []byte) []byte {
	return append(framed(digestPath, fmt.Appendf(nil, "%x\n", digest)), make([]byte, 2*block)...)
}
