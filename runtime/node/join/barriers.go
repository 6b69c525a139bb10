package join

import (
	"cmp"
	"math"
	"slices"
	"time"

	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/watermark"
)

const (
	// briskProbe is the wall time between two barriers while rows wait for a table, or sources are paused.
	briskProbe = 50 * time.Millisecond
	// mostAhead is how far a source may be ahead of the slowest one while the buffer is full.
	mostAhead = int64(10 * time.Second)
	// forever is the time of what is not due, and of what the join does not wait for.
	forever = int64(math.MaxInt64)
)

// barriers finds the times of the Sides of a join. It belongs to the goroutine of its task.
//
// Two kinds of barrier go through each side. One follows the rows, and tells the time of the side. The other overtakes them, and
// pauses sources while the buffer is full.
type barriers struct {
	host operator.Host
	plan *revision.Join
	// name also tells the partition of the join.
	name string
	each [2]side
	// latest is what Latest returns.
	latest watermark.Resumable
	// waitingFor is the last argument of Deadline, for a replay.
	waitingFor *WaitingFor
	// rows are the counts that Read got last, and lastRows is when they were seen to grow.
	rows     [2]uint64
	lastRows int64
	// ended tells that a replay has no more input, and told that the join knows.
	ended, told bool
}

type side struct {
	timing, pausing trip
	marks           watermark.Side
	shown           SideTime
	// rows are those that both sides had brought when the last barrier was sent. stirred tells that a replay has moved on since.
	rows    [2]uint64
	stirred bool
	// reached is the time that the last barrier has promised, and advancing tells that it is later than the one before.
	reached   int64
	advancing bool
	// idle is when a source that stays silent becomes idle.
	idle int64
	// mark is the watermark of the slowest source, whatever rows wait on the way.
	mark    int64
	slowest string
	// paused tells that the last barrier has asked for a pause.
	paused bool
	// reading is what noteRows has found. It ends at the time calm, unless further rows come.
	reading bool
	calm    int64
}

// trip is the last barrier of a kind through a side.
type trip struct {
	barrier *operator.Probe // nil once it was read
	from    *operator.Upstream
	sent    int64
	// latest is the latest time of the rows that the side had brought when the barrier was sent.
	latest int64
	// ceiling is the answer of operator.Upstream.Ceiling at that time.
	ceiling int64
	// rested is the earliest time for the next one.
	rested int64
}

// over reports whether the barrier has arrived, or never will: a change of the graph may have ended the task at which it stood.
func (t *trip) over(from *operator.Upstream) bool {
	return t.from != from || t.barrier != nil && t.barrier.Arrived
}

func newBarriers(host operator.Host, plan *revision.Join, name string) *barriers {
	s := &barriers{host: host, plan: plan, name: name, latest: watermark.Resumable{}, lastRows: watermark.None}
	for i := range s.each {
		s.each[i] = side{shown: SideTime{Time: watermark.None, CaughtUp: watermark.None}, reached: watermark.None, mark: watermark.None, calm: watermark.None}
	}
	return s
}

func (s *barriers) Dated(side int) bool { return s.host.Upstream(side).Dated() }

func (s *barriers) Latest() watermark.Resumable { return s.latest }

func (s *barriers) Resume(latest watermark.Resumable) {
	if latest != nil {
		s.latest = latest
	}
}

// timed reports whether the join follows the time of a side.
func (s *barriers) timed(side int) bool {
	return s.plan.Match != revision.JoinMatchLatest || side == operator.Left && s.plan.TTL > 0
}

func (s *barriers) span(wall time.Duration) int64 { return s.host.DomainTime(wall) }

func (s *barriers) Deadline(waitingFor *WaitingFor) (int64, bool) {
	s.waitingFor = waitingFor
	if s.ended {
		return math.MinInt64, !s.told
	}
	due := forever
	for i := range s.each {
		due = min(due, s.timingDue(i, waitingFor), s.pausingDue(i, waitingFor))
	}
	return due, due != forever
}

