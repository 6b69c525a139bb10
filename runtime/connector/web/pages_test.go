package web

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/stretchr/testify/require"

	"nervix/generated/checkpoint"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

func paged(t *testing.T, c *revision.Client, plan revision.HTTPSource, offsets connector.OffsetStore, graph *connectortest.Graph) *connectortest.Graph {
	return run(t, OpenPoll, connector.SourceConfig{Client: c, Source: &plan, Offsets: offsets}, graph)
}

// answers is a server with a body for each target.
func answers(t *testing.T, bodies map[string]string) *receiver {
	return receive(t, func(w http.ResponseWriter, r *http.Request, _ string) {
		body, link, _ := strings.Cut(bodies[r.RequestURI], " link ")
		w.Header().Set("Link", link)
		_, _ = io.WriteString(w, body)
	})
}

func TestAPollTakesEveryPage(t *testing.T) {
	for name, c := range map[string]struct {
		page   revision.PollValue
		bodies map[string]string
		want   []string
	}{
		"links": {revision.PollValue{}, map[string]string{
			"/?k=1": `1 link </z>; rel="last"; title="a, rel=next", <b?x=1,2>; REL="prev next"`, "/b?x=1,2": `2 link </>; rel=prev`,
		}, []string{"1", "2"}},
		"a URL in the body": {revision.PollValue{Program: ".next"}, map[string]string{"/?k=1": `{"next":"/b"}`, "/b": `{"next":null}`}, []string{`{"next":"/b"}`, `{"next":null}`}},
		"a token":           {revision.PollValue{Program: ".t", Parameter: "after"}, map[string]string{"/?k=1": `{"t":"a&b"}`, "/?k=1&after=a%26b": `{"t":""}`}, []string{`{"t":"a&b"}`, `{"t":""}`}},
		"a large number":    {revision.PollValue{Program: ".t", Parameter: "k"}, map[string]string{"/?k=1": `{"t":9007199254740993}`, "/?k=9007199254740993": `{}`}, []string{`{"t":9007199254740993}`, `{}`}},
		"counted pages":     {revision.PollValue{Program: "select(length > 0) | ($state.k | tonumber) + 1", Parameter: "k"}, map[string]string{"/?k=1": `[1]`, "/?k=2": `[]`}, []string{`[1]`, `[]`}},
		"the last again":    {revision.PollValue{Program: ".t", Parameter: "k"}, map[string]string{"/?k=1": `{"t":2}`, "/?k=2": `{"t": 2}`}, []string{`{"t":2}`, `{"t": 2}`}},
	} {
		t.Run(name, func(t *testing.T) {
			s := answers(t, c.bodies)
			graph := paged(t, declared(s.URL+"/?k=1"), revision.HTTPSource{Every: int64(time.Hour), Page: &c.page}, nil, &connectortest.Graph{})
			await(t, func() bool { return len(s.got()) > 1 || graph.State() != nil })
			require.NoError(t, graph.State())
			require.Contains(t, c.bodies, strings.Fields(s.got()[1])[1])
			expect(t, graph, c.want...)
			require.Len(t, s.got(), len(c.bodies))
		})
	}
}

func TestAPageOnAnotherServerGetsNoRequest(t *testing.T) {
	other := receive(t, nil)
	s := answers(t, map[string]string{"/": "1 link <" + other.URL + ">; rel=next"})
	graph := paged(t, declared(s.URL, "authorization", "Bearer t"), revision.HTTPSource{Every: int64(time.Hour), Page: &revision.PollValue{}}, nil, &connectortest.Graph{})
	await(t, func() bool { return graph.State() != nil })
	require.ErrorContains(t, graph.State(), "another server does not get the credentials")
	require.Empty(t, other.got())
}

func TestAPageThatFailsIsAskedAgainAlone(t *testing.T) {
	var failed atomic.Bool
	s := receive(t, func(w http.ResponseWriter, r *http.Request, _ string) {
		if r.URL.Path == "/" {
			w.Header().Set("Link", "</b>; rel=next")
		} else if !failed.Swap(true) {
			w.WriteHeader(http.StatusBadGateway)
		}
		_, _ = io.WriteString(w, r.URL.Path)
	})
	graph := paged(t, declared(s.URL), revision.HTTPSource{Every: int64(time.Millisecond), Page: &revision.PollValue{}}, nil, &connectortest.Graph{})
	await(t, func() bool { return len(graph.Records()) > 2 })
	require.Equal(t, []string{"/", "/b", "/"}, graph.Records()[:3])
	require.Equal(t, []string{"GET / ", "GET /b ", "GET /b "}, s.got()[:3])
}

type cursors struct {
	atomic.Pointer[checkpoint.Offsets]
}

func (c *cursors) Load(context.Context) (*checkpoint.Offsets, error) { return c.Pointer.Load(), nil }

func (c *cursors) Save(_ context.Context, offsets *checkpoint.Offsets) error {
	c.Store(offsets)
	return nil
}

