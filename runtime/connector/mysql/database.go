package mysql

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/go-sql-driver/mysql"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/table"
)

const (
	// largestPacket is the most that max_allowed_packet can be.
	largestPacket = 1 << 30
	// chunkBytes bounds a statement of several rows.
	chunkBytes = 16 << 20
	// packetOverhead is left of a packet for the command and its header.
	packetOverhead = 16
)

// session replaces the defaults of the server that would change a value or leave it uncommitted.
const session = "SET NAMES utf8mb4, autocommit = 1, time_zone = '+00:00', " +
	"sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,NO_ZERO_DATE,NO_ZERO_IN_DATE,ERROR_FOR_DIVISION_BY_ZERO'"

// truncating ends session. MySQL would round the end of a day into the next one. MariaDB cuts by itself, and skips the comment.
var truncating = " /*!80001 ',TIME_TRUNCATE_FRACTIONAL' */"

// connection is what the driver's connections can do.
type connection interface {
	driver.Conn
	driver.ExecerContext
	driver.QueryerContext
}

// database implements table.Database.
type database struct {
	dialer  driver.Connector
	user    string
	plan    *revision.MySQLSink
	options table.Options
	notices *connector.Notices
	// acknowledged tells that sources rely on a commit, so notices hear of one that a crash undoes.
	acknowledged bool
	// unchecked tells that the session ignores foreign keys.
	unchecked bool

	conn connection
	// packet is the size of the largest statement that the server takes.
	packet    int
	statement statement
	nullKeys  table.NullKeys
	// defined are the columns of the table when its engine was last read on this connection.
	defined       [][]string
	transactional bool
	// created are the lines of CREATE TABLE, once a refusal since Prepare has needed them.
	created []string
	// stale tells that a statement has failed since, perhaps because the engine has changed.
	stale bool
	// abandoned tells that the server may still run a statement whose connection is closed.
	abandoned bool
}

// Rules returns those of the sink.
func Rules() connector.Rules {
	return connector.Rules{Name: func(client *revision.Client, clause, name string) string {
		if space, _ := table.Split(name); clause != "TABLE" || space != "" {
			return ""
		}
		if checked, _, err := read(connector.SettingsOf(client)); err == nil && checked.DBName == "" {
			return "must name a database, as in 'shop.orders', because the address of its client has none"
		}
		return ""
	}}
}

// Open checks the client and prepares a sink. It does not connect.
func Open(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, ok := config.Sink.(*revision.MySQLSink)
	if !ok || config.Client == nil {
		return nil, &failure.Internal{Detail: "a MySQL sink has another plan or no client"}
	}
	settings := connector.SettingsOf(config.Client)
	checked, own, err := read(settings)
	if err != nil {
		return nil, err
	}
	if space, _ := table.Split(plan.Table); space == "" && checked.DBName == "" {
		return nil, settings.Invalid("addr", "names no database, and neither does the table")
	}
	dialer, err := mysql.NewConnector(checked)
	if err != nil {
		return nil, settings.Unusable("addr", "cannot be used", err)
	}
	options := table.Options{Timeout: own.Timeout, AwaitsPartition: own.MissingPartition == "wait", Conflict: plan.Conflict}
	d := &database{dialer: dialer, user: checked.User, plan: plan, options: options, notices: config.Notices, statement: newStatement(plan, table.Stored(plan.Conflict, config.Columns))}
	d.acknowledged = config.Delivery.Mode != revision.AckModeNoAck
	d.unchecked = !own.ForeignKeyChecks
	return table.NewSink(config, options, plan.Table, plan.MaxBatch, d), nil
}

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	settings := connector.SettingsOf(client)
	_, _, err := read(settings)
	if err == nil && contradicts(settings.Get("addr")) {
		return settings.Invalid("addr", "has parameters of TLS that contradict each other; keep one of them")
	}
	return err
}

func read(settings connector.Settings) (*mysql.Config, clientconfig.MySQL, error) {
	var c clientconfig.MySQL
	err := settings.Read(&c)
	if err != nil {
		return nil, c, err
	}
	config, err := configure(settings, c.Addr)
	return config, c, err
}

