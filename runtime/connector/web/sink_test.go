package web

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/net/certificate/certificatetest"
	"nervix/runtime/net/direct"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// receiver is a server that keeps its requests.
type receiver struct {
	*httptest.Server
	mu      sync.Mutex
	lines   []string // method, target and body
	headers []http.Header
}

// answer writes the answer to a request with a body.
type answer func(w http.ResponseWriter, r *http.Request, body string)

func unstarted(t *testing.T, reply answer) *receiver {
	s := &receiver{}
	s.Server = httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		s.mu.Lock()
		s.lines, s.headers = append(s.lines, r.Method+" "+r.RequestURI+" "+string(body)), append(s.headers, r.Header)
		s.mu.Unlock()
		if reply != nil {
			reply(w, r, string(body))
		}
	}))
	t.Cleanup(s.Close)
	return s
}

func receive(t *testing.T, reply answer) *receiver {
	s := unstarted(t, reply)
	s.Start()
	return s
}

func (s *receiver) got() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.lines)
}

func (s *receiver) header(request int) http.Header {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.headers[request]
}

// declared returns a client with further settings as names and values.
func declared(endpoint string, settings ...string) *revision.Client {
	c := &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "endpoint", Value: endpoint}}}
	for pair := range slices.Chunk(settings, 2) {
		c.Settings = append(c.Settings, revision.Setting{Key: pair[0], Value: pair[1]})
	}
	return c
}

var (
	single  = revision.HTTPSink{MediaType: "application/json"}
	batched = revision.HTTPSink{MediaType: "application/json", MaxMessages: 4, MaxBytes: 20}
)

func publish(t *testing.T, c *revision.Client, plan revision.HTTPSink, messages ...connector.Message) []error {
	s, err := OpenSink(t.Context(), connector.SinkConfig{Emitter: "e", Client: c, Sink: &plan})
	require.NoError(t, err)
	outcomes := make([]error, len(messages))
	connector.Fill(outcomes, errors.New("no outcome"))
	s.Publish(t.Context(), messages, outcomes)
	require.NoError(t, s.Close(t.Context()))
	return outcomes
}

func message(method, path, payload string, headers ...connector.Header) connector.Message {
	return connector.Message{Payload: []byte(payload), Headers: headers, Attributes: &connector.Attributes{Method: method, Path: path}}
}

func posts(payloads ...string) (list []connector.Message) {
	for _, payload := range payloads {
		list = append(list, message("POST", "/", payload))
	}
	return list
}

// verdicts has a character for each outcome: + for a success, - for a failed record, ? for a repetition.
func verdicts(outcomes []error) (text string) {
	for _, outcome := range outcomes {
		switch {
		case outcome == nil:
			text += "+"
		case connector.IsRecordError(outcome):
			text += "-"
		case errors.Is(outcome, failure.CodeSinkUnavailable):
			text += "?"
		}
	}
	return text
}

func TestStatusDecidesAboutTheRecord(t *testing.T) {
	for want, statuses := range map[string][]int{
		"+++": {200, 201, 202, 204},
		"+-+": {301, 303, 400, 404, 405, 409, 410, 412, 413, 414, 422, 431, 451},
		"+??": {304, 401, 402, 403, 406, 407, 408, 411, 415, 421, 423, 424, 425, 426, 428, 429, 500, 502, 503, 504},
	} {
		for _, status := range statuses {
			s := receive(t, func(w http.ResponseWriter, _ *http.Request, body string) {
				if w.Header().Set("Location", "/moved"); body == "b" {
					w.WriteHeader(status)
				}
			})
			outcomes := publish(t, declared(s.URL), single, posts("a", "b", "c")...)
			require.Equal(t, want, verdicts(outcomes), status)
			sent := []string{"POST / a", "POST / b", "POST / c"}
			if want == "+??" {
				sent = sent[:2] // no record overtakes one that is repeated
			}
			require.Equal(t, sent, s.got(), status)
			if want != "+++" {
				require.ErrorContains(t, outcomes[1], strconv.Itoa(status)+" "+http.StatusText(status))
			}
		}
	}
}

