package postgres

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"nervix/generated/checkpoint"
)

// The stream tells nothing of tables that come or go, so the source compares the catalogue with what it has saved.

// tablesQuery lists the published tables, and the partitions whose changes come under the name of such a table. It walks
// pg_inherits itself, because pg_partition_tree would wait for the lock of each partition.
//
// A table that has left the publication and come back, or has another filter now, shows by the OID of its entry.
//
// The query also tells whether the table was created under that entry, so that the stream has all its rows. The system columns of a
// table stay in the catalogue as it was created, while ATTACH rewrites each of its other columns, SET SCHEMA its type, and SET
// LOGGED its file.
const tablesQuery = `WITH RECURSIVE tree (oid, root, member, attrs, line) AS (
	SELECT t.relid, t.relid, greatest(p.oid, (SELECT max(r.oid) FROM pg_publication_rel r WHERE r.prpubid = p.oid AND r.prrelid = ANY (line.oids)),
		(SELECT max(n.oid) FROM pg_publication_namespace n JOIN pg_class c ON c.relnamespace = n.pnnspid WHERE n.pnpubid = p.oid AND c.oid = ANY (line.oids))),
		t.attrs, line.oids
	FROM pg_publication p, pg_get_publication_tables(p.pubname::text) t,
		LATERAL (SELECT t.relid || ARRAY(SELECT a.relid::oid FROM pg_partition_ancestors(t.relid) a)) line (oids) WHERE p.pubname = $1
	UNION ALL SELECT c.oid, root, member, attrs, line || c.oid
	FROM tree JOIN pg_inherits i ON i.inhparent = tree.oid AND NOT i.inhdetachpending JOIN pg_class c ON c.oid = i.inhrelid AND c.relispartition
) SELECT DISTINCT ON (t.oid) t.oid, n.nspname, l.relname, t.member, nullif(t.root, t.oid), CASE WHEN t.root <> t.oid THEN l.relfilenode END,
	(SELECT i.xmin FROM pg_inherits i WHERE i.inhrelid = t.oid AND l.relispartition),
	l.relfilenode IN (0, t.oid) AND (
		SELECT bool_and(y.xmin = s.xmin AND EXISTS (SELECT FROM pg_attribute a WHERE a.attrelid = c.oid AND a.attnum > 0 AND a.xmin = s.xmin AND a.cmin = s.cmin))
		FROM pg_class c JOIN pg_type y ON y.oid = c.reltype JOIN pg_attribute s ON s.attrelid = c.oid AND s.attnum = -1
		WHERE c.oid = ANY (t.line) AND (c.oid = t.oid OR c.relispartition)),
	EXISTS (SELECT FROM pg_index i WHERE i.indrelid = t.oid AND i.indisprimary AND NOT i.indimmediate AND l.relreplident <> 'i'),
	(SELECT coalesce(json_agg(json_build_object('Name', a.attname, 'Number', a.attnum) ORDER BY a.attnum), '[]') FROM pg_attribute a
		WHERE t.root = t.oid AND a.attrelid = t.oid AND a.attnum > 0 AND NOT a.attisdropped AND coalesce(a.attnum = ANY (t.attrs), a.attgenerated = ''))
FROM tree t JOIN pg_class l ON l.oid = t.oid JOIN pg_namespace n ON n.oid = l.relnamespace
WHERE t.root = t.oid OR l.relkind = 'r' AND l.relpersistence = 'p' ORDER BY t.oid`

// listed is a row of tablesQuery. Its Columns are all that are published.
type listed struct {
	checkpoint.PublishedTable
	created, deferrable bool
}

func (s *session) readTables(ctx context.Context) ([]listed, error) {
	rows, err := s.catalogue.query(ctx, tablesQuery, s.plan.Publication)
	if err != nil {
		return nil, err
	}
	tables := make([]listed, len(rows))
	for i, row := range rows {
		id := func(column int) uint32 { return uint32(number(row[column])) }
		tables[i] = listed{created: string(row[7]) == "t", deferrable: string(row[8]) == "t", PublishedTable: checkpoint.PublishedTable{
			OID: id(0), Name: tableLabel(string(row[1]), string(row[2])), Member: id(3), Root: id(4), File: id(5), Attached: id(6),
		}}
		if json.Unmarshal(row[9], &tables[i].Columns) != nil {
			return nil, malformed()
		}
	}
	return tables, nil
}

