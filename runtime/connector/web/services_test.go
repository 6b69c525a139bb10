package web

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/servertest"
)

func with(setting, value string) *revision.Client {
	return &revision.Client{Name: "c", Settings: []revision.Setting{{Key: setting, Value: value}}}
}

func ask(t *testing.T, address, text string, every time.Duration, by clock.Clock, heard *connectortest.Heard) *connectortest.Graph {
	return run(t, OpenQuery, connector.SourceConfig{
		Client: with("addr", address), Source: &revision.PrometheusSource{Query: text, Every: int64(every)}, Clock: by, Notices: heard.Notices(),
	}, &connectortest.Graph{})
}

// still is a domain whose time does not move.
type still time.Time

func (s still) Now() int64              { return time.Time(s).UnixNano() }
func (still) Until(int64) time.Duration { return time.Hour }

func TestQueriesOfARealPrometheus(t *testing.T) {
	program, directory := servertest.Find(t, "prometheus"), t.TempDir()
	address, _ := servertest.Address(t)
	server := servertest.New(t, address, program, "--config.file=/dev/null", "--storage.tsdb.path="+directory, "--web.listen-address="+address)
	server.Ready = func() bool { return strings.Contains(server.Log(), "Server is ready") }
	server.Start()
	at := still(time.Date(2026, 3, 1, 10, 0, 0, 123_456_789, time.UTC))
	const stamp = `"timestamp":"2026-03-01T10:00:00.123Z"`
	for text, want := range map[string]string{
		`label_replace(vector(42.5), "value", "a\"b", "", "")`: `{"label_value":"a\"b",` + stamp + `,"value":42.5}`,
		"1+1":         `{` + stamp + `,"value":2}`,
		"vector(0)/0": `{` + stamp + `,"value":"NaN"}`,
	} {
		expect(t, ask(t, "http://"+address+"/", text, time.Second, at, new(connectortest.Heard)), want)
	}
	for text, want := range map[string]string{"sum(": "parse error", "up[5m]": "gives a range"} {
		graph := ask(t, "http://"+address, text, time.Second, at, new(connectortest.Heard))
		await(t, func() bool { return graph.State() != nil })
		require.ErrorContains(t, graph.State(), want)
	}
}

func TestQueriesFollowTheClockOfTheDomain(t *testing.T) {
	asked := make(chan time.Time, 1000)
	s := receive(t, func(w http.ResponseWriter, r *http.Request, body string) {
		form, _ := url.ParseQuery(body)
		at, _ := time.Parse(time.RFC3339Nano, form.Get("time"))
		if r.URL.Path == "/prefix/api/v1/query" {
			asked <- at
		}
		_, _ = io.WriteString(w, `{"status":"success","warnings":["a store is away"],"data":{"resultType":"vector","result":[]}}`)
	})
	start := time.Date(2001, 1, 1, 0, 0, 0, 0, time.UTC)
	var heard connectortest.Heard
	ask(t, s.URL+"/prefix", "up", time.Hour, clock.NewPaced(&revision.Clock{Wall: time.Now().UnixNano(), Logical: start.UnixNano(), Rate: 100_000}), &heard)
	last := <-asked
	require.Equal(t, 2001, last.Year())
	for range 3 {
		next := <-asked
		require.Positive(t, next.Sub(last))
		require.Zero(t, next.Sub(last)%time.Hour)
		last = next
	}
	require.Contains(t, heard.Warnings()[0].Text, "a store is away")
}

func TestAPageOfAProxyIsNoSuccess(t *testing.T) {
	s := receive(t, func(w http.ResponseWriter, _ *http.Request, _ string) {
		_, _ = io.WriteString(w, "<html>sign in</html>")
	})
	graph := ask(t, s.URL, "up", time.Hour, clock.Wall{}, new(connectortest.Heard))
	await(t, func() bool { return graph.State() != nil })
	require.ErrorContains(t, graph.State(), "its answer is no result")
	require.Equal(t, "?", verdicts(reporter(t, s)("{}")))
}

