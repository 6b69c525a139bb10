package datafile

import (
	"bytes"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/compress"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"
	"github.com/stretchr/testify/require"

	"nervix/runtime/codec/file"
	"nervix/tools/harness/effort"
)

// drawColumn has runs of nulls and of equal values, and few or many distinct ones.
func drawColumn(random *rand.Rand, field arrow.Field, rows int) arrow.Array {
	to := array.NewBuilder(memory.DefaultAllocator, field.Type)
	distinct, nulls, longest := pick(random, 1, 2, 300, 1<<30), pick(random, 0, 1, 30, 100), pick(random, 1, 20, 3000)
	for to.Len() < rows {
		value, null := random.IntN(distinct), field.Nullable && random.IntN(100) < nulls
		for range min(rows-to.Len(), 1+random.IntN(longest)) {
			if null {
				to.AppendNull()
				continue
			}
			switch to := to.(type) {
			case *array.StringBuilder:
				to.Append(strings.Repeat(string(rune('a'+value%23)), value%19))
			case *array.Int32Builder:
				to.Append(int32(-value))
			case *array.Date32Builder:
				to.Append(arrow.Date32(value))
			case *array.Float32Builder:
				to.Append(float32(value) / 3)
			case *array.Int64Builder:
				to.Append(int64(value) << 31)
			case *array.Float64Builder:
				to.Append(float64(value) / 7)
			case *array.TimestampBuilder:
				to.Append(arrow.Timestamp(value))
			}
		}
	}
	return to.NewArray()
}

// A dictionary that outgrows its limit is followed by plain pages. Later row groups may have an encoding that only the Arrow module reads.
func TestPagesOfParquetGiveTheValuesThatWereWritten(t *testing.T) {
	types := arrow.PrimitiveTypes
	for seed := range uint64(effort.Times(25, 250)) {
		random := rand.New(rand.NewPCG(seed, 7))
		rows := pick(random, 1, 100, file.PieceRecords, 10000, 10000, 10000)
		properties := []parquet.WriterProperty{
			parquet.WithCompression(pick(random, compress.Codecs.Uncompressed, compress.Codecs.Snappy)), parquet.WithBatchSize(pick[int64](random, 37, 1024)),
			parquet.WithDataPageVersion(pick(random, parquet.DataPageV1, parquet.DataPageV2)), parquet.WithDataPageSize(pick[int64](random, 200, 1<<20)),
			parquet.WithVersion(pick(random, parquet.V1_0, parquet.V2_LATEST)), parquet.WithDictionaryPageSizeLimit(pick[int64](random, 100, 1<<20)),
		}
		var fields []arrow.Field
		var columns []arrow.Array
		for _, kind := range []arrow.DataType{
			arrow.BinaryTypes.String, types.Int32, types.Date32, types.Float32, types.Int64, types.Float64, arrow.FixedWidthTypes.Timestamp_us,
		} {
			field := arrow.Field{Name: kind.Name(), Type: kind, Nullable: random.IntN(4) > 0}
			fields, columns = append(fields, field), append(columns, drawColumn(random, field, rows))
			properties = append(properties, parquet.WithDictionaryFor(field.Name, random.IntN(3) > 0))
		}
		var saved bytes.Buffer
		schema, current := arrow.NewSchema(fields, nil), parquet.NewWriterProperties(properties...)
		writer, err := pqarrow.NewFileWriter(schema, &saved, current, pqarrow.DefaultWriterProps())
		require.NoError(t, err)
		for from, size := 0, pick(random, 700, 4500, 4500, rows); from < rows; from += size {
			if from > file.PieceRecords && random.IntN(2) == 0 {
				*current = *parquet.NewWriterProperties(append(properties, parquet.WithDictionaryFor("int64", false), parquet.WithDictionaryFor("utf8", false),
					parquet.WithEncodingFor("int64", parquet.Encodings.DeltaBinaryPacked), parquet.WithEncodingFor("utf8", parquet.Encodings.DeltaByteArray))...)
			}
			require.NoError(t, writer.Write(array.NewRecordBatch(schema, columns, int64(rows)).NewSlice(int64(from), int64(min(rows, from+size)))))
		}
		require.NoError(t, writer.Close())

		table, err := (&file.Stream{Text: saved.Bytes()}).OpenTable(file.Parquet, func() (file.Seekable, error) {
			return io.NewSectionReader(bytes.NewReader(saved.Bytes()), 0, int64(saved.Len())), nil
		})
		require.NoError(t, err)
		next, at := table.Cut([]int{0, 1, 2, 3, 4, 5, 6}), 0
		for {
			values, count, err := next()
			if err == io.EOF {
				break
			}
			require.NoError(t, err)
			for i, want := range columns {
				require.True(t, array.SliceEqual(want, int64(at), int64(at+count), values[i], 0, int64(count)), "seed %d, %s from row %d", seed, fields[i].Name, at)
			}
			at += count
		}
		require.Equal(t, rows, at)
	}
}

func TestPagesInTheOldLZ4(t *testing.T) {
	old, err := compress.GetCodec(compress.Codecs.Lz4)
	require.NoError(t, err)
	const size = "\x00\x00\x00"
	for name, page := range map[string]string{
		"a bare block": "\x40wxyz",
		"one frame":    size + "\x04" + size + "\x05\x40wxyz",
		"two frames":   size + "\x02" + size + "\x03\x20wx" + size + "\x02" + size + "\x03\x20yz",
		"two blocks":   size + "\x04" + size + "\x03\x20wx" + size + "\x03\x20yz",
	} {
		unpacked, err := compress.Decode(old, make([]byte, 4), []byte(page))
		require.NoError(t, err, name)
		require.Equal(t, "wxyz", string(unpacked), name)
		_, err = compress.Decode(old, make([]byte, 4), []byte(page[:len(page)-1]))
		require.Error(t, err, name)
		_, err = compress.Decode(old, make([]byte, 3), []byte(page))
		require.Error(t, err, name)
	}
}
