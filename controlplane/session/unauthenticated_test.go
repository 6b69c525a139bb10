package session_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"nervix/controlplane/session"
	"nervix/controlplane/session/frames"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	"nervix/generated/metric"
	wire "nervix/generated/session"
	"nervix/runtime/budget"
)

func door(cause string) metric.DoorLabels {
	return metric.DoorLabels{Listener: metric.ListenerSessions, Cause: cause}
}

// openStreams tries to open streams on one connection, sends the frame unless it is nil, and returns how many opened.
func openStreams(t *testing.T, server *sessiontest.Server, count int, frame []byte) int {
	conn, err := grpc.NewClient("passthrough:///"+server.Address, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithContextDialer(server.Dial))
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, conn.Close()) })
	var opened atomic.Int64
	for range count {
		go func() {
			stream, err := conn.NewStream(t.Context(), &frames.StreamDesc, frames.Path, grpc.ForceCodecV2(frames.Codec()))
			if err != nil {
				return
			}
			if opened.Add(1); frame != nil {
				_ = stream.SendMsg(&frames.Frame{Bytes: frame})
			}
		}()
	}
	synctest.Wait()
	return int(opened.Load())
}

// inFakeTime runs a test in a bubble, and lets the timers of closed connections run out after it.
func inFakeTime(t *testing.T, test func(*testing.T)) {
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(time.Minute) })
		test(t)
	})
}

func TestSilentStreamsTakeNoSession(t *testing.T) {
	inFakeTime(t, func(t *testing.T) {
		config, families := measured(t)
		config.Sessions, config.Unauthenticated = 1, 10
		server := sessiontest.StartInMemory(t, config, &sessiontest.Handler{})
		require.Equal(t, 1100, openStreams(t, server, 1100, nil))
		openRaw(t, server)
		synctest.Wait()
		require.InDelta(t, 1091, testutil.ToFloat64(families.StreamsRefusedTotal.With(door(metric.CauseDisplaced))), 0)
	})
}

func TestStreamsOfAConnectionAreBounded(t *testing.T) {
	inFakeTime(t, func(t *testing.T) {
		require.Equal(t, 64, openStreams(t, sessiontest.StartInMemory(t, session.DefaultConfig(), &sessiontest.Handler{}), 1100, nil))
	})
}

func TestBytesOfAStrangerAreBounded(t *testing.T) {
	inFakeTime(t, func(t *testing.T) {
		config, families := measured(t)
		server := sessiontest.StartInMemory(t, config, &sessiontest.Handler{})
		r := dialRaw(t, server)
		r.send(make([]byte, 8<<20))
		require.Equal(t, "a frame has 8388608 bytes, at most 16384 are accepted", r.next().Report.(*wire.Refused).Failure.Message)
		openStreams(t, server, 300, make([]byte, 8<<20))
		require.Positive(t, testutil.ToFloat64(families.ConnectionsRefusedTotal.With(door(metric.CauseTooLarge))))
	})
}

func TestIdleConnectionsDisplaceNoSession(t *testing.T) {
	inFakeTime(t, func(t *testing.T) {
		config, families := measured(t)
		config.Unauthenticated = 2
		server := sessiontest.StartInMemory(t, config, &sessiontest.Handler{})
		first := openRaw(t, server)
		for range 10 {
			_, err := server.Dial(t.Context(), "")
			require.NoError(t, err)
		}
		openRaw(t, server)
		first.request(1, &wire.Execute{Text: "x"})
		require.IsType(t, &wire.Result{}, first.next().Report)
		require.InDelta(t, 9, testutil.ToFloat64(families.ConnectionsRefusedTotal.With(door(metric.CauseDisplaced))), 0)
	})
}

func TestRightPasswordPassesWrongOnes(t *testing.T) {
	inFakeTime(t, func(t *testing.T) {
		config, attempts := session.DefaultConfig(), make(chan session.Attempt, 100)
		config.Attempted = func(a session.Attempt) { attempts <- a }
		server := sessiontest.StartInMemory(t, config, &sessiontest.Handler{})
		for range 2 {
			var guessers []*raw
			for i := range 24 {
				guessers = append(guessers, dialRaw(t, server))
				guessers[i].request(0, authenticate("alice", "wrong"))
			}
			synctest.Wait()
			began := time.Now()
			openRaw(t, server)
			require.Zero(t, time.Since(began))
			for _, r := range guessers {
				require.Equal(t, string(failure.CodeAuthenticationFailed), r.next().Report.(*wire.Refused).Failure.Code)
			}
			require.GreaterOrEqual(t, time.Since(began), time.Second)
		}
		require.Len(t, attempts, 50)
	})
}

func TestWaitingFramesAreBoundedAndAccounted(t *testing.T) {
	inFakeTime(t, func(t *testing.T) {
		const size, count = 1_000_000, 20
		config, release := session.DefaultConfig(), make(chan struct{})
		config.FrameBytes, config.Budget = 1<<20, budget.New(budget.Config{Limit: 1 << 30})
		server := sessiontest.StartInMemory(t, config, &sessiontest.Handler{
			OnExecute: func(_ context.Context, _ *session.Sink, request session.Request) (wire.Result, error) {
				<-release
				return wire.Result{Lines: []string{request.Text}}, nil
			},
		})
		r := openRaw(t, server)
		go func() {
			for id := range uint64(count) {
				r.request(id+1, &wire.Execute{Text: strings.Repeat("x", size)})
			}
		}()
		held := func() int64 {
			synctest.Wait()
			return config.Budget.Reserved()
		}
		requests := held()
		close(release)
		require.InDelta(t, 2*size, requests, 1000)
		require.InDelta(t, 4*size, held(), 1000, "two unread answers wait as well")
		for range count {
			r.next()
		}
		require.Zero(t, held())
	})
}
