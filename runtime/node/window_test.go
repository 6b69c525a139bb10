package node

import (
	"context"
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
)

// A domain whose drain took too long saves its windows with a context that has ended.
func TestWindowsOfAnEndedTaskAreCaptured(t *testing.T) {
	bound := revision.WindowBound{Messages: 10}
	d := drive(t, &revision.Processor{Inputs: []revision.Input{{Relay: 0}}, Operation: &revision.WindowProcessor{Width: bound, Step: bound}})
	part := d.task.Saved()
	d.task.Attach()
	d.task.Start()
	d.task.Stop(ack.ErrStopped)
	late, cancel := context.WithCancel(t.Context())
	cancel()
	failed := 0
	for range 16 { // the queue of requests has room for as many
		if _, err := part.Capture(late, true); err != nil {
			failed++
		}
	}
	require.Zero(t, failed, "of 16")
}

// A branch may end after a successor got its window and before the domain knows the successor.
func TestBranchThatEndsDuringAnExchangeLeavesNoWindow(t *testing.T) {
	bound := revision.WindowBound{Messages: 10}
	plan := &revision.Processor{Inputs: []revision.Input{{Relay: 0}}, Operation: &revision.WindowProcessor{Width: bound, Step: bound}}
	d := drive(t, plan)
	b, _ := d.batch(order{"a", 1})
	b.Acks = ack.Set{}
	d.task.take(t.Context(), 0, b)
	next := d.prepare(plan)
	require.Zero(t, d.task.TakeState().PassTo(next))
	require.Positive(t, stateBytes(next))
	d.env.Branches[0].End()
	next.Attach()
	next.Start()
	next.Stop(ack.ErrStopped)
	require.Zero(t, stateBytes(next))
}

// A step of more rows than there are empties the window.
func TestStepBeyondTheLargestInt(t *testing.T) {
	d := drive(t, &revision.Processor{Inputs: []revision.Input{{Relay: 0}}, Operation: &revision.WindowProcessor{
		Width: revision.WindowBound{Messages: 1 << 63, Duration: 10}, Step: revision.WindowBound{Messages: 1 << 63},
	}})
	d.feed(0, order{"a", 1})
	d.at(100)
	require.Zero(t, stateBytes(d.task))
}

// A batch may mix rows of sources with and without acknowledgement. The successor gets all of them.
func TestWindowKeepsAllRowsOfAMixedBatch(t *testing.T) {
	bound := revision.WindowBound{Messages: 10}
	d := drive(t, &revision.Processor{Inputs: []revision.Input{{Relay: 0}}, Operation: &revision.WindowProcessor{Width: bound, Step: bound}})
	mixed := func() *batch.Batch {
		b, _ := d.batch(order{"a", 1}, order{"a", 2}, order{"a", 3})
		b.Acks = ack.Concat([]ack.Set{ack.Records(ack.NewRoot(1, nil)), ack.Uniform(ack.NewRoot(1, nil), 2)}, []int{1, 2})
		return b
	}
	b := mixed()
	d.task.take(t.Context(), 0, b)
	require.Equal(t, 3, d.task.TakeState().Size().Rows)
	d.task.host.GiveUp(mixed(), ack.ErrStopped)
	require.Equal(t, 2, d.task.lost)
}

// openSession returns a processor with a session of two rows that nobody sends again.
func openSession(t *testing.T) *driven {
	count := revision.Accumulator{Aggregate: revision.AggregateRows, Type: datatype.Type{Kind: datatype.KindI64}}
	d := drive(t, &revision.Processor{Inputs: []revision.Input{{Relay: 0}}, Routes: []revision.Route{benchSums()}, Operation: &revision.WindowProcessor{
		Gap: 10, Width: revision.WindowBound{Duration: 100}, Alignment: &revision.Alignment{}, Accumulators: []revision.Accumulator{count, count, count},
	}})
	b, _ := d.batch(order{"a", 1}, order{"a", 2})
	b.Acks = ack.Set{}
	d.task.take(t.Context(), 0, b)
	return d
}

// The TTL of a branch may have passed long before its session closes.
func TestBranchOutlivesTheResultOfItsSession(t *testing.T) {
	d := openSession(t)
	expired := func() int {
		gone, _ := d.env.Branches[0].Expire(1 << 61)
		return len(gone)
	}
	require.Zero(t, expired(), "while the session is open")
	d.at(1 << 60)
	require.Zero(t, expired(), "while its result is on the way")
	require.Equal(t, []string{"2 2 2"}, d.published(2))
	require.Zero(t, d.retained())
	require.Equal(t, 1, expired())
}

// Another cluster node knows no pins. It ends the branch at its next look, with the rows that wait there for a flush.
func TestRepeatedResultRenewsItsBranch(t *testing.T) {
	d := openSession(t)
	d.at(1 << 61)
	there := branch.NewRegistry(&d.env.Revision.Branches[0], &d.env.Revision.Schemas[1])
	forward := func() (expired int) {
		b := d.inboxes[2].Take()
		there.Import(d.env.Branches[0].Export(b.Keys.Table))
		gone, _ := there.Expire(d.clock.Time + 1)
		b.Acks.Resolve(ack.ErrEvicted)
		return len(gone)
	}
	require.Equal(t, 1, forward())
	d.task.writeAhead.outbox.SkipWait()
	d.task.release(t.Context())
	require.Zero(t, forward())
}

// Event times come from outside. At the ends of their range a window neither closes for ever nor is
// it due for ever.
func TestWindowsAtTheEndsOfTime(t *testing.T) {
	for _, alignment := range []*revision.Alignment{nil, {Offset: 2}} {
		for _, times := range [][]int64{
			{math.MaxInt64 - 5}, {math.MaxInt64}, {math.MinInt64}, {math.MinInt64 + 4, math.MinInt64}, {math.MaxInt64, math.MinInt64, math.MaxInt64},
		} {
			d := drive(t, &revision.Processor{Inputs: []revision.Input{{Relay: 0}}, Operation: &revision.WindowProcessor{
				Width: revision.WindowBound{Duration: 10}, Step: revision.WindowBound{Duration: 3}, Alignment: alignment,
			}})
			future := 0
			for _, time := range times {
				b, _ := d.batch(order{"a", 1})
				b.Low[0] = time
				d.task.take(t.Context(), 0, b)
				if alignment != nil && time > 0 {
					future++
				}
			}
			d.at(1 << 60)
			require.Equal(t, future, d.task.Retains(), "%v %v", alignment, times)
			due, pending := d.task.deadline()
			require.False(t, pending && due <= 1<<60)
		}
	}
}