func reporter(t *testing.T, s *receiver) func(events ...string) []error {
	sink, err := OpenSentry(t.Context(), connector.SinkConfig{Client: with("dsn", strings.Replace(s.URL, "//", "//key:old@", 1)+"/prefix/42"), Sink: &revision.SentrySink{}})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, sink.Close(t.Context())) })
	return func(events ...string) []error {
		outcomes := make([]error, len(events))
		sink.Publish(t.Context(), posts(events...), outcomes)
		return outcomes
	}
}

func TestAnEventKeepsItsIDOverRepetitionsOnly(t *testing.T) {
	bodies, calls := make(chan string, 9), atomic.Int32{}
	s := receive(t, func(w http.ResponseWriter, r *http.Request, body string) {
		if bodies <- r.URL.Path + " " + body; calls.Add(1) == 1 {
			w.WriteHeader(http.StatusBadGateway)
		}
	})
	report := reporter(t, s)
	const event = `{"message":"a<b","n":9007199254740993}`
	require.Equal(t, "??", verdicts(report(event, event)))
	require.Equal(t, "++", verdicts(report(event, event)))
	first, repeated, second := <-bodies, <-bodies, <-bodies
	require.Equal(t, first, repeated)
	lines := strings.Split(first, "\n")
	require.NotEqual(t, lines[0], strings.Split(second, "\n")[0])
	require.Regexp(t, `^/prefix/api/42/envelope/ {"event_id":"[0-9a-f]{32}"}$`, lines[0])
	require.Equal(t, fmt.Sprintf(`{"type":"event","length":%d}`, len(lines[2])), lines[1])
	require.Regexp(t, `^{"event_id":"\w+","message":"a<b","n":9007199254740993,"platform":"other","timestamp":"20[^"]+Z"}$`, lines[2])
	require.Equal(t, "Sentry sentry_version=7, sentry_client=nervix, sentry_key=key", s.header(0).Get("X-Sentry-Auth"))
	require.Empty(t, s.header(0).Get("Authorization"))

	large := `{"message":"` + strings.Repeat("x", largestEvent) + `"}`
	require.Equal(t, "----+", verdicts(report("[]", "null", `{"event_id":7}`, large, `{"event_id":"0A1B2C3D-0000-4000-8000-000000000001"}`)))
	require.Contains(t, <-bodies, `{"event_id":"0a1b2c3d000040008000000000000001"}`)
}

func TestAnEventFailsWith400OnlyWhileOthersPass(t *testing.T) {
	for refused, want := range map[string]string{"bad event": "-+", "{": "??"} {
		s := receive(t, func(w http.ResponseWriter, _ *http.Request, body string) {
			if strings.Contains(body, refused) {
				w.WriteHeader(http.StatusBadRequest)
			}
		})
		require.Equal(t, want, verdicts(reporter(t, s)(`{"message":"bad event"}`, "{}")))
	}
}

func TestNoEventIsSentIntoARateLimit(t *testing.T) {
	for _, c := range []struct {
		status int
		limits string
		want   string
		wait   time.Duration
	}{
		{200, "60:transaction:key, 900:error;default:organization", "+?", 15 * time.Minute},
		{200, "60:transaction;session:key", "++", 0},
		{429, "120.5::key", "??", 120500 * time.Millisecond},
		{429, "", "??", time.Minute},
	} {
		s := receive(t, func(w http.ResponseWriter, _ *http.Request, _ string) {
			w.Header().Set("X-Sentry-Rate-Limits", c.limits)
			w.WriteHeader(c.status)
		})
		outcomes := reporter(t, s)("{}", "{}")
		require.Equal(t, c.want, verdicts(outcomes))
		if c.wait > 0 {
			require.InEpsilon(t, c.wait, outcomes[1].(*connector.Postponed).For, 0.2)
			require.Len(t, s.got(), 1)
		}
	}
}
