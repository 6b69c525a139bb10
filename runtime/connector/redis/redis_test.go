package redis

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/redis/redistest"
)

const patience = connectortest.Patience

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func client(address string) *revision.Client {
	return &revision.Client{Name: "c", System: Name, Settings: []revision.Setting{{Key: "addr", Value: address}}}
}

// both runs a source and opens a sink on one channel.
func both(t *testing.T, address, channel string, silence time.Duration) (graph *connectortest.Graph, publish func(...string) []error) {
	source, err := openSource(connector.SourceConfig{
		Ingestor: "i", Client: client(address), Source: &revision.RedisSource{Channel: channel},
		Delivery: revision.Delivery{Mode: revision.AckModeNoAck}, Quiesce: revision.Quiesce{Mode: revision.QuiesceModeDrop},
	}, silence)
	require.NoError(t, err)
	sink, err := openSink(connector.SinkConfig{Emitter: "e", Client: client(address), Sink: &revision.RedisSink{Channel: channel}}, silence)
	require.NoError(t, err)
	graph, ended := &connectortest.Graph{}, make(chan error, 1)
	go func() { ended <- source.Run(t.Context(), graph) }()
	t.Cleanup(func() { assert.NoError(t, errors.Join(<-ended, sink.Close(context.Background()))) })
	<-source.Ready()
	return graph, func(payloads ...string) []error {
		messages, outcomes := make([]connector.Message, len(payloads)), make([]error, len(payloads))
		for i, payload := range payloads {
			messages[i].Payload = []byte(payload)
		}
		sink.Publish(t.Context(), messages, outcomes)
		return outcomes
	}
}

func eventually(t *testing.T, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, patience, 5*time.Millisecond)
}

func expect(t *testing.T, graph *connectortest.Graph, records ...string) {
	t.Helper()
	eventually(t, func() bool { return len(graph.Records()) >= len(records) })
	require.Equal(t, records, graph.Records())
}

func TestTextStaysText(t *testing.T) {
	t.Parallel()
	s := redistest.New(t)
	graph, publish := both(t, s.URL()+"/3", "a* \r\nSET k v", patience)
	require.NoError(t, s.Send("ab \r\nSET k v", "a channel is no pattern"))
	payloads := append([]string{"", "\r\nSET k v\r\n", "\x00\xff"}, strings.Split(strings.Repeat("x,y,", pipelined), ",")...)
	require.NoError(t, errors.Join(publish(payloads...)...))
	expect(t, graph, payloads...)
	require.EqualValues(t, 0, s.Do("DBSIZE"))
}

func TestRefusalsAreTriedAgain(t *testing.T) {
	t.Parallel()
	s := redistest.New(t)
	graph, publish := both(t, "redis://ann:se%40same@"+s.Address, "c", patience)
	refused := func(err error, text string) {
		require.ErrorContains(t, err, "is not available: the broker refused "+text)
		require.NotContains(t, err.Error(), "same")
		require.False(t, connector.IsRecordError(err))
	}
	refused(graph.State(), "the login: WRONGPASS")
	refused(publish("a")[0], "the login: WRONGPASS")

	s.Do("ACL", "SETUSER", "ann", "on", ">se@same", "+subscribe", "+unsubscribe", "+publish", "resetchannels")
	refused(publish("a")[0], "the publication: NOPERM")
	eventually(t, func() bool { return strings.Contains(graph.State().Error(), "the subscription: NOPERM") })

	s.Do("ACL", "SETUSER", "ann", "&c")
	eventually(t, func() bool { return graph.State() == nil })
	require.NoError(t, publish("b")[0])
	expect(t, graph, "b")
}

func TestAPasswordAloneIsThatOfTheDefaultUser(t *testing.T) {
	t.Parallel()
	s := redistest.New(t, "--requirepass", "sesame")
	for _, login := range []string{":sesame@", "sesame@", "default:sesame@"} {
		graph, publish := both(t, "redis://"+login+s.Address, login, patience)
		require.NoError(t, publish("a")[0])
		expect(t, graph, "a")
	}
	graph, _ := both(t, s.URL(), "c", patience)
	require.ErrorContains(t, graph.State(), "NOAUTH")
}

func TestARefusalShowsNoPayload(t *testing.T) {
	t.Parallel()
	_, publish := both(t, redistest.New(t, "--rename-command", "PUBLISH", "").URL(), "c", patience)
	require.EqualError(t, errors.Unwrap(publish("sesame")[0]), "the broker refused the publication: ERR unknown command …")
}

func TestAServerOfAnotherProtocolIsNamed(t *testing.T) {
	t.Parallel()
	web := httptest.NewServer(http.NotFoundHandler())
	defer web.Close()
	_, publish := both(t, web.Listener.Addr().String(), "c", patience)
	require.ErrorContains(t, publish("a")[0], "the answer is not one of Redis")
}