// findPublished returns nil for a table that is not in the list.
func findPublished(tables []checkpoint.PublishedTable, oid uint32) *checkpoint.PublishedTable {
	if at, found := slices.BinarySearchFunc(tables, oid, func(t checkpoint.PublishedTable, oid uint32) int { return cmp.Compare(t.OID, oid) }); found {
		return &tables[at]
	}
	return nil
}

// published returns a table as it was at the last look; the zero value if it was not published then.
func (s *session) published(oid uint32) checkpoint.PublishedTable {
	return *cmp.Or(findPublished(s.bookmark.current().Published, oid), &checkpoint.PublishedTable{})
}

// list follows the publication.
func (s *session) list(ctx context.Context) error {
	defer func() { s.snapshot.listed = time.Now() }() // newer servers wait for the lock of a table here
	if err := s.readPublication(ctx); err != nil {
		return err
	}
	tables, err := s.readTables(ctx)
	if err != nil {
		return err
	}
	before := s.bookmark.current()
	cursors := before.Tables
	if !s.plan.WithoutSnapshot {
		if cursors, err = s.planSnapshot(ctx, tables); err != nil {
			return err
		}
	}
	s.review(tables)
	now := make([]checkpoint.PublishedTable, len(tables))
	for i, t := range tables {
		now[i] = t.PublishedTable
		now[i].Columns = columnNames(s.published(t.OID).Columns).follow(t.Columns, s.fields)
	}
	s.reportLosses(before.Published, now)
	after := before
	after.Published, after.Tables = now, cursors
	if !after.Equal(&before) {
		s.bookmark.change(func(at *checkpoint.Capture) { at.Published, at.Tables = now, cursors })
	}
	s.showSnapshot()
	return nil
}

// reportLosses tells of the rows and columns that have left the publication without a change in the stream.
func (s *session) reportLosses(before, now []checkpoint.PublishedTable) {
	var losses []string
	for _, was := range before {
		is, loss := findPublished(now, was.OID), ""
		switch {
		case was.Root != 0 && findPublished(now, was.Root) == nil: // the root stands for its partitions
		case is == nil:
			loss = "was dropped, or is no longer published"
		case is.Member != was.Member && is.Root == 0:
			loss = "was out of the publication for a while, or has another filter or list of columns"
		case is.Attached != was.Attached && was.Attached != 0:
			loss = "was detached"
		case is.File != was.File && is.Root == was.Root && s.truncates:
			loss = "was truncated, unless a command such as VACUUM FULL has only rewritten it"
		case is.Name != was.Name && is.Root == 0:
			loss = "was renamed to '" + is.Name + "', which metadata.table and the publication follow"
		}
		if loss != "" {
			losses = append(losses, "table '"+was.Name+"' "+loss)
		}
		for _, column := range was.Columns {
			if is != nil && is.Root == 0 && s.fields.names(column.Name) && !columnNames(is.Columns).has(column.Name, column.Number) {
				s.config.Notices.Warn("column "+column.Name, "table '"+is.Name+"' has lost the column '"+column.Name+"', so further changes lack that column, and earlier rows keep its values")
			}
		}
	}
	const mostNamed = 5
	if len(losses) > mostNamed {
		losses = append(losses[:mostNamed], fmt.Sprintf("%d more tables are affected", len(losses)-mostNamed))
	}
	if len(losses) > 0 {
		s.lose(strings.Join(losses, "; ") + "; no delete is delivered for any rows that are gone")
	}
}

// review tells what the user may not expect of the published tables.
func (s *session) review(tables []listed) {
	var empty, unfilled, deferrable, partitions string
	for _, field := range s.fields.list {
		if field.Optional && !slices.ContainsFunc(tables, func(t listed) bool { return columnNames(t.Columns).named(field.Name) }) {
			unfilled = "no table has a published column '" + field.Name + "' for the field of that name; the column may be renamed, dropped, or generated"
		}
	}
	for _, t := range slices.Backward(tables) {
		if t.deferrable {
			deferrable = "the key of table '" + t.Name + "' is deferrable, so a statement that moves keys between rows can delete the wrong rows downstream"
		}
		if t.Attached != 0 && t.Root == 0 {
			partitions = "metadata.table names partitions such as '" + t.Name + "'; set publish_via_partition_root in the publication to get the name of their table"
		}
	}
	if len(tables) == 0 {
		empty, unfilled = "publication '"+s.plan.Publication+"' has no table", ""
	}
	s.config.Notices.Warn("publication", empty)
	s.config.Notices.Warn("columns", unfilled)
	s.config.Notices.Warn("key", deferrable)
	if partitions != s.remark {
		s.remark = partitions
		s.config.Notices.Remark("partitions", partitions)
	}
}