// timingDue returns when the barrier that tells the time of a side is to be read or sent.
func (s *barriers) timingDue(i int, waitingFor *WaitingFor) int64 {
	at := &s.each[i]
	last, wanted := &at.timing, waitingFor.Time[i]
	if !s.timed(i) {
		wanted = waitingFor.CaughtUp
	}
	switch {
	case !s.timed(i) && i == operator.Left:
		return forever
	case last.over(s.host.Upstream(i)):
		return math.MinInt64
	case last.barrier != nil:
		return forever
	case s.host.Env().Replayed && (at.stirred || waitingFor.Rows != at.rows) && clock.Sub(wanted, 1) <= s.host.Clock().Now():
		return math.MinInt64 // the clock may stand still
	}
	wait := s.span(operator.UsualProbe)
	switch {
	case wanted != forever && (!s.timed(i) || waitingFor.Rows[i] != at.rows[i] || waitingFor.Over):
		wait = s.span(briskProbe)
	case waitingFor.Rows == at.rows:
		wait = max(wait, min(clock.Sub(last.sent, s.lastRows)/4, s.span(operator.LongestProbe)))
	}
	due := clock.Add(last.sent, wait)
	if wanted != forever && s.timed(i) {
		due = min(due, at.expected(wanted))
	}
	return max(due, last.rested)
}

// expected returns when the side comes to a time if its sources go on as they did.
func (at *side) expected(time int64) int64 {
	if at.advancing {
		return min(at.idle, clock.Add(at.timing.sent, clock.Sub(time, at.reached)))
	}
	return at.idle
}

// pausingDue is timingDue for the other barrier. The first one ends the pauses of a predecessor.
func (s *barriers) pausingDue(i int, waitingFor *WaitingFor) int64 {
	at := &s.each[i]
	switch last := &at.pausing; {
	case s.host.Env().Replayed || i == operator.Right && s.plan.Match == revision.JoinMatchLatest:
		return forever
	case last.over(s.host.Upstream(i)):
		return math.MinInt64
	case last.barrier != nil:
		return forever
	case at.paused != s.pauses(i, waitingFor):
		return last.rested
	case waitingFor.Over || at.paused:
		return max(last.rested, clock.Add(last.sent, s.span(briskProbe)))
	}
	return forever
}

func (s *barriers) pauses(i int, waitingFor *WaitingFor) bool {
	if waitingFor.Over { // the other side must be free to run as far ahead as it takes to empty the buffer
		return waitingFor.Larger == i
	}
	return s.each[1-i].reading
}

// noteRows finds the sides that are reading a backlog of files. If the other side has files too, it loses nothing by waiting
// for that, and its rows need not be stored and saved meanwhile.
func (s *barriers) noteRows(now int64, waitingFor *WaitingFor) {
	files := waitingFor.Ample && s.host.Upstream(operator.Left).Files() && s.host.Upstream(operator.Right).Files()
	for i := range s.each {
		at := &s.each[i]
		if waitingFor.Rows[i] != s.rows[i] {
			at.calm = clock.Add(now, s.span(operator.UsualProbe))
		}
		at.reading = files && now < at.calm
	}
	if waitingFor.Rows != s.rows || s.lastRows == watermark.None {
		s.rows, s.lastRows = waitingFor.Rows, now
	}
}

func (s *barriers) Read(now int64, waitingFor *WaitingFor) (times [2]SideTime) {
	if s.ended {
		s.told = true
		return [2]SideTime{{Time: forever, CaughtUp: forever}, {Time: forever, CaughtUp: forever}}
	}
	s.noteRows(now, waitingFor)
	for i := range s.each {
		at := &s.each[i]
		b := s.take(&at.timing, i, now)
		if b != nil {
			s.accept(i, b, waitingFor)
		}
		b = s.take(&at.pausing, i, now)
		if b != nil {
			at.follow(new(watermark.Side).Join(b.Side.Readings, s.question(i, &at.pausing, waitingFor)), b)
		}
	}
	for i := range s.each {
		at := &s.each[i]
		if s.timingDue(i, waitingFor) <= now {
			at.rows, at.stirred = waitingFor.Rows, false
			s.send(&at.timing, i, now, waitingFor, nil)
		}
		if s.pausingDue(i, waitingFor) <= now {
			at.paused = s.pauses(i, waitingFor)
			s.send(&at.pausing, i, now, waitingFor, s.pause(at.paused))
		}
		times[i] = at.shown
	}
	return times
}

// take returns the barrier of a trip once it has arrived.
func (s *barriers) take(t *trip, i int, now int64) *operator.Probe {
	b := t.barrier
	if b == nil || !b.Arrived || t.from != s.host.Upstream(i) {
		return nil
	}
	t.barrier, t.rested = nil, clock.Add(now, s.span(operator.ShortestProbe+10*b.Cost))
	return b
}

