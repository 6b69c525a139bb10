package session_test

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/session"
	"nervix/controlplane/session/frames"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// Pings, notices, rows and the end of the connection get through while both lanes wait (CC-141), and that end frees the
// waiters (CC-142).
func TestAWaitingCommandHoldsUpNothingElse(t *testing.T) {
	waiting, freed := make(chan bool, 2), make(chan bool, 2)
	wait := func(ctx context.Context) error {
		waiting <- true
		<-ctx.Done()
		freed <- true
		return ctx.Err()
	}
	handler := &sessiontest.Handler{
		OnExecute: func(ctx context.Context, _ *session.Sink, _ session.Request) (wire.Result, error) {
			return wire.Result{}, wait(ctx)
		},
		OnListDomains: func(ctx context.Context) ([]wire.Domain, error) { return nil, wait(ctx) },
	}
	config := session.DefaultConfig()
	config.Window = 1
	r := openRaw(t, sessiontest.Start(t, config, handler))
	r.request(1, &wire.Execute{Text: "x"})
	r.request(2, &wire.ListDomains{})
	receive(t, waiting)
	receive(t, waiting)

	for id := range uint64(40) {
		r.request(3+id, &wire.Ping{})
		require.Equal(t, &wire.Event{Request: 3 + id, Report: &wire.Pong{}}, r.next())
	}
	handler.Sink().Notify(wire.Notice{Text: "news"})
	require.Equal(t, "news", r.next().Report.(*wire.Notice).Text)
	subscription, err := handler.Sink().Subscribe(session.Opening{Name: "s", Domain: "d", Relay: "r"})
	require.NoError(t, err)
	opened := r.next().Report.(*wire.SubscriptionOpened)
	for n := range 2 {
		require.NoError(t, subscription.Deliver(t.Context(), session.Rows{Record: numbers(n, 1)}))
		require.EqualValues(t, n, firstNumber(t, r.next().Report.(*wire.SubscriptionRows)))
		r.request(0, &wire.Credit{Subscription: opened.Subscription, Batches: 1})
	}
	require.Empty(t, freed)

	r.cancel()
	receive(t, freed)
	receive(t, freed)
	require.False(t, receive(t, handler.Closed()))
}

func TestPingsAreBounded(t *testing.T) {
	inFakeTime(t, func(t *testing.T) {
		handler := &sessiontest.Handler{}
		r := openRaw(t, sessiontest.StartInMemory(t, session.DefaultConfig(), handler))
		for range 16 { // more than any transport holds for a client that does not read
			handler.Sink().Notify(wire.Notice{Text: strings.Repeat("n", 512<<10)})
		}
		synctest.Wait()
		for id := range uint64(17) {
			r.request(id+1, &wire.Ping{})
		}
		synctest.Wait()
		for pongs := 0; ; {
			switch report := r.next().Report.(type) {
			case *wire.Pong:
				pongs++
			case *wire.Bye:
				require.Equal(t, []any{16, string(failure.CodeRequestQueueFull)}, []any{pongs, report.Failure.Code})
				return
			}
		}
	})
}

func TestLargeFramesArriveWhole(t *testing.T) {
	config := session.DefaultConfig()
	config.FrameBytes = 3 << 20
	r := openRaw(t, sessiontest.Start(t, config, &sessiontest.Handler{
		OnExecute: func(_ context.Context, _ *session.Sink, request session.Request) (wire.Result, error) {
			return wire.Result{Lines: []string{request.Text}}, nil
		},
	}))
	overhead := len(encode(t, &wire.Request{ID: 1, Action: &wire.Execute{Text: "1234567"}})) - 7
	for _, size := range []int{16 << 10, 16<<10 + 8, 1 << 20, 1<<20 + 8, 3<<20 - 256} {
		text := strings.Repeat(rand.Text(), size/26+1)[:size-overhead]
		r.request(1, &wire.Execute{Text: text})
		require.True(t, text == r.next().Report.(*wire.Result).Lines[0], size)
	}
	r.send(make([]byte, 3<<20))
	require.Equal(t, string(failure.CodeMalformedFrame), r.next().Report.(*wire.Bye).Failure.Code, "the limit itself is allowed")
}

func TestOneRunReachesTheHandler(t *testing.T) {
	handler := &sessiontest.Handler{}
	server := sessiontest.StartInMemory(t, session.DefaultConfig(), handler)
	openRaw(t, server)
	r := dialRaw(t, server, frames.OneRun, "true")
	r.request(0, authenticate("alice", sessiontest.Password))
	r.next()
	require.Equal(t, []bool{false, true}, []bool{handler.Peers()[0].OneRun, handler.Peers()[1].OneRun})
}

func TestClientsLearnWhatTheirReleaseKnowsOfNodes(t *testing.T) {
	nodes := []wire.ClusterNode{{Name: "n1", Endpoint: "one:1"}, {Name: "n2", Endpoint: "two:1", Console: "two:2"}}
	config := session.DefaultConfig()
	config.Nodes = func() []wire.ClusterNode { return nodes }
	server := sessiontest.StartInMemory(t, config, &sessiontest.Handler{
		OnExecute: func(context.Context, *session.Sink, session.Request) (wire.Result, error) {
			return wire.Result{}, &failure.NotLeader{Leader: "n2", Address: "two:1"}
		},
	})
	learn := func(fingerprint []byte) (*raw, []wire.ClusterNode, wire.Redirection) {
		r := dialRaw(t, server)
		r.request(0, &wire.Authenticate{Fingerprint: fingerprint, User: "alice", Password: sessiontest.Password})
		welcome := r.next().Report.(*wire.Welcome)
		r.request(1, &wire.Execute{Text: "x"})
		return r, welcome.Nodes, *r.next().Report.(*wire.Result).Redirect
	}
	_, told, redirect := learn(wire.Fingerprint[:])
	require.Equal(t, nodes, told)
	require.Equal(t, wire.Redirection{Leader: "n2", Endpoint: "two:1", Console: "two:2"}, redirect)

	release2, err := hex.DecodeString("f3990d55f5b3a866ebb75a367bd178055426b1285739d69a2a8b272293430527")
	require.NoError(t, err)
	r, told, redirect := learn(release2)
	require.Empty(t, told)
	require.Equal(t, wire.Redirection{Leader: "n2", Endpoint: "two:1"}, redirect)
	r.request(2, &wire.Ping{})
	require.Equal(t, string(failure.CodeUnexpectedFrame), r.next().Report.(*wire.Bye).Failure.Code)
}
