package execution

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
)

// present is the offset of event at which a bubble begins.
var present = time.Duration(bubbleStart - origin)

func tumbling(width time.Duration) *revision.WindowProcessor {
	bound := revision.WindowBound{Duration: int64(width)}
	return countAndSum(bound, bound)
}

func TestRowThatClosesAWindowCountsOnce(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.run(dated(tumbling(time.Minute)))
		var body []string
		for row := range 10 {
			body = append(body, event(1, present-time.Hour+time.Duration(row)*30*time.Second))
		}
		b.feed(body...)
		time.Sleep(time.Minute)
		require.Equal(t, slices.Repeat([]string{sumText("a", 2)}, 5), b.settle())
	})
}

func TestWindowsGoOnBehindARowFromTheFuture(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.run(dated(tumbling(5 * time.Second)))
		for second := range 15 {
			if at := present + time.Duration(second)*time.Second; second == 7 {
				b.feed(event(100, at+30*365*24*time.Hour))
			} else {
				b.feed(event(1, at))
			}
			time.Sleep(time.Second)
		}
		require.Equal(t, []string{sumText("a", 5), sumText("a", 104), sumText("a", 5)}, b.settle())
	})
}

func TestImmediateReordererSortsWithinMaxTime(t *testing.T) {
	for _, mode := range []revision.AckMode{revision.AckModeNoAck, revision.AckModeParallel} {
		inBubble(t, func(t *testing.T, b *bench) {
			r := dated(&revision.Reorderer{By: tenantKeys(), ByTypes: []datatype.Type{typed(datatype.KindI64)}, MaxTime: int64(2 * time.Second)})
			r.Nodes[0].Plan.(*revision.Ingestor).Delivery.Mode = mode
			b.run(r)
			for _, amount := range []int{3, 1, 2} {
				b.feed(event(amount, present))
				time.Sleep(200 * time.Millisecond)
			}
			require.Empty(t, b.settle())
			time.Sleep(1400 * time.Millisecond)
			require.Equal(t, []string{sumText("a", 1), sumText("a", 2), sumText("a", 3)}, b.settle())
		})
	}
}
