package interconnect_test

import (
	"bytes"
	"context"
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
			answer, _, err := interconnect.Deliver(w.Context(), a.Hub, "b", &op, q, body)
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
