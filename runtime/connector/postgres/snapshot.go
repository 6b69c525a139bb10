package postgres

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"nervix/generated/checkpoint"
	"nervix/runtime/clock"
)

// snapshot is the reading of the rows that the tables had, in chunks between the transactions of the stream.
type snapshot struct {
	// pending tells that a table is not done.
	pending bool
	// running are the transactions that ran when it began or went on, at the time began. Once they have ended, the
	// stream must reach the position behind, which is 0 until then.
	running []uint32
	began   int64
	behind  uint64
	// unseen are the transactions of the stream that a query is not known to see.
	unseen []uint32
	// listed is the last look at the publication, and turn the end of the stream's turn.
	listed, turn time.Time
	// blocked tells that the last chunk has met a lock.
	blocked bool
	pace    pace
	// open are the chunks whose rows are not all settled, the oldest first.
	open []openChunk
}

// openChunk has the cursor that holds once the records before the offset end are settled.
type openChunk struct {
	end    int64
	cursor checkpoint.CapturedTable
}

// findCursor returns nil for a table that is not in the list.
func findCursor(cursors []checkpoint.CapturedTable, oid uint32) *checkpoint.CapturedTable {
	if at, found := slices.BinarySearchFunc(cursors, oid, func(t checkpoint.CapturedTable, oid uint32) int { return cmp.Compare(t.OID, oid) }); found {
		return &cursors[at]
	}
	return nil
}

// moved returns the cursors as they are behind some chunks.
func moved(cursors []checkpoint.CapturedTable, chunks []openChunk) []checkpoint.CapturedTable {
	cursors = slices.Clone(cursors)
	for _, chunk := range chunks {
		*findCursor(cursors, chunk.cursor.OID) = chunk.cursor
	}
	return cursors
}

// settleChunks moves the saved cursors behind the chunks that end at an offset or before.
func (s *session) settleChunks(next int64) {
	p, count := &s.snapshot, 0
	for count < len(p.open) && p.open[count].end <= next {
		count++
	}
	if count > 0 {
		s.bookmark.change(func(at *checkpoint.Capture) { at.Tables = moved(at.Tables, p.open[:count]) })
		p.open = p.open[count:]
	}
}

// due reports whether a chunk may follow the present transaction.
func (s *session) due() bool {
	return s.snapshot.pending && s.snapshot.behind != 0 && s.at.position >= s.snapshot.behind
}

// planSnapshot returns the cursors for the tables that are published now. A table or partition that is new gets a snapshot, unless
// it was created in the publication.
func (s *session) planSnapshot(ctx context.Context, tables []listed) (cursors []checkpoint.CapturedTable, _ error) {
	before := s.bookmark.current()
	begun := map[uint32]bool{}
	for _, t := range tables {
		switch cursor := findCursor(before.Tables, t.OID); {
		case t.Root != 0:
		case cursor != nil:
			begun[t.OID] = cursor.Member != t.Member || s.attachedAgain(t)
		default:
			begun[t.OID] = !t.created || s.published(t.OID).Root != 0 ||
				!slices.ContainsFunc(before.Tables, func(other checkpoint.CapturedTable) bool { return other.Member == t.Member })
		}
	}
	added := false
	for _, t := range tables {
		cursor := findCursor(before.Tables, t.OID)
		if t.Root != 0 {
			// The offsets of release 4 list no partitions, so none of them is known to be new.
			begun[t.OID] = !t.created && len(before.Published) > 0 && s.published(t.OID).Root != t.Root || s.attachedAgain(t)
			if begun[t.Root] || !begun[t.OID] && (cursor == nil || cursor.Done) {
				continue
			}
		}
		if cursor == nil || begun[t.OID] {
			cursor = &checkpoint.CapturedTable{OID: t.OID, Member: t.Member, Done: !begun[t.OID]}
		}
		cursors, added = append(cursors, *cursor), added || begun[t.OID]
	}
	if slices.ContainsFunc(cursors, undone) && (added || !s.snapshot.pending) {
		if err := s.beginSnapshot(ctx); err != nil {
			return nil, err
		}
	}
	s.snapshot.open = slices.DeleteFunc(s.snapshot.open, func(c openChunk) bool { return begun[c.cursor.OID] || findCursor(cursors, c.cursor.OID) == nil })
	return cursors, nil
}

// attachedAgain reports whether a partition was detached since the last look, so that the stream may lack some of its changes.
func (s *session) attachedAgain(t listed) bool {
	was := s.published(t.OID).Attached
	return was != 0 && t.Attached != 0 && was != t.Attached
}

// loaded lets the totals downstream emit.
func (s *source) loaded() { s.config.Progress.Snapshot(s.config.Rewound.Number, true) }

func undone(t checkpoint.CapturedTable) bool { return !t.Done }

func (s *session) showSnapshot() {
	if s.plan.WithoutSnapshot {
		s.loading.Store(false)
		return
	}
	at, done := s.bookmark.current(), 0
	for _, t := range at.Tables {
		if t.Done {
			done++
		}
	}
	s.snapshot.pending = done < len(at.Tables)
	s.loading.Store(s.snapshot.pending)
	state := "complete"
	if s.snapshot.pending {
		state = fmt.Sprintf("%d of %d tables read", done, len(at.Tables))
	} else if at.Loading {
		s.bookmark.change(func(at *checkpoint.Capture) { at.Loading = false })
	}
	if !s.snapshot.pending || !at.Loading {
		s.loaded()
	}
	s.config.Notices.Show("snapshot", fmt.Sprintf("%s, from offset %d", state, at.First))
}

