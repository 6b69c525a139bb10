package postgres

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"nervix/runtime/connector/table"
)

// reasons name the SQLSTATEs, and the classes of them, that the values of a row cause. The server's own messages
// repeat the values.
var reasons = map[string]string{
	"21":    "its key stands for several rows",
	"22":    "a value does not fit the type of its column",
	"22001": "a text is too long for its column",
	"22003": "a number is out of the range of its column",
	"22021": "a text holds the character NUL",
	"22P05": "a text holds a character that the database cannot store",
	"23":    "it violates a constraint",
	"23502": "a value is null that must not be",
	"23503": "it violates a foreign key",
	"23505": "its key exists",
	"23514": "it fails a check, or no partition takes it",
	"23P01": "it violates an exclusion constraint",
	"44":    "it fails the check option of the view",
	"54000": "a value is too large for the table or an index",
	"54001": "a value is nested too deeply",
	"P0":    "a trigger refuses it",
}

// passing are the classes of SQLSTATEs about the session and the server: connection, transaction state, rollback,
// resources, locks, operator and system.
const passing = "08 25 40 53 55 57 58"

// mendable are further SQLSTATEs that an administrator mends: a missing privilege, table, column, function or type,
// a sequence at its end, and damaged data. A trigger may meet them for only some rows, but those rows are good.
var mendable = []string{"42501", "42P01", "42703", "42883", "42704", "3F000", "2200H", "XX001", "XX002"}

func ofDatabase(e *pgconn.PgError) bool { return slices.Contains(mendable, e.Code) && !lacksNamed(e) }

// lacksNamed reports whether an object is missing whose name stands in no statement. It may be a value, such as the language of a text.
func lacksNamed(e *pgconn.PgError) bool {
	return e.Code == "42704" && e.Position == 0 && e.InternalPosition == 0
}

// raised is the routine behind RAISE of PL/pgSQL, whose code and message are the author's choice.
const raised = "exec_stmt_raise"

// reason returns why a row is refused; empty when the code does not tell.
func reason(e *pgconn.PgError) string {
	switch {
	case e.Routine == raised:
		return reasons["P0"]
	case e.Code == "42501" && e.Routine == "ExecWithCheckOptions":
		return "it violates a row security policy"
	case ofDatabase(e):
		return ""
	case e.Code == "42601" && e.Where == "": // how tsvector and others refuse their input
		return reasons["22"]
	}
	return cmp.Or(reasons[e.Code], reasons[class(e)])
}

func class(e *pgconn.PgError) string { return e.Code[:min(2, len(e.Code))] }

// mayBeOfValues is false for an error of the session, the server or the statement. One with a position lies in the
// statement, unless a type has parsed a value.
func mayBeOfValues(e *pgconn.PgError) bool {
	return e.SeverityUnlocalized == "ERROR" && !strings.Contains(passing, class(e)) && (e.Position == 0 || e.Where != "")
}

// judge turns the error of an insertion into the refusal of a row, into trouble, or into an unexplained answer.
func (d *database) judge(ctx context.Context, err error, alone bool) error {
	e, answered := errors.AsType[*pgconn.PgError](err)
	if !answered || !mayBeOfValues(e) {
		return d.trouble(err)
	}
	if e.Code == "428C9" && e.Where == "" && !d.replica {
		return fmt.Errorf("%w; leave the generated column out of VALUES, or copy an identity column with %s in the client", d.trouble(err), replicaSetting)
	}
	facts := "SQLSTATE " + e.Code
	if reason(e) == "" {
		return d.doubt(ctx, e, alone)
	}
	switch {
	case e.Routine == raised:
	case e.ConstraintName != "" && d.isUnwritten(ctx, e):
		return fmt.Errorf("every row violates the constraint '%s', because VALUES names none of its columns (%s)", e.ConstraintName, facts)
	case e.ConstraintName != "" && e.DataTypeName != "" && alone && d.unfit(ctx, e.Code) == "" && d.refusesNulls(ctx, e.Code):
		// The check of a domain. Mostly a default fails it, but a generated column may do so for nulls too.
		facts = "constraint '" + e.ConstraintName + "', " + facts
		return &table.Unexplained{Code: facts, Cause: fmt.Errorf("even a row of nulls fails a check; check the defaults of the table (%s)", facts)}
	case e.ConstraintName != "":
		facts = "constraint '" + e.ConstraintName + "', " + facts
	case e.Code == "23514" && d.options.AwaitsPartition: // a check has a name
		return fmt.Errorf("no partition of table '%s' takes the next row (%s)", d.plan.Table, facts)
	case e.Code == "23502" && !d.writes(e):
		// Mostly no row could avoid it. But a generated column or a trigger may pass on a null of the row.
		column := cmp.Or(e.ColumnName, "of type "+e.DataTypeName)
		return &table.Unexplained{Code: facts, Cause: fmt.Errorf("column '%s' must not be null, and VALUES does not name it (%s)", column, facts)}
	case e.ColumnName != "":
		facts = "column '" + e.ColumnName + "', " + facts
	case e.Code == "42501" && d.lacksPolicy(ctx):
		return fmt.Errorf("no row security policy of table '%s' lets the user insert (%s)", d.plan.Table, facts)
	case alone && class(e) != "23":
		column := d.unfit(ctx, e.Code)
		if column == "" && class(e) == "22" && d.refusesNulls(ctx, e.Code) {
			// Mostly a default does not fit its column. But a generated column or a trigger may fail on nulls too.
			return &table.Unexplained{Code: facts, Cause: fmt.Errorf("%s, even in a row of nulls; check the defaults of the table (%s)", reason(e), facts)}
		}
		facts = column + facts
	}
	return table.Refused(d.plan.Table, reason(e)+" ("+facts+")")
}

