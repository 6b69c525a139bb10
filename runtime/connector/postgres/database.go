package postgres

import (
	"context"
	"encoding/binary"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/jackc/pgx/v5/pgconn"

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
	columns []column
	// keys are the columns that tell a repeated key; none unless conflicts update.
	keys []int

	conn *pgconn.PgConn
	// types are the OIDs of the columns for which statement was made on this connection.
	types, statement string
	// arrays are the parameters of one statement. They lie in buffer.
	arrays  [][]byte
	buffer  []byte
	repeats repeats
}

// Open checks the client and prepares a sink. It does not connect.
func Open(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, ok := config.Sink.(*revision.PostgresSink)
	if !ok || config.Client == nil {
		return nil, &failure.Internal{Detail: "a PostgreSQL sink has another plan or no client"}
	}
	settings, err := configure(connector.SettingsOf(config.Client), "nervix "+config.Domain+"."+config.Emitter)
	if err != nil {
		return nil, err
	}
	d := &database{config: settings, plan: plan}
	for i, field := range config.Columns {
		d.columns = append(d.columns, column{name: field.Name})
		if plan.Conflict != nil && plan.Conflict.Update && slices.Contains(plan.Conflict.Columns, field.Name) {
			d.keys = append(d.keys, i)
		}
	}
	return table.NewSink(config, plan.MaxBatch, d)
}

func (d *database) Prepare(ctx context.Context) (transactional bool, err error) {
	if d.conn == nil {
		if d.conn, err = pgconn.ConnectConfig(ctx, d.config); err != nil {
			return false, d.trouble(err)
		}
	}
	if err := d.describe(ctx); err != nil {
		return false, d.trouble(err)
	}
	return true, nil
}

// Insert sends all statements of the rows at once. They end with one Sync, which makes them a transaction. The
// statement has no name, so a pooler may hand each transaction to another session.
func (d *database) Insert(ctx context.Context, columns []arrow.Array, rows []int32) error {
	var batch pgconn.Batch
	room := chunkBytes
	if len(rows) == 1 {
		room = rowBytes
	}
	d.repeats.reset(columns, d.columns, d.keys, rows)
	for first := 0; first < len(rows); {
		end := d.repeats.next(first)
		if err := d.fill(columns, rows[first:end], room); err != nil {
			return err
		}
		if first == 0 {
			batch.ExecParams(d.statement, d.arrays, nil, binaryFormat, nil)
		} else {
			batch.ExecPrepared("", d.arrays, binaryFormat, nil)
		}
		first, room = end, room-len(d.buffer)
	}
	err := d.conn.ExecBatch(ctx, &batch).Close()
	if err != nil {
		err = d.judge(ctx, err, len(rows) == 1)
	}
	if cap(d.buffer) > 2*chunkBytes {
		d.buffer, d.arrays = nil, nil
	}
	return err
}

// fill writes each column of the rows as a text[] in binary form, where elements have lengths and no escapes.
// An error is the outcome of rows that exceed the room or a column.
func (d *database) fill(columns []arrow.Array, rows []int32, room int) error {
	to := d.buffer[:0]
	d.arrays = d.arrays[:0]
	for i, values := range columns {
		start, nulls, c := len(to), table.NullsOf(values), &d.columns[i]
		for _, word := range [...]uint32{1, 1, textOID, uint32(len(rows)), 1} { // dimensions, nulls allowed, type, length, first index
			to = binary.BigEndian.AppendUint32(to, word)
		}
		for _, row := range rows {
			if to = append(to, 0xff, 0xff, 0xff, 0xff); !nulls.Has(row) {
				at := len(to)
				to = table.AppendText(to, values, int(row), c.form)
				if c.longest > 0 && len(to)-at > c.longest {
					return table.Refused(d.plan.Table, reasons["22001"]+" (column '"+c.name+"')")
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
