package postgres

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
)

// catalogue is the query connection of a session. It is safe for concurrent use.
type catalogue struct {
	mu      sync.Mutex
	conn    *pgconn.PgConn
	timeout time.Duration
}

// use lends the connection for a limited time.
func (c *catalogue) use(ctx context.Context, work func(context.Context, *pgconn.PgConn) error) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	limit, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	return work(limit, c.conn)
}

func (c *catalogue) query(ctx context.Context, text string, parameters ...string) (rows [][][]byte, err error) {
	err = c.use(ctx, func(ctx context.Context, conn *pgconn.PgConn) error {
		found := conn.ExecParams(ctx, text, texts(parameters), nil, nil, nil).Read()
		rows = found.Rows
		return found.Err
	})
	return rows, err
}

// row runs a query that has exactly one.
func (c *catalogue) row(ctx context.Context, text string, parameters ...string) ([][]byte, error) {
	rows, err := c.query(ctx, text, parameters...)
	if err != nil {
		return nil, err
	}
	if len(rows) != 1 {
		return nil, malformed()
	}
	return rows[0], nil
}

// scan passes the rows of a query on one by one, so that they need not fit into memory together.
func (c *catalogue) scan(ctx context.Context, of *definition, text string, parameters [][]byte, each func(values [][]byte)) error {
	return c.use(ctx, func(ctx context.Context, conn *pgconn.PgConn) error {
		var batch pgconn.Batch
		// Outside the path, the key of an extension's type would be compared as a text, against the order of its index.
		// And for a table without statistics, the planner would sort all remaining rows for each chunk.
		batch.ExecParams("SELECT set_config('search_path', $1, true), set_config('enable_sort', 'off', true)", texts([]string{of.path}), nil, nil, nil)
		batch.ExecParams(text, parameters, nil, nil, nil)
		results := conn.ExecBatch(ctx, &batch)
		for statement := 0; results.NextResult(); statement++ {
			rows := results.ResultReader()
			for statement == 1 && rows.NextRow() {
				each(rows.Values())
			}
			_, _ = rows.Close() // results keeps the error
		}
		return results.Close()
	})
}

func (c *catalogue) shape(ctx context.Context, columns []pgconn.FieldDescription) (s shape, err error) {
	err = c.use(ctx, func(ctx context.Context, conn *pgconn.PgConn) error {
		s, err = newShape(ctx, conn, columns)
		return err
	})
	return s, err
}

// flushed returns the end of the WAL that the stream can read.
func (c *catalogue) flushed(ctx context.Context) (uint64, error) {
	row, err := c.row(ctx, "SELECT pg_current_wal_flush_lsn()")
	if err != nil {
		return 0, err
	}
	return lsn(row[0]), nil
}

// definition is a table as it is now.
type definition struct {
	schema, name string
	// from reads its own rows: those of its partitions, but not those of tables that inherit from it.
	from string
	// path has the schemas of the operators that order its key.
	path    string
	columns []definedColumn
	// key has the columns of its replica identity, or else of its primary key, in the order of the index.
	key []definedColumn
	// full tells that its old rows are whole. narrow tells that they only claim to be, because a partition has another identity.
	full, narrow bool
	// names is empty, or has the present and former names of the columns that fields read.
	names columnNames
}

type definedColumn struct {
	pgconn.FieldDescription
	cast      string
	generated bool
	number    uint32
	place     int // in the key, from 1; 0 for none
}

const definitionQuery = `SELECT n.nspname, c.relname, c.relkind, c.relreplident, a.attname, a.atttypid, format_type(a.atttypid, -1), a.attgenerated, k.place, k.schema,
	c.relkind = 'p' AND c.relreplident = 'f' AND EXISTS (SELECT FROM pg_class l WHERE l.relispartition AND l.relkind = 'r' AND l.relreplident <> 'f'
		AND c.oid IN (SELECT pg_partition_ancestors(l.oid))), a.attnum
FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
LEFT JOIN pg_index i ON i.indrelid = c.oid AND CASE c.relreplident WHEN 'i' THEN i.indisreplident ELSE i.indisprimary END
LEFT JOIN LATERAL (SELECT u.place, o.opcnamespace::regnamespace FROM unnest(i.indkey::int2[], i.indclass::oid[]) WITH ORDINALITY u (attnum, class, place)
	JOIN pg_opclass o ON o.oid = u.class WHERE u.attnum = a.attnum LIMIT 1) k (place, schema) ON true
WHERE c.oid = $1 ORDER BY a.attnum`

