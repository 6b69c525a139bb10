package file

import (
	"bytes"
	"context"
	"errors"

	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/metadata"
	"github.com/apache/arrow-go/v18/parquet/schema"
	"github.com/apache/thrift/lib/go/thrift"
)

// mendedFooter returns the footer of a file whose schema the Arrow module would refuse or misread, with one that it reads
// and that has the same pages. It is nil for any other file, and for most damaged ones, of which the module says more.
func mendedFooter(from Seekable) (*metadata.FileMetaData, error) {
	footer, err := footerOf(from, "PAR1")
	if footer == nil {
		return nil, err
	}
	ctx, buffer, meta := context.Background(), &thrift.TMemoryBuffer{Buffer: bytes.NewBuffer(footer)}, new(metadata.FileMetaData)
	protocol := thrift.NewTCompactProtocolConf(buffer, &thrift.TConfiguration{MaxMessageSize: int32(len(footer))})
	allocate(&meta.FileMetaData)
	err = meta.Read(ctx, protocol)
	if refusal, is := errors.AsType[thrift.TProtocolException](err); is && refusal.TypeId() == thrift.SIZE_LIMIT {
		return nil, errors.New("its footer counts more than it holds") // and the module would make room for all of that
	}
	if err != nil || meta.IsSetEncryptionAlgorithm() || !mendSchema(meta) {
		return nil, nil
	}
	buffer.Reset()
	meta.ColumnOrders = nil
	if meta.Write(ctx, protocol) != nil {
		return nil, nil
	}
	meta, err = metadata.NewFileMetaData(buffer.Bytes(), nil)
	if err != nil {
		return nil, nil
	}
	meta.SetSourceFileSize(from.Size())
	return meta, nil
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
