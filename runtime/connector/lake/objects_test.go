package lake

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	parquetfile "github.com/apache/arrow-go/v18/parquet/file"
	"github.com/google/uuid"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/lake/laketest"
	"nervix/runtime/connector/table/tabletest"
)

func openParquet(t testing.TB, client *revision.Client, plan revision.Objects, columns ...revision.Field) *subject {
	plan.Location = buckets[client.System] + "/out"
	return open(t, Folders{}.OpenParquet, connector.SinkConfig{Client: client, Columns: columns, Sink: &revision.ParquetSink{Objects: plan}})
}

func partitioned(t testing.TB, part *connector.Part, levels ...string) *connector.Part {
	for _, level := range levels {
		part.Partitions = append(part.Partitions, columnOf(t, arrow.BinaryTypes.String, level).(*array.String))
	}
	return part
}

func TestParquetHasEveryTypeInEveryCompression(t *testing.T) {
	for compression, codec := range parquetCodecs {
		cloud := laketest.NewCloud(t, nil)
		s := openParquet(t, cloud.Client("S3"), revision.Objects{Compression: compression},
			tabletest.Column("a", datatype.KindU64), tabletest.Column("b", datatype.KindI8), tabletest.Column("c", datatype.KindBool), tabletest.Column("d", datatype.KindF32),
			tabletest.Column("e", datatype.KindString), tabletest.Column("f", datatype.KindDatetime), tabletest.Column("g", datatype.KindVec, datatype.KindDatetime))
		part := s.rows(`[18446744073709551615,null]`, `[-128,null]`, `[true,null]`, `[1.5,null]`, `["ä",null]`, `["1969-12-31T23:59:59.999999999Z",null]`, `[["2026-01-05T00:00:00Z"],null]`)
		require.NoError(t, s.commit(part))
		require.Equal(t, []string{
			`{"a":18446744073709551615,"b":-128,"c":true,"d":1.5,"e":"ä","f":"1969-12-31T23:59:59.999999Z","g":["2026-01-05T00:00:00Z"]}`,
			`{"a":null,"b":null,"c":null,"d":null,"e":null,"f":null,"g":null}`,
		}, laketest.Rows(t, cloud.Objects("")))
		for name, content := range cloud.Objects("") {
			require.Regexp(t, `^out/\d{8}T\d{6}Z-`+part.Commit.String()+`\.parquet$`, name)
			reader, err := parquetfile.NewParquetReader(bytes.NewReader(content))
			require.NoError(t, err)
			chunk, err := reader.MetaData().RowGroup(0).ColumnChunk(0)
			require.NoError(t, err)
			require.Equal(t, codec, chunk.Compression())
		}
		require.Regexp(t, `^rows=2 files=1 bytes=\d+ at=`, connectortest.Standing(s.config.Notices, "last commit"))
	}
}

func TestLinesInEveryCompression(t *testing.T) {
	for compression, ending := range map[revision.Compression]string{revision.CompressionNone: ".txt", revision.CompressionGzip: ".txt.gz", revision.CompressionZstd: ".txt.zst"} {
		cloud := laketest.NewCloud(t, nil)
		s := open(t, Folders{}.OpenLines, connector.SinkConfig{
			Client: cloud.Client("S3"), Sink: &revision.LinesSink{Extension: "txt", Objects: revision.Objects{Location: "s3://lake", Compression: compression}},
		})
		for range 2 {
			part := &connector.Part{Commit: uuid.Must(uuid.NewV7()), Rows: 4, Text: []byte("ab\nc\nd"), Ends: []int32{1, 3, 6, 6}}
			require.NoError(t, s.commit(part))
			require.Equal(t, map[int32]string{2: "no object can hold the record: it has a line break"}, left(part))
			require.Contains(t, fmt.Sprint(slices.Collect(maps.Keys(cloud.Objects("")))), part.Commit.String()+ending)
		}
		require.Equal(t, []string{"a", "b", "", "a", "b", ""}, laketest.Rows(t, cloud.Objects("")))
	}
}

func TestPartitionsAreEscapedFolders(t *testing.T) {
	for system := range buckets {
		cloud := laketest.NewCloud(t, nil)
		s := openParquet(t, cloud.Client(system), revision.Objects{Partitions: []string{"k", "n"}}, ids...)
		first := partitioned(t, s.rows(`[1,2,3,4]`), `["a","../b c%","a","`+strings.Repeat("x", 254)+`"]`, `["1","","1","1"]`)
		second := partitioned(t, s.rows(`[5,6,7]`), `["../b c%","a","Null"]`, `["","1","`+noValue+`"]`)
		second.Commit = first.Commit
		require.NoError(t, s.commit(first, second))
		got := map[string][]string{}
		for name, content := range cloud.Objects("") {
			got[path.Dir(name)] = laketest.Rows(t, map[string][]byte{name: content})
		}
		require.Equal(t, map[string][]string{
			"out/k=a/n=1": {`{"id":1}`, `{"id":3}`, `{"id":6}`}, "out/k=..%2Fb%20c%25/n=" + noValue: {`{"id":2}`, `{"id":5}`},
			"out/k=%4Eull/n=%5F_HIVE_DEFAULT_PARTITION__": {`{"id":7}`},
		}, got, system)
		require.Len(t, first.Left, 1)
		require.ErrorIs(t, first.Left[3], failure.CodeUnfitForObject)
	}
}

// loseAnswers lets the cloud do its work for some requests, and breaks the connection then.
func loseAnswers(of func(*http.Request) bool) laketest.Fault {
	return func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
		if of(r) {
			serve(httptest.NewRecorder(), r)
			panic(http.ErrAbortHandler)
		}
		serve(w, r)
	}
}

func TestARepeatedCommitMakesNoFurtherObject(t *testing.T) {
	for system := range buckets {
		cloud, plan := laketest.NewCloud(t, nil), revision.Objects{Partitions: []string{"k"}}
		s := openParquet(t, cloud.Client(system), plan, ids...)
		part := partitioned(t, s.rows(`[1,2]`), `["a","b"]`)
		mend := cloud.Play(loseAnswers(func(r *http.Request) bool { return strings.Contains(r.RequestURI, "k%3Db") }))
		require.ErrorIs(t, s.commit(part), failure.CodeSinkUnavailable)
		require.Positive(t, s.holdings.Bytes(), "the file that is not confirmed counts against the budget")
		mend()
		require.NoError(t, s.commit(part))
		require.Zero(t, s.holdings.Bytes())
		require.NoError(t, openParquet(t, cloud.Client(system), plan, ids...).commit(part), "a sink that was opened anew")
		require.Equal(t, []string{`{"id":1}`, `{"id":2}`}, laketest.Rows(t, cloud.Objects("")))
	}
}

func TestTooFinePartitionsAreWarnedOf(t *testing.T) {
	cloud := laketest.NewCloud(t, nil)
	s := openParquet(t, cloud.Client("S3"), revision.Objects{Partitions: []string{"k"}}, ids...)
	for _, count := range []int{manyFiles + 1, 2} {
		var numbers []string
		for n := range count {
			numbers = append(numbers, fmt.Sprint(n))
		}
		require.NoError(t, s.commit(partitioned(t, s.rows("["+strings.Join(numbers, ",")+"]"), `["`+strings.Join(numbers, `","`)+`"]`)))
		require.Equal(t, count > manyFiles, connectortest.Standing(s.config.Notices, "partitions") != "")
	}
	require.Len(t, cloud.Objects(""), manyFiles+3)
}
