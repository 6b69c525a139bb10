package session_test

import (
	"context"
	"io"
	"net/http"
	"os"
	"regexp"
	"testing"
	"testing/synctest"
	"time"

	"github.com/coder/websocket"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/session"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	"nervix/generated/metric"
	wire "nervix/generated/session"
)

func welcomed(t *testing.T, web sessiontest.Web, query string) *sessiontest.Socket {
	t.Helper()
	socket := web.Dial(t, query, nil)
	require.IsType(t, &wire.Welcome{}, socket.Login("alice", sessiontest.Password))
	return socket
}

func TestOnlyKnownNamesAndPagesAreHeard(t *testing.T) {
	const refused, direct, indirect = "refused", "direct", "indirect"
	handler := &sessiontest.Handler{}
	web := sessiontest.StartInMemory(t, session.DefaultConfig(), handler).
		ListenWeb(t, session.Web{Host: "db.example", Origins: []string{"https://app.example", "http://localhost:3000"}})
	for _, c := range []struct {
		host    string
		origins []string
		want    string
	}{
		{"127.0.0.1:1", nil, direct},
		{"127.0.0.1:1", []string{"http://127.0.0.1:1"}, direct},
		{"LocalHost:1", []string{"http://localhost:1"}, direct},
		{"localhost:80", []string{"http://localhost"}, direct},
		{"[::1]:1", []string{"http://[::1]:1"}, direct},
		{"0.0.0.0:1", []string{"http://0.0.0.0:1"}, indirect},
		{"192.0.2.1:1", nil, indirect},
		{"DB.example:1", []string{"http://db.example:1"}, indirect},
		{"localhost:1", []string{"https://app.example"}, indirect},
		{"localhost:1", []string{"http://localhost:3000"}, indirect},
		{"rebound.example:1", []string{"http://rebound.example:1"}, refused},
		{"rebound.example:1", nil, refused},
		{"app.example", []string{"https://app.example"}, refused},
		{"localhost.rebound.example", nil, refused},
		{"127.0.0.1.rebound.example", nil, refused},
		{":1", nil, refused},
		{"localhost:1", []string{"http://foreign.example"}, refused},
		{"localhost:1", []string{"http://localhost:2"}, refused},
		{"localhost:1", []string{"https://localhost:1"}, refused},
		{"localhost:1", []string{"http://127.0.0.1:1"}, refused},
		{"localhost:1", []string{"http://app.example"}, refused},
		{"localhost:1", []string{"https://app.example.foreign.example"}, refused},
		{"localhost:1", []string{"http://foreign.example@localhost:1"}, refused},
		{"localhost:1", []string{"null"}, refused},
		{"localhost:1", []string{""}, refused},
		{"localhost:1", []string{"http://localhost:1", "http://foreign.example"}, refused},
	} {
		socket, status := web.Try(t, "", http.Header{"Host": {c.host}, "Origin": c.origins})
		if c.want == refused {
			require.Equal(t, http.StatusForbidden, status, c)
			continue
		}
		require.NotNil(t, socket, c)
		require.IsType(t, &wire.Welcome{}, socket.Login("alice", sessiontest.Password), c)
		peers := handler.Peers()
		require.Equal(t, c.want == indirect, peers[len(peers)-1].Indirect, c)
	}
}

func TestOtherRequestsAreNoSessions(t *testing.T) {
	web := sessiontest.Start(t, session.DefaultConfig(), &sessiontest.Handler{}).ListenWeb(t, session.Web{})
	for path, want := range map[string]int{"/": http.StatusNotFound, "/session/": http.StatusNotFound, "/session": http.StatusBadRequest} {
		answer, err := web.Client().Get(web.URL(path))
		require.NoError(t, err)
		require.NoError(t, answer.Body.Close())
		require.Equal(t, want, answer.StatusCode, path)
	}
	_, answer, err := websocket.Dial(t.Context(), web.URL("/session"), &websocket.DialOptions{HTTPClient: web.Client(), Subprotocols: []string{"other"}})
	require.Error(t, err)
	require.Equal(t, http.StatusBadRequest, answer.StatusCode)
}

