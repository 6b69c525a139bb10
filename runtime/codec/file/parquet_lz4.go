package file

import (
	"encoding/binary"

	"github.com/apache/arrow-go/v18/parquet/compress"
	"github.com/pierrec/lz4/v4"
)

// oldLZ4 reads the deprecated compression LZ4 of Parquet, which the Arrow module lacks. Under that name Hadoop writes
// frames of its own, and other writers a bare block as in LZ4_RAW.
type oldLZ4 struct{ compress.Codec }

func (o oldLZ4) DecodeWithError(to, from []byte) ([]byte, error) {
	if size, framed := unpackHadoop(to, from); framed {
		return to[:size], nil
	}
	return compress.Decode(o.Codec, to, from)
}

// unpackHadoop reads frames, which have their unpacked size and then one or more blocks, each behind its packed size.
func unpackHadoop(to, from []byte) (size int, framed bool) {
	for end := 0; len(from) > 0 || size < end; {
		if len(from) < 4 {
			return 0, false
		}
		length := int(binary.BigEndian.Uint32(from))
		from = from[4:]
		if size == end {
			end += length
			continue
		}
		if end > len(to) || length > len(from) {
			return 0, false
		}
		unpacked, err := lz4.UncompressBlock(from[:length], to[size:end])
		if err != nil {
			return 0, false
		}
		size, from = size+unpacked, from[length:]
	}
	return size, true
}
