package intake

import (
	"context"
	"net/http"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/net/socket"
	"nervix/runtime/store/content"
)

var buffering = revision.Quiesce{Mode: revision.QuiesceModeBuffer, MaxBytes: 1 << 20}

// bindSockets declares the WebSocket endpoint /in, and runs a source for it.
func (s *site) bindSockets(admission connector.Admission, quiesce revision.Quiesce, senders *revision.Senders) (stop func()) {
	return s.bindSignaling(admission, quiesce, senders, nil)
}

func (s *site) bindSignaling(admission connector.Admission, quiesce revision.Quiesce, senders *revision.Senders, protocol *socket.Protocol) (stop func()) {
	hosts := []string{"in.test"}
	s.table.Replace("d", []Route{{Hosts: hosts, Path: "/in", Ingestors: []string{"i"}}})
	source, err := System(s.table).OpenSource(s.t.Context(), connector.SourceConfig{
		Domain: "d", Ingestor: "i", Signaling: protocol, Quiesce: quiesce, Endpoint: &revision.Endpoint{Hosts: hosts, Path: "/in", Sockets: true, Senders: senders},
	})
	require.NoError(s.t, err)
	ctx, cancel := context.WithCancel(s.t.Context())
	done := make(chan error, 1)
	go func() { done <- source.Run(ctx, admission) }()
	<-source.Ready()
	stop = sync.OnceFunc(func() {
		cancel()
		require.NoError(s.t, <-done)
	})
	s.t.Cleanup(stop)
	return stop
}

// dial returns a socket, or the status of its refusal.
func (s *site) dial(header http.Header) (*websocket.Conn, int) {
	conn, answer, err := websocket.Dial(s.t.Context(), s.url+"/in", &websocket.DialOptions{HTTPClient: s.client, Host: "in.test", HTTPHeader: header})
	require.NotNil(s.t, answer, err)
	if conn != nil {
		s.t.Cleanup(func() { _ = conn.CloseNow() })
	}
	return conn, answer.StatusCode
}

func say(t *testing.T, conn *websocket.Conn, messages ...string) {
	for _, message := range messages {
		require.NoError(t, conn.Write(t.Context(), websocket.MessageText, []byte(message)))
	}
}

func requireClosed(t *testing.T, conn *websocket.Conn, status websocket.StatusCode, reason string) {
	_, _, err := conn.Read(t.Context())
	var closed websocket.CloseError
	require.ErrorAs(t, err, &closed)
	require.Equal(t, websocket.CloseError{Code: status, Reason: reason}, closed)
}

func (g *graph) expect(t *testing.T, records ...string) {
	require.Eventually(t, func() bool { return len(g.got()) >= len(records) }, patience, time.Millisecond)
	require.Equal(t, records, g.got())
}

func TestMessagesOfASocketAreRecordsInOrder(t *testing.T) {
	s, g := serve(t, Options{}), &graph{}
	s.bindSockets(g, buffering, nil)
	conn, _ := s.dial(http.Header{"Origin": {"https://page.test"}})
	var records []string
	for i := range 3 * socketRecords {
		records = append(records, strconv.Itoa(i)+"\n")
	}
	say(t, conn, records...)
	require.NoError(t, conn.Write(t.Context(), websocket.MessageBinary, []byte{0xff}))
	require.NoError(t, conn.Close(websocket.StatusNormalClosure, ""))
	g.expect(t, append(records, "\xff")...)
}

func TestRequestsThatAreNoUpgradeAreAnswered(t *testing.T) {
	s := serve(t, Options{})
	s.bindSockets(&graph{}, buffering, nil)
	for want, header := range map[int]http.Header{
		http.StatusUpgradeRequired: {},
		http.StatusBadRequest:      {"Connection": {"Upgrade"}, "Upgrade": {"websocket"}, "Sec-Websocket-Version": {"13"}}, // no key
	} {
		request, err := http.NewRequest(http.MethodGet, s.url+"/in", nil)
		require.NoError(t, err)
		request.Host, request.Header = "in.test", header
		answer, err := s.client.Do(request)
		require.NoError(t, err)
		require.NoError(t, answer.Body.Close())
		require.Equal(t, want, answer.StatusCode)
	}
}

