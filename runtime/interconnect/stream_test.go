package interconnect_test

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

type stream = interconnect.Stream[text, text]

var talk = &operation.Duplex[text, text, text]{
	Operation: streamed("talk", operation.QuotaAppend, 8<<20), Request: decodeText, Frame: decodeText, Answer: decodeText,
}

func mirror(ctx context.Context, _ text, s *stream) error {
	for {
		record, err := s.Receive(ctx)
		if err == nil {
			err = s.Send(record)
		}
		if err != nil {
			return err
		}
	}
}

func (n *node) handleTalk(serve func(context.Context, text, *stream) error) {
	require.NoError(n.w, interconnect.HandleStream(n.Hub, talk, serve))
}

func (n *node) openTalk() *stream {
	s, err := interconnect.Open(n.w.Context(), n.Hub, "b", talk, "opening")
	require.NoError(n.w, err)
	n.w.streams = append(n.w.streams, s)
	return s
}

func (w *world) requireNext(s *stream, want text) {
	w.Helper()
	got, err := s.Receive(w.Context())
	require.NoError(w, err)
	require.True(w, got == want, "got %.20q", got)
}

// eitherWay runs a test with both ends of a stream, once from the opener and once from the handler.
func eitherWay(t *testing.T, latency time.Duration, test func(w *world, from, to *stream)) {
	for i, name := range []string{"from the opener", "from the handler"} {
		t.Run(name, func(t *testing.T) {
			simulateOn(t, 1, simnet.Conditions{Latency: latency}, func(w *world) {
				a, b := w.pair()
				served := make(chan *stream, 1)
				b.handleTalk(func(ctx context.Context, _ text, s *stream) error {
					served <- s
					<-ctx.Done()
					return nil
				})
				ends := [2]*stream{a.openTalk(), <-served}
				test(w, ends[i], ends[1-i])
			})
		})
	}
}

func (w *world) statsOf(peer interconnect.Peer) interconnect.Stats {
	return w.nodes[slices.IndexFunc(w.nodes, func(n *node) bool { return n.name == peer.Node })].Stats()
}

func TestDirectionsKeepOrderAndCloseIndependently(t *testing.T) {
	eitherWay(t, latency, func(w *world, from, to *stream) {
		elapse(2 * time.Minute)
		for range 2 {
			require.ErrorIs(w, from.Send(sized(8<<20+1)), failure.CodeExchangeUnencodable)
			for i := range 50 {
				require.NoError(w, from.Send(sized(i)))
			}
			require.NoError(w, from.CloseSend())
			require.ErrorIs(w, from.Send("late"), failure.CodeExchangeBroken)
			for i := range 50 {
				w.requireNext(to, sized(i))
			}
			for range 2 {
				_, err := to.Receive(w.Context())
				require.Equal(w, io.EOF, err)
			}
			from, to = to, from
		}
	})
}

func TestSlowFrameSurvivesAbandonedReceives(t *testing.T) {
	eitherWay(t, 300*latency, func(w *world, from, to *stream) {
		start := time.Now()
		go func() { assert.NoError(w, errors.Join(from.Send(sized(1<<20)), from.Send("next"))) }()
		for range 7 {
			ctx, cancel := context.WithTimeout(w.Context(), time.Second)
			_, err := to.Receive(ctx)
			cancel()
			require.Equal(w, context.DeadlineExceeded, err)
			require.Less(w, time.Since(from.LastAccepted()), time.Second)
		}
		w.requireNext(to, sized(1<<20))
		w.requireNext(to, "next")
		require.Greater(w, time.Since(start), talk.Progress)
	})
}

func TestUnreadStreamIsResetAfterOneWindow(t *testing.T) {
	eitherWay(t, latency, func(w *world, from, to *stream) {
		require.NoError(w, from.Send(sized(63<<10)))
		start := time.Now()
		require.ErrorIs(w, from.Send(sized(1<<10)), failure.CodeExchangeStalled)
		require.Equal(w, 5*time.Second, time.Since(start))
		require.Equal(w, start, from.LastAccepted())
		settle()
		sender := w.statsOf(to.Peer())
		require.Zero(w, sender.Memory)
		require.Zero(w, sender.Incoming.Admitted)
		require.Zero(w, sender.Outgoing.Admitted)
		require.NoError(w, w.nodes[0].call("b", echo(operation.QuotaReplication), sized(1<<20)))
	})
}

