package postgres

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
)

// readNext makes records of the rows behind a cursor, and moves the cursor. It reports false if the table has changed meanwhile.
func (s *session) readNext(ctx context.Context, cursor *checkpoint.CapturedTable) (bool, error) {
	oid := cmp.Or(s.published(cursor.OID).Root, cursor.OID)
	t, err := s.publish(ctx, oid)
	if err == nil && t != nil && oid != cursor.OID {
		t, err = s.narrow(ctx, t, cursor.OID)
	}
	if err != nil {
		return false, err
	}
	if t == nil {
		return false, s.list(ctx)
	}
	records, size, at := len(s.records), s.bytes, s.at
	err = s.readChunk(ctx, t, cursor)
	same := true
	if err == nil || code(err) != "" && !locked(err) { // the query may have waited for an ALTER TABLE
		var lost error
		same, lost = s.catalogue.unchanged(ctx, oid, t.definition)
		if !same {
			err = lost
		}
	}
	if err != nil || !same {
		s.records, s.bytes, s.at = s.records[:records], size, at
		return false, s.denied(t.definition, err)
	}
	if cursor.Done {
		s.snapshot.pace = pace{}
	}
	s.waitFor("")
	return true, nil
}

// A privilege on a table does not cover a query that names one of its partitions.
const partitionQuery = `SELECT oid::regclass, has_table_privilege(oid, 'SELECT') AND has_schema_privilege(relnamespace, 'USAGE'),
	coalesce(pg_get_partition_constraintdef(oid), 'true') FROM pg_class WHERE oid = $1 AND relispartition`

// narrow limits a table to the rows of one partition. It returns nil if that partition is gone.
func (s *session) narrow(ctx context.Context, t *published, partition uint32) (*published, error) {
	rows, err := s.catalogue.query(ctx, partitionQuery, strconv.FormatUint(uint64(partition), 10))
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	t.rows = string(rows[0][0])
	if string(rows[0][1]) != "t" {
		t.rows = "(SELECT * FROM " + t.from + " WHERE " + string(rows[0][2]) + ") part"
	}
	return t, nil
}

// published is a table with the columns and rows that the publication has of it.
type published struct {
	*definition
	relation *relation
	// rows is what a chunk selects from.
	rows, filter string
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
	if err := s.followRenames(t, now); err != nil {
		return nil, err
	}
	if t.shape, err = s.catalogue.shape(ctx, t.columns); err != nil {
		return nil, err
	}
	return &published{definition: now, relation: t, rows: now.from, filter: string(rows[0][0])}, s.fields.fit(t)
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
		text := "SELECT " + strings.Join(key, ", ") + " FROM " + t.rows + " ORDER BY " + strings.Join(key, " DESC, ") + " DESC LIMIT 1"
		err := s.catalogue.scan(ctx, t.definition, text, nil, func(values [][]byte) { cursor.Last = keyOf(values) })
		if cursor.Done = len(cursor.Last) == 0; cursor.Done || err != nil {
			return err
		}
	}
	limit, last, rest := s.snapshot.pace.limit(s.chunkRows), make([][]byte, len(key)), false
	scanned, before := 0, s.bytes
	err := s.catalogue.scan(ctx, t.definition, t.chunkQuery(key, len(cursor.After) > 0, limit), texts(slices.Concat(cursor.Last, cursor.After)), func(values [][]byte) {
		rest = s.bytes-before > groupBytes
		if rest {
			return
		}
		if scanned++; string(values[len(key)]) == "t" {
			payload := s.write(t.relation.shape, values[len(key)+1:], nil)
			s.at.next++
			s.records = append(s.records, record{payload: payload, of: t.relation, offset: s.at.next - 1, time: s.snapshot.began, after: s.at})
			s.bytes += len(payload)
		}
		for i := range last {
			last[i] = append(last[i][:0], values[i]...)
		}
	})
	s.snapshot.pace.learn(scanned, s.bytes-before)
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
	text += " FROM " + t.rows + " WHERE (" + keys + ") <= (" + strings.Join(places[:len(key)], ", ") + ")"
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
	case unconvertible(err):
		return &failure.UnfitTable{Table: tableLabel(t.schema, t.name), Reason: "has text that cannot be converted to UTF-8; mend that row"}
	case strings.HasPrefix(state, "22"), strings.HasPrefix(state, "23"):
		return &failure.UnfitTable{Table: tableLabel(t.schema, t.name), Reason: "refuses a key that it had before (SQLSTATE " + state + "); REWIND INGESTOR " + s.config.Ingestor}
	}
	return err
}