func TestFailOnStatusFailsOnlyTheRecordAtFault(t *testing.T) {
	s := receive(t, func(w http.ResponseWriter, _ *http.Request, body string) {
		if strings.Contains(body, "x") {
			w.WriteHeader(http.StatusInternalServerError)
		} else if strings.Contains(body, "y") {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	for _, plan := range []revision.HTTPSink{single, batched} {
		outcomes := publish(t, declared(s.URL, "fail_on_status", " 403, 500 "), plan, posts("a", "x", "b", "c", "y", "d")...)
		require.Equal(t, "+-++??", verdicts(outcomes))
		require.EqualError(t, outcomes[1], "the server refused the request with status 500 Internal Server Error")
	}
	for _, wrong := range []string{"5xx", "200", "600", "500;501"} {
		_, err := OpenSink(t.Context(), connector.SinkConfig{Client: declared(s.URL, "fail_on_status", wrong), Sink: &single})
		require.ErrorIs(t, err, failure.CodeConnectorSetting, wrong)
	}
}

func TestRetryAfter(t *testing.T) {
	now := time.Date(2026, 3, 1, 10, 0, 0, 0, time.UTC)
	for text, want := range map[string]time.Duration{
		"": 0, "soon": 0, "-3": 0, "NaN": 0, "7": 7 * time.Second, "0.5": time.Second / 2, "99999999999999999999": time.Hour,
		"Sun, 01 Mar 2026 10:02:00 GMT": 2 * time.Minute, "Sun, 01 Mar 2026 09:00:00 GMT": 0,
	} {
		require.Equal(t, want, retryAfter(http.Header{"Retry-After": {text}}, now), text)
	}
	s := receive(t, func(w http.ResponseWriter, _ *http.Request, _ string) {
		w.Header().Set("Date", now.Format(http.TimeFormat))
		w.Header().Set("Retry-After", now.Add(time.Minute).Format(http.TimeFormat))
		w.WriteHeader(http.StatusTooManyRequests)
	})
	postponed, is := errors.AsType[*connector.Postponed](publish(t, declared(s.URL), single, posts("a")...)[0])
	require.True(t, is)
	require.Equal(t, time.Minute, postponed.For, "the date counts by the clock of the server")
}

func TestBatchesKeepTheirBoundsAndTargets(t *testing.T) {
	list := append(posts("1", "2", "3", "4", "5", "123456789", "123456789", strings.Repeat("9", 20), "6"),
		message("POST", "/other", "7"), message("PUT", "/other", "8"), message("PUT", "/other", "9", connector.Header{Name: "a", Value: "b"}))
	s := receive(t, nil)
	outcomes := publish(t, declared(s.URL), batched, list...)
	require.Equal(t, "+++++++-++++", verdicts(outcomes))
	require.ErrorIs(t, outcomes[7], failure.CodeMessageTooLarge)
	require.Equal(t, []string{
		"POST / 1\n2\n3\n4\n", "POST / 5\n123456789\n", "POST / 123456789\n", "POST / 6\n", "POST /other 7\n", "PUT /other 8\n", "PUT /other 9\n",
	}, s.got())
	require.Equal(t, "application/x-ndjson", s.header(0).Get("Content-Type"))

	s = receive(t, nil)
	require.Equal(t, "+++", verdicts(publish(t, declared(s.URL, "Batch_Format", "Array"), batched, posts("12345678", "123456789", "1")...)))
	require.Equal(t, []string{"POST / [12345678,123456789]", "POST / [1]"}, s.got())
	require.Equal(t, "application/json", s.header(0).Get("Content-Type"))
}

func TestARefusedBatchFailsOnlyTheRecordAtFault(t *testing.T) {
	s := receive(t, func(w http.ResponseWriter, _ *http.Request, body string) {
		if strings.Contains(body, "x") {
			w.WriteHeader(http.StatusUnprocessableEntity)
		} else if strings.Contains(body, "?") {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	require.Equal(t, "++-++", verdicts(publish(t, declared(s.URL), batched, posts("1", "2", "x", "4", "5")...)))
	require.Equal(t, []string{"POST / 1\n2\nx\n4\n", "POST / 1\n2\n", "POST / x\n4\n", "POST / x\n", "POST / 4\n", "POST / 5\n"}, s.got())
	require.Equal(t, "-????", verdicts(publish(t, declared(s.URL), batched, posts("x", "?", "3", "4", "5")...)))
}

func TestTextStaysTextInRequests(t *testing.T) {
	s := receive(t, nil)
	outcomes := publish(t, declared(s.URL), single,
		message("PUT", "/a b/é#1/100%/%2F?q=a b&r=%26\r\n", "1"),
		message("POST", "other", "2"), message("POST", "//other/", "3"), message("POST", "/a/../b", "4"), message("POST", "/a/%2e%2E%2Fb", "5"),
		message("POST /x", "/", "6"), message("GET", "/", "7"),
		message("POST", "/", "8", connector.Header{Name: "a", Value: "b\r\nc: d"}),
		message("POST", "/", "9", connector.Header{Name: "Content-Length", Value: "0"}),
		message("POST", "/", "10", connector.Header{Name: "a", Value: strings.Repeat("b", 32<<10)}),
		message("POST", "/", "11", connector.Header{Name: "content-type", Value: "text/plain"}, connector.Header{Name: "a", Value: "é; b"}))
	require.Equal(t, "+---------+", verdicts(outcomes))
	require.EqualError(t, outcomes[3], "the path of the request must not have the segment '.' or '..'")
	require.ErrorIs(t, outcomes[7], failure.CodeInvalidHeader)
	require.Equal(t, []string{"PUT /a%20b/%C3%A9%231/100%25/%2F?q=a%20b&r=%26%0D%0A 1", "POST / 11"}, s.got())
	require.Equal(t, http.Header{"A": {"é; b"}, "Content-Type": {"text/plain"}, "Content-Length": {"2"}, "User-Agent": {"nervix"}}, s.header(1))
}

func TestLoginsAndRequestsWithoutBody(t *testing.T) {
	s := receive(t, nil)
	withLogin := strings.Replace(s.URL, "//", "//ann:a%40b@", 1)
	publish(t, declared(withLogin), revision.HTTPSink{}, message("GET", "/a", ""))
	publish(t, declared(withLogin, "authorization", "Bearer t\n"), revision.HTTPSink{}, message("GET", "/b", ""))
	require.Equal(t, []string{"GET /a ", "GET /b "}, s.got())
	require.Equal(t, http.Header{"Authorization": {"Basic YW5uOmFAYg=="}, "User-Agent": {"nervix"}}, s.header(0))
	require.Equal(t, "Bearer t", s.header(1).Get("Authorization"))
}

func TestASilentServerIsAskedAgain(t *testing.T) {
	s := receive(t, func(_ http.ResponseWriter, r *http.Request, _ string) { <-r.Context().Done() })
	outcomes := publish(t, declared(s.URL, "timeout_ms", "20"), single, posts("a", "b")...)
	require.Equal(t, "??", verdicts(outcomes))
}

// secured starts a server that asks for a client certificate, and returns the settings that fit it.
func secured(t *testing.T, s *httptest.Server) []string {
	authority, directory := certificatetest.Mounted(t)
	var err error
	s.TLS, err = authority.Server(true, "127.0.0.1")
	require.NoError(t, err)
	s.StartTLS()
	return []string{
		"tls_ca_file", filepath.Join(directory, "ca.crt"),
		"tls_cert_file", filepath.Join(directory, "tls.crt"), "tls_key_file", filepath.Join(directory, "tls.key"),
	}
}

func TestSinkOverTLS(t *testing.T) {
	s := unstarted(t, nil)
	files := secured(t, s.Server)
	outcomes := publish(t, declared(s.URL), single, posts("untrusted")...)
	require.Equal(t, "?", verdicts(outcomes))
	require.ErrorContains(t, outcomes[0], "certificate")
	require.Equal(t, "?", verdicts(publish(t, declared(s.URL, files[:2]...), single, posts("anonymous")...)))
	require.Equal(t, "+", verdicts(publish(t, declared(s.URL, files...), single, posts("a")...)))
	require.Equal(t, []string{"POST / a"}, s.got())
}

func TestUnfitSettingsAreNamedWithoutTheirValues(t *testing.T) {
	const origin = "http://127.0.0.1:1"
	for want, c := range map[string]*revision.Client{
		"'endpoint' must be a URL that starts with http:// or https://":       declared("hunter2@127.0.0.1:1"),
		"'endpoint' must end behind host and port":                            declared(origin + "/hunter2"),
		"'endpoint' must start with https:// when TLS files are given":        declared(origin, "tls_ca_file", "hunter2"),
		"'timeout_ms' must be a whole number":                                 declared(origin, "timeout_ms", "hunter2"),
		"'batch_format' must be lines or array":                               declared(origin, "batch_format", "hunter2"),
		"'authorization' must not hold a line break or another control chara": declared(origin, "authorization", "hunter2\nb"),
	} {
		_, err := OpenSink(t.Context(), connector.SinkConfig{Client: c, Sink: &single})
		require.ErrorIs(t, err, failure.CodeConnectorSetting)
		require.ErrorContains(t, err, want)
		require.NotContains(t, err.Error(), "hunter2")
	}
}

// scripted is a server that gives raw answers, one for each request. An empty one closes the connection, and so
// does one that ends in a zero byte. It returns its URL and the number of its connections.
func scripted(t *testing.T, answers ...string) (string, func() int) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	connections := make(chan int, 1)
	go func() {
		count := 0
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			count++
			for reader, open := bufio.NewReader(conn), true; open && len(answers) > 0; {
				request, err := http.ReadRequest(reader)
				if err != nil {
					break
				}
				_, _ = io.Copy(io.Discard, request.Body)
				answer, last := strings.CutSuffix(answers[0], "\x00")
				_, _ = io.WriteString(conn, answer)
				answers, open = answers[1:], answer != "" && !last
			}
			_ = conn.Close()
		}
		connections <- count
	}()
	return "http://" + listener.Addr().String(), func() int {
		require.NoError(t, listener.Close())
		return <-connections
	}
}

func TestAnswersAreToldApartOnAConnection(t *testing.T) {
	const ok, gone = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok", "HTTP/1.1 410 Gone\r\nContent-Length: 0\r\n\r\n"
	for name, c := range map[string]struct {
		answers     []string
		want        string
		connections int
	}{
		"one connection":    {[]string{ok, gone}, "+-", 1},
		"interim answers":   {[]string{"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\n\r\n" + ok, gone}, "+-", 1},
		"chunks":            {[]string{"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n", gone}, "+-", 1},
		"HTTP/1.0":          {[]string{"HTTP/1.0 200 OK\r\n\r\nok\x00", gone}, "+-", 2},
		"closed in between": {[]string{ok + "\x00", gone}, "+-", 2},
		"a surplus answer":  {[]string{ok + ok, gone}, "+-", 2},
		"one that shifts":   {[]string{ok, ok + gone, gone}, "+-", 2},
		"a long body":       {[]string{"HTTP/1.1 200 OK\r\nContent-Length: 70000\r\n\r\n" + strings.Repeat("a", 70000), gone}, "+-", 2},
		"no answer":         {[]string{""}, "??", 1},
		"half an answer":    {[]string{ok, "HTTP/1.1 200 OK\r\nContent-Le\x00"}, "+?", 1},
		"another protocol":  {[]string{"SSH-2.0\r\n\x00"}, "??", 1},
		"a header of 2 MiB": {[]string{"HTTP/1.1 200 OK\r\nA: " + strings.Repeat("a", 2<<20) + "\r\n\r\n"}, "??", 1},
	} {
		address, connections := scripted(t, c.answers...)
		require.Equal(t, c.want, verdicts(publish(t, declared(address), single, posts("a", "b")...)), name)
		require.Equal(t, c.connections, connections(), name)
	}
}

func TestTheEndOfTheContextInterruptsARequest(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	s := receive(t, func(_ http.ResponseWriter, r *http.Request, _ string) {
		cancel()
		<-r.Context().Done()
	})
	opened, err := OpenSink(ctx, connector.SinkConfig{Client: declared(s.URL, "timeout_ms", "3600000"), Sink: &single})
	require.NoError(t, err)
	outcomes := make([]error, 2)
	opened.Publish(ctx, posts("a", "b"), outcomes)
	require.Equal(t, "??", verdicts(outcomes))
	require.NoError(t, opened.Close(t.Context()))
}

func TestRequestsGoThroughAProxy(t *testing.T) {
	proxy, origin := receive(t, nil), receive(t, nil)
	opened, err := OpenSink(t.Context(), connector.SinkConfig{Client: declared(origin.URL), Sink: &single})
	require.NoError(t, err)
	s := opened.(*sink)
	s.transport.Proxy = http.ProxyURL(&url.URL{Scheme: "http", Host: proxy.Listener.Addr().String()})
	s.link = newLink(s.client)
	outcomes := make([]error, 1)
	s.Publish(t.Context(), posts("a"), outcomes)
	require.NoError(t, s.Close(t.Context()))
	require.Equal(t, "+", verdicts(outcomes))
	require.Equal(t, []string{"POST " + origin.URL + "/ a"}, proxy.got())
	require.Empty(t, origin.got())
}

func TestAnAnswerToNoRequestIsNotTakenForTheNext(t *testing.T) {
	const ok = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"
	for _, c := range []struct {
		name, unasked  string
		secure, atOnce bool
		warned         bool
	}{
		{name: "later", unasked: ok, warned: true},
		{name: "later over TLS", unasked: ok, secure: true, warned: true},
		{name: "read ahead by TLS", unasked: ok, secure: true, atOnce: true, warned: true},
		{name: "a farewell", unasked: "HTTP/1.1 408 Request Timeout\r\n\r\n"},
		{name: "a line end", unasked: "\r\n"},
	} {
		t.Run(c.name, func(t *testing.T) {
			kept := make(chan net.Conn, 1)
			server := unstarted(t, func(w http.ResponseWriter, _ *http.Request, body string) {
				if body != "a" {
					w.WriteHeader(http.StatusBadRequest)
					return
				}
				conn, _, _ := http.NewResponseController(w).Hijack()
				if _, _ = io.WriteString(conn, ok); c.atOnce {
					_, _ = io.WriteString(conn, c.unasked)
				}
				kept <- conn
			})
			var files []string
			if c.secure {
				files = secured(t, server.Server)
			} else {
				server.Start()
			}
			notices := connector.NewNotices(func(connector.Notice) {})
			opened, err := OpenSink(t.Context(), connector.SinkConfig{Client: declared(server.URL, files...), Sink: &single, Notices: notices})
			require.NoError(t, err)
			outcomes := make([]error, 3)
			opened.Publish(t.Context(), posts("a"), outcomes[:1])
			conn := <-kept
			defer conn.Close()
			if !c.atOnce {
				_, _ = io.WriteString(conn, c.unasked)
				require.Eventually(t, func() bool { return direct.Readable(opened.(*sink).socket) }, 10*time.Second, time.Millisecond)
			}
			opened.Publish(t.Context(), posts("b", "c"), outcomes[1:])
			require.Equal(t, c.warned, opened.(*sink).conn == nil, "such a server gets one request on a connection")
			require.NoError(t, opened.Close(t.Context()))
			require.Equal(t, "+--", verdicts(outcomes))
			require.Equal(t, c.warned, len(notices.List()) > 0)
		})
	}
}

func TestASuccessBeforeTheEndOfTheBodyDeliversNothing(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer listener.Close()
	kept := make(chan net.Conn, 1)
	go func() {
		conn, _ := listener.Accept()
		_, _ = io.WriteString(conn, "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")
		kept <- conn
	}()
	outcomes := publish(t, declared("http://"+listener.Addr().String(), "timeout_ms", "200"), single, posts(strings.Repeat("a", 32<<20))...)
	require.NoError(t, (<-kept).Close())
	require.Equal(t, "?", verdicts(outcomes))
}