func TestASocketOutlastsTheExchangeOfItsSource(t *testing.T) {
	s, old, next := serve(t, Options{}), &graph{entered: make(chan struct{}, 1)}, &graph{}
	stop := s.bindSockets(old, buffering, nil)
	conn, _ := s.dial(nil)
	say(t, conn, "a")
	old.expect(t, "a")
	old.hold()
	say(t, conn, "b")
	<-old.entered
	stop()
	say(t, conn, "c")
	_, status := s.dial(nil)
	require.Equal(t, http.StatusServiceUnavailable, status)
	s.bindSockets(next, buffering, nil)
	say(t, conn, "d")
	next.expect(t, "b", "c", "d")
}

func TestRejectClosesASocketAndKeepsWhatWasRead(t *testing.T) {
	s, g := serve(t, Options{}), &graph{}
	s.bindSockets(g, revision.Quiesce{Mode: revision.QuiesceModeReject, RetryAfter: int64(3 * time.Second)}, nil)
	conn, _ := s.dial(nil)
	release := g.hold()
	say(t, conn, "a")
	requireClosed(t, conn, websocket.StatusTryAgainLater, "the endpoint is held; retry after 3s")
	_, status := s.dial(nil)
	require.Equal(t, http.StatusServiceUnavailable, status)
	release()
	g.expect(t, "a")
}

func TestASocketEndsWithItsDomainAndCountsItsLoss(t *testing.T) {
	families := unexposed()
	s, g := serve(t, Options{Metrics: families}), &graph{entered: make(chan struct{}, 1)}
	stop := s.bindSockets(g, buffering, nil)
	idle, _ := s.dial(nil)
	busy, _ := s.dial(nil)
	g.hold()
	say(t, busy, "a")
	<-g.entered
	s.table.Replace("d", nil)
	stop()
	requireClosed(t, idle, websocket.StatusGoingAway, errEndpointGone.Error())
	requireClosed(t, busy, websocket.StatusGoingAway, errEndpointGone.Error())
	require.NoError(t, s.stop())
	require.EqualValues(t, 1, testutil.ToFloat64(families.RowsLostTotal.With(metric.LossLabels{Loss: metric.LossStopped})))
}

func TestTheListenerClosesItsSockets(t *testing.T) {
	s := serve(t, Options{})
	s.bindSockets(&graph{}, buffering, nil)
	conn, _ := s.dial(nil)
	stopped := make(chan error, 1)
	go func() { stopped <- s.stop() }()
	requireClosed(t, conn, websocket.StatusGoingAway, errShutdown.Error())
	require.NoError(t, <-stopped)
}

func TestASocketNeedsItsTokenForEveryMessage(t *testing.T) {
	var tokens sync.Map
	tokens.Store("t", true)
	s, g := serve(t, Options{Senders: &Senders{Token: func(token, _ string, _ []string) (bool, bool) {
		_, valid := tokens.Load(token)
		return valid, valid
	}}}), &graph{}
	s.bindSockets(g, buffering, &revision.Senders{})
	_, status := s.dial(nil)
	require.Equal(t, http.StatusUnauthorized, status)
	_, status = s.dial(http.Header{"Authorization": {"Bearer t"}, "Origin": {"https://page.test"}})
	require.Equal(t, http.StatusForbidden, status)
	conn, _ := s.dial(http.Header{"Authorization": {"Bearer t"}})
	say(t, conn, "a")
	g.expect(t, "a")
	tokens.Clear()
	say(t, conn, "b")
	requireClosed(t, conn, websocket.StatusPolicyViolation, "the token is unknown or has expired")
	require.Equal(t, []string{"a"}, g.got())
}

func TestASocketKeepsTheProtocolOfItsUpgrade(t *testing.T) {
	s, g := serve(t, Options{}), &graph{}
	expecting := func(word string) (stop func()) {
		protocol, err := socket.Compile(&revision.Signaling{Document: new(revision.DocumentFormatJson), Timeout: int64(time.Minute), Steps: []revision.SignalingStep{
			{Matchers: []string{`. == "` + word + `"`}}, {Send: []string{`"welcome, ` + word + `"`}},
		}}, content.Files{})
		require.NoError(t, err)
		return s.bindSignaling(g, buffering, nil, protocol)
	}
	stop := expecting("old")
	old, _ := s.dial(nil)
	stop()
	expecting("new")
	next, _ := s.dial(nil)
	for word, conn := range map[string]*websocket.Conn{"old": old, "new": next} {
		say(t, conn, `"`+word+`"`)
		_, answer, err := conn.Read(t.Context())
		require.NoError(t, err)
		require.Equal(t, `"welcome, `+word+`"`, string(answer))
	}
}
