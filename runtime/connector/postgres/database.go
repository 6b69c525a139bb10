package postgres

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/jackc/pgx/v5/pgconn"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/table"
)

const (
	// chunkBytes bounds the values of several rows, and rowBytes those of one. A message of the protocol ends at 1 GiB.
	chunkBytes = 16 << 20
	rowBytes   = 512 << 20
	textOID    = 25
)

// binaryFormat applies to all parameters.
var binaryFormat = []int16{1}

// database implements table.Database.
type database struct {
	config  *pgconn.Config
	plan    *revision.PostgresSink
	options table.Options
	// acknowledged tells that sources rely on a commit, so notices hear of one that a crash undoes.
	acknowledged bool
	notices      *connector.Notices
	columns      []column
	// keys are the columns that tell a repeated key; none unless conflicts update.
	keys []int
	// nullKeys is empty without ON CONFLICT, and missed tells that a row has had a null in those keys.
	nullKeys table.NullKeys
	missed   bool
	// literals tells that a text for a bytea column stands for other bytes than its own.
	literals bool
	// replica tells that each transaction begins with asReplica.
	replica bool

	conn *pgconn.PgConn
	// types are the OIDs of the columns for which the statement was made on this connection.
	types, statement string
	// arrays are the parameters of one statement. They lie in buffer. nulls tells that the rows of the transaction hold a null.
	nulls   bool
	arrays  [][]byte
	buffer  []byte
	repeats repeats
	// unwritten tells for each constraint that was violated since Prepare whether VALUES has no say in it.
	unwritten map[string]bool
}

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	_, _, err := read(client, "")
	return err
}

func read(client *revision.Client, name string) (*pgconn.Config, clientconfig.Postgres, error) {
	var c clientconfig.Postgres
	settings := connector.SettingsOf(client)
	err := settings.Read(&c)
	if err != nil {
		return nil, c, err
	}
	config, err := configure(settings, c.Addr, name)
	return config, c, err
}

// Open checks the client and prepares a sink. It does not connect.
func Open(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, ok := config.Sink.(*revision.PostgresSink)
	if !ok || config.Client == nil {
		return nil, &failure.Internal{Detail: "a PostgreSQL sink has another plan or no client"}
	}
	settings, own, err := read(config.Client, "nervix "+config.Domain+"."+config.Emitter)
	if err != nil {
		return nil, err
	}
	options := table.Options{Timeout: own.Timeout, AwaitsPartition: own.MissingPartition == "wait", Conflict: plan.Conflict}
	d := &database{config: settings, plan: plan, options: options, notices: config.Notices, unwritten: map[string]bool{}}
	d.literals = own.Bytea == "literal"
	d.replica = own.SessionReplicationRole == "replica"
	d.acknowledged = config.Delivery.Mode != revision.AckModeNoAck
	for i, field := range table.Stored(plan.Conflict, config.Columns) {
		d.columns = append(d.columns, column{name: field.Name, form: table.Form{Documents: field.Document}})
		if plan.Conflict != nil && plan.Conflict.Update && slices.Contains(plan.Conflict.Columns, field.Name) {
			d.keys = append(d.keys, i)
		}
	}
	return table.NewSink(config, options, plan.Table, plan.MaxBatch, d), nil
}

func (d *database) Prepare(ctx context.Context) (transactional bool, err error) {
	clear(d.unwritten)
	if d.conn == nil {
		if d.conn, err = pgconn.ConnectConfig(ctx, d.config); err != nil {
			return false, d.trouble(err)
		}
		if err := d.checkRole(ctx); err != nil {
			return false, err
		}
	}
	if err := d.describe(ctx); err != nil {
		return false, d.trouble(err)
	}
	return true, nil
}

// Insert sends all statements of the rows at once. They end with one Sync, which makes them a transaction. The
// statement has no name, so a pooler may hand each transaction to another session.
func (d *database) Insert(ctx context.Context, columns []arrow.Array, rows []int32) (stored int, err error) {
	var batch pgconn.Batch
	room := chunkBytes
	if len(rows) == 1 {
		room = rowBytes
	}
	statement, deletes := d.statement, table.Deletes(d.plan.Conflict, columns, rows[0])
	if deletes {
		statement = deletion(d.plan, d.columns, columns, rows)
	}
	d.setRole(&batch)
	d.nulls = false
	d.repeats.reset(columns, d.columns, d.keys, rows)
	for first := 0; first < len(rows); {
		end := d.repeats.next(first)
		if err := d.fill(columns, rows[first:end], room); err != nil {
			return 0, err
		}
		if first == 0 {
			batch.ExecParams(statement, d.arrays, nil, binaryFormat, nil)
		} else {
			batch.ExecPrepared("", d.arrays, binaryFormat, nil)
		}
		first, room = end, room-len(d.buffer)
	}
	results := d.conn.ExecBatch(ctx, &batch)
	for results.NextResult() {
		tag, _ := results.ResultReader().Close() // results keeps the error
		if !tag.Select() {
			stored += int(tag.RowsAffected())
		}
	}
	if err = results.Close(); err != nil {
		if len(rows) == 1 {
			d.warnOfRole(err)
		}
		err = d.judge(ctx, err, len(rows) == 1)
	}
	if cap(d.buffer) > 2*chunkBytes {
		d.buffer, d.arrays = nil, nil
	}
	if deletes || len(d.keys) == len(d.columns) { // a row that has changed nothing is as it should be
		stored = len(rows)
	}
	if !deletes && err == nil && !d.missed && d.nullKeys.Missed(columns, rows) {
		d.missed = true
		d.notices.Warn(table.NullKeySubject, table.NullKeyWarning(d.plan.Table)+", or make the key UNIQUE NULLS NOT DISTINCT")
	}
	return stored, err
}

