package intake

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"net"
	"net/http/httptest"
	"os"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/klauspost/compress/zstd"
	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/budget"
)

// trickle brings so many bytes after each pause.
type trickle struct {
	io.Reader
	bytes int
	pause time.Duration
}

func (d trickle) Read(to []byte) (int, error) {
	time.Sleep(d.pause)
	return d.Reader.Read(to[:min(len(to), d.bytes)])
}

// postTo answers one request without a connection.
func postTo(t *testing.T, g *graph, options Options, media, coding string, length int64, body io.Reader) *httptest.ResponseRecorder {
	s := &site{t: t, table: NewTable(0)}
	defer s.bind(g, revision.Quiesce{})()
	r, answer := httptest.NewRequest("POST", "http://in.test/in", body), httptest.NewRecorder()
	r.Header.Set("Content-Type", media)
	r.Header.Set("Content-Encoding", coding)
	r.ContentLength = length
	NewServer(s.table, options).ServeHTTP(answer, r)
	return answer
}

func TestBodiesHaveALeastRate(t *testing.T) {
	const line, pause = `{"id":123}` + "\n", 700 * time.Millisecond
	text := strings.Repeat(line, 5000)
	for name, c := range map[string]struct {
		length int64
		bytes  int
		pause  time.Duration
		status int
	}{
		"one byte every 0.7 s":       {int64(len(text)), 1, pause, 503},
		"the same as a stream":       {-1, 1, pause, 503},
		"just below the rate":        {int64(len(text)), 200, time.Second, 503},
		"just above the rate":        {int64(len(text)), 300, time.Second, 202},
		"a sparse stream of records": {-1, len(line), 25 * time.Second, 202},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				began := time.Now()
				answer := postTo(t, &graph{}, Options{}, lines, "", c.length, trickle{strings.NewReader(text), c.bytes, c.pause})
				require.Equal(t, c.status, answer.Code)
				if c.status == 503 {
					require.InDelta(t, 32, time.Since(began).Seconds(), 2)
				}
			})
		})
	}
}

func TestBackpressureDoesNotLowerTheRate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := &graph{block: make(chan struct{}), entered: make(chan struct{})}
		go func() {
			for range 3 {
				<-g.entered
				time.Sleep(time.Hour)
				g.block <- struct{}{}
			}
		}()
		require.Equal(t, 202, postTo(t, g, Options{}, lines, "", -1, trickle{strings.NewReader("1\n2\n3\n"), 1, time.Second}).Code)
	})
}

func dialSite(t *testing.T, options Options) net.Conn {
	conn, err := net.Dial("tcp", strings.TrimPrefix(serve(t, options).url, "http://"))
	require.NoError(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	require.NoError(t, conn.SetDeadline(time.Now().Add(patience)))
	return conn
}

func TestBodyOfARefusedRequestIsNotAwaited(t *testing.T) {
	conn := dialSite(t, Options{})
	_, err := io.WriteString(conn, "OPTIONS * HTTP/1.1\r\nHost: in.test\r\nContent-Length: 100\r\n\r\nx")
	require.NoError(t, err)
	answer, err := io.ReadAll(conn)
	require.NoError(t, err)
	require.Contains(t, string(answer), "404 Not Found")
}

func TestClientThatReadsNoAnswerIsCut(t *testing.T) {
	conn := dialSite(t, Options{BodyTimeout: 50 * time.Millisecond})
	var err error
	for err == nil {
		_, err = io.WriteString(conn, "GET / HTTP/1.1\r\nHost: "+strings.Repeat("h", 32<<10)+"\r\n\r\n")
	}
	require.NotErrorIs(t, err, os.ErrDeadlineExceeded)
}

func TestCompressedBodiesAreBounded(t *testing.T) {
	zipped := func(text string) io.Reader {
		var packed bytes.Buffer
		w := gzip.NewWriter(&packed)
		_, err := io.WriteString(w, text)
		require.NoError(t, errors.Join(err, w.Close()))
		return &packed
	}
	line := strings.Repeat("x", 1023) + "\n"
	require.Equal(t, 202, postTo(t, &graph{}, Options{}, lines, "gzip", -1, zipped(strings.Repeat(line, 1024))).Code, "the first MiB is free")

	g := &graph{}
	answer := postTo(t, g, Options{}, lines, "gzip", -1, zipped(strings.Repeat(line, 8192)))
	require.Equal(t, 413, answer.Code)
	require.Contains(t, answer.Body.String(), "more than 100 to 1")
	require.LessOrEqual(t, len(g.got()), 1024)

	var ordinary strings.Builder
	for i := 0; ordinary.Len() < 2<<20; i++ {
		ordinary.WriteString(strconv.Itoa(i) + line[1000:])
	}
	require.Equal(t, 202, postTo(t, &graph{}, Options{}, "", "gzip", -1, zipped(ordinary.String())).Code)
	memory := budget.New(budget.Config{Limit: 1 << 20})
	require.Equal(t, 503, postTo(t, &graph{}, Options{Budget: memory}, "", "gzip", -1, zipped(ordinary.String())).Code)
	require.Zero(t, memory.Reserved())

	for window, status := range map[int]int{8 << 20: 202, 16 << 20: 400} {
		var packed bytes.Buffer
		w, err := zstd.NewWriter(&packed, zstd.WithWindowSize(window))
		require.NoError(t, err)
		_, err = io.WriteString(w, line)
		require.NoError(t, errors.Join(err, w.Flush(), w.Close()))
		require.Equal(t, status, postTo(t, &graph{}, Options{}, lines, "zstd", -1, &packed).Code, window)
	}
}
