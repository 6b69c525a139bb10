package forward

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/tools/test/simulation/simnet"
)

var (
	firstSeed = flag.Uint64("first", 1, "the first seed of the deliveries")
	seedCount = flag.Uint64("seeds", 2, "how many seeds of deliveries run; make simulation runs hundreds")
)

const (
	seedChannels = 3
	seedBatches  = 40
)

// padded rows have a text, by which some bodies take several frames.
var padded = Shape{Schema: arrow.NewSchema(append(rowSchema.Fields(), arrow.Field{Name: "pad", Type: arrow.BinaryTypes.String}), nil)}

// fate is what became of one row.
type fate struct {
	awaited bool
	// admissions and settlements count; taken is the outcome that the consumer gave, and heard the one that the source got.
	admissions, settlements atomic.Int32
	taken, heard            atomic.Pointer[error]
}

// A seed sends batches over three channels while the network is cut and reset, senders give up, and receivers are
// replaced. Each channel keeps its order, no row is admitted twice, and every row is settled once: as a success only
// if its consumer said so. Package invariant also checks that no share is resolved twice.
func TestDeliveriesSurviveFaults(t *testing.T) {
	for seed := *firstSeed; seed < *firstSeed+*seedCount; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			conditions := simnet.Conditions{Latency: time.Millisecond, Jitter: 5 * time.Millisecond}
			simulate(t, seed, conditions, func(w *world, a, b *process) { deliverSeed(w, seed, a, b) })
		})
	}
}

func deliverSeed(w *world, seed uint64, a, b *process) {
	// Every fifth seed has only faults that must cost no row.
	harsh := seed%5 != 0
	ctx, end := context.WithCancel(w.Context())
	var senders, rest sync.WaitGroup
	var fates [seedChannels][]*fate
	for c := range seedChannels {
		random := rand.New(rand.NewPCG(seed, uint64(c)))
		batches := seedBatchesOf(random, &fates[c])
		name := fmt.Sprint("r", c)
		e := b.receiver(name, padded)
		senders.Go(func() {
			produce(w, a.NewSender(channel(name, "b"), padded, func() bool { return false }), batches, random, harsh)
		})
		rest.Go(func() { consume(ctx, w, b, e, fates[c], rand.New(rand.NewPCG(seed, uint64(c+10))), harsh) })
	}
	faults, calm := context.WithCancel(ctx)
	rest.Go(func() { disturb(faults, w, rand.New(rand.NewPCG(seed, 99)), harsh) })
	senders.Wait()
	calm()
	elapse(2 * time.Minute)
	end()
	rest.Wait()

	for c := range fates {
		for id, f := range fates[c] {
			require.LessOrEqual(w, f.admissions.Load(), int32(1), "row %d of channel %d", id, c)
			require.Equal(w, int32(1), f.settlements.Load(), "row %d of channel %d", id, c)
			heard, taken := *f.heard.Load(), f.taken.Load()
			switch {
			case heard == nil:
				require.NotNil(w, taken, "row %d of channel %d succeeded and was never admitted", id, c)
				require.True(w, !f.awaited || *taken == nil, "row %d of channel %d succeeded and had failed", id, c)
			case errors.Is(heard, failure.CodeBranchEvicted):
				require.Equal(w, ack.ErrEvicted, *taken)
			default:
				require.True(w, harsh, "row %d of channel %d failed with %v", id, c, heard)
				require.False(w, errors.Is(heard, failure.CodeDeliveryRefused) && taken != nil, "a refused row was admitted")
			}
		}
	}
	require.Empty(w, a.awaited.batches)
	require.Empty(w, b.reporters)
}

