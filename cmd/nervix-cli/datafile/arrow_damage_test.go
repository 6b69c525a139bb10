package datafile

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"
	"github.com/stretchr/testify/require"
)

func TestASchemaThatCountsBillionsOfFieldsIsRefused(t *testing.T) {
	fields := make([]arrow.Field, 37)
	for i := range fields {
		fields[i] = arrow.Field{Name: fmt.Sprint("c", i), Type: arrow.PrimitiveTypes.Int64}
	}
	damaged := func(whole *bytes.Buffer) []byte {
		return bytes.ReplaceAll(whole.Bytes(), []byte{37, 0, 0, 0}, []byte{37, 0, 0, 0x7f})
	}
	for _, top := range [][]arrow.Field{fields, {{Name: "nested", Type: arrow.StructOf(fields...)}}} {
		var stream, file, table bytes.Buffer
		schema := arrow.NewSchema(top, nil)
		require.NoError(t, ipc.NewWriter(&stream, ipc.WithSchema(schema)).Close())
		toFile, err := ipc.NewFileWriter(&file, ipc.WithSchema(schema))
		require.NoError(t, err)
		require.NoError(t, toFile.Close())
		toTable, err := pqarrow.NewFileWriter(schema, &table, nil, pqarrow.DefaultWriterProps())
		require.NoError(t, err)
		require.NoError(t, toTable.AppendKeyValueMetadata("ARROW:schema", base64.StdEncoding.EncodeToString(damaged(&stream))))
		require.NoError(t, toTable.Close())

		for content, format := range map[*bytes.Reader]Format{
			bytes.NewReader(damaged(&stream)): Arrow, bytes.NewReader(damaged(&file)): Arrow, bytes.NewReader(table.Bytes()): Parquet,
		} {
			_, _, err := asJSON(t.Context(), content, format)
			require.ErrorContains(t, err, "outside of the metadata")
		}
	}
}
