package offline

import (
	"context"
	"errors"
	"io"
	"iter"
	"math"
	"slices"
	"time"

	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/failure"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/node"
	"nervix/runtime/node/ingest"
	"nervix/runtime/node/operator"
)

// Feed is one sequence of recorded payloads for an ingestor.
type Feed struct {
	Ingestor string
	// Time is the DATETIME column of the codec's schema that tells when a record arrives. Without one, all arrive at once.
	Time *uint32
	// Next returns the next payloads, or io.EOF. They need a Piece, and stay valid until the next call. idle tells that
	// the following ones may take long, so that nothing waits for them. With a Record, the Piece lists the rows that it lacks.
	Next func() (payloads connector.Payloads, idle bool, err error)
	// Refused gets the records that do not decode, where the ingestor would log them.
	Refused func(error)
	// Decoded is told the number of rows of each part; it may be nil.
	Decoded func(rows int)
	// LeaveOut is that of codec.Sparing, for a feed that decodes by itself; it may be nil.
	LeaveOut func(unread []bool)
}

// lineBits are those of an origin that hold its line. The others number its feed.
const lineBits = 48

// Locate returns the index of the feed, and the line from 1, of the Origin of an event. The line is 0 if it is unknown.
func Locate(origin int64) (feed int, line int64) {
	return int(origin >> lineBits), origin & (1<<lineBits - 1)
}

// A record arrives at the latest time that its feed has shown so far. A wrong clock must not take the feed with it, or
// every later row would be late. So a time that jumps ahead by more than lead counts as from the future, and moves
// nothing, when most of the next records go on from before the jump. It takes a few witnesses, or a jump of days: a
// single late row looks the same.
const (
	lead      = int64(time.Minute)
	lookAhead = 32
	witnesses = 3
	farAhead  = int64(24 * time.Hour)
	// unsetBefore ends the year 1970, which a clock shows that nobody has set.
	unsetBefore = int64(365 * 24 * time.Hour)
	// mostAhead bounds the parts that are decoded in search of times.
	mostAhead = 32

	// undated is the arrival of a record that tells no time: the present.
	undated int64 = math.MinInt64
)

// cursor is the place in a feed.
type cursor struct {
	Feed
	index    int
	replay   *Replay
	ingestor *ingest.Ingestor
	logs     bool
	pace     operator.Pace
	decoding *ingest.Decoding
	piece    *connector.Piece
	// idle and ended are what Next told last.
	idle, ended bool
	// parts are decoded and not fed in whole; the first one is fed up to row.
	parts []*part
	row   int
	// round has the turns of the rows from there on that the present round feeds.
	round []batch.Turn
	// latest is the arrival of the last row that has one.
	latest int64
	// table tells a feed that is played first, and whole one that does not wait for the feeds of other ingestors.
	table, whole bool
	// unread and behind are what its ingestor was told last; see tell.
	unread, behind bool
}

// part is a group of decoded records.
type part struct {
	*ingest.Records
	times    *array.Timestamp // nil in a feed without times
	arrivals []int64          // nil until they are worked out
	// future lists the rows that are misdated. A group ends with each, because the clock must stay behind it.
	future []int
}

// Play feeds records until all feeds have ended, merged by their arrivals. The first feed wins a tie.
func (r *Replay) Play(ctx context.Context, feeds []Feed) error {
	cursors := make([]*cursor, len(feeds))
	for i, feed := range feeds {
		ingestor := r.domain.Snapshot().Ingestor(feed.Ingestor)
		if ingestor == nil {
			return errors.New("the revision has no ingestor for a feed")
		}
		if !node.NeedsShares(r.tasks) {
			ingestor.SpareShares()
		}
		pace := node.PaceOf(r.tasks, ingestor.Task, feed.Time != nil && ingestor.DatedOtherwise(*feed.Time))
		cursors[i] = &cursor{Feed: feed, index: i, replay: r, ingestor: ingestor, logs: ingestor.LogsRefusals(), pace: pace, latest: undated}
	}
	r.planJoins(cursors)
	r.planTurns(cursors)
	r.leaveOut(cursors)
	if !r.begun {
		r.begin(ctx, r.start(ctx, cursors))
	}
	for r.err == nil {
		loaded := r.load(ctx, cursors)
		if len(loaded) == 0 || r.err != nil {
			break
		}
		first := earliest(loaded)
		if len(r.interleaving) > 0 {
			r.feedRound(ctx, loaded, first)
			r.settle(ctx)
			continue
		}
		until, passed := int64(math.MaxInt64), false
		for _, c := range loaded {
			switch {
			case c == first:
				passed = true
			case first.whole && c.ingestor != first.ingestor:
			case passed:
				until = min(until, c.arrival())
			default:
				until = min(until, c.arrival()-1)
			}
		}
		first.feed(ctx, until)
		r.tell(cursors)
		r.settle(ctx)
	}
	return r.err
}