func TestAStopClosesTheListenerOfTheConsole(t *testing.T) {
	inFakeTime(t, func(t *testing.T) {
		server := sessiontest.StartInMemory(t, session.DefaultConfig(), &sessiontest.Handler{})
		web := server.ListenWeb(t, session.Web{})
		welcomed(t, web, "")
		server.Stop()
		_, err := web.Connect(t.Context(), "tcp", web.Address)
		require.Error(t, err)
	})
}

func TestTextEndsASession(t *testing.T) {
	server := sessiontest.StartInMemory(t, session.DefaultConfig(), &sessiontest.Handler{})
	web := server.ListenWeb(t, session.Web{})
	stranger := web.Dial(t, "", nil)
	require.NoError(t, stranger.Write(t.Context(), websocket.MessageText, []byte("hello")))
	require.Equal(t, "malformed frame: it is text", stranger.Next().(*wire.Refused).Failure.Message)
	for _, socket := range []*sessiontest.Socket{
		welcomed(t, web, ""), welcomed(t, followerOf(t, server, session.DefaultConfig()).ListenWeb(t, session.Web{}), "node=leader"),
	} {
		require.NoError(t, socket.Write(t.Context(), websocket.MessageText, []byte("hello")))
		require.Equal(t, "malformed frame: it is text", socket.Next().(*wire.Bye).Failure.Message)
	}
}

func TestStrangersOfAWebSocketAreBounded(t *testing.T) {
	inFakeTime(t, func(t *testing.T) {
		config, families := measured(t)
		config.Unauthenticated = 2
		server := sessiontest.StartInMemory(t, config, &sessiontest.Handler{})
		web := server.ListenWeb(t, session.Web{})
		count := func(cause string) float64 {
			synctest.Wait()
			return testutil.ToFloat64(families.ConnectionsRefusedTotal.With(door(cause)))
		}
		first := welcomed(t, web, "")
		_, err := server.Dial(t.Context(), "") // Both listeners have the same places.
		require.NoError(t, err)
		synctest.Wait()
		for range 4 {
			web.Dial(t, "", nil)
		}
		require.InDelta(t, 3, count(metric.CauseDisplaced), 0)
		require.IsType(t, &wire.Pong{}, first.Ask(&wire.Ping{}))

		large := web.Dial(t, "", nil)
		require.NoError(t, large.Write(t.Context(), websocket.MessageBinary, make([]byte, 50_000)))
		require.Equal(t, "a frame has 50000 bytes, at most 16384 are accepted", large.Next().(*wire.Refused).Failure.Message)
		require.Zero(t, count(metric.CauseTooLarge))
		_ = web.Dial(t, "", nil).Write(t.Context(), websocket.MessageBinary, make([]byte, 200_000)) // the cut may overtake it
		require.Positive(t, count(metric.CauseTooLarge))

		silent, err := web.Connect(t.Context(), "", "")
		require.NoError(t, err)
		began := time.Now()
		_, err = io.ReadAll(silent)
		require.NoError(t, err)
		require.InDelta(t, config.AuthDeadline, time.Since(began), float64(time.Second))
		synctest.Wait()
		require.Zero(t, server.Unauthenticated())
	})
}

func TestASilentWebSocketIsPinged(t *testing.T) {
	inFakeTime(t, func(t *testing.T) {
		config, handler := session.DefaultConfig(), &sessiontest.Handler{}
		web := sessiontest.StartInMemory(t, config, handler).ListenWeb(t, session.Web{})
		welcomed(t, web, "").CloseRead(t.Context()) // It answers pings, as a browser does.
		gone := welcomed(t, web, "")
		time.Sleep(config.KeepaliveInterval / 2)
		gone.Ask(&wire.Ping{})
		began := time.Now()
		require.False(t, <-handler.Closed())
		require.Equal(t, config.KeepaliveInterval+config.KeepaliveTimeout, time.Since(began))
		time.Sleep(10 * config.KeepaliveInterval)
		require.Empty(t, handler.Closed())
	})
}

func TestAClientThatDoesNotReadHoldsUpNoStop(t *testing.T) {
	inFakeTime(t, func(t *testing.T) {
		config, handler := session.DefaultConfig(), &sessiontest.Handler{}
		server := sessiontest.StartInMemory(t, config, handler)
		follower := followerOf(t, server, config)
		for _, node := range []*sessiontest.Server{follower, server} {
			query := map[*sessiontest.Server]string{follower: "node=leader"}[node]
			welcomed(t, node.ListenWeb(t, session.Web{}), query)
			for range 16 {
				handler.Sink().Notify(wire.Notice{Text: string(make([]byte, 512<<10))})
			}
			time.Sleep(time.Second)
			require.Empty(t, handler.Closed())
			began := time.Now()
			node.Stop()
			require.LessOrEqual(t, time.Since(began), 2*config.Farewell)
			require.False(t, <-handler.Closed())
		}
	})
}