func TestTheCursorOutlastsItsSourceAndNeverPassesAWaitingRecord(t *testing.T) {
	s := answers(t, map[string]string{"/": `{"at":1}`, "/?since=1": `{"at":2}`, "/?shop=b": "{}"})
	stored := &cursors{}
	start := func(t *testing.T, parameter string, every time.Duration, graph *connectortest.Graph) *connectortest.Graph {
		return paged(t, declared(s.URL), revision.HTTPSource{Every: int64(every), Cursor: &revision.PollValue{Program: ".at", Parameter: parameter}}, stored, graph)
	}
	t.Run("held", func(t *testing.T) {
		graph := &connectortest.Graph{}
		graph.Hold()
		start(t, "since", 1, graph)
		await(t, func() bool { return graph.Refusals() > 0 })
	})
	require.Nil(t, stored.Pointer.Load())
	t.Run("first", func(t *testing.T) { expect(t, start(t, "since", time.Hour, &connectortest.Graph{}), `{"at":1}`) })
	t.Run("second", func(t *testing.T) {
		polls, graph := len(s.got()), start(t, "since", time.Millisecond, &connectortest.Graph{})
		await(t, func() bool { return len(s.got()) > polls+3 })
		expect(t, graph, `{"at":2}`)
	})
	require.Equal(t, "2", stored.Pointer.Load().Cursor, "an empty answer keeps it")
	t.Run("another endpoint", func(t *testing.T) {
		plan, copied := revision.HTTPSource{Every: int64(time.Hour), Cursor: &revision.PollValue{Program: ".at", Parameter: "since"}}, &cursors{}
		copied.Store(stored.Pointer.Load())
		expect(t, paged(t, declared(s.URL+"/?shop=b"), plan, copied, &connectortest.Graph{}), "{}")
	})
	t.Run("another parameter", func(t *testing.T) { expect(t, start(t, "other", time.Hour, &connectortest.Graph{}), `{"at":1}`) })
}

// issuer gives the tokens 1, 2 and so on for the secret hunter2.
func issuer(t *testing.T, secret string) (settings []string, s *receiver) {
	var issued atomic.Int32
	s = receive(t, func(w http.ResponseWriter, r *http.Request, _ string) {
		w.Header().Set("Content-Type", "application/json")
		if id, given, _ := r.BasicAuth(); id != "me" || given != "hunter2" {
			w.WriteHeader(http.StatusUnauthorized)
			fmt.Fprintf(w, `{"error":"invalid_client","error_description":"%s is wrong"}`, secret)
			return
		}
		fmt.Fprintf(w, `{"access_token":"%d","token_type":"bearer","expires_in":3600}`, issued.Add(1))
	})
	return []string{"oauth_token_url", s.URL, "oauth_client_id", "me", "oauth_client_secret", secret, "oauth_scope", "a b", "oauth_parameters", "audience=api"}, s
}

func TestATokenIsKeptUntilTheServerRefusesIt(t *testing.T) {
	for _, status := range []int{http.StatusUnauthorized, http.StatusForbidden} {
		revokesAToken(t, status)
	}
}

func revokesAToken(t *testing.T, status int) {
	var requests atomic.Int32
	revoking := func(w http.ResponseWriter, r *http.Request, _ string) {
		if token := r.Header.Get("Authorization"); requests.Add(1) > 2 && token == "Bearer 1" {
			w.WriteHeader(status)
		} else if r.Method == http.MethodGet {
			_, _ = io.WriteString(w, token)
		}
	}
	t.Run("sink", func(t *testing.T) {
		settings, tokens := issuer(t, "hunter2")
		s := receive(t, revoking)
		repeating(t, declared(s.URL, settings...), single, posts("a", "b", "c"))
		require.Equal(t, []string{"POST / a", "POST / b", "POST / c", "POST / c"}, s.got())
		require.Equal(t, "Bearer 2", s.header(3).Get("Authorization"))
		require.Equal(t, "POST / audience=api&grant_type=client_credentials&scope=a+b", tokens.got()[0])
	})
	requests.Store(0)
	t.Run("poll", func(t *testing.T) {
		settings, tokens := issuer(t, "hunter2")
		graph := poll(t, declared(receive(t, revoking).URL, settings...), time.Millisecond, connector.FramingOpaque)
		await(t, func() bool { return len(graph.Records()) > 3 })
		require.Equal(t, []string{"Bearer 1", "Bearer 1", "Bearer 2", "Bearer 2"}, graph.Records()[:4])
		require.Len(t, tokens.got(), 2)
	})
}

func TestARefusedLoginKeepsTheRecordAndTheSecret(t *testing.T) {
	settings, _ := issuer(t, "swordfish")
	s := receive(t, nil)
	outcomes := publish(t, declared(s.URL, settings...), single, posts("a")...)
	require.Equal(t, "?", verdicts(outcomes))
	require.ErrorContains(t, outcomes[0], "401 Unauthorized invalid_client")
	require.NotContains(t, outcomes[0].Error(), "swordfish")
	require.Empty(t, s.got())
}

func TestASocketSendsItsHeartbeatAndDropsTheAnswer(t *testing.T) {
	s := receive(t, func(w http.ResponseWriter, r *http.Request, _ string) {
		conn, err := websocket.Accept(w, r, nil)
		if err != nil {
			return
		}
		defer conn.CloseNow()
		for beat, ctx := 1, context.Background(); ; beat++ {
			kind, text, err := conn.Read(ctx)
			if err != nil || kind != websocket.MessageText {
				return
			}
			if _ = conn.Write(ctx, kind, []byte("pong")); beat < 3 {
				_ = conn.Write(ctx, kind, []byte(string(text)+strconv.Itoa(beat)+r.Header.Get("Authorization")))
			}
		}
	})
	settings, _ := issuer(t, "hunter2")
	c := declared(strings.Replace(s.URL, "http", "ws", 1), append(settings, "heartbeat", "ping", "heartbeat_answer", "pong", "heartbeat_interval_ms", "2")...)
	expect(t, run(t, OpenSocket, connector.SourceConfig{Client: c}, &connectortest.Graph{}), "ping1Bearer 1", "ping2Bearer 1")
}