// seedBatchesOf makes batches whose rows are numbered in order. Awaited rows and others may share a batch.
func seedBatchesOf(random *rand.Rand, fates *[]*fate) (batches []*batch.Batch) {
	kind := 0
	for range seedBatches {
		if random.IntN(4) == 0 { // only a run of awaited batches keeps its stream
			kind = random.IntN(3)
		}
		ids := make([]int64, 1+random.IntN(12))
		shares := make([]ack.Share, len(ids))
		for row := range ids {
			f := &fate{awaited: kind == 0 || kind == 1 && random.IntN(2) == 0}
			ids[row], *fates = int64(len(*fates)), append(*fates, f)
			root := ack.NewRoot(1, nil)
			root.Notify(func() {
				f.heard.Store(new(root.Err(0)))
				f.settlements.Add(1)
			})
			if shares[row] = root.Share(0); !f.awaited {
				shares[row] = ack.Uniform(root, 1).Row(0)
			}
		}
		b, texts, pads := rowsOf(ids...), make([]string, len(ids)), array.NewStringBuilder(memory.DefaultAllocator)
		if random.IntN(16) == 0 {
			texts[0] = strings.Repeat("x", random.IntN(600<<10))
		}
		pads.AppendValues(texts, nil)
		b.Schema, b.Columns = padded.Schema, append(b.Columns, pads.NewArray())
		b.Acks = ack.Shares(shares)
		batches = append(batches, b)
	}
	return batches
}

func produce(w *world, s *Sender, batches []*batch.Batch, random *rand.Rand, harsh bool) {
	for _, b := range batches {
		limit := time.Hour
		if harsh && random.IntN(8) == 0 {
			limit = time.Duration(random.IntN(30_000)) * time.Microsecond
		}
		ctx, cancel := context.WithTimeout(w.Context(), limit)
		_, _ = s.Send(ctx, b, true) // the rows tell
		cancel()
		for _, unsent := range s.Unsent() { // like refused rows, they must never have been admitted
			unsent.Acks.Resolve(&failure.DeliveryRefused{})
		}
		if harsh && random.IntN(20) == 0 {
			s = s.port.NewSender(s.channel, s.shape, s.skipsWait)
		}
		time.Sleep(time.Duration(random.IntN(100)) * time.Millisecond) // half of these pauses end a kept stream
	}
}

// consume takes batches slowly, and settles each row at a time of its own.
func consume(ctx context.Context, w *world, p *process, e *end, fates []*fate, random *rand.Rand, harsh bool) {
	for last := int64(-1); ; {
		b := e.Take()
		if b == nil {
			select {
			case <-e.notify:
				continue
			case <-ctx.Done():
				e.Receiver.Close()
				return
			}
		}
		for row, id := range idsOf(b) {
			assert.Greater(w, id, last, "the order of a channel")
			assert.Equal(w, fates[id].awaited, b.Acks.Row(row).Awaited())
			var outcome error
			if last = id; random.IntN(10) == 0 {
				outcome = ack.ErrEvicted
			}
			fates[id].admissions.Add(1)
			fates[id].taken.Store(&outcome)
			share := b.Acks.Row(row)
			time.AfterFunc(time.Duration(random.IntN(3)*random.IntN(400))*time.Millisecond, func() { share.Resolve(outcome) })
		}
		if random.IntN(6) == 0 {
			time.Sleep(time.Duration(random.IntN(1500)) * time.Millisecond)
		}
		if harsh && random.IntN(25) == 0 {
			e.Receiver.Close()
			e.Receiver = p.NewReceiver(e.channel, e.landing, nil)
			e.Listen()
		}
	}
}

func disturb(ctx context.Context, w *world, random *rand.Rand, harsh bool) {
	for clock.Sleep(ctx, time.Duration(random.IntN(1500))*time.Millisecond) {
		longest := 3
		if harsh && random.IntN(6) == 0 {
			longest = 40
		}
		if random.IntN(2) == 0 {
			w.Reset("a", "b")
		} else {
			w.Cut("a", "b")
			time.Sleep(time.Duration(random.IntN(longest*1000)) * time.Millisecond)
			w.Heal("a", "b")
		}
		if !harsh {
			time.Sleep(time.Second) // reports get through in between
		}
	}
}
