package intake

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
)

// confirming is an Admission in ACK mode. The test settles its attempts.
type confirming chan *ack.Root

func (c confirming) Admit(_ context.Context, payloads connector.Payloads) (connector.Attempt, error) {
	root := ack.NewRoot(len(payloads.Records), nil)
	c <- root
	return root, nil
}

func (confirming) Unready(error, time.Duration) {}

// jsonEndpoint returns a server with an ingestor of JSON objects for each admission.
func jsonEndpoint(t *testing.T, options Options, admissions ...connector.Admission) *Server {
	table := NewTable(0)
	for _, admission := range admissions {
		config := connector.SourceConfig{Framing: connector.FramingObjects, Endpoint: &revision.Endpoint{Hosts: []string{"in.test"}, Path: "/in"}}
		if _, is := admission.(confirming); is {
			config.Delivery = revision.Delivery{Mode: revision.AckModeParallel, Window: 2, AckTimeout: int64(time.Minute)}
		}
		source, err := System(table).OpenSource(t.Context(), config)
		require.NoError(t, err)
		done := make(chan error, 1)
		go func() { done <- source.Run(t.Context(), admission) }()
		t.Cleanup(func() { require.NoError(t, <-done) })
		<-source.Ready()
	}
	return NewServer(table, options)
}

// counts are the numbers of an answer.
type counts struct{ Status, Taken, Refused, Settled int }

func ask(server *Server, contentType string, body io.Reader) <-chan counts {
	answered := make(chan counts, 1)
	go func() {
		recorder, request := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, "http://in.test/in", body)
		request.Header.Set("Content-Type", contentType)
		server.ServeHTTP(recorder, request)
		var got counts
		if json.Unmarshal(recorder.Body.Bytes(), &got) == nil {
			got.Status = recorder.Code
		}
		answered <- got
	}()
	return answered
}

func TestJSONIsReadInEveryFormAndType(t *testing.T) {
	for _, body := range []string{"{}\n{}", "\n\n{}\n\n{}\n", "[{},{}]", "[\n{}\n,\n{}\n]", "[]\n{}\n{}", "{}{}", "\xff\xfe{\x00}\x00\n\x00{\x00}\x00"} {
		for _, contentType := range []string{"", lines} {
			for _, reader := range []io.Reader{strings.NewReader(body), iotest.OneByteReader(strings.NewReader(body))} {
				g := &graph{}
				require.Equal(t, counts{202, 2, 0, 2}, <-ask(jsonEndpoint(t, Options{}, g), contentType, reader), "%q", body)
				require.Equal(t, []string{"{}", "{}"}, g.got(), "%q", body)
			}
		}
	}
}

func TestAnswerCountsWhatCameBeforeAFailure(t *testing.T) {
	server := jsonEndpoint(t, Options{MaximumRecord: 64}, &graph{})
	for _, contentType := range []string{"", lines} {
		large := strings.Repeat("{}\n", 100) + `{"a":"` + strings.Repeat("x", 64) + "\"}\n{}"
		require.Equal(t, counts{413, 100, 0, 100}, <-ask(server, contentType, strings.NewReader(large)))
		cut := io.MultiReader(strings.NewReader("{}\n{"), iotest.ErrReader(io.ErrUnexpectedEOF))
		require.Equal(t, counts{202, 1, 1, 1}, <-ask(server, contentType, cut))
	}
	server = jsonEndpoint(t, Options{}, &graph{}, &graph{refusal: errors.New("no room")})
	require.Equal(t, counts{Status: 503}, <-ask(server, "", strings.NewReader("{}")), "one ingestor of two has the record")
}

func TestSettledEndsAtTheFirstRecordThatFailedAnywhere(t *testing.T) {
	a, b := make(confirming), make(confirming)
	answer := ask(jsonEndpoint(t, Options{}, a, b), "", strings.NewReader("[{},{},{}]"))
	ack.Records(<-a).Resolve(nil)
	shares := ack.Records(<-b)
	shares.Remove(1).Resolve(ack.ErrStopped)
	shares.Resolve(nil)
	require.Equal(t, counts{503, 2, 0, 1}, <-answer)
}

func TestOnlyConfirmingIngestorsAnswerOK(t *testing.T) {
	c := make(confirming)
	answer := ask(jsonEndpoint(t, Options{}, c, &graph{}), "", strings.NewReader("{}"))
	ack.Records(<-c).Resolve(nil)
	require.Equal(t, counts{202, 1, 0, 1}, <-answer)
}

func TestWindowAndTimeoutOfACKMode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := make(confirming, 2)
		server, begun := jsonEndpoint(t, Options{}, c), time.Now()
		first := ask(server, "", strings.NewReader("{}{}"))
		stalled := <-c
		time.Sleep(30 * time.Second)
		second := ask(server, "", strings.NewReader("{}"))
		synctest.Wait()
		require.Empty(t, c, "two records fill the window")
		stalled.Alive()
		require.Equal(t, counts{Status: 503}, <-first)
		require.Equal(t, time.Minute, time.Since(begun))
		require.Error(t, stalled.Err(0))
		ack.Records(<-c).Resolve(nil)
		require.Equal(t, counts{200, 1, 0, 1}, <-second)
	})
}

// postAndClose closes its side of the connection behind a request, as nc does. It returns once the server has seen that.
func postAndClose(t *testing.T, server *Server) (answer func() (int, string)) {
	seen := make(chan struct{})
	site := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		context.AfterFunc(r.Context(), func() { close(seen) })
		server.ServeHTTP(w, r)
	}))
	site.Config.ConnContext = cancellable
	site.Start()
	t.Cleanup(site.Close)
	conn, err := net.Dial("tcp", site.Listener.Addr().String())
	require.NoError(t, err)
	_, err = io.WriteString(conn, "POST /in HTTP/1.1\r\nHost: in.test\r\nContent-Length: 2\r\n\r\n{}")
	require.NoError(t, errors.Join(err, conn.(*net.TCPConn).CloseWrite()))
	<-seen
	return func() (int, string) {
		defer conn.Close()
		response, err := http.ReadResponse(bufio.NewReader(conn), nil)
		require.NoError(t, err)
		body, _ := io.ReadAll(response.Body)
		return response.StatusCode, string(body)
	}
}

func TestASenderThatClosesItsSideGetsTheTrueAnswer(t *testing.T) {
	c := make(confirming, 1)
	answer := postAndClose(t, jsonEndpoint(t, Options{}, c))
	ack.Records(<-c).Resolve(nil)
	status, body := answer()
	require.Equal(t, http.StatusOK, status, body)

	full := &graph{block: make(chan struct{}), entered: make(chan struct{}, 1)}
	status, body = postAndClose(t, jsonEndpoint(t, Options{}, full))()
	require.Equal(t, http.StatusServiceUnavailable, status)
	require.Contains(t, body, "the sender had closed its side")
	require.Empty(t, full.got())
}