func TestPipesAreFewAndOnlyForUsers(t *testing.T) {
	inFakeTime(t, func(t *testing.T) {
		handler := &sessiontest.Handler{}
		leader := sessiontest.StartInMemory(t, session.DefaultConfig(), handler)
		web := followerOf(t, leader, session.DefaultConfig()).ListenWeb(t, session.Web{})
		refusal := func(node, password string) failure.Code {
			return failure.Code(web.Dial(t, "node="+node, nil).Login("alice", password).(*wire.Refused).Failure.Code)
		}
		var open []*sessiontest.Socket
		for range 8 {
			web.Dial(t, "node=leader", nil)
			open = append(open, welcomed(t, web, "node=leader"))
		}
		require.True(t, handler.Peers()[0].Indirect)
		require.Equal(t, failure.CodeInterconnectFull, refusal("leader", sessiontest.Password))
		require.Equal(t, failure.CodeUnknownNode, refusal("other", sessiontest.Password))
		require.Equal(t, failure.CodeAuthenticationFailed, refusal("other", "wrong"))
		require.Equal(t, "follower", web.Dial(t, "node=follower", nil).Login("alice", sessiontest.Password).(*wire.Welcome).Node)

		require.IsType(t, &wire.Bye{}, open[0].Ask(&wire.Close{}))
		synctest.Wait()
		welcomed(t, web, "node=leader")
		leader.Stop()
		require.Equal(t, wire.ByeReasonServerStopping, open[1].Next().(*wire.Bye).Reason)
		synctest.Wait()
		require.Equal(t, failure.CodeShuttingDown, refusal("leader", sessiontest.Password))
	})
}

func TestTheClientHearsWhyItsPipeEnds(t *testing.T) {
	handler := &sessiontest.Handler{}
	leader := sessiontest.StartInMemory(t, session.DefaultConfig(), handler)
	network, cut := context.WithCancel(t.Context())
	socket := welcomed(t, followerOf(t, leader, session.DefaultConfig(), network).ListenWeb(t, session.Web{}), "node=leader")
	cut()
	bye := socket.Next().(*wire.Bye)
	require.Equal(t, []any{wire.ByeReasonFailed, string(failure.CodePeerDeparted)}, []any{bye.Reason, bye.Failure.Code})
	require.False(t, receive(t, handler.Closed()))

	follower := followerOf(t, leader, session.DefaultConfig())
	socket = welcomed(t, follower.ListenWeb(t, session.Web{}), "node=leader")
	follower.CloseAdmission()
	require.Equal(t, wire.ByeReasonServerStopping, socket.Next().(*wire.Bye).Reason)
	require.False(t, receive(t, handler.Closed()))
}

// A page that is left sends Close and goes at once. Its transaction is reverted only if that frame counts.
func TestCloseCountsAlthoughItsClientHasGone(t *testing.T) {
	handler := &sessiontest.Handler{}
	leader := sessiontest.StartInMemory(t, session.DefaultConfig(), handler)
	for node, query := range map[*sessiontest.Server]string{leader: "", followerOf(t, leader, session.DefaultConfig()): "node=leader"} {
		socket := welcomed(t, node.ListenWeb(t, session.Web{}), query)
		require.NoError(t, socket.Write(t.Context(), websocket.MessageBinary, encode(t, &wire.Request{Action: &wire.Close{}})))
		require.NoError(t, socket.CloseNow())
		require.True(t, receive(t, handler.Closed()), query)
	}
}

func TestTheProtocolHasNoRequestForAResetOrForJSON(t *testing.T) {
	schema, err := os.ReadFile("../../generated/session/session.fbs")
	require.NoError(t, err)
	actions := regexp.MustCompile(`(?s)\nunion Action \{.*?\}`).FindString(string(schema))
	require.Contains(t, actions, "Execute")
	require.NotRegexp(t, `(?i)reset|json`, actions)
}