// load returns the feeds whose turn it may be, each with a part. Tables come first. One that is silent has caught up, and is
// waited for only when the other feeds have nothing either.
func (r *Replay) load(ctx context.Context, cursors []*cursor) (loaded []*cursor) {
	take := func(chosen func(*cursor) bool) {
		for _, c := range cursors {
			if chosen(c) && c.load(ctx) {
				loaded = append(loaded, c)
			}
		}
	}
	take(func(c *cursor) bool { return c.table && !c.silent() })
	if len(loaded) == 0 {
		busy := slices.ContainsFunc(cursors, func(c *cursor) bool { return !c.table && !c.silent() })
		take(func(c *cursor) bool { return !c.table || !busy })
	}
	if len(loaded) == 0 {
		take(func(c *cursor) bool { return c.table })
	}
	if r.tell(cursors) {
		r.settle(ctx)
	}
	return loaded
}

// start returns the first arrival of the feeds.
func (r *Replay) start(ctx context.Context, cursors []*cursor) int64 {
	start := int64(math.MaxInt64)
	for _, c := range cursors {
		if c.Time != nil {
			start = min(start, c.first(ctx))
		}
	}
	if start == math.MaxInt64 {
		return r.config.Start
	}
	return start
}

// first returns the first arrival of a feed, or else the earliest time in its first parts.
func (c *cursor) first(ctx context.Context) int64 {
	earliest := int64(math.MaxInt64)
	for i := 0; i < mostAhead && (i < len(c.parts) || c.decode(ctx)); i++ {
		p := c.parts[i]
		c.date(ctx, i)
		for row, at := range p.arrivals {
			if at != undated {
				return at
			}
			if p.times.IsValid(row) {
				earliest = min(earliest, int64(p.times.Value(row)))
			}
		}
	}
	return earliest
}

// load reports whether the feed has a part, and dates it.
func (c *cursor) load(ctx context.Context) bool {
	if len(c.parts) == 0 && !c.decode(ctx) {
		return false
	}
	c.date(ctx, 0)
	return true
}

// decode appends a part, unless the feed has ended.
func (c *cursor) decode(ctx context.Context) bool {
	for c.replay.err == nil {
		if c.decoding != nil {
			if records := c.decodePart(); records != nil {
				p := &part{Records: records}
				if c.Time != nil {
					p.times = records.Column(*c.Time).(*array.Timestamp)
				}
				if c.Decoded != nil {
					c.Decoded(p.Rows())
				}
				c.parts = append(c.parts, p)
				return true
			}
		}
		if c.ended {
			break
		}
		payloads, idle, err := c.Next()
		switch c.decoding, c.idle = nil, idle; {
		case errors.Is(err, io.EOF):
			c.ended = true
		case err != nil:
			c.replay.err = err
		default:
			c.decoding, c.piece = c.ingestor.Decode(ctx, payloads, int64(c.index)<<lineBits), payloads.Piece
		}
	}
	return false
}

// decodePart tells the feed of refused records instead of the log, because only the feed knows its file.
func (c *cursor) decodePart() *ingest.Records {
	c.replay.muted = true
	records := c.decoding.Next()
	c.replay.muted = false
	for _, refusal := range c.piece.Refused {
		if c.logs && !errors.Is(refusal.Err, failure.CodeExecutionStopped) {
			c.Refused(refusal.Err)
		}
	}
	c.piece.Refused = nil
	return records
}

