package interconnect_test

import (
	"bytes"
	"context"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

var keptParcel = &operation.Delivery[text, text]{Operation: streamed("kept", operation.QuotaRelay, 1<<20), Request: decodeText, Answer: decodeText}

// What the receiver of keptParcel answers. It declines the request declined.
const asked, arrived, declined text = "asked", "arrived", "declined"

func bodyOf(size int) []byte { return bytes.Repeat([]byte{byte(size)}, size) }

func (w *world) keepingPair() (a, b *node) {
	a, b = w.start("a"), w.start("b")
	require.NoError(w, interconnect.HandleDelivery(b.Hub, keptParcel, func(_ context.Context, _ interconnect.Peer, q text, offer interconnect.Offer) (text, error) {
		if q == declined {
			return q, nil
		}
		body, release, err := offer.Accept()
		if err != nil {
			return "", err
		}
		defer release()
		if assert.Equal(w, bodyOf(offer.Length), body); offer.Arrived {
			return arrived, nil
		}
		return asked, nil
	}))
	a.join("b")
	settle()
	return a, b
}

// deliverSizes gives each delivery a context that ends with it.
func (n *node) deliverSizes(kept *interconnect.KeptStream, sizes ...int) (answers []text) {
	for _, size := range sizes {
		ctx, cancel := context.WithCancel(n.w.Context())
		answer, granted, err := interconnect.Deliver(ctx, n.Hub, "b", keptParcel, "", bodyOf(size), kept)
		cancel()
		assert.NoError(n.w, err)
		assert.True(n.w, granted)
		answers = append(answers, answer)
	}
	return answers
}

func TestABusySenderNeedsOneRoundTripForASmallBody(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.keepingPair()
		var kept interconnect.KeptStream
		require.Equal(w, []text{asked, asked, arrived, arrived, asked, arrived}, a.deliverSizes(&kept, 1, 2, 0, operation.KeptBody, operation.KeptBody+1, 3))
		began := time.Now()
		a.deliverSizes(&kept, 4)
		require.Equal(w, 2*latency, time.Since(began))
		require.Equal(w, 2*operation.KeptBody, b.Stats().Memory[operation.BudgetRelay])

		elapse(operation.KeptIdle + latency)
		require.Zero(w, b.Stats().Memory)
		require.Equal(w, []text{asked}, a.deliverSizes(&kept, 5))
		require.Zero(w, b.Stats().Memory, "a single delivery keeps nothing")
	})
}

func TestABodyOnAKeptStreamIsInDoubtOnlyWithoutAnAnswer(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.keepingPair()
		var kept interconnect.KeptStream
		a.deliverSizes(&kept, 1, 2)
		_, granted, err := interconnect.Deliver(w.Context(), a.Hub, "b", keptParcel, declined, bodyOf(3), &kept)
		require.NoError(w, err)
		require.False(w, granted)
		require.Equal(w, []text{asked, arrived}, a.deliverSizes(&kept, 4, 5))

		w.Cut("a", "b")
		_, granted, err = interconnect.Deliver(w.Context(), a.Hub, "b", keptParcel, "", bodyOf(6), &kept)
		require.Error(w, err)
		require.True(w, granted)
		require.Zero(w, b.Stats().Memory, "the room of a silent sender returns")
	})
}

func TestKeptStreamsLeaveHalfOfTheStreamsAndOfTheMemory(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.keepingPair()
		busy := func(each int, nodes ...*node) (rooms int) {
			var senders sync.WaitGroup
			for _, n := range nodes {
				for range each {
					senders.Go(func() { n.deliverSizes(new(interconnect.KeptStream), 1, 2, 3) })
				}
			}
			senders.Wait()
			elapse(latency)
			return b.Stats().Memory[operation.BudgetRelay] / (2 * operation.KeptBody)
		}
		require.LessOrEqual(w, busy(64, a), 32)
		var others []*node
		for _, name := range "cdefgh" {
			others = append(others, w.start(string(name)))
			others[len(others)-1].join("b")
		}
		settle()
		require.InDelta(w, 150, busy(30, others...), 9, "half of the budget holds 159")
	})
}