// define returns nil for a table that was dropped.
func (c *catalogue) define(ctx context.Context, oid uint32) (*definition, error) {
	rows, err := c.query(ctx, definitionQuery, strconv.FormatUint(uint64(oid), 10))
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	d := &definition{schema: string(rows[0][0]), name: string(rows[0][1]), path: "pg_catalog", narrow: string(rows[0][10]) == "t"}
	d.full = string(rows[0][3]) == "f" && !d.narrow
	if d.from = d.quoted(); string(rows[0][2]) != "p" {
		d.from = "ONLY " + d.from
	}
	for _, row := range rows {
		column := definedColumn{cast: string(row[6]), generated: len(row[7]) > 0, number: uint32(number(row[11])), place: int(number(row[8]))}
		column.Name, column.DataTypeOID = string(row[4]), uint32(number(row[5]))
		if d.columns = append(d.columns, column); column.place > 0 {
			d.key, d.path = append(d.key, column), d.path+", "+string(row[9])
		}
	}
	slices.SortFunc(d.key, func(a, b definedColumn) int { return a.place - b.place })
	return d, nil
}

func (d *definition) quoted() string { return quote(d.schema) + "." + quote(d.name) }

// unchanged reports whether a table is still as it was defined.
func (c *catalogue) unchanged(ctx context.Context, oid uint32, was *definition) (bool, error) {
	now, err := c.define(ctx, oid)
	return now != nil && now.from == was.from && slices.Equal(now.columns, was.columns), err
}

// column returns the column that has a name, or else the column that has had it; nil for none.
func (d *definition) column(name string) *definedColumn {
	at := slices.IndexFunc(d.columns, func(c definedColumn) bool { return c.Name == name })
	if at < 0 {
		at = slices.IndexFunc(d.columns, func(c definedColumn) bool { return d.names.has(name, c.number) })
	}
	if at < 0 {
		return nil
	}
	return &d.columns[at]
}

// visibility returns which transactions a query sees from now on. The stream has only the low half of their ids.
func (c *catalogue) visibility(ctx context.Context) (visible func(xid uint32) bool, _ error) {
	row, err := c.row(ctx, "SELECT pg_current_snapshot()")
	if err != nil {
		return nil, err
	}
	var ids []uint32 // the oldest that runs, the first that had not ended, and those between that run
	for id := range strings.FieldsFuncSeq(string(row[0]), func(r rune) bool { return r == ':' || r == ',' }) {
		ids = append(ids, uint32(number([]byte(id))))
	}
	if len(ids) < 2 {
		return nil, malformed()
	}
	return func(xid uint32) bool { return int32(xid-ids[1]) < 0 && !slices.Contains(ids[2:], xid) }, nil
}

func texts(list []string) [][]byte {
	values := make([][]byte, len(list))
	for i, text := range list {
		values[i] = append([]byte{}, text...)
	}
	return values
}

// code returns the SQLSTATE of an error; empty for one that is no answer.
func code(err error) string {
	if e, answered := errors.AsType[*pgconn.PgError](err); answered {
		return e.Code
	}
	return ""
}

// locked reports whether a query has given up waiting for a table.
func locked(err error) bool { return code(err) == "55P03" }

// pace chooses how many rows to ask for, so that wide ones do not come in vain.
type pace struct{ rows int }

func (p pace) limit(most int) int { return min(cmp.Or(p.rows, 64), most) }

func (p *pace) learn(rows, bytes int) {
	if rows > 0 {
		p.rows = min(max(p.rows, 16*rows), 1+groupBytes/(1+bytes/rows))
	}
}
