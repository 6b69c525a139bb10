package postgres

import (
	"github.com/jackc/pgx/v5/pgconn"

	"nervix/generated/failure"
)

// hiddenQuery finds a table whose row security hides all rows, because no permissive policy lets its reader select. It
// follows views, which read as their owners unless they have security_invoker. The second column is false behind a view.
const hiddenQuery = `WITH RECURSIVE asker AS (SELECT oid FROM pg_catalog.pg_roles WHERE rolname = current_user),
reached (relation, reader) AS (
	SELECT $1::pg_catalog.regclass::pg_catalog.oid, oid FROM asker
	UNION SELECT d.refobjid, CASE WHEN (SELECT option_value::pg_catalog.bool FROM pg_catalog.pg_options_to_table(v.reloptions)
		WHERE option_name = 'security_invoker') THEN (SELECT oid FROM asker) ELSE v.relowner END
	FROM reached JOIN pg_catalog.pg_class v ON v.oid = relation AND v.relkind = 'v'
	JOIN pg_catalog.pg_rewrite w ON w.ev_class = v.oid AND w.ev_type = '1'
	JOIN pg_catalog.pg_depend d ON d.classid = w.tableoid AND d.objid = w.oid AND d.refclassid = v.tableoid
) SELECT c.relname, c.oid = $1::pg_catalog.regclass
FROM reached JOIN pg_catalog.pg_class c ON c.oid = relation JOIN pg_catalog.pg_roles u ON u.oid = reader
WHERE c.relrowsecurity AND NOT (u.rolsuper OR u.rolbypassrls) AND (c.relforcerowsecurity OR NOT pg_catalog.pg_has_role(reader, c.relowner, 'USAGE'))
	AND NOT EXISTS (SELECT FROM pg_catalog.pg_policy p, pg_catalog.unnest(p.polroles) r
		WHERE p.polrelid = c.oid AND p.polpermissive AND p.polcmd IN ('r', '*') AND (r = 0 OR pg_catalog.pg_has_role(reader, r, 'USAGE')))
ORDER BY 1 LIMIT 1`

// tableParameter is the parameter of hiddenQuery.
func (a *asker) tableParameter() [][]byte { return [][]byte{[]byte(tableName(a.keys.plan.Table))} }

// checkSecurity takes the result of hiddenQuery. A hidden table is an outage, as a missing privilege is. Behind a view it
// only gives a warning, because the view may have rows from other tables.
func (a *asker) checkSecurity(hidden *pgconn.Result) error {
	if hidden.Err != nil {
		return hidden.Err
	}
	warning := ""
	for _, row := range hidden.Rows {
		unfit := &failure.UnfitTable{Table: string(row[0]), Reason: "hides all its rows by row security; give its reader a policy for SELECT, or BYPASSRLS"}
		if string(row[1]) == "t" {
			return unfit
		}
		warning = unfit.Error()
		a.wary = true
	}
	a.config.Notices.Warn("row security", warning)
	return nil
}
