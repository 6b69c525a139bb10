package stopwatch_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/message"
	"nervix/runtime/stopwatch"
)

const ms = int64(time.Millisecond)

// pass lets the time of a bubble go by.
func pass(d time.Duration) { <-time.After(d) }

func TestTimeIsBookedWhereItIsSpent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := stopwatch.New()
		pass(100 * time.Millisecond)
		w.Begin(message.OccupationWorking)
		for _, relay := range []string{"a", "b", "a"} {
			pass(10 * time.Millisecond)
			w.Toward(relay)
			working := stopwatch.From(w.In(t.Context())).Begin(message.OccupationRelay)
			pass(200 * time.Millisecond)
			w.Resume(working)
		}
		w.Begin(message.OccupationSink)
		pass(70 * time.Millisecond)
		require.Equal(t, []message.TimeReading{
			{Occupation: message.OccupationIdle, Total: 100 * ms, Recent: 100 * ms},
			{Occupation: message.OccupationWorking, Total: 30 * ms, Recent: 30 * ms},
			{Occupation: message.OccupationSink, Total: 70 * ms, Recent: 70 * ms},
			{Occupation: message.OccupationRelay, Relay: "a", Total: 400 * ms, Recent: 400 * ms},
			{Occupation: message.OccupationRelay, Relay: "b", Total: 200 * ms, Recent: 200 * ms},
		}, w.Read())
		require.InDelta(t, 0.6, w.Seconds(message.OccupationRelay), 1e-9)
	})
}

func TestOnlyTheLastSecondIsRecent(t *testing.T) {
	for _, stay := range []time.Duration{2 * time.Second, 2500 * time.Millisecond, 3 * time.Second, 1000 * time.Hour} {
		synctest.Test(t, func(t *testing.T) {
			w := stopwatch.New()
			pass(stay)
			w.Begin(message.OccupationSink)
			pass(700 * time.Millisecond)
			require.Equal(t, []message.TimeReading{
				{Occupation: message.OccupationIdle, Total: int64(stay), Recent: 500 * ms},
				{Occupation: message.OccupationSink, Total: 700 * ms, Recent: 700 * ms},
			}, w.Read())
			pass(stay)
			require.Equal(t, []message.TimeReading{
				{Occupation: message.OccupationIdle, Total: int64(stay)},
				{Occupation: message.OccupationSink, Total: int64(stay) + 700*ms, Recent: 1200 * ms},
			}, w.Read())
		})
	}
}

func TestAWaitAllocatesNothing(t *testing.T) {
	for _, w := range []*stopwatch.Watch{stopwatch.New(), stopwatch.From(t.Context())} {
		require.Zero(t, testing.AllocsPerRun(100, func() { w.Resume(w.Begin(message.OccupationRelay)) }))
	}
}

// BenchmarkWait is what a task pays for each sleep, each wait at a relay and each call of its sink.
func BenchmarkWait(b *testing.B) {
	w := stopwatch.New()
	for b.Loop() {
		w.Resume(w.Begin(message.OccupationSink))
	}
}
