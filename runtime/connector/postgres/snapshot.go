package postgres

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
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
}

// due reports whether a chunk may follow the present transaction.
func (s *session) due() bool {
	return s.snapshot.pending && s.snapshot.behind != 0 && s.at.position >= s.snapshot.behind
}

// tablesQuery tells a table that has left the publication and come back, or has another filter now, by the OID of its entry.
//
// It also tells whether the table was created under that entry, so that the stream has all its rows. The system columns of a table
// stay in the catalogue as it was created, while ATTACH rewrites each of its other columns, and SET SCHEMA its type.
const tablesQuery = `SELECT t.relid, greatest(p.oid, (SELECT max(r.oid) FROM pg_publication_rel r WHERE r.prpubid = p.oid AND r.prrelid = ANY (line.oids)),
		(SELECT max(n.oid) FROM pg_publication_namespace n JOIN pg_class c ON c.relnamespace = n.pnnspid WHERE n.pnpubid = p.oid AND c.oid = ANY (line.oids))),
	(SELECT bool_and(y.xmin = s.xmin AND EXISTS (SELECT FROM pg_attribute a WHERE a.attrelid = c.oid AND a.attnum > 0 AND a.xmin = s.xmin AND a.cmin = s.cmin))
		FROM pg_class c JOIN pg_type y ON y.oid = c.reltype JOIN pg_attribute s ON s.attrelid = c.oid AND s.attnum = -1
		WHERE c.oid = t.relid OR c.oid = ANY (line.oids) AND c.relispartition)
FROM pg_publication p, pg_get_publication_tables(p.pubname::text) t,
	LATERAL (SELECT t.relid || ARRAY(SELECT a.relid::oid FROM pg_partition_ancestors(t.relid) a)) line (oids) WHERE p.pubname = $1 ORDER BY 1`

// list follows the publication, and returns its tables. One that is new gets a snapshot, unless it was created in the publication.
func (s *session) list(ctx context.Context) (tables []checkpoint.CapturedTable, _ error) {
	defer func() { s.snapshot.listed = time.Now() }() // newer servers wait for the lock of a table here
	if err := s.readPublication(ctx); err != nil {
		return nil, err
	}
	rows, err := s.catalogue.query(ctx, tablesQuery, s.plan.Publication)
	if err != nil {
		return nil, err
	}
	before, added, changed := s.bookmark.current().Tables, false, false
	for _, row := range rows {
		t := checkpoint.CapturedTable{OID: uint32(number(row[0])), Member: uint32(number(row[1]))}
		at, known := slices.BinarySearchFunc(before, t.OID, func(t checkpoint.CapturedTable, oid uint32) int { return int(t.OID) - int(oid) })
		if known && before[at].Member == t.Member {
			t = before[at]
		} else {
			t.Done = !known && string(row[2]) == "t" && slices.ContainsFunc(before, func(other checkpoint.CapturedTable) bool { return other.Member == t.Member })
			added, changed = added || !t.Done, true
		}
		tables = append(tables, t)
	}
	s.single = len(tables) == 1
	warning := ""
	if len(tables) == 0 {
		warning = "publication '" + s.plan.Publication + "' has no table"
	}
	s.config.Notices.Warn("publication", warning)
	if s.plan.WithoutSnapshot {
		s.loading.Store(false)
		return tables, nil
	}
	if slices.ContainsFunc(tables, undone) && (added || !s.snapshot.pending) {
		if err := s.beginSnapshot(ctx); err != nil {
			return nil, err
		}
	}
	if changed || len(tables) != len(before) {
		s.bookmark.change(func(at *checkpoint.Capture) { at.Tables = tables })
	}
	s.showSnapshot()
	return tables, nil
}

func undone(t checkpoint.CapturedTable) bool { return !t.Done }

