package watermark

import (
	"container/list"
	"math"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"nervix/runtime/clock"
)

const (
	// None is the lowest watermark: rows of any time may still come.
	None int64 = math.MinInt64
	// Any is the highest watermark, and holds nobody back. A source has it while it has delivered nothing and has nothing to read.
	Any int64 = math.MaxInt64
	// Undated is the mark of a row that has the time of its arrival. A node of release 3 reads it much like None.
	Undated = None + 1

	// Unknown replaces the numbers of partitions in a backlog report if the connector cannot tell which partitions are behind.
	Unknown int32 = -1

	// current is the age up to which rows are no backlog. It covers times that are cut to whole seconds.
	current = int64(2 * time.Second)
	// paceSpan is the time over which the progress of event time is compared with that of domain time.
	paceSpan = int64(5 * time.Second)
	// jitter is the silence that moves no watermark: rows do not all take equally long to arrive.
	jitter = int64(100 * time.Millisecond)
)

// Cause is a reason why a source delivers nothing although records may wait.
type Cause uint8

// Causes of a stall.
const (
	Paused Cause = 1 << iota
	Disconnected
	// Starting lasts until the source has reached its system, and Joining until it knows its partitions.
	Starting
	Joining
	// Loading lasts until a poll has admitted its first answer, which may be a whole table.
	Loading
)

// Source is the progress of one ingestor. A connector gets it as SourceConfig.Progress. It is safe for concurrent use, and
// the methods that connectors call do nothing on a nil Source.
type Source struct {
	clock clock.Clock
	// run lets a Remote tell the source from its predecessors.
	run uint64
	// dated tells that rows bring their own times. Otherwise they have that of their arrival.
	dated  bool
	wanted atomic.Bool
	// awaited tells that a join waits for the source to catch up.
	awaited atomic.Bool

	mu      sync.Mutex
	causes  Cause
	reading int
	stalled int64 // in sum, up to the domain time at
	at      int64

	partitions map[int32]*partition
	lanes      map[lane]int32
	// latest is the latest time of all partitions, and since the running time at which it was read.
	latest, since int64
	// heard is the running time of the last row, or of the end of the last cause.
	heard    int64
	pace     pace
	attempts list.List // the latest time at the beginning of each; see Attempt
	// checksBacklog tells that the connector reports by CheckBacklog; bound and behind are its last report.
	checksBacklog bool
	bound         int64
	behind        []int32
	quiet         int64 // that of the partition whose lap ended last
	arrears       arrears
	given         int64 // no watermark that was given so far is later
	// finished tells that no record will come any more.
	finished bool
	// listed tells that it reads files.
	listed bool
	// snapshot is the number of its latest snapshot, and incomplete that of the first which is not complete. Both are 0 without any.
	snapshot, incomplete uint64
}

// pace tells a delayed stream from a backlog. Both keep a source busy with old rows, but the times of the stream
// advance about as fast as domain time.
type pace struct {
	// The span began at the domain time began, with the latest time from.
	began, from int64
	steady      bool
	// live is the domain time up to which the source counts as keeping pace.
	live int64
}

func (p *pace) advance(now, latest int64) {
	if span := clock.Sub(now, p.began); span >= paceSpan {
		advanced := clock.Sub(latest, p.from)
		p.began, p.from, p.steady = now, latest, span <= 4*paceSpan && advanced >= span/2 && advanced <= 2*span
	}
	if p.steady {
		p.live = clock.Add(now, current)
	}
}

// partition holds the latest times of one sequence of rows.
type partition struct {
	// settled is the latest time of the rows that cannot come again.
	settled int64
	// ahead is the earliest of the rows from the future that came last; Any when the last row was not one.
	ahead int64
	// offset is that of the last row, and running the latest time since the source last went back.
	offset, running int64
	// groups counts the calls of Observe, and done those before the last Settle.
	groups, done uint64
	// open has the state after each of the others, if the source checks its backlog.
	open []passed
	// cleared is the watermark of the last lap that brought no row, and quiet the domain time up to which the
	// partition counts as having none to bring.
	cleared, quiet int64
}

// passed is the state of a partition behind some rows.
type passed struct {
	offset, running int64
	groups          uint64
}

// New returns the progress of an ingestor whose source is Starting. dated tells that rows bring their own times.
func New(on clock.Clock, dated bool) *Source {
	return &Source{
		run: rand.Uint64() | 1, clock: on, dated: dated, causes: Starting, at: on.Now(), partitions: map[int32]*partition{},
		lanes: map[lane]int32{}, latest: None, bound: None, quiet: None, given: None, arrears: arrears{asked: None}, pace: pace{began: None, live: None},
	}
}

// Open ends all stalls at the present time of the clock. A replay, which has no system to reach, calls it before any concurrent use.
func (s *Source) Open() { s.causes, s.at, s.heard = 0, s.clock.Now(), s.clock.Now() }