func (d *database) Try(ctx context.Context, columns []arrow.Array, row int32, plain bool) error {
	plan := *d.plan
	if d.nulls = false; plain {
		plan.Conflict = nil
	}
	if err := d.fill(columns, []int32{row}, rowBytes); err != nil {
		return err
	}
	statement := insertion(&plan, d.columns, d.replica)
	if table.Deletes(d.plan.Conflict, columns, row) {
		statement = deletion(d.plan, d.columns, columns, []int32{row})
	}
	return d.judge(ctx, d.rollBack(ctx, statement, d.arrays, binaryFormat), true)
}

// rollBack runs a statement and undoes it. It also checks the deferred constraints, which a rollback would skip.
func (d *database) rollBack(ctx context.Context, statement string, values [][]byte, formats []int16) error {
	var batch pgconn.Batch
	batch.ExecParams("BEGIN", nil, nil, nil, nil)
	d.setRole(&batch)
	batch.ExecParams("SET CONSTRAINTS ALL IMMEDIATE", nil, nil, nil, nil)
	batch.ExecParams(statement, values, nil, formats, nil)
	err := d.conn.ExecBatch(ctx, &batch).Close()
	if ending := d.conn.Exec(ctx, "ROLLBACK").Close(); ending != nil {
		_ = d.conn.Close(ctx)                        // no later statement may run in the transaction
		return errors.New(d.trouble(ending).Error()) // no answer about the rows
	}
	return err
}

// keysQuery returns the columns of the unique and exclusion constraints of a table.
const keysQuery = `SELECT a.attname FROM pg_catalog.pg_index i JOIN pg_catalog.pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = ANY (i.indkey)
WHERE i.indrelid = $1::pg_catalog.regclass AND (i.indisunique OR i.indisexclusion)`

func (d *database) Keys(ctx context.Context) (keys []int, _ error) {
	if d.plan.Conflict == nil {
		return nil, nil
	}
	named := d.plan.Conflict.Columns
	if len(named) == 0 {
		found := d.conn.ExecParams(ctx, keysQuery, [][]byte{[]byte(tableName(d.plan.Table))}, nil, nil, nil).Read()
		if found.Err != nil {
			return nil, d.trouble(found.Err)
		}
		for _, row := range found.Rows {
			named = append(named, string(row[0]))
		}
	}
	for i := range d.columns {
		if slices.Contains(named, d.columns[i].name) {
			keys = append(keys, i)
		}
	}
	return keys, nil
}

// fill writes each column of the rows as a text[] in binary form, where elements have lengths and no escapes.
// An error is the outcome of rows that exceed the room or a column.
func (d *database) fill(columns []arrow.Array, rows []int32, room int) error {
	to := d.buffer[:0]
	d.arrays = d.arrays[:0]
	for i, values := range columns[:len(d.columns)] {
		start, nulls, c := len(to), table.NullsOf(values), &d.columns[i]
		for _, word := range [...]uint32{1, 1, textOID, uint32(len(rows)), 1} { // dimensions, nulls allowed, type, length, first index
			to = binary.BigEndian.AppendUint32(to, word)
		}
		for _, row := range rows {
			if to = append(to, 0xff, 0xff, 0xff, 0xff); nulls.Has(row) {
				d.nulls = true
			} else {
				at := len(to)
				to = table.AppendText(to, values, int(row), c.form)
				if c.longest > 0 && len(to)-at > c.longest {
					return table.Refused(d.plan.Table, reasons["22001"]+" (column '"+c.name+"')")
				}
				if c.form.Hex && bytes.HasPrefix(bytes.TrimLeft(to[at:], `{"\`), []byte("x5c78")) { // the digits of \x
					d.notices.Warn("bytea", "a text that begins with \\x is stored letter by letter; to store the bytes that it stands for, set 'bytea' = 'literal'")
				}
				binary.BigEndian.PutUint32(to[at-4:], uint32(len(to)-at))
			}
			if len(to) > room {
				return table.TooLarge()
			}
		}
		d.arrays = append(d.arrays, to[start:])
	}
	d.buffer = to
	return nil
}

func (d *database) Held() int { return cap(d.buffer) }

// Disconnect also waits for the library to cancel a statement that was given up. It could otherwise wait for a lock
// and commit after its repetition.
func (d *database) Disconnect(ctx context.Context) {
	if d.conn != nil {
		_ = d.conn.Close(ctx) // the socket is closed in any case
		select {
		case <-d.conn.CleanupDone():
		case <-ctx.Done():
		}
	}
	d.conn, d.types, d.buffer, d.arrays = nil, "", nil, nil
}
