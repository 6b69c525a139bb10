package interconnect_test

import (
	"bytes"
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

func TestBodyTravelsOnlyIntoReservedRoom(t *testing.T) {
	simulate(t, func(w *world) {
		// The budget of this quota holds two such bodies, each counted twice.
		const size = 100 << 10
		op := &operation.Delivery[text, text]{Operation: streamed("batch", operation.QuotaLiveness, size), Request: decodeText, Answer: decodeText}
		a, b := w.pair()
		body, held := bytes.Repeat([]byte("rows!"), size/5), make(chan func(), 3)
		require.NoError(w, interconnect.HandleDelivery(b.Hub, op, func(_ context.Context, _ interconnect.Peer, q text, offer interconnect.Offer) (text, error) {
			if q == "known" {
				return q, nil
			} else if q == "cut" {
				time.AfterFunc(latency*3/2, func() { w.Cut("a", "b") })
			}
			got, release, err := offer.Accept()
			if err == nil {
				assert.Equal(w, body, got)
				held <- release
			}
			return q, err
		}))
		deliver := func(op operation.Delivery[text, text], q text, body []byte) error {
			answer, _, err := interconnect.Deliver(w.Context(), a.Hub, "b", &op, q, body, nil)
			assert.True(w, err != nil || answer == q)
			settle()
			return err
		}
		require.NoError(w, deliver(*op, "first", body))
		require.NoError(w, deliver(*op, "second", body))
		require.Equal(w, 4*size, b.Stats().Memory[operation.BudgetLiveness])
		require.NoError(w, deliver(*op, "known", body), "an answer needs no room for the body")
		require.ErrorIs(w, deliver(*op, "third", body), failure.CodeExchangeTimeout)
		time.AfterFunc(time.Second, <-held)
		require.NoError(w, deliver(*op, "third", body))
		(<-held)()
		(<-held)()

		generous := *op
		generous.Limit++
		require.IsType(w, &failure.ExchangeUnencodable{}, deliver(*op, "", make([]byte, size+1)))
		require.IsType(w, &failure.ExchangeMalformed{}, deliver(generous, "", make([]byte, size+1)))
		require.ErrorIs(w, deliver(*op, "cut", body), failure.CodeExchangeStalled)
		require.Zero(w, b.Stats().Memory, "an unused reservation returns within five seconds")
	})
}

var parcel = &operation.Delivery[text, text]{Operation: streamed("parcel", operation.QuotaRelay, 100), Request: decodeText, Answer: decodeText}

// handleParcel takes every body, and passes it to a channel that has room for it.
func (n *node) handleParcel(bodies chan<- string) {
	require.NoError(n.w, interconnect.HandleDelivery(n.Hub, parcel, func(_ context.Context, _ interconnect.Peer, q text, offer interconnect.Offer) (text, error) {
		body, release, err := offer.Accept()
		if err != nil {
			return "", err
		}
		defer release()
		select {
		case bodies <- string(body):
		default:
		}
		return q, nil
	}))
}

func (n *node) deliver(body string) error {
	_, _, err := interconnect.Deliver(n.w.Context(), n.Hub, "b", parcel, "", []byte(body), nil)
	return err
}

func TestNoRoomIsAskedForWithoutAStream(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		b.handleParcel(nil)
		others, result := a.burst(64, "b", slow(operation.QuotaRelay)), make(chan error, 1)
		settle()
		go func() { result <- a.deliver("body") }()
		elapse(time.Second)
		require.Equal(w, 1, a.Stats().Waiting[operation.QuotaRelay])
		require.Zero(w, b.Totals().Grants)
		w.requireAll(others, nil)
		require.NoError(w, <-result)
		require.EqualValues(w, 1, b.Totals().Grants)
	})
}

func TestExactlyTheGrantedBytesAreRead(t *testing.T) {
	simulate(t, func(w *world) {
		const bodyFrame = 4
		bodies := make(chan string, 3)
		w.start("b").handleParcel(bodies)
		conn := w.connect()
		require.Equal(w, recordFrame, w.post(conn, "", operation.Contract, w.hello(operation.ClassRelay)))
		for _, sent := range []string{"few", "four", "surplus"} {
			w.post(conn, parcel.Name, "", slices.Concat(w.frame(text("")), []byte{bodyFrame, 8: 4}, []byte(sent)))
			settle()
		}
		require.Len(w, bodies, 2)
		require.Equal(w, []string{"four", "surp"}, []string{<-bodies, <-bodies})
	})
}