func TestRowsGetWideWindows(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.start("a"), w.start("b")
		a.join("b")
		rows := *talk
		rows.Name, rows.Quota = "rows", operation.QuotaRelay
		unread := func(ctx context.Context, _ text, _ *stream) error {
			<-ctx.Done()
			return nil
		}
		b.handleTalk(unread)
		require.NoError(w, interconnect.HandleStream(b.Hub, &rows, unread))
		filled := func(op *operation.Duplex[text, text, text], window int) *stream {
			s, err := interconnect.Open(w.Context(), a.Hub, "b", op, "")
			require.NoError(w, err)
			w.streams = append(w.streams, s)
			require.NoError(w, s.Send(sized(window-1<<10)))
			return s
		}
		stalls := func(s *stream) { require.ErrorIs(w, s.Send(sized(1<<10)), failure.CodeExchangeStalled) }

		stalls(filled(talk, 64<<10))
		stalls(filled(&rows, 1<<20))

		config := w.tlsOf(w.bundle("x"))
		config.NextProtos = append(config.NextProtos, "nervix-wide")
		dialled := w.dialTLS(config)
		_, err := io.WriteString(dialled, preface)
		require.NoError(w, err)
		require.Equal(w, [3]uint32{1 << 20, 4 << 20, 16 << 10}, w.announced(dialled))
	})
}

func TestResetIsNoOrderlyEnd(t *testing.T) {
	eitherWay(t, latency, func(w *world, from, to *stream) {
		require.NoError(w, from.Send(undecodable))
		_, err := to.Receive(w.Context())
		require.ErrorIs(w, err, failure.CodeExchangeMalformed)
		_, err = from.Receive(w.Context())
		require.ErrorIs(w, err, failure.CodeExchangeBroken)
		require.NotErrorIs(w, err, io.EOF)
	})
}

func TestHandlerFailureFollowsItsRecords(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		_, err := interconnect.Open(w.Context(), a.Hub, "b", talk, "")
		require.ErrorIs(w, err, failure.CodeOperationUnserved)
		declined := &failure.RemoteNotReady{Subject: "log"}
		b.handleTalk(func(ctx context.Context, opening text, s *stream) error {
			ctx, cancel := context.WithTimeout(ctx, latency)
			defer cancel()
			_, _ = s.Receive(ctx) // leaves a read behind
			return cmp.Or[error](s.Send(opening), declined)
		})
		s := a.openTalk()
		settle()
		require.ErrorIs(w, s.Send("late"), failure.CodeExchangeBroken)
		w.requireNext(s, "opening")
		_, err = s.Receive(w.Context())
		require.Equal(w, declined, err)

		w.Cut("a", "b")
		start := time.Now()
		_, err = interconnect.Open(w.Context(), a.Hub, "b", talk, "")
		require.ErrorIs(w, err, failure.CodeExchangeTimeout)
		require.Equal(w, talk.Deadline, time.Since(start))
	})
}

func TestFourKeptBatchesLeaveRoomToAnswer(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		batch, kept, served := sized(8<<20), make(chan func(), 5), make(chan *stream, 1)
		b.handleTalk(func(ctx context.Context, _ text, s *stream) error {
			served <- s
			for range 5 {
				if _, err := s.Receive(ctx); err != nil {
					return err
				}
				kept <- s.Keep()
			}
			return nil
		})
		s := a.openTalk()
		go func() {
			for range 5 {
				assert.NoError(w, s.Send(batch))
			}
		}()
		elapse(3 * time.Second)
		require.Len(w, kept, 4)
		require.Equal(w, 32<<20, b.Stats().Memory[operation.BudgetCommands])
		require.NoError(w, (<-served).Send("answer"))
		w.requireNext(s, "answer")
		for range 5 {
			(<-kept)()
		}
		_, err := s.Receive(w.Context())
		require.Equal(w, io.EOF, err)
	})
}
