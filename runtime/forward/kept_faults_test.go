package forward

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/operation"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/interconnect"
)

// askedAndKept runs a test with a pause that ends a kept stream, and without one.
func askedAndKept(t *testing.T, test func(w *world, a, b *process, pause time.Duration)) {
	for name, pause := range map[string]time.Duration{"asked": 2 * operation.KeptIdle, "kept": 0} {
		t.Run(name, func(t *testing.T) { calm(t, func(w *world, a, b *process) { test(w, a, b, pause) }) })
	}
}

func TestADrainGivesUpALostPeerWithinTheDeadline(t *testing.T) {
	askedAndKept(t, func(w *world, a, b *process, pause time.Duration) {
		s, _ := busyChannel(w, a, b)
		s.skipsWait = func() bool { return true }
		elapse(pause)
		w.Cut("a", "b")
		w.lose("b")
		rows, _ := awaitedRows(nil, make([]int64, 9000)...)
		began := time.Now()
		require.Error(w, send(w.Context(), s, rows).wait())
		require.Less(w, time.Since(began), 3*time.Second)
	})
}

func TestUnawaitedRowsBehindAnUnaskedPieceOutliveACrash(t *testing.T) {
	shape := Shape{Schema: arrow.NewSchema([]arrow.Field{{Name: "text", Type: arrow.BinaryTypes.String}}, nil)}
	text := func(size int, awaited bool) *batch.Batch {
		column := array.NewStringBuilder(memory.DefaultAllocator)
		column.Append(strings.Repeat("x", size))
		b := rowsOf(0)
		if b.Schema, b.Columns = shape.Schema, []arrow.Array{column.NewArray()}; awaited {
			b.Acks = ack.Records(ack.NewRoot(1, nil))
		}
		return b
	}
	askedAndKept(t, func(w *world, a, b *process, pause time.Duration) {
		s, e := a.NewSender(channel("r", "b"), shape, func() bool { return false }), b.receiver("r", shape)
		for range 3 {
			require.NoError(w, send(w.Context(), s, text(1, true)).wait())
			e.Take()
		}
		elapse(pause)
		mixed, err := batch.Concat([]*batch.Batch{text(1, true), text(mostBytes, false)})
		require.NoError(w, err)
		w.Cut("a", "b")
		w.stop("b")
		on := send(w.Context(), s, mixed)
		elapse(time.Second)
		w.Heal("a", "b")
		e = w.start("b").receiver("r", shape)
		for !ended(on.done) {
			elapse(100 * time.Millisecond)
			e.Take()
		}
		require.Zero(w, on.lost)
	})
}

func TestFinishWaitsBrieflyForASenderThatIsCutOff(t *testing.T) {
	askedAndKept(t, func(w *world, a, b *process, pause time.Duration) {
		_, e := busyChannel(w, a, b)
		elapse(pause)
		w.Cut("a", "b")
		began := time.Now()
		e.Finish(w.Context())
		require.Less(w, time.Since(began), offerTimeout)
	})
}

// More channels than streams, rotations at both ends, and then the loop of Domain.depart.
func TestManyBusyChannelsRotateAndFinish(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		ctx, cancel := context.WithCancel(w.Context())
		var senders sync.WaitGroup
		var ends []*end
		for i := range 80 {
			s, e := a.sender(fmt.Sprint("r", i)), b.receiver(fmt.Sprint("r", i), plain)
			ends = append(ends, e)
			senders.Go(func() {
				for id := int64(0); ; id++ {
					if _, err := s.Send(ctx, awaitedRow(id), true); err != nil {
						if ctx.Err() == nil || id < 15 {
							w.Error(id, err)
						}
						return
					}
					got := e.Take()
					if got.Acks.Resolve(nil); idsOf(got)[0] != id {
						w.Error("out of order", id)
					}
					time.Sleep(time.Duration(30+i*7%19) * time.Millisecond)
				}
			})
		}
		for _, p := range []*process{a, b} {
			elapse(400 * time.Millisecond)
			certificate, key := w.ca.Issue(interconnect.Identity{Cluster: "test", Node: p.Self()}.URI(), p.Self())
			require.NoError(w, p.hub.Rotate(interconnect.Bundle{CA: w.ca.PEM, Certificate: certificate, Key: key}))
		}
		elapse(400 * time.Millisecond)
		for _, e := range ends {
			e.Finish(ctx)
		}
		cancel()
		senders.Wait()
		elapse(time.Second)
		require.Zero(w, a.hub.Stats().Memory[operation.BudgetRelay]+b.hub.Stats().Memory[operation.BudgetRelay])
	})
}