func TestEachLimitOfSizeFailsOneRecord(t *testing.T) {
	t.Parallel()
	for _, limit := range []string{"--proto-max-bulk-len", "--client-query-buffer-limit"} {
		graph, publish := both(t, redistest.New(t, limit, "2mb").URL(), "c", patience)
		fitting := strings.Repeat("x", 2<<20-slack)
		outcomes := publish("a", strings.Repeat("x", 2<<20+1), fitting)
		require.NoError(t, errors.Join(outcomes[0], outcomes[2]))
		require.ErrorIs(t, outcomes[1], failure.CodeMessageTooLarge)
		expect(t, graph, "a", fitting)
	}
}

func TestASilentServerIsGivenUpAndFoundAgain(t *testing.T) {
	t.Parallel()
	s := redistest.New(t)
	graph, publish := both(t, s.URL(), "c", 300*time.Millisecond)
	arrives := func(payload string) {
		eventually(t, func() bool { return publish(payload)[0] == nil && slices.Contains(graph.Records(), payload) })
	}
	arrives("before")
	s.Signal(syscall.SIGSTOP)
	eventually(t, func() bool { return errors.Is(graph.State(), os.ErrDeadlineExceeded) })
	require.ErrorIs(t, publish("during")[0], os.ErrDeadlineExceeded)
	s.Signal(syscall.SIGCONT)
	arrives("after")
}

func TestAConnectionThatWasClosedWhileIdleFailsNothing(t *testing.T) {
	t.Parallel()
	s := redistest.New(t)
	opened, err := openSink(connector.SinkConfig{Client: client(s.URL()), Sink: &revision.RedisSink{Channel: "c"}}, patience)
	require.NoError(t, err)
	defer opened.Close(t.Context())
	for range 2 {
		outcomes := make([]error, 1)
		opened.Publish(t.Context(), make([]connector.Message, 1), outcomes)
		require.NoError(t, outcomes[0])
		require.Positive(t, s.Do("CLIENT", "KILL", "USER", "default"))
		opened.(*sink).checked = time.Time{}
	}
}

func TestAddresses(t *testing.T) {
	for address, want := range map[string]string{"h": "h:6379", "h/0?protocol=3": "h:6379", " REDISS://h/0 ": "h:6379", "redis://u:p@[::1]:7": "[::1]:7"} {
		d, err := newDialer(client(address), silence, nil)
		require.NoError(t, err)
		require.Equal(t, want, d.address)
		require.Equal(t, strings.Contains(address, "REDISS"), d.tls != nil)
	}
	for _, address := range []string{"http://u:sesame@h", "redis://u:sesame%@h", "redis://u:1/sesame@h", "redis://h?password=sesame", "redis://h?ssl=true"} {
		_, err := newDialer(client(address), silence, nil)
		require.ErrorIs(t, err, failure.CodeConnectorSetting)
		require.NotContains(t, err.Error(), "sesame")
	}
}

func TestAColonMakesTheFirstWordAUser(t *testing.T) {
	t.Parallel()
	s := redistest.New(t, "--requirepass", "sesame", "--user", "alice", "on", "nopass", "+@all", "&*")
	graph, publish := both(t, "redis://alice:@"+s.Address, "c", patience)
	require.NoError(t, publish("a")[0])
	expect(t, graph, "a")
}

func TestAnEmitterLeavesAReplicaAndWarns(t *testing.T) {
	t.Parallel()
	var heard connectortest.Heard
	former, next, notices := redistest.New(t), redistest.New(t), heard.Notices()
	next.Record("c")
	opened, err := openSink(connector.SinkConfig{Client: client(former.URL()), Sink: &revision.RedisSink{Channel: "c"}, Notices: notices}, patience)
	require.NoError(t, err)
	defer opened.Close(t.Context())
	publish := func(payload string) (warning string) {
		outcomes := make([]error, 1)
		opened.(*sink).checked = time.Time{}
		opened.Publish(t.Context(), []connector.Message{{Payload: []byte(payload)}}, outcomes)
		require.NoError(t, outcomes[0])
		return connectortest.Standing(notices, "role")
	}
	require.Empty(t, publish("a"))
	host, port, _ := strings.Cut(next.Address, ":")
	former.Do("REPLICAOF", host, port)
	require.Contains(t, publish("b"), "the server is a replica")
	opened.(*sink).dialer.address = next.Address // the name has moved
	require.Empty(t, publish("c"))
	require.Equal(t, []string{"c"}, next.Recorded())
	require.Len(t, heard.Gaps(), 1, "only the first connection had begun at a primary")
}
