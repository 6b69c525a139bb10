package offline

import (
	"context"
	"math"
	"slices"

	"nervix/runtime/batch"
	"nervix/runtime/node"
)

// planTurns lets a graph take whole batches although its steps depend on when each row comes; see node.TakesTurns.
func (r *Replay) planTurns(cursors []*cursor) {
	r.inTurns = node.TakesTurns(r.tasks) && !slices.ContainsFunc(cursors, func(c *cursor) bool {
		return c.Time != nil && c.ingestor.DatedOtherwise(*c.Time)
	})
	r.interleaving = nil
	if !r.inTurns {
		return
	}
	r.datedBranches = node.DateBranches(r.tasks)
	for _, c := range cursors {
		c.pace = node.PaceInTurns(r.tasks, c.ingestor.Task)
	}
	r.interleaving = slices.DeleteFunc(slices.Clone(r.tasks), func(task *node.Task) bool { return !task.Interleaves() })
}

// turnsOf numbers the next rows; nil if the graph takes no turns.
func (r *Replay) turnsOf(arrivals []int64) []batch.Turn {
	if !r.inTurns {
		return nil
	}
	turns := make([]batch.Turn, len(arrivals))
	for i, at := range arrivals {
		turns[i] = batch.Turn{At: at, Number: r.turn + int64(i)}
	}
	r.turn += int64(len(turns))
	return turns
}

// beforeExpiry returns the last time up to which no branch can end, if a row would notice that.
func (r *Replay) beforeExpiry() int64 {
	if !r.inTurns || !r.datedBranches || len(r.expiries) == 0 {
		return math.MaxInt64
	}
	return slices.Min(r.expiries) - 1
}

// feedRound feeds all feeds at once, up to the end of the part that ends first. Two files whose times interleave would
// otherwise reach a correlator row by row.
func (r *Replay) feedRound(ctx context.Context, loaded []*cursor, first *cursor) {
	if r.Advance(ctx, first.arrival()) != nil {
		return
	}
	fed, now := []*cursor{first}, r.clock.Now()
	for c := first; c.row < len(c.parts[0].arrivals); {
		p, row := c.parts[0], c.row+len(c.round)
		now = max(now, p.arrivals[row])
		p.arrivals[row], c.round = now, append(c.round, batch.Turn{At: now, Number: r.turn})
		r.turn++
		if row+1 == len(p.arrivals) || slices.Contains(p.future, row) {
			break
		}
		c = earliest(loaded)
		if len(c.round) > 0 {
			continue
		}
		// The rows of one ingestor must pass its steps in their order.
		if slices.ContainsFunc(fed, func(other *cursor) bool { return other.ingestor == c.ingestor }) {
			break
		}
		fed = append(fed, c)
	}
	r.clock.Advance(now)
	for _, c := range fed {
		p, end := c.parts[0], c.row+len(c.round)
		c.ingestor.Feed(ctx, p.Records, c.row, p.arrivals[c.row:end:end], c.round)
		c.round = nil
		c.pass(end)
	}
	r.settleExcept(ctx, r.interleaving)
	for _, task := range r.interleaving {
		task.Interleave(ctx)
	}
}

// earliest returns the feed whose next row arrives first. The first feed wins a tie.
func earliest(loaded []*cursor) *cursor {
	first := loaded[0]
	for _, c := range loaded[1:] {
		if c.arrival() < first.arrival() {
			first = c
		}
	}
	return first
}