// Want sets whether a step downstream depends on the watermark. The engine calls it.
func (s *Source) Want(on bool) { s.wanted.Store(on) }

// Dated reports whether rows bring their own times.
func (s *Source) Dated() bool { return s != nil && s.dated }

// Wanted reports whether the ingestor must observe the times of rows: the rows bring their own times, and a step depends on them.
func (s *Source) Wanted() bool { return s.Dated() && s.wanted.Load() }

// Await sets whether a join waits for the source to catch up, even if the rows have no times of their own. The ingestor calls it.
func (s *Source) Await(on bool) { s.awaited.Store(on) }

// Watched reports whether any step depends on backlog checks. A connector asks before each check, and may otherwise spare
// its system the request.
func (s *Source) Watched() bool { return s.Wanted() || s != nil && s.awaited.Load() }

// update brings the stall up to the present, then runs a change under the lock.
func (s *Source) update(change func()) {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	now := max(s.at, s.clock.Now())
	if s.causes != 0 {
		s.stalled += now - s.at
		s.heard = now - s.stalled
	} else if s.dated && (s.reading > 0 || len(s.behind) > 0) {
		s.stalled += max(0, now-max(s.at, s.pace.live, s.quietUntil(), clock.Add(s.slowest(s.latest), current)))
	}
	s.at = now
	change()
}

// Stall begins or ends one cause of a stall. The ingestor reports Paused, Disconnected and Starting, and a connector reports
// Joining and Loading.
func (s *Source) Stall(cause Cause, on bool) {
	s.update(func() {
		if s.causes &^= cause; on {
			s.causes |= cause
		}
	})
}

// Begin marks the source as busy until End, so that the time does not count as idle. A connector calls it when it holds
// records that are not admitted yet, such as a body that it admits piece by piece. Calls may overlap.
func (s *Source) Begin() { s.read(1) }

// End notes that the connector no longer holds the records. A connector calls it once for each Begin.
func (s *Source) End() { s.read(-1) }

func (s *Source) read(change int) {
	if s.Dated() {
		s.update(func() { s.reading += change })
	}
}

// Stalled returns the domain time that the source has been stalled for, in sum.
func (s *Source) Stalled() (total int64) {
	s.update(func() { total = s.stalled })
	return total
}

// Started reports whether the source has reached its system and knows its partitions.
func (s *Source) Started() (started bool) {
	s.update(func() { started = s.causes&(Starting|Joining) == 0 })
	return started
}

func (s *Source) partition(number int32) *partition {
	p := s.partitions[number]
	if p == nil {
		p = &partition{settled: None, ahead: Any, running: None, cleared: None, quiet: None}
		s.partitions[number] = p
	}
	return p
}

// lane is a partition of one of several topics.
type lane struct {
	topic  string
	number int32
}

// Lane returns a number, from 1 on, for a partition of a topic. A connector that reads several topics uses it wherever this
// package takes the number of a partition. The numbers are kept here because the progress outlives a connector that is
// reopened with a changed client.
func (s *Source) Lane(topic string, partition int32) (number int32) {
	s.update(func() {
		at := lane{topic, partition}
		if s.lanes[at] == 0 {
			s.lanes[at] = int32(len(s.lanes)) + 1
		}
		number = s.lanes[at]
	})
	return number
}

// Observe records the event times of consecutive rows of a partition. The ingestor calls it for the rows that it has
// decoded. first and last are their offsets, which are 0 without a log. Unless marks is nil, Observe fills it with the
// latest time before each row.
func (s *Source) Observe(number int32, first, last int64, times, marks []int64) {
	s.update(func() {
		p := s.partition(number)
		if s.checksBacklog && first <= p.offset {
			p.goBack(first)
		}
		for row, at := range times {
			if marks != nil {
				marks[row] = p.running
			}
			if at > s.at {
				p.ahead = min(p.ahead, at)
			} else {
				p.running, p.ahead = max(p.running, at), Any
			}
		}
		p.offset, p.groups, p.quiet, s.quiet, s.heard = last, p.groups+1, None, None, s.at-s.stalled
		if s.advance(p, p.running); s.checksBacklog {
			p.open = append(p.open, passed{last, p.running, p.groups})
		}
	})
}

// goBack forgets the rows from an offset on: one that comes again, or from a slower reader, is not late because of them.
// Those before it stay, or readers that keep overtaking each other would never settle any.
func (p *partition) goBack(offset int64) {
	for len(p.open) > 0 && p.open[len(p.open)-1].offset >= offset {
		p.open = p.open[:len(p.open)-1]
	}
	if p.running = p.settled; len(p.open) > 0 {
		p.running = p.open[len(p.open)-1].running
	}
}

func (s *Source) advance(p *partition, to int64) {
	if p.running = max(p.running, to); to > s.latest {
		s.latest, s.since = to, s.at-s.stalled
		s.pace.advance(s.at, to)
	}
}

// Succeed keeps all later times of arrival at or after the present. The ingestor calls it when it starts, because the
// watermark of a predecessor may have reached the present.
func (s *Source) Succeed() { s.update(func() { s.given = s.at }) }

