package ingest

import (
	"math"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/node/nodetest"
)

func TestWhichSourcesAJoinPauses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPages(t)
		n := p.work
		n.progress.Open()
		paused := func(join string, pause message.SourcePause) []string {
			n.Heed(&message.SideProbe{Join: join, Pause: &pause})
			var shown message.Activity
			n.Describe(&shown)
			require.Equal(t, shown.PausedBy != nil, n.holds.current.Load() != nil)
			return shown.PausedBy
		}
		ahead, none := message.SourcePause{Above: 9, Awaited: "slowest"}, message.SourcePause{Above: math.MaxInt64, Awaited: "slowest"}
		require.Empty(t, paused("j", ahead), "it has no watermark")
		n.progress.Resume(10)
		n.progress.CheckBacklog()(nil)
		require.Empty(t, paused("j", message.SourcePause{Above: 10, Awaited: "slowest"}))
		require.Empty(t, paused("j", message.SourcePause{Above: 9, Awaited: n.host.Identity().Name}))
		for _, n.plan.Quiesce = range []revision.Quiesce{{Mode: revision.QuiesceModeDrop}, {Mode: revision.QuiesceModeBuffer, Overflow: revision.OverflowNewest}} {
			require.Empty(t, paused("j", ahead))
		}
		n.plan.Quiesce.Overflow = revision.OverflowBackpressure
		p.Relink(true)
		require.Empty(t, paused("j", ahead), "it fills a LATEST table")
		p.Relink(false)

		require.Equal(t, []string{"j"}, paused("j#00/02", ahead))
		require.Equal(t, []string{"j"}, paused("j#01/02", none), "the other partition is still full")
		require.Contains(t, n.holds.causes, metric.HoldJoin)
		end, _ := n.Deadline()
		require.Equal(t, int64(time.Minute), end-n.host.Clock().Now())
		n.Tick(t.Context(), end)
		require.Empty(t, paused("other", none))
	})
}

func TestASourceWhoseRowsAreQueuedIsNotSilent(t *testing.T) {
	p := newPages(t)
	p.work.progress.Open()
	silence := func() int64 {
		var probe message.SideProbe
		p.work.Heed(&probe)
		return probe.Readings[0].Silence
	}
	p.work.host.Clock().(*nodetest.Clock).Time += int64(time.Minute)
	require.Equal(t, int64(time.Minute), silence())
	p.admit([]int64{1})
	require.Zero(t, silence())
}