// date works out the arrivals of a part. Those of the parts before it are known.
func (c *cursor) date(ctx context.Context, index int) {
	p := c.parts[index]
	if p.arrivals != nil {
		return
	}
	if p.times == nil {
		p.arrivals = slices.Repeat([]int64{c.latest}, p.Rows())
		return
	}
	p.arrivals = make([]int64, p.Rows())
	complete := p.times.NullN() == 0
	for row, own := range p.times.Values() {
		if complete || p.times.IsValid(row) {
			switch at := min(int64(own), lastTime); {
			case at <= c.latest:
			case clock.Sub(at, c.latest) > lead && c.misdated(ctx, at, index, row):
				p.future = append(p.future, row)
			default:
				c.latest = at
			}
		}
		p.arrivals[row] = c.latest
	}
}

// misdated reports whether the records behind a row contradict its time.
func (c *cursor) misdated(ctx context.Context, at int64, index, row int) bool {
	begins, floor := c.latest == undated, clock.Sub(c.latest, lead)
	if begins && at >= unsetBefore {
		floor = unsetBefore
	}
	// Of the times that are seen, set lie after 1970, and back go on from before the row, up to nearest.
	seen, set, back, nearest := 0, 0, 0, undated
	for next := range c.timesBehind(ctx, index, row) {
		if next >= unsetBefore+farAhead {
			set++
		}
		if next >= floor && clock.Sub(at, next) > lead {
			back, nearest = back+1, max(nearest, next)
		}
		seen++
		if seen == lookAhead {
			break
		}
	}
	unset := begins && at >= 0 && at < unsetBefore && 2*set > seen
	return unset || 2*back > seen && (back >= witnesses || clock.Sub(at, nearest) > farAhead)
}

// timesBehind lists the times behind a row of a part. It decodes further parts, but waits for no idle feed.
func (c *cursor) timesBehind(ctx context.Context, index, row int) iter.Seq[int64] {
	return func(yield func(int64) bool) {
		for row++; index < len(c.parts) || !c.idle && index < mostAhead && c.decode(ctx); index, row = index+1, 0 {
			for p := c.parts[index]; row < p.Rows(); row++ {
				if p.times.IsValid(row) && !yield(int64(p.times.Value(row))) {
					return
				}
			}
		}
	}
}

// arrival is that of the next row.
func (c *cursor) arrival() int64 {
	if arrivals, row := c.parts[0].arrivals, c.row+len(c.round); row < len(arrivals) {
		return arrivals[row]
	}
	return undated
}

// feed feeds the next rows that may go together, as far as they arrive until a time.
func (c *cursor) feed(ctx context.Context, until int64) {
	r, p := c.replay, c.parts[0]
	if c.table {
		c.feedTable(ctx)
		return
	}
	if r.Advance(ctx, c.arrival()) != nil {
		return
	}
	last := len(p.arrivals)
	switch c.pace {
	case operator.ByRecord:
		last = min(last, c.row+1)
	case operator.ByInstant:
		until = min(until, r.clock.Now())
	case operator.ByBatch:
		until = min(until, max(r.clock.Now(), r.beforeExpiry()))
	}
	for len(p.future) > 0 && p.future[0] < c.row {
		p.future = p.future[1:]
	}
	if len(p.future) > 0 {
		last = min(last, p.future[0]+1)
	}
	end, now := c.row, r.clock.Now()
	for ; end < last && (end == c.row || p.arrivals[end] <= until); end++ {
		p.arrivals[end] = max(p.arrivals[end], now)
	}
	if end > c.row {
		r.clock.Advance(p.arrivals[end-1]) // no deadline is met before these rows are in
	}
	if c.whole && len(p.future) > 0 && p.future[0] == end-1 {
		c.ingestor.Feed(ctx, p.Records, c.row, p.arrivals[c.row:end-1:end-1], nil)
		c.ingestor.FeedMisdated(ctx, p.Records, end-1, p.arrivals[end-1:end:end])
	} else {
		c.ingestor.Feed(ctx, p.Records, c.row, p.arrivals[c.row:end:end], r.turnsOf(p.arrivals[c.row:end]))
	}
	c.pass(end)
}

// pass goes on to a row of the first part, or behind its last.
func (c *cursor) pass(row int) {
	c.row = row
	if row == len(c.parts[0].arrivals) {
		c.parts[0] = nil
		c.parts, c.row = c.parts[1:], 0
	}
}