// doubt judges an answer whose code does not blame a row. A type may refuse its input with any code, even that of a
// missing table, as regclass does. So the batch is halved until one row is left, and its values are cast.
func (d *database) doubt(ctx context.Context, e *pgconn.PgError, alone bool) error {
	facts := "SQLSTATE " + e.Code
	if alone {
		if column := d.unfit(ctx, e.Code); column != "" {
			return table.Refused(d.plan.Table, reasons["22"]+" ("+column+facts+")")
		}
		if ofDatabase(e) {
			return d.trouble(e)
		}
	}
	return &table.Unexplained{Code: facts, Cause: d.trouble(e)}
}

// writes reports whether the null of an error can be one that the row holds.
func (d *database) writes(e *pgconn.PgError) bool {
	if e.ColumnName == "" { // a domain refuses it
		return d.nulls
	}
	// With a context, a trigger has met the column in another table.
	return e.Where == "" && slices.ContainsFunc(d.columns, func(c column) bool { return c.name == e.ColumnName })
}

// unwrittenQuery tells whether a constraint or unique index of a table concerns none of some columns, and nothing
// derives others from them. Only a row trigger that runs BEFORE can. Column 0 is the whole row. The columns in the
// expressions and the condition of an index stand only in their trees; those of INCLUDE decide nothing.
const unwrittenQuery = `SELECT NOT EXISTS (SELECT FROM pg_catalog.pg_attribute a WHERE a.attrelid = r.oid AND a.attnum = ANY (c.columns)
    AND (a.attgenerated <> '' OR a.attname::pg_catalog.text = ANY ($4::pg_catalog.text[])))
  AND 0 <> ALL (COALESCE(c.columns, '{}'))
  AND NOT EXISTS (SELECT FROM pg_catalog.pg_trigger t WHERE t.tgrelid = r.oid AND t.tgtype & 3 = 3)
FROM pg_catalog.pg_class r JOIN pg_catalog.pg_namespace n ON n.oid = r.relnamespace, LATERAL (
  SELECT conkey FROM pg_catalog.pg_constraint WHERE conrelid = r.oid AND conname = $1 AND contype NOT IN ('p', 'u', 'x')
  UNION ALL
  SELECT pg_catalog.array_remove((i.indkey::pg_catalog.int2[])[0:i.indnkeyatts - 1], 0::pg_catalog.int2) || ARRAY(SELECT found[1]::pg_catalog.int2
    FROM pg_catalog.regexp_matches(pg_catalog.concat(i.indexprs, i.indpred), ':varattno ([0-9]+)', 'g') found)
  FROM pg_catalog.pg_index i JOIN pg_catalog.pg_class x ON x.oid = i.indexrelid WHERE i.indrelid = r.oid AND x.relname = $1
) c (columns) WHERE r.relname = $2 AND n.nspname = $3`

