package web

import (
	"compress/gzip"
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/net/socket"
	"nervix/runtime/store/content"
)

func run(t *testing.T, open connector.SourceOpener, config connector.SourceConfig, graph *connectortest.Graph) *connectortest.Graph {
	config.Ingestor = "i"
	source, err := open(t.Context(), config)
	require.NoError(t, err)
	ended := make(chan error, 1)
	go func() { ended <- source.Run(t.Context(), graph) }()
	t.Cleanup(func() { require.NoError(t, <-ended) })
	return graph
}

func poll(t *testing.T, c *revision.Client, every time.Duration, framing connector.Framing) *connectortest.Graph {
	return run(t, OpenPoll, connector.SourceConfig{Client: c, Source: &revision.HTTPSource{Every: int64(every)}, Framing: framing}, &connectortest.Graph{})
}

func await(t *testing.T, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, connectortest.Patience, 2*time.Millisecond)
}

func expect(t *testing.T, graph *connectortest.Graph, records ...string) {
	t.Helper()
	await(t, func() bool { return len(graph.Records()) >= len(records) })
	require.Equal(t, records, graph.Records())
}

func TestAnswersAreCutAsTheCodecAllows(t *testing.T) {
	for _, c := range []struct {
		body    string
		framing connector.Framing
		want    []string
	}{
		{"\ufeff[{\"a\":1},\r\n {\"a\":2}]\r\n", connector.FramingObjects, []string{`{"a":1}`, `{"a":2}`}},
		{"{\n\"a\":1\n}\n\n{\"a\":2}", connector.FramingObjects, []string{"{\n\"a\":1\n}", `{"a":2}`}},
		{`[{"a":1},`, connector.FramingObjects, []string{`{"a":1}`, `[`}},
		{"[1,2]", connector.FramingValues, []string{"[1,2]"}},
		{"a: 1\nb: 2\n", connector.FramingOpaque, []string{"a: 1\nb: 2\n"}},
	} {
		s := receive(t, func(w http.ResponseWriter, _ *http.Request, _ string) {
			w.Header().Set("Content-Encoding", "gzip")
			packed := gzip.NewWriter(w)
			_, _ = io.WriteString(packed, c.body)
			_ = packed.Close()
		})
		expect(t, poll(t, declared(s.URL+"/a b?c=d e", "method", "post"), time.Hour, c.framing), c.want...)
		require.Equal(t, []string{"POST /a%20b?c=d%20e "}, s.got())
	}
}

func TestAFailedPollIsReportedAndTheNextOneGoesOn(t *testing.T) {
	var polls atomic.Int32
	s := receive(t, func(w http.ResponseWriter, _ *http.Request, _ string) {
		switch polls.Add(1) {
		case 1:
			http.Error(w, "who are you", http.StatusUnauthorized)
		case 2:
			_, _ = io.WriteString(w, "a")
		default:
			w.WriteHeader(http.StatusNoContent)
		}
	})
	graph := poll(t, declared(s.URL), time.Millisecond, connector.FramingOpaque)
	await(t, func() bool { return polls.Load() > 4 })
	expect(t, graph, "a")
	require.NoError(t, graph.State())
	require.Equal(t, []time.Duration{250 * time.Millisecond}, graph.Backoffs())
}

func TestSourcesSayWhyAServerGivesNothing(t *testing.T) {
	busy := receive(t, func(w http.ResponseWriter, _ *http.Request, _ string) {
		w.Header().Set("Retry-After", "600")
		w.WriteHeader(http.StatusTooManyRequests)
	})
	silent := receive(t, func(_ http.ResponseWriter, r *http.Request, _ string) { <-r.Context().Done() })
	for scheme, open := range map[string]connector.SourceOpener{"http": OpenPoll, "ws": OpenSocket} {
		failed := func(s *receiver, settings ...string) *connectortest.Graph {
			c := declared(strings.Replace(s.URL, "http", scheme, 1)+"/?key=hunter2", settings...)
			graph := run(t, open, connector.SourceConfig{Client: c, Source: &revision.HTTPSource{Every: 1}}, &connectortest.Graph{})
			await(t, func() bool { return graph.State() != nil })
			require.NotContains(t, graph.State().Error(), "hunter2")
			return graph
		}
		graph := failed(busy)
		require.EqualError(t, graph.State(), "source of ingestor 'i' is not available: the server answered with status 429 Too Many Requests")
		require.Equal(t, []time.Duration{10 * time.Minute}, graph.Backoffs())
		require.ErrorIs(t, failed(silent, "timeout_ms", "20").State(), failure.CodeSourceUnavailable)
	}
}

func TestAnAnswerAboveTheBoundIsRefused(t *testing.T) {
	s := receive(t, func(w http.ResponseWriter, _ *http.Request, _ string) { _, _ = w.Write(make([]byte, mostPayload+1)) })
	graph := poll(t, declared(s.URL), time.Hour, connector.FramingOpaque)
	await(t, func() bool { return errors.Is(graph.State(), failure.CodePayloadTooLarge) })
	require.Empty(t, graph.Records())
}

