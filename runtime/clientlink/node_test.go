package clientlink

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
	"nervix/runtime/handle"
)

var steps = []handle.Step{in, out}

func TestALinkMustNameItsPeer(t *testing.T) {
	simulate(t, func(w *world) {
		w.serving.config.Self = "other"
		for _, step := range steps {
			require.ErrorIs(w, w.open(step, &peer{}), failure.CodeRemoteRejected)
		}
	})
}

func TestTheOwnerReservesTheCreditOfEachDirection(t *testing.T) {
	simulate(t, func(w *world) {
		for _, step := range steps {
			small, rest := w.attach(step), &peer{credit: handle.Credit{Batches: 1, Bytes: protocol.NodeCreditBytes - 4<<20}}
			require.EqualValues(w, 4<<20, w.reserved(step))
			require.NoError(w, w.open(step, rest))
			refused := &peer{}
			require.ErrorIs(w, w.open(step, refused), failure.CodeHandleLimit)
			w.tells(refused)
			small.handle.Cut(wire.HandleEndClosed, nil)
			<-time.After(moment)
			require.NoError(w, w.open(step, refused))
		}
	})
}

func TestBothEndsBeatAndGiveUpOnSilence(t *testing.T) {
	simulate(t, func(w *world) {
		for _, step := range steps {
			p := w.attach(step)
			w.frames.now()
			<-time.After(12*time.Second + moment)
			last, beats := map[bool]time.Time{}, 0
			for _, frame := range w.frames.now() {
				if former, any := last[frame.up]; any {
					require.Equal(w, 2*time.Second, frame.at.Sub(former))
				}
				last[frame.up], beats = frame.at, beats+1
			}
			require.Equal(w, 12, beats)

			w.Cut("serving", "owner")
			<-time.After(10*time.Second - 2*moment)
			require.Empty(w, p.now())
			require.NotZero(w, w.reserved(step))
			<-time.After(2 * moment)
			require.Equal(w, []string{"OwnerLost"}, p.now())
			require.Zero(w, w.reserved(step))
			w.Heal("serving", "owner")

			var lines []string
			for _, line := range w.log.now() {
				if _, text, is := strings.Cut(line, `level=DEBUG msg="client link `); is {
					lines = append(lines, strings.NewReplacer("client_producer_link", "L", "client_consumer_stream", "L", "\n", "").Replace(text))
				}
			}
			require.ElementsMatch(w, []string{
				`opened" operation=L owner=owner`, `ended" operation=L owner=owner handles=1 cause="the other node is silent"`,
				`opened" operation=L serving=serving`, `ended" operation=L serving=serving handles=1 cause="the other node is silent"`,
			}, lines)
		}
	})
}

func TestAnOpenIsBounded(t *testing.T) {
	simulate(t, func(w *world) {
		takes := func(ctx context.Context, step handle.Step) time.Duration {
			began := time.Now()
			_, err := w.serving.Open(ctx, "owner", step, &peer{credit: handle.Credit{Bytes: 1}})
			require.ErrorIs(w, err, failure.CodeStepUnavailable)
			return time.Since(began)
		}
		w.intercept(func(_ dialled, frame passage) bool { return !is[*message.HandleAdmission](frame) })
		require.Equal(w, 20*time.Second, takes(w.Context(), in))
		impatient, cancel := context.WithTimeout(w.Context(), time.Second)
		defer cancel()
		require.Equal(w, time.Second, takes(impatient, out))
		require.Zero(w, w.links())
		w.Cut("serving", "owner")
		for _, step := range steps {
			require.Equal(w, 5*time.Second, takes(w.Context(), step))
		}
	})
}

func TestARotationEndsHandlesInOrder(t *testing.T) {
	simulate(t, func(w *world) {
		p, c := w.attach(in), w.attach(out)
		p.submit(1)
		w.offer("a1")
		sent := w.gets(c, "a1")
		_, bundle := w.identity("owner")
		require.NoError(w, w.owner.config.Hub.Rotate(bundle))
		w.tells(p)
		w.attach(in)
		w.complete(1)
		w.tells(p, "1 Completed", "OwnerLost")
		c.says(wire.VerdictAck, sent[0])
		w.tells(c, "Confirmed", "OwnerLost")
		require.Equal(w, 1, w.links())
	})
}

func TestANodeThatStopsLetsItsHandlesFinish(t *testing.T) {
	simulate(t, func(w *world) {
		p, idle := w.attach(in), w.attach(in)
		p.submit(1)
		var retired journal[bool]
		go func() {
			w.serving.Retire(w.Context())
			retired.add(true)
		}()
		w.tells(idle, "OwnerLost")
		require.ErrorIs(w, w.open(in, &peer{}), failure.CodeStepUnavailable)
		c := w.attach(out) // its emitter may just have left this node, and the batches of producers wait for it
		w.offer("a1")
		sent := w.gets(c, "a1")
		w.complete(1)
		w.tells(p, "1 Completed", "OwnerLost")

		require.ErrorIs(w, w.open(out, &peer{}), failure.CodeStepUnavailable)
		w.offer("b1")
		w.gets(c)
		c.says(wire.VerdictWorking, sent[0])
		w.tells(c, "Confirmed")
		expect(w, &retired)
		c.says(wire.VerdictAck, sent[0])
		w.tells(c, "Confirmed", "OwnerLost")
		expect(w, &retired, true)
	})
}

func TestANodeThatStopsWaitsOnlyForAWhile(t *testing.T) {
	simulate(t, func(w *world) {
		p := w.attach(in)
		p.submit(1, 2, 3)
		began := time.Now()
		w.serving.Retire(w.Context())
		require.Equal(w, 5*time.Second, time.Since(began))
		w.serving.Close()
		w.tells(p, "1 Unknown batch_unknown", "2 Unknown batch_unknown", "3 NotAdmitted handle_ended", "OwnerLost")
	})
}
