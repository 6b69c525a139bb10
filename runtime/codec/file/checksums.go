package file

import (
	"bufio"
	"context"
	"fmt"
	"hash/crc32"
	"io"

	"github.com/apache/arrow-go/v18/parquet/metadata"
	"github.com/apache/arrow-go/v18/parquet/schema"
	"github.com/apache/thrift/lib/go/thrift"
)

// checked lets next read only row groups whose wanted pages match their checksums. The Arrow module ignores those, and
// would give other values for a damaged page.
func (t *Table) checked(s *Stream, next func() (Batch, error), step int64, file io.ReaderAt, meta *metadata.FileMetaData) func() (Batch, error) {
	group, ahead := 0, int64(0)
	return func() (Batch, error) {
		for ; ahead < step && group < meta.NumRowGroups(); group++ {
			rows := meta.RowGroup(group)
			for column := range rows.NumColumns() {
				if chunk, err := rows.ColumnChunk(column); err == nil && t.wants(meta.Schema, column) && damaged(file, chunk) {
					return Batch{}, s.Unusable(fmt.Sprintf("it is damaged: in row group %d, a page of column %d does not match its checksum", group+1, column+1))
				}
			}
			ahead += rows.NumRows()
		}
		batch, err := next()
		ahead -= int64(batch.Rows)
		return batch, err
	}
}

// wants reports whether a leaf of the schema may belong to a column that is read.
func (t *Table) wants(columns *schema.Schema, leaf int) bool {
	top := columns.Root().FieldIndexByField(columns.ColumnRoot(leaf))
	return top < 0 || len(t.readers) != columns.Root().NumFields() || t.readers[top] != nil
}

// damaged reports whether a page of a chunk has another checksum than its header. Writers give one to all pages or to
// none. A header that cannot be read is left to the Arrow module.
func damaged(file io.ReaderAt, chunk *metadata.ColumnChunkMetaData) bool {
	pages := bufio.NewReader(io.NewSectionReader(file, startOf(chunk), chunk.TotalCompressedSize()))
	headers := thrift.NewTCompactProtocolConf(&thrift.StreamTransport{Reader: pages}, nil)
	var room []byte
	for {
		size, sum, has := pageHeader(headers)
		if !has {
			return false
		}
		if room == nil { // each read may be a request to a store
			room = make([]byte, max(1, min(chunk.TotalCompressedSize(), columnBytes)))
		}
		found := crc32.NewIEEE()
		if copied, _ := io.CopyBuffer(found, io.LimitReader(pages, int64(size)), room); copied < int64(size) {
			return false // early writers gave a chunk too small a size
		}
		if found.Sum32() != uint32(sum) {
			return true
		}
	}
}

// startOf returns the offset of the first page of a chunk.
func startOf(chunk *metadata.ColumnChunkMetaData) int64 {
	if chunk.HasDictionaryPage() && chunk.DictionaryPageOffset() > 0 {
		return min(chunk.DataPageOffset(), chunk.DictionaryPageOffset())
	}
	return chunk.DataPageOffset()
}

// pageHeader reads a PageHeader of parquet.thrift, and reports whether it has a checksum.
func pageHeader(from *thrift.TCompactProtocol) (size, sum int32, has bool) {
	const sizeField, sumField = 3, 4
	ctx := context.Background()
	for _, err := from.ReadStructBegin(ctx); err == nil; {
		_, kind, id, failed := from.ReadFieldBegin(ctx)
		switch {
		case failed != nil:
			return 0, 0, false
		case kind == thrift.STOP:
			return size, sum, has && from.ReadStructEnd(ctx) == nil
		case kind == thrift.I32 && id == sizeField:
			size, err = from.ReadI32(ctx)
		case kind == thrift.I32 && id == sumField:
			sum, err = from.ReadI32(ctx)
			has = true
		default:
			err = from.Skip(ctx, kind)
		}
	}
	return 0, 0, false
}
