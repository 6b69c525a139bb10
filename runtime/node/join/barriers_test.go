package join

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/operator"
	"nervix/runtime/watermark"
)

type fedHost struct {
	operator.Host
	sides [2]operator.Upstream
}

func (h *fedHost) Upstream(side int) *operator.Upstream { return &h.sides[side] }
func (*fedHost) DomainTime(span time.Duration) int64    { return int64(span) }

func TestFilesWaitWhileTheOtherSideOfAJoinReadsFiles(t *testing.T) {
	clock := &nodetest.Clock{Time: 1}
	files, other := watermark.New(clock, true), watermark.New(clock, true)
	files.List()
	host := &fedHost{sides: [2]operator.Upstream{{Sources: []watermark.Progress{files}}, {Sources: []watermark.Progress{files, other}}}}
	s, waitingFor := newBarriers(host, &revision.Join{Match: revision.JoinMatchWithin}, "j"), WaitingFor{}
	paused := func(after time.Duration, rights uint64) [2]bool {
		waitingFor.Rows[right] += rights
		clock.Time += int64(after)
		s.noteRows(clock.Time, &waitingFor)
		return [2]bool{s.pauses(left, &waitingFor), s.pauses(right, &waitingFor)}
	}
	waitingFor.Ample = true
	require.Zero(t, paused(0, 1), "one source has no files")
	other.List()
	require.Equal(t, [2]bool{left: true}, paused(operator.UsualProbe-1, 0))
	waitingFor.Over, waitingFor.Larger = true, right
	require.Equal(t, [2]bool{right: true}, paused(0, 0), "a full buffer pauses only its larger side")
	waitingFor.Over = false
	require.Zero(t, paused(1, 0), "the right side has stopped")
	waitingFor.Ample = false
	require.Zero(t, paused(0, 1))
}

func (*fedHost) Env() *operator.Environment { return &operator.Environment{} }

func TestFinishedFilesDoNotMakeTheRowsOfALiveSourceLate(t *testing.T) {
	clock := &nodetest.Clock{Time: int64(time.Hour)}
	files, live := watermark.New(clock, true), watermark.New(clock, true)
	files.Open()
	live.Open()
	files.Observe(0, 0, 0, []int64{100}, nil)
	files.Finish()
	from := operator.Upstream{Sources: []watermark.Progress{files, live}, Finite: []bool{true, false}, Send: func(b message.Barrier) *operator.Probe {
		b.Side.Readings = []message.SourceReading{files.Tell("files", ""), live.Tell("live", "")}
		return &operator.Probe{Barrier: b, Arrived: true}
	}}
	s := newBarriers(&fedHost{sides: [2]operator.Upstream{from, from}}, &revision.Join{Match: revision.JoinMatchAsof, Idle: 10}, "j")
	waitingFor := &WaitingFor{Latest: [2]int64{100, 100}}
	read := func(now int64) [2]SideTime {
		s.Read(now, waitingFor)
		return s.Read(now, waitingFor)
	}
	require.EqualValues(t, 100, read(clock.Time)[right].Time)
	clock.Time += int64(time.Second)
	times := read(clock.Time)
	require.Equal(t, []int64{100, clock.Time}, []int64{times[left].Time, times[right].Time}, "only the right side knows IDLE")
	live.Observe(0, 0, 0, []int64{200}, nil)
	require.EqualValues(t, 200, read(clock.Time + int64(time.Second))[left].Time)
}
