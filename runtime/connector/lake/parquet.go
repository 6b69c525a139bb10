package lake

import (
	"bytes"
	"context"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/parquet"
	"github.com/apache/arrow-go/v18/parquet/compress"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"

	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
)

const (
	// groupLength is the most rows of a row group. Readers share the work on a file by these.
	groupLength = 1 << 18
	// dictionaryBytes is where a column of a row group gives up its dictionary. One of unique values costs time and saves nothing.
	dictionaryBytes = 128 << 10
)

var parquetCodecs = map[revision.Compression]compress.Compression{
	revision.CompressionNone: compress.Codecs.Uncompressed, revision.CompressionGzip: compress.Codecs.Gzip,
	revision.CompressionSnappy: compress.Codecs.Snappy, revision.CompressionZstd: compress.Codecs.Zstd,
}

// OpenParquet opens TO PARQUET.
func (f Folders) OpenParquet(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan := config.Sink.(*revision.ParquetSink)
	l := &layout{codec: parquetCodecs[plan.Objects.Compression]}
	for i, column := range config.Columns {
		from := columnar.ArrowType(column.Type)
		field := arrow.Field{Name: column.Name, Type: portable(from), Nullable: true}
		l.add(field, i, conversionOf(from, field))
	}
	return f.open(config, &plan.Objects, l, "parquet")
}

// portable returns the type that every reader takes for one of the graph.
func portable(from arrow.DataType) arrow.DataType {
	switch from := from.(type) {
	case *arrow.TimestampType:
		return instantsOf(arrow.Microsecond, "UTC")
	case arrow.ListLikeType:
		return arrow.ListOfField(arrow.Field{Name: "element", Type: portable(from.Elem())})
	default:
		return from
	}
}

// layout is the columns of Parquet files, and how each is made of a column of VALUES.
type layout struct {
	fields      []arrow.Field
	sources     []int
	conversions []conversion
	codec       compress.Compression
}

func (l *layout) add(field arrow.Field, source int, convert conversion) {
	l.fields, l.sources, l.conversions = append(l.fields, field), append(l.sources, source), append(l.conversions, convert)
}

// sift has nothing to do: a portable type holds every value.
func (*layout) sift(*connector.Part) {}

func (l *layout) encode(ctx context.Context, rows *group) ([]byte, error) {
	return l.write(ctx, rows, func([]arrow.Array) {})
}

// write makes a file of rows that all fit, and shows their columns on the way.
func (l *layout) write(ctx context.Context, rows *group, see func([]arrow.Array)) ([]byte, error) {
	var content bytes.Buffer
	schema := arrow.NewSchema(l.fields, nil)
	writer, err := pqarrow.NewFileWriter(schema, &content, parquet.NewWriterProperties(
		parquet.WithCompression(l.codec), parquet.WithMaxRowGroupLength(groupLength), parquet.WithDictionaryPageSizeLimit(dictionaryBytes),
		parquet.WithStoreDecimalAsInteger(true),
	), pqarrow.DefaultWriterProps())
	if err != nil {
		return nil, err
	}
	columns := make([]arrow.Array, len(l.fields))
	for _, piece := range rows.pieces {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		for i, source := range l.sources {
			column := piece.part.Columns[source]
			if !piece.whole() {
				column = columnar.Take(column, piece.rows)
			}
			columns[i] = l.conversions[i](column, func(int, string) {})
		}
		see(columns)
		if err := writer.WriteBuffered(array.NewRecordBatch(schema, columns, int64(len(piece.rows)))); err != nil {
			return nil, err
		}
	}
	err = writer.Close()
	return content.Bytes(), err
}
