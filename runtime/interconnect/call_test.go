package interconnect_test

import (
	"context"
	"crypto/rand"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

func TestDeclaredOperationsCrossRealSockets(t *testing.T) {
	ca := simnet.NewAuthority(t, rand.Reader)
	start := func(name string) (*interconnect.Hub, string) {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		self := interconnect.Identity{Cluster: "test", Node: name, Endpoint: listener.Addr().String()}
		certificate, key := ca.Issue(self.URI(), "127.0.0.1")
		credentials, err := interconnect.NewCredentials(self, interconnect.Bundle{CA: ca.PEM, Certificate: certificate, Key: key}, nil)
		require.NoError(t, err)
		hub, err := interconnect.New(interconnect.Config{Credentials: credentials, Listener: listener})
		require.NoError(t, err)
		hub.Start()
		t.Cleanup(hub.Close)
		return hub, self.Endpoint
	}
	a, _ := start("a")
	b, endpoint := start("b")
	require.NotEqual(t, a.Epoch(), b.Epoch())
	// This test runs in real time, and a busy machine must not fail it.
	op := *operation.RaftSnapshot
	op.Deadline, op.Progress = time.Hour, time.Hour
	require.NoError(t, interconnect.HandleStream(b, &op, func(ctx context.Context, _ *message.RaftMessage, s *interconnect.Stream[*message.Receipt, *message.Chunk]) error {
		for receipt := new(message.Receipt); ; {
			chunk, err := s.Receive(ctx)
			if err == io.EOF {
				return s.Send(receipt)
			} else if err != nil {
				return err
			}
			receipt.Length += uint64(len(chunk.Bytes))
		}
	}))
	require.NoError(t, a.Join(interconnect.Target{Node: "b", Endpoint: endpoint}))
	s, err := interconnect.Open(t.Context(), a, "b", &op, &message.RaftMessage{})
	require.NoError(t, err)
	defer s.Close()
	for range 16 {
		require.NoError(t, s.Send(&message.Chunk{Bytes: make([]byte, 64<<10)}))
	}
	require.NoError(t, s.CloseSend())
	receipt, err := s.Receive(t.Context())
	require.NoError(t, err)
	require.EqualValues(t, 1<<20, receipt.Length)
}

func TestEventIsConfirmedAfterItWasAccepted(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		sent := &message.RaftMessages{Messages: []message.RaftMessage{{Encoded: []byte("vote")}}}
		require.NoError(w, interconnect.HandleEvent(b.Hub, operation.RaftControl, func(_ context.Context, from interconnect.Peer, got *message.RaftMessages) error {
			assert.Equal(w, interconnect.Peer{Node: "a", Endpoint: "a:1", Epoch: a.Epoch(), SameBuild: true}, from)
			if !got.Equal(sent) {
				return &failure.RemoteRejected{Subject: "member"}
			}
			time.Sleep(time.Second / 2)
			return nil
		}))
		start := time.Now()
		require.NoError(w, interconnect.Notify(w.Context(), a.Hub, "b", operation.RaftControl, sent))
		require.Equal(w, time.Second/2+2*latency, time.Since(start))
		require.ErrorIs(w, interconnect.Notify(w.Context(), a.Hub, "b", operation.RaftControl, &message.RaftMessages{}), failure.CodeRemoteRejected)
	})
}

func TestRemoteFailuresKeepClassAndSubject(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		op, next := request("fail", shared), make(chan error, 1)
		b.handle(op, func(context.Context, interconnect.Peer, text) (text, error) { return "", <-next })
		secret, third := errors.New("secret"), &failure.InterconnectFull{Node: "c", Resource: "peers"}
		for _, test := range [][2]error{
			{(&failure.RemoteRejected{Subject: "s"}).WithCause(secret), &failure.RemoteRejected{Subject: "s"}},
			{fmt.Errorf("wrapped: %w", &failure.RemoteUnavailable{Subject: "s"}), &failure.RemoteUnavailable{Subject: "s"}},
			{&failure.RemoteNotReady{Subject: "s"}, &failure.RemoteNotReady{Subject: "s"}},
			{&failure.RemoteFailed{Subject: "s", Reason: "x" + strings.Repeat("é", 9000)}, &failure.RemoteFailed{Subject: "s", Reason: "x" + strings.Repeat("é", 1364)}},
			{secret, &failure.RemoteFailed{Subject: "fail", Reason: "internal error"}},
			{third, &failure.RemoteFailed{Subject: "fail", Reason: third.Message()}},
		} {
			next <- test[0]
			require.Equal(w, test[1], a.call("b", op, ""))
		}
	})
}

