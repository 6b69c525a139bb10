package clientlink

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	wire "nervix/generated/session"
	"nervix/runtime/handle"
)

func TestAConsumerCannotTellThatItIsForwarded(t *testing.T) {
	simulate(t, func(w *world) {
		c := w.attach(out)
		require.Equal(w, []uint64{9, 99}, []uint64{c.terms.Rows, c.terms.Bytes})
		w.offer("a1", "b1")
		sent := w.gets(c, "a1", "b1")
		c.says(wire.VerdictRetry, sent[0])
		c.says(wire.VerdictAck, sent[0])
		c.says(wire.VerdictReject, sent[1])
		w.tells(c, "Confirmed", "Stale", "Confirmed")
		<-time.After(backoff)
		again := w.gets(c, "a1")[0]
		require.NotEqual(w, sent[0].Attempt, again.Attempt)
		require.Equal(w, &wire.Output{
			Batch: sent[0].Batch, Attempt: again.Attempt, Tries: 2, Relay: "r", Branch: []byte("a"), Rows: 3, UnixNanos: 77, Arrow: []byte("a1"),
		}, again)
		c.says(wire.VerdictAck, again)
		c.handle.End(wire.HandleEndClosed, nil)
		w.tells(c, "Confirmed", "Closed")
		expect(w, &w.settled, "b1 sink of emitter 'out' rejected the record: unfit", "a1 <nil>")
	})
}

func TestAnOutputTravelsInPieces(t *testing.T) {
	simulate(t, func(w *world) {
		c, stream := w.attach(out), large("a1", 2<<20+5)
		w.frames.now()
		w.offer(stream)
		require.True(w, stream == string(w.gets(c, "a1")[0].Arrow))
		var sizes []int
		for _, frame := range w.frames.now() {
			sizes = append(sizes, int(frame.Size), len(frame.Bytes))
		}
		require.Equal(w, []int{len(stream), 1 << 20, 0, 1 << 20, 0, 5}, sizes)
	})
}

func TestAnOutputOfAnotherSizeEndsItsLink(t *testing.T) {
	simulate(t, func(w *world) {
		w.offer("a1")
		for _, size := range []uint64{1, 101} {
			w.intercept(func(_ dialled, frame passage) bool {
				if is[*message.HandleOutput](frame) {
					frame.Size = size
				}
				return true
			})
			<-time.After(backoff)
			c := &peer{credit: handle.Credit{Batches: 1, Bytes: 100}}
			require.NoError(w, w.open(out, c))
			w.gets(c)
			w.tells(c, "OwnerLost")
		}
	})
}

func TestACutAtAnyFrameLosesNoOutput(t *testing.T) {
	simulate(t, func(w *world) {
		stream := large("a1", 1<<20+1)
		w.cutAtEachFrame(10, func(place string) {
			w.offer(stream)
			c := &peer{}
			if err := w.open(out, c); err != nil {
				require.ErrorIs(w, err, failure.CodeStepUnavailable, place)
			} else {
				for _, output := range c.outputs.news() {
					require.True(w, stream == string(output.Arrow), place)
					c.says(wire.VerdictAck, output)
				}
				c.handle.End(wire.HandleEndClosed, nil)
			}
			<-time.After(2*silenceLimit + heartbeat)
			events, settled := c.now(), w.settled.now()
			if c.handle != nil {
				require.Contains(w, []string{"Closed", "OwnerLost", "Stale Closed", "Stale OwnerLost", "OwnerLost Stale", "Confirmed Closed"}, strings.Join(events, " "), place)
			}
			require.False(w, slices.Contains(events, "Confirmed") && settled == nil, place)

			next := &peer{credit: c.credit}
			var err error
			next.handle, err = w.table.Open(out, next)
			require.NoError(w, err)
			for _, output := range next.outputs.now() {
				next.says(wire.VerdictAck, output)
			}
			next.handle.End(wire.HandleEndClosed, nil)
			require.Equal(w, []string{"a1 <nil>"}, append(settled, w.settled.now()...), place)
		})
	})
}

func TestAWriteThatWaitsStopsNoReading(t *testing.T) {
	simulate(t, func(w *world) {
		proceed := make(chan struct{})
		w.intercept(func(_ dialled, frame passage) bool {
			if is[*message.HandleSettle](frame) {
				<-proceed
			}
			return true
		})
		c := w.attach(out)
		w.offer("a1")
		c.says(wire.VerdictAck, w.gets(c, "a1")[0])
		w.offer("b1")
		c.says(wire.VerdictAck, w.gets(c, "b1")[0])
		w.tells(c)
		close(proceed)
		w.tells(c, "Confirmed", "Confirmed")
	})
}

// eager ends its consumer while that settles, as the last Ack of a drain does.
type eager struct{ client handle.Client }

func (e *eager) Open(_ handle.Step, client handle.Client) (handle.Handle, error) {
	e.client = client
	_, err := client.Opened(handle.Terms{Schema: &graph("a").Schemas[0], Types: []string{"I64"}})
	return e, err
}

func (e *eager) End(wire.HandleEnd, error) {}
func (e *eager) Cut(wire.HandleEnd, error) {}
func (e *eager) Settle(_ uint64, _ wire.Verdict, _ string, answer func(wire.Settlement)) {
	e.client.Ended(wire.HandleEndMoved, nil)
	<-time.After(moment / 2)
	answer(wire.SettlementConfirmed)
}

func TestTheLastAckOfADrainIsConfirmed(t *testing.T) {
	simulate(t, func(w *world) {
		w.owner.config.Steps = &eager{}
		c := w.attach(out)
		c.says(wire.VerdictAck, &wire.Output{})
		w.tells(c, "Confirmed", "Moved")
	})
}

func TestRevokedOutputsDoNotPileUpBeforeALink(t *testing.T) {
	l := newLine(t.Context())
	defer l.cancel(nil)
	for attempt := range uint64(5) {
		l.shed(2)
		l.say(1, &message.HandleOutput{Attempt: attempt}, nil)
	}
	require.Equal(t, []message.ClientWord{&message.HandleOutput{Attempt: 3}, &message.HandleOutput{Attempt: 4}}, []message.ClientWord{l.next().Word, l.next().Word})
	require.Nil(t, l.next())
}

func TestAPeerForwardsSixteenConsumers(t *testing.T) {
	simulate(t, func(w *world) {
		var last *peer
		for range 16 {
			last = w.attach(out)
		}
		require.Equal(w, 16, w.links())
		require.True(w, Unlinkable(w.open(out, &peer{})))
		w.attach(in)
		last.handle.Cut(wire.HandleEndClosed, nil)
		w.attach(out)
		require.Equal(w, 17, w.links())
	})
}
