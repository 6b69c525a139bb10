package offline

import (
	"context"
	"slices"

	"nervix/runtime/node"
)

// planJoins chooses how the feeds of a graph with joins take turns. Two files whose times interleave would make tiny batches.
// Whole parts avoid that where no result depends on the clock, and no row gets its time from it.
func (r *Replay) planJoins(cursors []*cursor) {
	if len(r.joins) == 0 {
		return
	}
	for _, c := range cursors {
		c.table = len(cursors) > 1 && node.FillsTables(r.tasks, c.ingestor.Task)
	}
	whole := node.Timeless(r.tasks) && !slices.ContainsFunc(cursors, func(c *cursor) bool {
		return !c.table && c.Time != nil && !c.ingestor.DatedBy(*c.Time)
	})
	for _, c := range cursors {
		c.whole = whole && !c.table
	}
	r.tell(cursors)
}

// silent reports whether a feed has nothing for now, or for good.
func (c *cursor) silent() bool {
	return len(c.parts) == 0 && (c.ended || c.idle && c.decoding != nil && c.decoding.Done())
}

// tell lets the joins know how the feeds stand, and reports whether that has changed. A feed has caught up while it is silent.
// One whose next row may be earlier than the clock reads a backlog: it would look idle otherwise, and release rows too early.
func (r *Replay) tell(cursors []*cursor) (changed bool) {
	if len(r.joins) == 0 {
		return false
	}
	for _, c := range cursors {
		next := c.latest
		if len(c.parts) > 0 && c.parts[0].arrivals != nil {
			next = c.arrival()
		}
		unread, behind := !c.silent(), c.whole && next < r.clock.Now() && (len(c.parts) > 0 || !c.ended)
		if unread != c.unread {
			c.ingestor.Unread(unread)
		}
		if behind && !c.behind {
			c.ingestor.Progress().Begin()
		} else if c.behind && !behind {
			c.ingestor.Progress().End()
		}
		c.unread, c.behind, changed = unread, behind, changed || unread != c.unread || behind != c.behind
	}
	for _, join := range r.joins {
		join.SourcesMoved()
	}
	return changed
}

// feedTable feeds a part and leaves the clock where it is, which the other feeds begin with.
func (c *cursor) feedTable(ctx context.Context) {
	p := c.parts[0]
	for row, at := range p.arrivals {
		p.arrivals[row] = max(at, c.replay.clock.Now())
	}
	c.ingestor.Feed(ctx, p.Records, 0, p.arrivals, nil)
	c.pass(len(p.arrivals))
}