func (d *database) Prepare(ctx context.Context) (transactional bool, err error) {
	if d.created = nil; d.conn == nil {
		err = d.connect(ctx)
	}
	if err == nil {
		transactional, err = d.describe(ctx)
	}
	return transactional, d.trouble(err)
}

func (d *database) connect(ctx context.Context) error {
	conn, err := d.dialer.Connect(ctx)
	if err != nil {
		return err
	}
	d.conn = conn.(connection)
	if err := d.cancelAbandoned(ctx); err != nil {
		return err
	}
	_, err = d.conn.ExecContext(ctx, session+truncating, nil)
	if isAnswer(err) { // TiDB calls itself MySQL 8, and has no such mode
		_, err = d.conn.ExecContext(ctx, session, nil)
	}
	if err == nil && d.unchecked {
		_, err = d.conn.ExecContext(ctx, "SET foreign_key_checks = 0", nil)
	}
	if err != nil {
		return err
	}
	limit, err := d.query(ctx, "SELECT @@max_allowed_packet")
	if err != nil || len(limit) == 0 {
		return errors.Join(errors.New("the server does not tell max_allowed_packet"), err)
	}
	d.packet, err = strconv.Atoi(limit[0][0])
	d.packet -= packetOverhead
	return err
}

// describe reads the types of the columns and whether the engine of the table has transactions. Neither question
// needs more than the privilege to insert. A view has no engine, and counts as a table without transactions.
// The engine costs more to ask for, so that happens only when the columns differ from the last time.
func (d *database) describe(ctx context.Context) (transactional bool, err error) {
	defined, err := d.query(ctx, "SHOW COLUMNS FROM "+tableName(d.plan.Table))
	if err != nil {
		return false, err
	}
	if !d.stale && slices.EqualFunc(defined, d.defined, slices.Equal) {
		return d.transactional, nil
	}
	for _, row := range defined {
		d.statement.define(row[0], row[1], row[2] == "YES")
	}
	if err := d.warnOfCollapse(ctx, defined); err != nil {
		return false, err
	}
	if err := d.readNullKeys(ctx); err != nil {
		return false, err
	}
	if err := d.findKey(ctx); err != nil {
		return false, err
	}
	space, name := table.Split(d.plan.Table)
	within := "DATABASE()"
	if space != "" {
		within = string(appendLiteral(nil, []byte(space)))
	}
	engines, err := d.query(ctx, "SELECT DISTINCT e.transactions, e.engine, @@innodb_flush_log_at_trx_commit FROM information_schema.tables t JOIN information_schema.engines e "+
		"ON e.engine = t.engine WHERE t.table_schema = "+within+" AND t.table_name = "+string(appendLiteral(nil, []byte(name))))
	if err == nil && len(engines) == 1 {
		err = d.warnOfNoKey(ctx, defined)
	}
	discards := ""
	if len(engines) == 1 && engines[0][1] == "BLACKHOLE" {
		discards = "table '" + d.plan.Table + "' has the engine BLACKHOLE, which confirms rows and stores none"
	}
	d.notices.Warn("engine", discards)
	undone := ""
	switch {
	case !d.acknowledged || len(engines) != 1:
	case engines[0][1] == "MEMORY":
		undone = "table '" + d.plan.Table + "' has the engine MEMORY, so a restart of the server loses its acknowledged rows"
	case engines[0][1] == "InnoDB" && engines[0][2] == "0":
		undone = "innodb_flush_log_at_trx_commit is 0, so a crash of the server loses the last acknowledged rows"
	}
	d.notices.Warn("durability", undone)
	d.defined, d.stale, d.transactional = defined, false, len(engines) == 1 && engines[0][0] == "YES"
	return d.transactional, err
}

// query returns a result as texts.
func (d *database) query(ctx context.Context, text string) (result [][]string, err error) {
	rows, err := d.conn.QueryContext(ctx, text, nil)
	if err != nil {
		return nil, err
	}
	values := make([]driver.Value, len(rows.Columns()))
	for err = rows.Next(values); err == nil; err = rows.Next(values) {
		row := make([]string, len(values))
		for i, value := range values {
			if bytes, is := value.([]byte); is {
				value = string(bytes)
			}
			row[i] = fmt.Sprint(value)
		}
		result = append(result, row)
	}
	if closing := rows.Close(); errors.Is(err, io.EOF) {
		err = closing
	}
	return result, err
}

