package web

import (
	"cmp"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

func always(status int, headers ...string) answer {
	return func(w http.ResponseWriter, _ *http.Request, _ string) {
		for i := 0; i < len(headers); i += 2 {
			w.Header().Set(headers[i], headers[i+1])
		}
		w.WriteHeader(status)
	}
}

func TestAStatusAboutTheAddressBlamesOnlyARecordThatChoseIt(t *testing.T) {
	fixed := single
	fixed.Fixed = true
	for _, status := range []int{301, 302, 303, 404, 405, 410, 414} {
		s := receive(t, always(status))
		require.Equal(t, "??", verdicts(publish(t, declared(s.URL), fixed, posts("a", "b")...)), status)
		require.Equal(t, "--", verdicts(publish(t, declared(s.URL), single, posts("a", "b")...)), status)
	}
	s := receive(t, always(404))
	require.Equal(t, "--", verdicts(publish(t, declared(s.URL, "fail_on_status", "404"), fixed, posts("a", "b")...)))
	require.Equal(t, "??", verdicts(publish(t, declared(s.URL, "retry_on_status", "409, 404"), single, posts("a", "b")...)))
	require.ErrorIs(t, CheckSink(declared(s.URL, "retry_on_status", "404", "fail_on_status", "404"), true), failure.CodeConnectorSetting)
}

func TestAStatusThatNobodyKnowsFailsNoRecord(t *testing.T) {
	for _, status := range []int{399, 460, 499} {
		require.Equal(t, "??", verdicts(publish(t, declared(receive(t, always(status)).URL), single, posts("a", "b")...)), status)
	}
}

func TestAStatusAboutOneRecordSparesItsBatch(t *testing.T) {
	for _, status := range []int{400, 412, 451} {
		s := receive(t, func(w http.ResponseWriter, _ *http.Request, body string) {
			if strings.Contains(body, "2") {
				w.WriteHeader(status)
			}
		})
		require.Equal(t, "+-++", verdicts(publish(t, declared(s.URL), batched, posts("1", "2", "3", "4")...)), status)
	}
}

func TestABatchGetsSmallerWhenTheServerHangsUpOnIt(t *testing.T) {
	s := receive(t, func(_ http.ResponseWriter, _ *http.Request, body string) {
		if len(body) > 4 {
			panic(http.ErrAbortHandler)
		}
	})
	repeating(t, declared(s.URL), batched, posts("1", "2", "3", "4"))
	require.Equal(t, []string{"POST / 1\n2\n3\n4\n", "POST / 1\n2\n", "POST / 3\n4\n"}, s.got())
}

func TestAnyStatusWithRetryAfterIsRepeated(t *testing.T) {
	for _, status := range []int{400, 409, 413} {
		s := receive(t, always(status, "Retry-After", "1"))
		outcomes := publish(t, declared(s.URL), batched, posts("1", "2", "3", "4")...)
		require.Equal(t, "????", verdicts(outcomes))
		postponed, _ := errors.AsType[*connector.Postponed](outcomes[0])
		require.Equal(t, time.Second, postponed.For)
		require.Len(t, s.got(), 1)
	}
}

func TestRedirectsAreFollowedWithinTheOrigin(t *testing.T) {
	stranger := receive(t, nil)
	var s *receiver
	s = receive(t, func(w http.ResponseWriter, r *http.Request, _ string) {
		moves := map[string]string{"/a": "/b?x=1", "/b": s.URL + "/c", "/away": stranger.URL + "/c", "/in": "/out", "/out": "in"}
		if target := moves[r.URL.Path]; target != "" {
			always(307+len(r.URL.RawQuery)%2, "Location", target)(w, r, "")
		}
	})
	require.Equal(t, "+", verdicts(publish(t, declared(s.URL, "authorization", "Bearer t"), single, message("PUT", "/a", "1"))))
	require.Equal(t, []string{"PUT /a 1", "PUT /b?x=1 1", "PUT /c 1"}, s.got())
	require.Equal(t, "Bearer t", s.header(2).Get("Authorization"))
	for _, path := range []string{"/away", "/in"} {
		outcomes := publish(t, declared(s.URL), single, message("PUT", path, "1"))
		require.Equal(t, "?", verdicts(outcomes))
		require.ErrorContains(t, outcomes[0], "307 Temporary Redirect")
	}
	require.Empty(t, stranger.got())
	require.Len(t, s.got(), 3+1+1+mostRedirects)
}

func TestALoginPageAcceptsNoRecord(t *testing.T) {
	for status, want := range map[int]string{http.StatusTemporaryRedirect: "?", http.StatusPermanentRedirect: "+"} {
		s := receive(t, func(w http.ResponseWriter, r *http.Request, _ string) {
			if r.URL.Path == "/page" {
				always(http.StatusOK, "Content-Type", cmp.Or(r.URL.RawQuery, "Text/HTML; charset=utf-8"))(w, r, "")
			} else {
				always(status, "Location", "/page?"+r.URL.RawQuery)(w, r, "")
			}
		})
		require.Equal(t, want, verdicts(publish(t, declared(s.URL), single, message("POST", "/in?application/xhtml+xml", "1"))), status)
		require.Equal(t, want, verdicts(publish(t, declared(s.URL), single, message("POST", "/in", "1"))), status)
		require.Equal(t, "+", verdicts(publish(t, declared(s.URL), single, message("POST", "/page", "1"))))
	}
}

// repeating publishes until nothing is left, as an emitter does.
func repeating(t *testing.T, c *revision.Client, plan revision.HTTPSink, left []connector.Message) {
	sink, err := OpenSink(t.Context(), connector.SinkConfig{Client: c, Sink: &plan})
	require.NoError(t, err)
	defer sink.Close(t.Context())
	for try := 0; len(left) > 0; try++ {
		outcomes := make([]error, len(left))
		sink.Publish(t.Context(), left, outcomes)
		require.Less(t, try, 10)
		require.NotContains(t, verdicts(outcomes), "-")
		left = left[strings.Count(verdicts(outcomes), "+"):]
	}
}

func TestAMisdirectedRequestTakesANewConnection(t *testing.T) {
	var first atomic.Pointer[string]
	s := receive(t, func(w http.ResponseWriter, r *http.Request, _ string) {
		if first.CompareAndSwap(nil, &r.RemoteAddr); *first.Load() == r.RemoteAddr {
			w.WriteHeader(http.StatusMisdirectedRequest)
		}
	})
	repeating(t, declared(s.URL), single, posts("a"))
	require.Len(t, s.got(), 2)
}

func TestABatchThatIsTooMuchForTheServerGetsSmaller(t *testing.T) {
	s := receive(t, func(w http.ResponseWriter, _ *http.Request, body string) {
		if len(body) > 2 {
			w.WriteHeader(http.StatusGatewayTimeout)
		}
	})
	repeating(t, declared(s.URL), batched, posts("1", "2", "3", "4"))
	require.Equal(t, []string{"POST / 1\n2\n3\n4\n", "POST / 1\n2\n", "POST / 1\n", "POST / 2\n", "POST / 3\n", "POST / 4\n"}, s.got())
}

func TestTheStatusSettlesRecordsAlthoughItsBodyDoesNotEnd(t *testing.T) {
	s := receive(t, func(w http.ResponseWriter, r *http.Request, _ string) {
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	})
	require.Equal(t, "++", verdicts(publish(t, declared(s.URL, "timeout_ms", "3600000"), single, posts("a", "b")...)))
}

func TestAClientSendsItsHeaders(t *testing.T) {
	s := receive(t, nil)
	c := declared(s.URL, "headers", "\r\n  X-Api-Key: a:b \r\nuser-agent:mine\nAccept: a\nAccept: b\nContent-Type: text/csv")
	publish(t, c, single, message("POST", "/", "1", connector.Header{Name: "x-api-key", Value: "own"}))
	require.Equal(t, http.Header{
		"X-Api-Key": {"own"}, "User-Agent": {"mine"}, "Accept": {"a", "b"}, "Content-Type": {"text/csv"}, "Content-Length": {"1"},
	}, s.header(0))

	source, err := OpenPoll(t.Context(), connector.SourceConfig{Client: c, Source: &revision.HTTPSource{}})
	require.NoError(t, err)
	p := source.(*poller)
	p.running = t.Context()
	_, _, err = p.ask(t.Context())
	require.NoError(t, err)
	p.transport.CloseIdleConnections()
	require.Equal(t, "a:b", s.header(1).Get("X-Api-Key"))

	for _, wrong := range []string{"private", "a private: b", "Host: private", "a: private\x00"} {
		err := CheckSocket(declared("ws://h", "headers", wrong), false)
		require.ErrorIs(t, err, failure.CodeConnectorSetting, wrong)
		require.NotContains(t, err.Error(), "private")
	}
}
