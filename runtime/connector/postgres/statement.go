package postgres

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/jackc/pgx/v5/pgconn"

	"nervix/generated/revision"
	"nervix/runtime/connector/table"
)

// column is one column of VALUES as the table defines it.
type column struct {
	name string
	// cast is the type without its length and without a domain around it. A cast to those would cut a text that is
	// too long, where the assignment to the column refuses it.
	cast string
	// rounded is cast with the precision of a number or a time, by which the column rounds what it stores.
	rounded string
	form    table.Form
	// longest is the most bytes of a type that cuts longer texts without an error; 0 for all others.
	longest int
}

// cutting lists the types that cut texts, with the bytes that they keep.
var cutting = map[string]int{`"char"`: 1, "name": 63}

// typesQuery returns the name of each type, whether it is an array, whether it or its elements are dates or times, and its rounded name.
const typesQuery = `SELECT pg_catalog.format_type(t.oid, -1), t.typcategory = 'A', 'D' IN (t.typcategory, e.typcategory),
pg_catalog.format_type(t.oid, CASE WHEN coalesce(e.typcategory, t.typcategory) IN ('N', 'D', 'T') THEN ($2::pg_catalog.int4[])[c.place] ELSE -1 END)
FROM pg_catalog.unnest($1::pg_catalog.oid[]) WITH ORDINALITY AS c (oid, place)
JOIN pg_catalog.pg_type t ON t.oid = c.oid LEFT JOIN pg_catalog.pg_type e ON e.oid = t.typelem ORDER BY c.place`

// describe reads the types of the columns. The SELECT is never executed, so it needs no privilege. The catalogue is
// asked only when a type differs from the last time.
func (d *database) describe(ctx context.Context) error {
	described, err := d.conn.Prepare(ctx, "", "SELECT "+names(d.columns)+" FROM "+tableName(d.plan.Table), nil)
	if err != nil {
		return err
	}
	var oids, modifiers []string
	for _, field := range described.Fields {
		oids = append(oids, strconv.FormatUint(uint64(field.DataTypeOID), 10))
		modifiers = append(modifiers, strconv.Itoa(int(field.TypeModifier)))
	}
	list, precisions := "{"+strings.Join(oids, ",")+"}", "{"+strings.Join(modifiers, ",")+"}"
	if list+precisions == d.types {
		if d.missed { // the remedy changes no type
			return d.readNullKeys(ctx)
		}
		return nil
	}
	types := d.conn.ExecParams(ctx, typesQuery, [][]byte{[]byte(list), []byte(precisions)}, nil, nil, nil).Read()
	if types.Err != nil {
		return types.Err
	}
	if len(types.Rows) != len(d.columns) {
		return errors.New("the type of a column was dropped")
	}
	for i, row := range types.Rows {
		c := &d.columns[i]
		c.cast, c.rounded = string(row[0]), string(row[3])
		element := strings.TrimSuffix(c.cast, "[]")
		c.longest, c.form = cutting[c.cast], table.Form{
			Braces: string(row[1]) == "t", Microseconds: string(row[2]) == "t",
			TimeOfDay: strings.HasPrefix(element, "time with"), Hex: element == "bytea" && !d.literals, Documents: c.form.Documents,
		}
	}
	if err := errors.Join(d.warnOfCrashes(ctx), d.warnOfNoKey(ctx), d.readNullKeys(ctx)); err != nil {
		return err
	}
	d.types, d.statement = list+precisions, insertion(d.plan, d.columns, d.replica)
	return d.checkKey(ctx)
}

// checkKey has the insertion planned, which fails if no unique constraint fits the key of ON CONFLICT. Other answers are left to the first row.
func (d *database) checkKey(ctx context.Context) error {
	if d.plan.Conflict == nil || len(d.plan.Conflict.Columns) == 0 {
		return nil
	}
	err := d.conn.ExecParams(ctx, "EXPLAIN "+d.statement, make([][]byte, len(d.columns)), nil, nil, nil).Read().Err
	if e, answered := errors.AsType[*pgconn.PgError](err); answered && e.Code != "42P10" {
		return nil
	}
	return err
}

// value is the expression that makes the values of a column from a parameter.
func (c *column) value(parameter int) string {
	return "pg_catalog.unnest($" + strconv.Itoa(parameter) + "::pg_catalog.text[])::" + c.cast
}

// selection makes the rows from the parameters.
func selection(columns []column) string {
	values := make([]string, len(columns))
	for i := range columns {
		values[i] = columns[i].value(i + 1)
	}
	return "SELECT " + strings.Join(values, ", ")
}

// notOlder is the condition of IF NEWER.
func notOlder(conflict *revision.Conflict) string {
	column := quote(conflict.Newer)
	return "(stored." + column + " IS NULL OR stored." + column + " <= excluded." + column + ")"
}

// deletion returns the statement of OR DELETE for some rows. Their other columns often hold nothing fit, so they stay texts.
func deletion(plan *revision.PostgresSink, columns []column, values []arrow.Array, rows []int32) string {
	var conditions []string
	columns = slices.Clone(columns)
	for i, c := range columns {
		if columns[i].cast = c.rounded; slices.Contains(plan.Conflict.Columns, c.name) {
			stored, given := "stored."+quote(c.name), "excluded."+quote(c.name)
			equal := stored + " = " + given
			if slices.ContainsFunc(rows, table.NullsOf(values[i]).Has) { // IS NOT DISTINCT FROM could use no index
				equal = "(" + equal + " OR " + stored + " IS NULL AND " + given + " IS NULL)"
			}
			conditions = append(conditions, equal)
		} else if c.name == plan.Conflict.Newer {
			conditions = append(conditions, notOlder(plan.Conflict))
		} else {
			columns[i].cast = "pg_catalog.text"
		}
	}
	return "DELETE FROM " + tableName(plan.Table) + " AS stored USING (" + selection(columns) + ") AS excluded (" + names(columns) + ") WHERE " +
		strings.Join(conditions, " AND ")
}

// insertion returns the statement of a sink. A replica keeps the values that the identity columns of its source have given.
func insertion(plan *revision.PostgresSink, columns []column, replica bool) string {
	var updates []string
	text := "INSERT INTO " + tableName(plan.Table) + " AS stored (" + names(columns) + ") "
	if replica {
		text += "OVERRIDING SYSTEM VALUE "
	}
	text += selection(columns)
	if plan.Conflict == nil {
		return text
	}
	if text += " ON CONFLICT"; len(plan.Conflict.Columns) > 0 {
		text += " (" + quoteAll(plan.Conflict.Columns) + ")"
	}
	for _, c := range columns {
		if !slices.Contains(plan.Conflict.Columns, c.name) {
			updates = append(updates, quote(c.name)+" = excluded."+quote(c.name))
		}
	}
	if !plan.Conflict.Update || len(updates) == 0 {
		return text + " DO NOTHING"
	}
	if text += " DO UPDATE SET " + strings.Join(updates, ", "); plan.Conflict.Newer != "" {
		text += " WHERE " + notOlder(plan.Conflict)
	}
	return text
}

func tableName(name string) string {
	schema, name := table.Split(name)
	if schema == "" {
		return quote(name)
	}
	return quote(schema) + "." + quote(name)
}

func names(columns []column) string {
	list := make([]string, len(columns))
	for i := range columns {
		list[i] = columns[i].name
	}
	return quoteAll(list)
}

func quoteAll(names []string) string {
	quoted := make([]string, len(names))
	for i, name := range names {
		quoted[i] = quote(name)
	}
	return strings.Join(quoted, ", ")
}

func quote(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }
