package postgres

import (
	"context"
	"slices"

	"nervix/runtime/connector/table"
)

// durabilityQuery returns how the session commits, and an UNLOGGED table among a table, its partitions and those behind its view.
const durabilityQuery = `WITH RECURSIVE holding (oid) AS (
	SELECT $1::pg_catalog.regclass::pg_catalog.oid
	UNION SELECT below.oid FROM holding, LATERAL (
		SELECT inhrelid FROM pg_catalog.pg_inherits WHERE inhparent = holding.oid
		UNION SELECT d.refobjid FROM pg_catalog.pg_rewrite r JOIN pg_catalog.pg_depend d ON d.objid = r.oid
		WHERE r.ev_class = holding.oid AND d.classid = r.tableoid AND d.refclassid = 'pg_catalog.pg_class'::pg_catalog.regclass
	) AS below (oid)
)
SELECT pg_catalog.current_setting('synchronous_commit'),
	(SELECT pg_catalog.min(relname::pg_catalog.text) FROM holding JOIN pg_catalog.pg_class USING (oid) WHERE relpersistence = 'u')`

// warnOfCrashes tells of a commit that a crash of the server undoes.
func (d *database) warnOfCrashes(ctx context.Context) error {
	if !d.acknowledged {
		return nil
	}
	found := d.conn.ExecParams(ctx, durabilityQuery, [][]byte{[]byte(tableName(d.plan.Table))}, nil, nil, nil).Read()
	warning := ""
	switch {
	case len(found.Rows) == 0:
	case len(found.Rows[0][1]) > 0:
		warning = "table '" + string(found.Rows[0][1]) + "' is UNLOGGED, so a crash of the server loses its acknowledged rows"
	case string(found.Rows[0][0]) == "off":
		warning = "synchronous_commit is off, so a crash of the server loses the last acknowledged rows"
	}
	d.notices.Warn("durability", warning)
	return found.Err
}

// uniqueQuery returns the columns of a plain table's unique keys, and whether each is computed. A table without one gives a row of
// nulls, and a view or a partitioned table no row.
const uniqueQuery = `SELECT a.attname, a.attgenerated <> '' OR i.indexprs IS NOT NULL FROM pg_catalog.pg_class c
LEFT JOIN pg_catalog.pg_index i ON i.indrelid = c.oid AND (i.indisunique OR i.indisexclusion)
LEFT JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid AND a.attnum = ANY (i.indkey)
WHERE c.oid = $1::pg_catalog.regclass AND c.relkind = 'r'`

// warnOfNoKey tells of an ON CONFLICT that no row can meet. The server itself refuses one that names its key.
func (d *database) warnOfNoKey(ctx context.Context) error {
	if d.plan.Conflict == nil || len(d.plan.Conflict.Columns) > 0 {
		return nil
	}
	found := d.conn.ExecParams(ctx, uniqueQuery, [][]byte{[]byte(tableName(d.plan.Table))}, nil, nil, nil).Read()
	table.WarnOfNoKey(d.notices, d.plan.Table, len(found.Rows) > 0 && !slices.ContainsFunc(found.Rows, func(part [][]byte) bool {
		return string(part[1]) == "t" || slices.ContainsFunc(d.columns, func(c column) bool { return c.name == string(part[0]) })
	}))
	return found.Err
}

// nullKeysQuery returns the columns of a table's unique keys, and whether nulls differ in each. Only version 15 and later can make them equal.
const nullKeysQuery = `SELECT i.indexrelid, a.attname, NOT a.attnotnull AND pg_catalog.to_jsonb(i) ->> 'indnullsnotdistinct' IS DISTINCT FROM 'true'
FROM pg_catalog.pg_index i JOIN pg_catalog.pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = ANY (i.indkey[0:i.indnkeyatts - 1])
WHERE i.indrelid = $1::pg_catalog.regclass AND i.indisunique`

// readNullKeys also ends the warning of such keys when the table has none any more.
func (d *database) readNullKeys(ctx context.Context) error {
	if d.plan.Conflict == nil {
		return nil
	}
	found := d.conn.ExecParams(ctx, nullKeysQuery, [][]byte{[]byte(tableName(d.plan.Table))}, nil, nil, nil).Read()
	if found.Err != nil {
		return found.Err
	}
	d.nullKeys = table.NullKeys{}
	for _, part := range found.Rows {
		at := slices.IndexFunc(d.columns, func(c column) bool { return c.name == string(part[1]) })
		d.nullKeys.Add(string(part[0]), at, string(part[2]) == "t")
	}
	for _, part := range found.Rows {
		if named := d.plan.Conflict.Columns; len(named) > 0 && !slices.Contains(named, string(part[1])) {
			d.nullKeys.Remove(string(part[0]))
		}
	}
	if !d.nullKeys.Possible() {
		d.missed = false
		d.notices.Warn(table.NullKeySubject, "")
	}
	return nil
}