func (s *barriers) send(t *trip, i int, now int64, waitingFor *WaitingFor, pause *message.SourcePause) {
	from := s.host.Upstream(i)
	probe := &message.SideProbe{Join: s.name, Side: uint8(i), Pause: pause}
	for at, name := range from.Names {
		latest, known := s.latest[name]
		if known && !slices.Contains(from.Names[:at], name) {
			probe.Resume = append(probe.Resume, message.SourceLatest{Ingestor: name, Latest: latest})
		}
	}
	ceiling := from.Ceiling()
	b := from.Send(message.Barrier{Aligned: s.timed(i), Mark: watermark.Any, Held: forever, Side: probe})
	*t = trip{barrier: b, from: from, sent: now, latest: waitingFor.Latest[i], ceiling: ceiling}
}

// pause returns which sources of a side shall pause.
func (s *barriers) pause(on bool) *message.SourcePause {
	switch {
	case !on:
		return &message.SourcePause{Above: forever}
	case s.plan.Match == revision.JoinMatchLatest:
		return &message.SourcePause{Above: watermark.None}
	}
	slowest := &s.each[operator.Right]
	if s.each[operator.Left].mark < slowest.mark {
		slowest = &s.each[operator.Left]
	}
	return &message.SourcePause{Above: clock.Add(slowest.mark, mostAhead), Awaited: slowest.slowest}
}

// question lets left sources idle only while the buffer is full, so that a silent left side does not stop the right one.
func (s *barriers) question(i int, t *trip, waitingFor *WaitingFor) watermark.Question {
	q := watermark.Question{Sent: t.sent, Idle: forever, Latest: t.latest, Patience: cmp.Or(s.plan.Idle, watermark.Patience)}
	if s.plan.Match != revision.JoinMatchLatest && (i == operator.Right || waitingFor.Over) {
		q.Idle = s.plan.Idle
	}
	return q
}

// follow notes the slowest source.
func (at *side) follow(answer watermark.Answer, b *operator.Probe) {
	at.mark, at.slowest = timeOf(answer.Next, b), answer.Slowest
}

// timeOf adds the generators and totals that a barrier has met to the watermark of the sources. A side that has delivered
// nothing has no time: an endpoint cannot tell "not yet" from "never".
func timeOf(mark int64, b *operator.Probe) int64 {
	mark = min(mark, b.Mark)
	if mark == watermark.Any {
		return watermark.None
	}
	return mark
}

// accept takes over what a barrier has shown that came behind the rows.
func (s *barriers) accept(i int, b *operator.Probe, waitingFor *WaitingFor) {
	at := &s.each[i]
	question := s.question(i, &at.timing, waitingFor)
	answer := at.marks.Join(b.Side.Readings, question)
	if !s.timed(i) {
		at.shown.Slowest = answer.Lagging
		if answer.CaughtUp == watermark.None || b.Side.Behind {
			return
		}
		at.shown.CaughtUp = answer.CaughtUp
		if s.host.Env().Replayed {
			at.shown.CaughtUp++ // nothing is read while the graph works
		}
		return
	}
	expected := func(r message.SourceReading) bool {
		return r.Progress.Mark == watermark.Any && r.Silence < question.Idle
	}
	if slices.ContainsFunc(b.Side.Readings, expected) { // after IDLE, silence is meant to move the time to the present
		answer.Mark, answer.Next = min(answer.Mark, at.timing.ceiling), min(answer.Next, at.timing.ceiling)
	}
	at.follow(answer, b)
	at.shown.Time, at.shown.Slowest = min(timeOf(answer.Mark, b), b.Held), answer.Slowest
	reached := min(at.mark, b.Held)
	at.reached, at.advancing, at.idle = reached, reached > at.reached, forever
	if answer.Idling != watermark.Any {
		at.idle = clock.Add(at.timing.sent, answer.Idling)
	}
	for _, r := range b.Side.Readings {
		latest, name := r.Progress.Latest, operator.SourceNumber(r.Progress.Ingestor)
		if r.Progress.Busy {
			latest = min(latest, r.Progress.Mark) // later rows may fail, and come again
		}
		s.latest.Note(name, latest)
	}
}
