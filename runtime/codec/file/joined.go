package file

import (
	"bytes"
	"encoding/binary"

	"github.com/apache/arrow-go/v18/parquet/metadata"
)

// Files of Arrow and Parquet are read from their footer. If cat has joined two of equal layout, the footer of the second
// fits the first, whose rows alone would be read. A seam is the magic of an end, followed by that of a beginning.
const arrowSeam, parquetSeam = "ARROW1ARROW1\x00\x00", "PAR1PAR1"

// refuseJoined fails if a file has a seam behind an offset, with the length of a footer before it.
func (s *Stream) refuseJoined(file Seekable, from int64, seam string) error {
	const lengthBytes = 4
	piece := make([]byte, min(max(file.Size()-from, 0)+smallestFooter, 1<<20))
	for start := from; ; start += int64(len(piece) - lengthBytes - len(seam)) {
		size, err := file.ReadAt(piece, start)
		for at := lengthBytes; at < size; at++ {
			ahead := bytes.Index(piece[at:size], []byte(seam))
			if ahead < 0 {
				break
			}
			at += ahead
			if footer := int64(binary.LittleEndian.Uint32(piece[at-lengthBytes:])); footer > smallestFooter && footer < start+int64(at)-from {
				return s.Unusable("it holds several files, one behind the other; give each by its name")
			}
		}
		if err != nil {
			return nil // the reader of the format meets any fault but the end again
		}
	}
}

// smallestFooter is below that of any file with a column. A value that looks like a seam has its own length before it.
const smallestFooter = 32

// endOfColumns returns the offset behind which a file of Parquet has only indexes and its footer.
func endOfColumns(meta *metadata.FileMetaData) (end int64) {
	for group := range meta.NumRowGroups() {
		rows := meta.RowGroup(group)
		for column := range rows.NumColumns() {
			if chunk, err := rows.ColumnChunk(column); err == nil {
				end = max(end, startOf(chunk)+chunk.TotalCompressedSize())
			}
		}
	}
	return end
}