func TestSuspendStopsThePolls(t *testing.T) {
	s := receive(t, func(w http.ResponseWriter, _ *http.Request, _ string) { _, _ = io.WriteString(w, "a") })
	graph := &connectortest.Graph{}
	graph.Hold()
	run(t, OpenPoll, connector.SourceConfig{Client: declared(s.URL), Source: &revision.HTTPSource{Every: 1}}, graph)
	await(t, func() bool { return graph.Refusals() > 0 })
	require.Never(t, func() bool { return len(s.got()) > 1 }, 50*time.Millisecond, 5*time.Millisecond)
}

func TestPollOverTLS(t *testing.T) {
	s := unstarted(t, func(w http.ResponseWriter, _ *http.Request, _ string) { _, _ = io.WriteString(w, "a") })
	files := secured(t, s.Server)
	expect(t, poll(t, declared(s.URL, files...), time.Hour, connector.FramingOpaque), "a")
}

// The server refuses the first login, and closes the second socket after one message.
func TestEverySocketOverTLSRunsTheProtocol(t *testing.T) {
	var sockets atomic.Int32
	s := unstarted(t, func(w http.ResponseWriter, r *http.Request, _ string) {
		conn, err := websocket.Accept(w, r, nil)
		if err != nil {
			return
		}
		defer conn.CloseNow()
		ctx := context.Background()
		_, login, _ := conn.Read(ctx)
		frames := [][]string{{"early", "no"}, {"early", "yes", string(login)}, {"yes", r.Header.Get("Authorization")}}
		number := sockets.Add(1)
		for _, frame := range frames[min(number, 3)-1] {
			_ = conn.Write(ctx, websocket.MessageBinary, []byte(frame))
		}
		if number == 2 {
			_ = conn.Close(websocket.StatusGoingAway, "")
		}
		_, _, _ = conn.Read(ctx)
	})
	settings := append(secured(t, s.Server), "authorization", "Bearer t")
	protocol, err := socket.Compile(&revision.Signaling{
		Fail: []string{`. == "no"`}, Timeout: int64(time.Hour), Steps: []revision.SignalingStep{{Send: []string{`"login"`}}, {Matchers: []string{`. == "yes"`}}},
	}, content.Files{})
	require.NoError(t, err)
	config := connector.SourceConfig{Client: declared(strings.Replace(s.URL, "https", "wss", 1), settings...), Signaling: protocol}
	graph := run(t, OpenSocket, config, &connectortest.Graph{})
	expect(t, graph, "login", "Bearer t")
	require.NoError(t, graph.State())
	require.Len(t, graph.Backoffs(), 2)
}

func TestAMessageAboveTheBoundIsDroppedAlone(t *testing.T) {
	s := receive(t, func(w http.ResponseWriter, r *http.Request, _ string) {
		conn, err := websocket.Accept(w, r, nil)
		if err != nil {
			return
		}
		defer conn.CloseNow()
		for _, message := range [][]byte{[]byte("a"), make([]byte, mostPayload+1), make([]byte, mostPayload+9999), []byte("b")} {
			_ = conn.Write(context.Background(), websocket.MessageBinary, message)
		}
		_, _, _ = conn.Read(context.Background())
	})
	var dropped atomic.Int64
	config := connector.SourceConfig{
		Client:  declared(strings.Replace(s.URL, "http", "ws", 1)),
		Backlog: &connector.Backlog{Dropped: func(records int, _ connector.DropReason) { dropped.Add(int64(records)) }},
	}
	expect(t, run(t, OpenSocket, config, &connectortest.Graph{}), "a", "b")
	require.EqualValues(t, 2, dropped.Load())
	require.Len(t, s.got(), 1)
}

func TestTheEndOfAConnectionIsToldInPlainWords(t *testing.T) {
	s := receive(t, func(w http.ResponseWriter, r *http.Request, _ string) {
		if r.URL.Path != "/close" {
			panic(http.ErrAbortHandler)
		}
		if conn, err := websocket.Accept(w, r, nil); err == nil {
			_ = conn.Close(4001, "bad\nkey")
		}
	})
	const cut = "is not available: the server closed the connection"
	require.ErrorContains(t, publish(t, declared(s.URL), single, posts("a")...)[0], cut)
	sockets := strings.Replace(s.URL, "http", "ws", 1)
	for graph, want := range map[*connectortest.Graph]string{
		poll(t, declared(s.URL), time.Hour, connector.FramingOpaque):                                             cut,
		run(t, OpenSocket, connector.SourceConfig{Client: declared(sockets)}, &connectortest.Graph{}):            cut,
		run(t, OpenSocket, connector.SourceConfig{Client: declared(sockets + "/close")}, &connectortest.Graph{}): `is not available: the other side closed the socket with code 4001 and the reason "bad\nkey"`,
	} {
		await(t, func() bool {
			state := graph.State()
			return state != nil && strings.HasSuffix(state.Error(), want)
		})
	}
}