func (s *session) showSnapshot() {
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
		_, err = s.list(ctx)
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
	return s.stream.confirm(s.bookmark.confirmed.Load(), true)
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

// chunk delivers the next rows of the first table that is not done.
func (s *session) chunk(ctx context.Context) error {
	if err := s.deliver(ctx, true); err != nil {
		return err
	}
	s.settle(s.at)
	if err := s.awaitVisible(ctx, s.snapshot.unseen); err != nil {
		return err
	}
	s.snapshot.unseen = s.snapshot.unseen[:0]
	tables := slices.Clone(s.bookmark.current().Tables)
	cursor := &tables[slices.IndexFunc(tables, undone)]
	t, err := s.publish(ctx, cursor.OID)
	if err != nil {
		return err
	}
	if t == nil {
		_, err = s.list(ctx)
		return err
	}
	err = s.readChunk(ctx, t, cursor)
	same := true
	if err == nil || code(err) != "" && !locked(err) { // the query may have waited for an ALTER TABLE
		var lost error
		if same, lost = s.catalogue.unchanged(ctx, cursor.OID, t.definition); !same {
			err = lost
		}
	}
	if err != nil || !same {
		s.records, s.bytes = nil, 0
		return s.denied(t.definition, err)
	}
	s.waitFor("")
	// A chunk that is repeated may have other rows, so no offset is ever given to a second one.
	s.at.next += int64(len(s.records))
	s.bookmark.change(func(at *checkpoint.Capture) { at.Next = s.at.next })
	if err := s.bookmark.save(ctx, s.timeout); err != nil {
		return err
	}
	if err := s.deliver(ctx, true); err != nil {
		return err
	}
	s.bookmark.change(func(at *checkpoint.Capture) { at.Tables = tables })
	if s.settle(s.at); !cursor.Done {
		return nil // the next chunk waits for this save
	}
	if err := s.bookmark.save(ctx, s.timeout); err != nil {
		return err
	}
	s.snapshot.pace = pace{}
	s.showSnapshot()
	return nil
}

// published is a table with the columns and rows that the publication has of it.
type published struct {
	*definition
	relation *relation
	filter   string
}

// Before version 18 the view has generated columns, although the stream has none.
const publishedQuery = `SELECT rowfilter, current_setting('server_version_num')::int >= 180000, unnest(attnames) FROM pg_publication_tables
WHERE pubname = $1 AND schemaname = $2 AND tablename = $3`

// publish describes a table as the stream would now, and compares it with the codec. It returns nil for one that is not published.
func (s *session) publish(ctx context.Context, oid uint32) (*published, error) {
	now, err := s.catalogue.define(ctx, oid)
	if now == nil {
		return nil, err
	}
	rows, err := s.catalogue.query(ctx, publishedQuery, s.plan.Publication, now.schema, now.name)
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	t := &relation{oid: oid, name: tableLabel(now.schema, now.name), deletes: s.deletes}
	for _, column := range now.columns {
		if (!column.generated || string(rows[0][1]) == "t") && slices.ContainsFunc(rows, func(row [][]byte) bool { return string(row[2]) == column.Name }) {
			t.columns, t.anonymous = append(t.columns, column.FieldDescription), append(t.anonymous, !now.full && column.place == 0)
		}
	}
	if len(now.key) == 0 && !s.plan.WithoutSnapshot {
		return nil, &failure.UnfitTable{Table: t.name, Reason: "has no key by which a snapshot could go on; give it a primary key, or write WITHOUT SNAPSHOT"}
	}
	if t.shape, err = s.catalogue.shape(ctx, t.columns); err != nil {
		return nil, err
	}
	return &published{definition: now, relation: t, filter: string(rows[0][0])}, s.fit(t)
}

// readChunk makes records of the rows behind a cursor, and moves it. Only the server compares keys.
func (s *session) readChunk(ctx context.Context, t *published, cursor *checkpoint.CapturedTable) error {
	var key []string
	signature := ""
	for _, column := range t.key {
		key, signature = append(key, quote(column.Name)), signature+quote(column.Name)+column.cast
	}
	if cursor.Key != signature {
		cursor.Key, cursor.After, cursor.Last = signature, nil, nil
	}
	if len(cursor.Last) == 0 {
		text := "SELECT " + strings.Join(key, ", ") + " FROM " + t.from + " ORDER BY " + strings.Join(key, " DESC, ") + " DESC LIMIT 1"
		err := s.catalogue.scan(ctx, t.definition, text, nil, func(values [][]byte) { cursor.Last = keyOf(values) })
		if cursor.Done = len(cursor.Last) == 0; cursor.Done || err != nil {
			return err
		}
	}
	limit, last, rest := s.snapshot.pace.limit(s.chunkRows), make([][]byte, len(key)), false
	scanned := 0
	err := s.catalogue.scan(ctx, t.definition, t.chunkQuery(key, len(cursor.After) > 0, limit), texts(slices.Concat(cursor.Last, cursor.After)), func(values [][]byte) {
		if rest = s.bytes > groupBytes; rest {
			return
		}
		if scanned++; string(values[len(key)]) == "t" {
			payload := s.write(t.relation.shape, values[len(key)+1:], nil)
			s.records = append(s.records, record{payload: payload, of: t.relation, offset: s.at.next + int64(len(s.records)), time: s.snapshot.began})
			s.bytes += len(payload)
		}
		for i := range last {
			last[i] = append(last[i][:0], values[i]...)
		}
	})
	s.snapshot.pace.learn(scanned, s.bytes)
	if cursor.After = keyOf(last); scanned < limit && !rest {
		*cursor = checkpoint.CapturedTable{OID: cursor.OID, Member: cursor.Member, Done: true}
	}
	return err
}

// chunkQuery selects the key, the verdict of the row filter and the published columns. As a condition, the filter could make the query
// pass over any number of rows. Its parameters are the highest key and, with after, the last one read.
func (t *published) chunkQuery(key []string, after bool, limit int) string {
	var places, order []string
	for i := range 2 * len(key) {
		places, order = append(places, "$"+strconv.Itoa(i+1)), append(order, strconv.Itoa(i+1))
	}
	keys := strings.Join(key, ", ")
	text := "SELECT " + keys + ", (" + cmp.Or(t.filter, "true") + ")"
	for _, column := range t.relation.columns {
		text += ", " + quote(column.Name)
	}
	text += " FROM " + t.from + " WHERE (" + keys + ") <= (" + strings.Join(places[:len(key)], ", ") + ")"
	if after {
		text += " AND (" + keys + ") > (" + strings.Join(places[len(key):], ", ") + ")"
	}
	return text + " ORDER BY " + strings.Join(order[:len(key)], ", ") + " LIMIT " + strconv.Itoa(limit)
}

func keyOf(values [][]byte) (key []string) {
	for _, value := range values {
		key = append(key, string(value))
	}
	return key
}

// denied words the failure of a query that reads a table. The server's message about a key that does not fit would repeat it.
func (s *session) denied(t *definition, err error) error {
	switch state := code(err); {
	case state == "42501":
		return unprepared("the user may not read all rows of table '"+tableLabel(t.schema, t.name)+"'",
			"GRANT USAGE ON SCHEMA "+quote(t.schema)+" and GRANT SELECT ON "+t.quoted()+" to it, and under row security ALTER ROLE … BYPASSRLS")
	case strings.HasPrefix(state, "22"), strings.HasPrefix(state, "23"):
		return &failure.UnfitTable{Table: tableLabel(t.schema, t.name), Reason: "refuses a key that it had before (SQLSTATE " + state + "); REWIND INGESTOR " + s.config.Ingestor}
	}
	return err
}