func TestBadMessagesFailAtTheBoundary(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		guarded := request("guarded", shared)
		guarded.Limit = 100
		b.handle(guarded, func(context.Context, interconnect.Peer, text) (text, error) {
			w.Error("the handler ran")
			return "", nil
		})
		require.Equal(w, &failure.OperationUnserved{Node: "b", Operation: "unknown"}, a.call("b", request("unknown", shared), ""))
		require.ErrorIs(w, a.call("b", request("guarded", operation.QuotaCommands), ""), failure.CodeOperationUnserved)
		require.ErrorIs(w, a.call("b", guarded, undecodable), failure.CodeExchangeMalformed)
		require.ErrorIs(w, a.call("b", guarded, sized(101)), failure.CodeExchangeUnencodable)
		for _, size := range []int{101, 1 << 20} {
			require.IsType(w, &failure.ExchangeMalformed{}, a.call("b", request("guarded", shared), sized(size)))
		}

		b.handle(request("bad", shared), func(context.Context, interconnect.Peer, text) (text, error) { return undecodable, nil })
		require.ErrorIs(w, a.call("b", request("bad", shared), ""), failure.CodeExchangeMalformed)
		b.handle(request("long", shared), func(context.Context, interconnect.Peer, text) (text, error) { return sized(1<<20 + 1), nil })
		require.ErrorIs(w, a.call("b", request("long", shared), ""), failure.CodeRemoteFailed)
		b.handle(request("panic", shared), func(context.Context, interconnect.Peer, text) (text, error) { panic("defect") })
		require.ErrorIs(w, a.call("b", request("panic", shared), "x"), failure.CodeExchangeBroken)

		require.NoError(w, a.call("b", echo(shared), sized(1<<20)))
		require.Zero(w, a.Stats().Failures)
	})
}

func TestCallerThatGivesUpEndsTheHandler(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		ctx, cancel := context.WithCancel(w.Context())
		time.AfterFunc(time.Second, cancel)
		_, err := interconnect.Call(ctx, a.Hub, "b", hang(shared), "")
		require.ErrorIs(w, err, context.Canceled)
		require.Equal(w, 1, b.Stats().Incoming.Admitted[shared])
		settle()
		require.Zero(w, b.Stats().Incoming.Admitted)
	})
}

func TestRacingRegistrationsPublishEachNameOnce(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		var refused atomic.Int32
		for i := range 40 {
			go func() {
				if errors.Is(interconnect.HandleCall(b.Hub, request(fmt.Sprint(i%10), shared), answerAfter(0)), failure.CodeOperationRegistered) {
					refused.Add(1)
				}
			}()
		}
		settle()
		require.EqualValues(w, 30, refused.Load())
		for i := range 10 {
			require.NoError(w, a.call("b", request(fmt.Sprint(i), shared), ""))
		}
	})
}

func TestBootstrapLearnsTheNodeFromItsCertificate(t *testing.T) {
	simulate(t, func(w *world) {
		a := w.start("a")
		b := w.start("b", func(c *interconnect.Config) {
			c.Credentials = w.credentials("b", nil, func(c *x509.Certificate) { c.DNSNames = []string{"b", "seeds"} })
		})
		op := echo(operation.QuotaDiscovery)
		peer, answer, err := interconnect.Bootstrap(w.Context(), a.Hub, interconnect.Seed{Endpoint: "seeds:1", Address: "b:1"}, op, "hi")
		require.NoError(w, err)
		require.Equal(w, text("hi"), answer)
		require.Equal(w, interconnect.Peer{Node: "b", Endpoint: "seeds:1", Epoch: b.Epoch(), SameBuild: true}, peer)
		for seed, want := range map[interconnect.Seed]error{
			{Endpoint: "other:1", Address: "b:1"}: failure.CodePeerHandshakeFailed,
			{Endpoint: "b:2"}:                     failure.CodePeerUnreachable,
			{Endpoint: "seeds:1"}:                 failure.CodePeerUnresolved,
			{Endpoint: "b"}:                       failure.CodeInvalidPeerEndpoint,
		} {
			_, _, err = interconnect.Bootstrap(w.Context(), a.Hub, seed, op, "")
			require.ErrorIs(w, err, want)
		}
		settle()
		require.Zero(w, b.Stats().Incoming)
		require.Zero(w, a.Stats().Failures)
	})
}