func (d *database) Insert(ctx context.Context, columns []arrow.Array, rows []int32) (stored int, err error) {
	room := d.packet
	if len(rows) > 1 {
		room = min(room, chunkBytes)
	}
	write, counts := d.statement.write, d.statement.newer >= 0
	if table.Deletes(d.plan.Conflict, columns, rows[0]) {
		write, counts = d.statement.writeDeletion, false
	}
	text, err := write(columns, rows, room)
	if err != nil {
		return 0, err
	}
	if counts {
		if _, err := d.conn.ExecContext(ctx, "SET "+outdated+" = 0", nil); err != nil {
			return 0, d.trouble(err)
		}
	}
	result, err := d.conn.ExecContext(ctx, text, nil)
	if err != nil {
		d.stale, d.abandoned = true, !isAnswer(err)
		if len(rows) == 1 && ofForeignKey(err) {
			table.WarnOfForeignKey(d.notices, d.plan.Table, "'foreign_key_checks' = 'false'")
		}
		return 0, d.judge(ctx, err, len(rows) == 1)
	}
	if d.nullKeys.Missed(columns, rows) && !table.Deletes(d.plan.Conflict, columns, rows[0]) {
		d.notices.Warn(table.NullKeySubject, table.NullKeyWarning(d.plan.Table))
	}
	if counts {
		return len(rows) - d.skipped(ctx), nil
	}
	// Otherwise only DO NOTHING skips rows. An update counts as two rows, or as none if the table has its values already.
	if d.plan.Conflict == nil || d.plan.Conflict.Update {
		return len(rows), nil
	}
	affected, err := result.RowsAffected()
	return int(affected), err
}

// skipped returns how many rows of the last statement were outdated. They are committed, so a failure costs only the count.
func (d *database) skipped(ctx context.Context) (count int) {
	if answer, _ := d.query(ctx, "SELECT "+outdated); len(answer) > 0 {
		count, _ = strconv.Atoi(answer[0][0])
	}
	return count
}

func (d *database) Try(ctx context.Context, columns []arrow.Array, row int32, plain bool) error {
	if tail := d.statement.tail; plain {
		d.statement.tail = ""
		defer func() { d.statement.tail = tail }()
	}
	if _, err := d.conn.ExecContext(ctx, "BEGIN", nil); err != nil {
		return d.trouble(err)
	}
	_, err := d.Insert(ctx, columns, []int32{row})
	if _, ending := d.conn.ExecContext(ctx, "ROLLBACK", nil); ending != nil {
		_ = d.conn.Close() // no later statement may run in the transaction
		return d.trouble(ending)
	}
	return err
}

func (d *database) Keys(ctx context.Context) (keys []int, _ error) {
	if d.plan.Conflict == nil {
		return nil, nil
	}
	parts, err := d.uniqueParts(ctx)
	for i, c := range d.statement.columns {
		if slices.ContainsFunc(parts, func(part []string) bool { return strings.EqualFold(part[4], c.name) }) {
			keys = append(keys, i)
		}
	}
	return keys, d.trouble(err)
}

func (d *database) Held() int { return cap(d.statement.buffer) + cap(d.statement.value) }

// Disconnect also cancels an abandoned statement, because another sink may repeat its rows.
func (d *database) Disconnect(ctx context.Context) {
	if d.close(); d.abandoned {
		ctx, cancel := context.WithTimeout(ctx, cancelPatience)
		defer cancel()
		_ = d.connect(ctx) // the next connection tries again
		d.close()
	}
}

func (d *database) close() {
	if d.conn != nil {
		_ = d.conn.Close() // the socket is closed in any case
	}
	d.conn, d.defined, d.statement.buffer, d.statement.value = nil, nil, nil, nil
}

func tableName(name string) string {
	space, name := table.Split(name)
	if space == "" {
		return quote(name)
	}
	return quote(space) + "." + quote(name)
}

func quote(name string) string { return "`" + strings.ReplaceAll(name, "`", "``") + "`" }
