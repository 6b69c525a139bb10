package datafile

import (
	"context"
	"encoding/binary"
	"os"

	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/metadata"
	"github.com/apache/arrow-go/v18/parquet/schema"
	"github.com/apache/thrift/lib/go/thrift"
)

// mendedFooter returns the footer of a file whose schema the Arrow module would refuse or misread, with one that it reads
// and that has the same pages. It is nil for any other file, and for a damaged one, of which the module says more.
func mendedFooter(file *os.File) *metadata.FileMetaData {
	var end [8]byte
	info, err := file.Stat()
	if err == nil {
		_, err = file.ReadAt(end[:], info.Size()-int64(len(end)))
	}
	size := int64(binary.LittleEndian.Uint32(end[:]))
	if err != nil || string(end[4:]) != "PAR1" || size > info.Size() {
		return nil
	}
	footer := make([]byte, size)
	if _, err := file.ReadAt(footer, info.Size()-int64(len(end))-size); err != nil {
		return nil
	}
	ctx, buffer, meta := context.Background(), thrift.NewTMemoryBuffer(), new(metadata.FileMetaData)
	_, _ = buffer.Write(footer) // it cannot fail
	protocol := thrift.NewTCompactProtocolConf(buffer, nil)
	if allocate(&meta.FileMetaData); meta.Read(ctx, protocol) != nil || meta.IsSetEncryptionAlgorithm() || !mendSchema(meta) {
		return nil
	}
	buffer.Reset()
	if meta.ColumnOrders = nil; meta.Write(ctx, protocol) != nil {
		return nil
	}
	if meta, err = metadata.NewFileMetaData(buffer.Bytes(), nil); err != nil {
		return nil
	}
	meta.SetSourceFileSize(info.Size())
	return meta
}

// allocate makes a value of a type whose name the Arrow module keeps to itself.
func allocate[T any](pointer **T) { *pointer = new(T) }

// mendSchema reports whether it has changed anything. The first child of an element follows it.
func mendSchema(meta *metadata.FileMetaData) (mended bool) {
	elements := meta.FileMetaData.Schema
	marked := func(i int, as schema.ConvertedType) bool {
		return elements[i].GetNumChildren() == 1 && schema.ConvertedType(elements[i].GetConvertedType()) == as
	}
	is := func(i int, repetition parquet.Repetition) bool {
		return i < len(elements) && parquet.Repetition(elements[i].GetRepetitionType()) == repetition
	}
	inList := false
	for i, element := range elements {
		list := marked(i, schema.ConvertedTypes.List)
		switch {
		case element.LogicalType != nil && element.LogicalType.CountSetFieldsLogicalType() == 0: // of a later version of Parquet
			element.LogicalType, mended = nil, true
		case list && inList && is(i, parquet.Repetitions.Repeated): // the element of a list of two levels
			element.Name, element.ConvertedType, element.LogicalType, list, mended = "list", nil, nil, false, true
		case marked(i, schema.ConvertedTypes.Map) && is(i+2, parquet.Repetitions.Optional): // keys that may be null
			element.LogicalType, elements[i+1].ConvertedType, elements[i+1].LogicalType = nil, nil, nil
			mended = element.ConvertedType.UnmarshalText([]byte("LIST")) == nil
		}
		inList = list
	}
	return mended
}