// runningQuery returns the time and the transactions of the database. pg_current_snapshot() would leave out the youngest.
const runningQuery = `SELECT (extract(epoch FROM now()) * 1000000)::int8::text
UNION ALL SELECT backend_xid::text FROM pg_stat_activity WHERE datname = current_database() AND backend_xid IS NOT NULL
UNION ALL SELECT transaction::text FROM pg_prepared_xacts WHERE database = current_database()`

// beginSnapshot notes what the first chunk has to wait for. A transaction that runs may have changes which the stream will
// not deliver, or has delivered before a crash. And what the stream has delivered must get its former offsets again.
func (s *session) beginSnapshot(ctx context.Context) error {
	s.loading.Store(true)
	rows, err := s.catalogue.query(ctx, runningQuery)
	if err != nil {
		return err
	}
	p := &s.snapshot
	p.began, p.running, p.behind, p.turn = int64(number(rows[0][0])), nil, 0, time.Time{}
	for _, row := range rows[1:] {
		p.running = append(p.running, uint32(number(row[0])))
	}
	return nil
}

// advance does the next step of the snapshot. idle tells that the stream had nothing to read.
func (s *session) advance(ctx context.Context, idle bool) error {
	p, now := &s.snapshot, time.Now()
	var err error
	switch {
	case now.Sub(p.listed) >= 2*s.interval:
		err = s.list(ctx)
	case !p.pending:
	case s.due() && !s.within && (idle && !p.blocked || !now.Before(p.turn)):
		err = s.chunk(ctx)
		// The stream gets as much time as the chunk took, or the slot would fall behind.
		if p.turn, p.blocked = time.Now().Add(time.Since(now)), locked(err); p.blocked {
			s.waitFor("a lock on a table")
		}
	case !s.due() && !now.Before(p.turn):
		p.turn = now.Add(pollInterval)
		err = s.approach(ctx)
	}
	if locked(err) {
		return nil
	}
	return err
}

// approach looks whether the transactions have ended that the snapshot waits for.
func (s *session) approach(ctx context.Context) error {
	p := &s.snapshot
	visible, err := s.catalogue.visibility(ctx)
	if err != nil {
		return err
	}
	p.running, p.unseen = slices.DeleteFunc(p.running, visible), slices.DeleteFunc(p.unseen, visible)
	if len(p.running) > 0 {
		s.waitFor("the end of transaction " + strconv.FormatUint(uint64(p.running[0]), 10))
		return nil
	}
	if s.waitFor(""); p.behind == 0 {
		if p.behind, err = s.catalogue.flushed(ctx); err != nil {
			return err
		}
	}
	return s.confirm(true)
}

// awaitVisible returns when queries see transactions that the stream has delivered. One that waits for a synchronous standby is
// in the WAL before that.
func (s *session) awaitVisible(ctx context.Context, xids []uint32) error {
	for pause := time.Millisecond; len(xids) > 0; pause = min(2*pause, pollInterval) {
		visible, err := s.catalogue.visibility(ctx)
		if err != nil {
			return err
		}
		if xids = slices.DeleteFunc(xids, visible); len(xids) == 0 {
			break
		}
		if pause == pollInterval {
			s.waitFor("a synchronous standby to confirm transaction " + strconv.FormatUint(uint64(xids[0]), 10))
		}
		if !clock.Sleep(ctx, pause) {
			return context.Cause(ctx)
		}
	}
	return nil
}

// chunk delivers the next rows of the first table that is not read. Where a commit lies ahead, it does not wait for outcomes,
// because each wait would force a small file.
func (s *session) chunk(ctx context.Context) error {
	p, waits := &s.snapshot, !s.config.Limit.Defers() || !s.config.Raised()
	if waits {
		if err := s.drain(ctx); err != nil {
			return err
		}
	}
	if err := s.awaitVisible(ctx, p.unseen); err != nil {
		return err
	}
	p.unseen = p.unseen[:0]
	cursors := moved(s.bookmark.current().Tables, p.open)
	if at := slices.IndexFunc(cursors, undone); at >= 0 {
		read, err := s.readNext(ctx, &cursors[at])
		if !read {
			return err
		}
		p.open = append(p.open, openChunk{s.at.next, cursors[at]})
		// A chunk that is repeated may have other rows, so no offset is ever given to a second one.
		s.bookmark.skip(s.at.position, s.at.next)
		if err := s.bookmark.save(ctx, s.timeout); err != nil {
			return err
		}
	}
	last := !slices.ContainsFunc(cursors, undone)
	if !waits && !last {
		return s.deliver(ctx, false)
	}
	if err := s.drain(ctx); err != nil {
		return err
	}
	if last {
		if err := s.bookmark.save(ctx, s.timeout); err != nil {
			return err
		}
	}
	s.showSnapshot()
	return nil
}

// drain returns when all that was read is settled.
func (s *session) drain(ctx context.Context) error {
	err := s.deliver(ctx, true)
	if err == nil {
		s.settle(s.at)
	}
	return err
}
