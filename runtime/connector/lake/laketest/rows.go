package laketest

import (
	"bytes"
	"compress/gzip"
	"context"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"
	"github.com/klauspost/compress/zstd"
	"github.com/stretchr/testify/require"
)

// Folder returns the finished files below a folder, by their relative paths.
func Folder(t testing.TB, folder string) map[string][]byte {
	files, within := map[string][]byte{}, os.DirFS(folder)
	require.NoError(t, fs.WalkDir(within, ".", func(name string, entry fs.DirEntry, err error) error {
		if path.Base(name) == ".unfinished" {
			return fs.SkipDir
		}
		if err == nil && !entry.IsDir() {
			files[name], err = fs.ReadFile(within, name)
		}
		return err
	}))
	return files
}

// Parquet decodes a file.
func Parquet(t testing.TB, content []byte) arrow.Table {
	table, err := pqarrow.ReadTable(context.Background(), bytes.NewReader(content), nil, pqarrow.ArrowReadProperties{}, memory.DefaultAllocator)
	require.NoError(t, err)
	return table
}

// Rows returns the lines of files in the order of their names. A row of Parquet is JSON with sorted members.
func Rows(t testing.TB, files map[string][]byte) (rows []string) {
	for _, name := range slices.Sorted(maps.Keys(files)) {
		var text bytes.Buffer
		var err error
		switch content := files[name]; path.Ext(name) {
		case ".parquet":
			for batches := array.NewTableReader(Parquet(t, content), 0); batches.Next() && err == nil; {
				err = array.RecordToJSON(batches.RecordBatch(), &text)
			}
		case ".gz":
			var packed io.Reader
			if packed, err = gzip.NewReader(bytes.NewReader(content)); err == nil {
				_, err = text.ReadFrom(packed)
			}
		case ".zst":
			content, err = zstd.DecodeTo(nil, content)
			text.Write(content)
		default:
			text.Write(content)
		}
		require.NoError(t, err, name)
		for line := range strings.Lines(text.String()) {
			require.True(t, strings.HasSuffix(line, "\n"), "%s ends within a line", name)
			rows = append(rows, line[:len(line)-1])
		}
	}
	return rows
}
