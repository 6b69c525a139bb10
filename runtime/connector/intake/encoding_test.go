package intake

import (
	"bytes"
	"compress/flate"
	"compress/gzip"
	"compress/zlib"
	"errors"
	"io"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"
	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

func TestCompressedBodies(t *testing.T) {
	zipped := func(w io.Writer) io.WriteCloser { return gzip.NewWriter(w) }
	for coding, writer := range map[string]func(io.Writer) io.WriteCloser{
		"gzip": zipped, "X-GZIP": zipped, "identity, gzip": zipped,
		"deflate": func(w io.Writer) io.WriteCloser { return zlib.NewWriter(w) },
		"Deflate": func(w io.Writer) io.WriteCloser { raw, _ := flate.NewWriter(w, 6); return raw },
		"zstd":    func(w io.Writer) io.WriteCloser { z, _ := zstd.NewWriter(w); return z },
	} {
		s, g := serve(t, Options{}), &graph{}
		s.bind(g, revision.Quiesce{})
		server := NewServer(s.table, Options{MaximumRecord: 1000})
		pack := func(text string) []byte {
			var packed bytes.Buffer
			w := writer(&packed)
			_, err := io.WriteString(w, text)
			require.NoError(t, errors.Join(err, w.Close()))
			return packed.Bytes()
		}
		post := func(coding, media string, body []byte) int {
			r, answer := httptest.NewRequest("POST", "http://in.test/in", bytes.NewReader(body)), httptest.NewRecorder()
			r.Header.Set("Content-Encoding", coding)
			r.Header.Set("Content-Type", media)
			server.ServeHTTP(answer, r)
			return answer.Code
		}
		require.Equal(t, 202, post(coding, lines, pack("1\n2\n")), coding)
		require.Equal(t, 202, post(coding, "", pack("3")), coding)
		require.Equal(t, 202, post(coding, lines, nil), coding)
		require.Equal(t, 413, post(coding, "", pack(strings.Repeat("x", 100_000))), "%s: the limit counts what is unpacked", coding)
		require.Equal(t, 400, post(coding, lines, pack("cut short\n")[:12]), coding)
		require.Equal(t, 415, post("br", lines, pack("4")))
		require.Equal(t, 415, post(coding+", gzip", lines, pack("4")))
		require.Equal(t, []string{"1", "2", "3"}, g.got(), coding)
		if coding == "gzip" || coding == "deflate" {
			require.Equal(t, 202, post(coding, lines, slices.Concat(pack("4\n"), pack(""), make([]byte, 512), pack("5\n"), []byte("\r\n"))))
			require.Equal(t, []string{"1", "2", "3", "4", "5"}, g.got())
		}
		require.Equal(t, 400, post(coding, lines, append(pack("6\n"), "{\"plain\":7}\n"...)), coding)
		if coding == "Deflate" {
			require.Equal(t, 400, post(coding, lines, append(pack("8\n"), pack("9\n")...)))
			require.Equal(t, 202, post(coding, lines, append(pack("8\n"), "\r\n"...)))
		}
	}
}

func TestLinesHaveManyNames(t *testing.T) {
	for _, media := range []string{"application/ndjson", "application/jsonl", "Application/X-JSONLines; charset=utf-8", "text/x-ndjson"} {
		s, g := serve(t, Options{}), &graph{}
		s.bind(g, revision.Quiesce{})
		require.Equal(t, 202, s.post(media, "1\n2\n"))
		require.Equal(t, []string{"1", "2"}, g.got(), media)
	}
}