// isUnwritten reports whether no value of a row can have violated a constraint, such as the key of a default.
func (d *database) isUnwritten(ctx context.Context, e *pgconn.PgError) bool {
	// A view may give the columns other names, and a trigger may write to another table.
	if _, name := table.Split(d.plan.Table); e.TableName != name || e.Where != "" {
		return false
	}
	unwritten, known := d.unwritten[e.ConstraintName]
	if !known {
		written := make([]string, len(d.columns))
		for i := range d.columns {
			written[i] = `"` + quoteElement.Replace(d.columns[i].name) + `"`
		}
		values := [][]byte{[]byte(e.ConstraintName), []byte(e.TableName), []byte(e.SchemaName), []byte("{" + strings.Join(written, ",") + "}")}
		rows := d.conn.ExecParams(ctx, unwrittenQuery, values, nil, nil, nil).Read().Rows
		unwritten = len(rows) == 1 && string(rows[0][0]) == "t"
		d.unwritten[e.ConstraintName] = unwritten
	}
	return unwritten
}

// policyQuery tells whether a table has row security, and no policy that could let the user insert a row.
const policyQuery = `SELECT c.relrowsecurity AND NOT EXISTS (SELECT FROM pg_catalog.pg_policy p, pg_catalog.unnest(p.polroles) r
  WHERE p.polrelid = c.oid AND p.polpermissive AND p.polcmd IN ('a', '*') AND (r = 0 OR pg_catalog.pg_has_role(r, 'USAGE')))
FROM pg_catalog.pg_class c WHERE c.oid = $1::pg_catalog.regclass`

func (d *database) lacksPolicy(ctx context.Context) bool {
	rows := d.conn.ExecParams(ctx, policyQuery, [][]byte{[]byte(tableName(d.plan.Table))}, nil, nil, nil).Read().Rows
	return len(rows) == 1 && string(rows[0][0]) == "t"
}

// refusesNulls reports whether a row of nulls gets a code. Such a row has no value that could be unfit.
func (d *database) refusesNulls(ctx context.Context, code string) bool {
	nulls := slices.Repeat([][]byte{[]byte("{NULL}")}, len(d.columns))
	e, answered := errors.AsType[*pgconn.PgError](d.rollBack(ctx, d.statement, nulls, nil))
	return answered && e.Code == code
}

// unfit names the column whose type refuses the value of the only row, which the server does not. It is empty when
// the type takes the value and the length of the column does not.
func (d *database) unfit(ctx context.Context, code string) string {
	var batch pgconn.Batch
	for i := range d.columns {
		batch.ExecParams("SELECT "+d.columns[i].value(1)+" IS NULL", d.arrays[i:i+1], nil, binaryFormat, nil)
	}
	results, err := d.conn.ExecBatch(ctx, &batch).ReadAll()
	fit := 0
	for fit < len(results) && results[fit].Err == nil {
		fit++
	}
	if e, answered := errors.AsType[*pgconn.PgError](err); !answered || e.Code != code || fit == len(d.columns) {
		return ""
	}
	return "column '" + d.columns[fit].name + "' of type " + d.columns[fit].cast + ", "
}

func mayShowValue(e *pgconn.PgError) bool {
	// EXECUTE runs a text that a trigger may have made of values.
	if e.Routine == raised || class(e) == "XX" || strings.Contains(e.Where, "EXECUTE") || lacksNamed(e) {
		return true
	}
	return e.Where != "" && !strings.Contains(passing, class(e)) && !ofDatabase(e)
}

// trouble words a failure that is not about a row, without the login and without values.
func (d *database) trouble(err error) error { return trouble(d.config, err) }

func trouble(config *pgconn.Config, err error) error {
	if e, answered := errors.AsType[*pgconn.PgError](err); answered {
		message := strings.ReplaceAll(e.Message, quote(config.User), `"…"`)
		// A trigger or a type may repeat a value. While logging in there is none, and the user may have no way to the log.
		if _, connecting := errors.AsType[*pgconn.ConnectError](err); !connecting && mayShowValue(e) {
			message = "the server reports an error; its log has the message"
		}
		return fmt.Errorf("%s (SQLSTATE %s)", message, e.Code)
	}
	if e, connecting := errors.AsType[*pgconn.ConnectError](err); connecting {
		attempts := slices.Compact(strings.Split(e.Unwrap().Error(), "\n")) // a host is tried with TLS and without
		return errors.New(strings.Join(attempts, "; "))
	}
	if errors.Is(err, io.ErrUnexpectedEOF) {
		return errors.New("the connection was lost")
	}
	return err
}