// Arrive raises times of arrival to at least the last watermark, so that all steps downstream agree on the time of a row.
// The ingestor calls it for rows without times of their own.
func (s *Source) Arrive(times []int64) {
	s.update(func() {
		for row, at := range times {
			times[row] = max(at, s.given)
		}
	})
}

// Settle lets the watermark pass all observed rows of a partition. The caller must know that none of these rows will come again.
func (s *Source) Settle(number int32) { s.SettleTo(number, math.MaxInt64) }

// SettleTo lets the watermark pass the rows of a partition up to and including an offset. A connector that checks its
// backlog calls it when these rows will not come again. Later rows may still fail.
func (s *Source) SettleTo(number int32, offset int64) {
	s.update(func() {
		p := s.partition(number)
		for ; len(p.open) > 0 && p.open[0].offset <= offset; p.open = p.open[1:] {
			p.settled, p.done = p.open[0].running, p.open[0].groups
		}
		if len(p.open) == 0 {
			p.settled, p.done = p.running, p.groups
		}
	})
}

// Attempt holds the watermark of a source without a log until end is called. The ingestor calls it before it observes rows
// whose sender waits for their outcome. If the rows fail, end forgets their times, so that they are not late when the sender
// repeats them.
func (s *Source) Attempt() (end func(failed bool)) {
	var open *list.Element
	s.update(func() { open = s.attempts.PushBack(s.latest) })
	return func(failed bool) {
		s.update(func() {
			if before := s.attempts.Remove(open).(int64); failed && before < s.latest {
				s.partition(0).running, s.latest = before, before
			}
		})
	}
}

// Latest returns the latest time that the source has read, and whether it has nothing more to read.
func (s *Source) Latest() (latest int64, idle bool) {
	s.update(func() { latest, idle = s.latest, s.causes == 0 && s.reading == 0 && len(s.behind) == 0 })
	return latest, idle
}

// Written returns the time with which a row moves the watermark, given its event time and the time at which its record was
// written. A row that lay in the future when it was written must not overtake other rows once a backlog has made it a row of
// the past. A timestamp more than a day before the event time is not taken for a time of writing.
func Written(at, written int64) int64 {
	if ahead := clock.Sub(at, written); ahead > jitter && ahead <= int64(24*time.Hour) {
		return written - current
	}
	return at
}

// CheckBacklog begins a backlog check. A connector calls it before it asks its system which partitions have unsettled
// records, and then passes these partitions to report. From the first call on, the watermark moves only as far as a report
// has shown to be safe.
func (s *Source) CheckBacklog() (report func(behind []int32)) {
	var bound, asked int64
	s.update(func() { s.checksBacklog, bound, asked = true, s.idle(), s.at })
	return func(behind []int32) {
		s.update(func() {
			s.bound, s.behind = bound, behind
			s.arrears.report(asked, behind)
		})
	}
}

// BacklogUnknown holds the watermark until the next report of a backlog check. A connector calls it when it cannot tell
// which partitions have records to read.
func (s *Source) BacklogUnknown() { s.CheckBacklog()([]int32{Unknown}) }

// Watermark returns the time up to which the source has admitted every row that is not late. The ingestor calls it for a barrier.
func (s *Source) Watermark() (mark int64) {
	s.update(func() {
		switch s.given = s.at; {
		case !s.dated, s.finished:
			mark = s.at
		case s.checksBacklog && s.bound == Any && s.latest != None:
			mark = None // the first records have come since the last report
		case s.checksBacklog:
			mark = s.slowest(s.bound)
		default:
			mark = s.beforeAttempts(s.idle())
		}
	})
	return mark
}

// Resume gives the source the latest time that a predecessor had read, which windows and joins have saved. The partition
// with that time may have no more records, and the watermark would otherwise go on from the earlier times of the other
// partitions.
func (s *Source) Resume(latest int64) {
	s.update(func() {
		if latest > s.latest {
			s.latest, s.since = latest, s.at-s.stalled
		}
	})
}

// slowest lowers a time to those of the partitions that have records to read.
func (s *Source) slowest(mark int64) int64 {
	for _, number := range s.behind {
		p := s.partition(number)
		mark = min(mark, max(p.settled, p.cleared))
	}
	return mark
}

// idle returns the watermark that holds if there is nothing to read.
func (s *Source) idle() int64 {
	for _, p := range s.partitions {
		// A sender whose clock is fast has only rows from the future. They count when their time has come.
		if p.ahead <= s.at {
			s.advance(p, p.ahead)
			p.ahead = Any
		}
	}
	switch {
	case s.latest == None && s.causes == 0 && s.reading == 0:
		return Any
	case s.latest == None || s.reading > 0 && !s.checksBacklog:
		return s.latest
	}
	return min(s.at, clock.Add(s.latest, max(0, s.at-s.stalled-s.since-jitter)))
}
