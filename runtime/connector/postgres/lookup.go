package postgres

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/table"
)

// lookupRowBytes bounds a row that is read into memory. It leaves room for the bytes that never become part of an answer.
const lookupRowBytes = 4 * connector.MaximumAnswer

// asker joins a table with the keys, which go to the server as the sink sends its rows. An answer has the place of its
// key, so it does not matter how the server spells that.
type asker struct {
	// keys has the connection, and the columns of the key.
	keys    *database
	config  connector.AskerConfig
	timeout time.Duration
	chunk   connector.Chunk

	// defined are the columns of the table for which the query was made, and read those that it returns behind the place.
	defined, read []pgconn.FieldDescription
	query         string
	shape         shape
	formats       string
	object        []byte
	// wary makes the next query check row security too. That is needless while keys are found and no warning stands.
	wary bool
}

// OpenAsker opens the system of a lookup WITH POSTGRES.
func OpenAsker(config connector.AskerConfig) (connector.Asker, error) {
	plan, is := config.Target.(*revision.PostgresLookup)
	if !is {
		return nil, &failure.Internal{Detail: "a PostgreSQL lookup has another plan"}
	}
	settings, own, err := read(config.Client, "nervix "+config.Domain+"."+config.Join)
	if err != nil {
		return nil, err
	}
	if given, _ := parameters(strings.TrimSpace(connector.SettingsOf(config.Client).Get("addr"))); given["target_session_attrs"] == "" {
		settings.ValidateConnect = nil // a standby can answer too
	}
	keys := &database{config: settings, literals: true, plan: &revision.PostgresSink{Table: plan.Table}}
	for _, name := range plan.Columns {
		keys.columns = append(keys.columns, column{name: name})
	}
	return &asker{keys: keys, config: config, timeout: cmp.Or(own.Timeout, table.DefaultTimeout), formats: localFormats()}, nil
}

// localFormats returns the statement that does fixFormats for one transaction. A pooler refuses such settings at the
// login, and may hand each transaction to another session.
func localFormats() string {
	fixed := &pgconn.Config{RuntimeParams: map[string]string{}}
	fixFormats(fixed)
	var calls []string
	for name, value := range fixed.RuntimeParams {
		calls = append(calls, "pg_catalog.set_config('"+name+"', '"+value+"', true)")
	}
	slices.Sort(calls)
	return "SELECT " + strings.Join(calls, ", ")
}

func (a *asker) Ask(ctx context.Context, keys []arrow.Array, rows []int32, answers *connector.Answers) error {
	err := a.bounded(ctx, a.prepare)
	for err == nil && len(rows) > 0 && !answers.Full() {
		count := a.chunk.Of(len(rows))
		if err = a.settle(ctx, keys, rows[:count], answers); err == nil {
			a.chunk.Succeeded(count)
		} else {
			a.chunk.Failed(count)
		}
		rows = rows[count:]
	}
	if err == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	a.Close(ctx)                                                                                             // the next connection may reach another server, such as a new primary
	if e, answered := errors.AsType[*pgconn.PgError](err); answered && mayBeOfValues(e) && reason(e) != "" { // its message may show a value
		return fmt.Errorf("the query fails for any key; the log of the server has the message (SQLSTATE %s)", e.Code)
	}
	return a.keys.trouble(err)
}

func (a *asker) bounded(ctx context.Context, call func(context.Context) error) error {
	deadline := time.Now().Add(a.timeout) // a dialer may see it pass before the context does
	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	err := call(ctx)
	if err != nil && !time.Now().Before(deadline) {
		return fmt.Errorf("the server did not answer within %s", a.timeout)
	}
	return err
}

// prepare connects unless it is connected, and makes the query anew if the columns of the table have changed.
func (a *asker) prepare(ctx context.Context) (err error) {
	d := a.keys
	if d.conn == nil || d.conn.IsClosed() {
		if d.conn, err = pgconn.ConnectConfig(ctx, d.config); err != nil {
			return err
		}
	}
	all, err := d.conn.Prepare(ctx, "", "SELECT * FROM "+tableName(d.plan.Table), nil)
	if err != nil || a.query != "" && slices.Equal(all.Fields, a.defined) {
		return err
	}
	a.query, a.defined = "", all.Fields
	a.read = slices.DeleteFunc(slices.Clone(all.Fields), func(f pgconn.FieldDescription) bool {
		_, wanted := a.config.Member([]byte(f.Name))
		return !wanted
	})
	if err := d.describe(ctx); err != nil {
		return err
	}
	if a.shape, err = newShape(ctx, d.conn, a.read); err != nil {
		return err
	}
	if err := a.checkFields(); err != nil {
		return err
	}
	query := a.join()
	// Without keys it still shows a missing privilege.
	if err := d.conn.ExecParams(ctx, query, make([][]byte, len(d.columns)), nil, nil, nil).Read().Err; err != nil {
		return err
	}
	if err := a.checkSecurity(d.conn.ExecParams(ctx, hiddenQuery, a.tableParameter(), nil, nil, nil).Read()); err != nil {
		return err
	}
	a.query = query
	return nil
}

// checkFields makes the rows wait while a required field has no column. It only warns of the other misfits, because an
// answer that does not decode belongs to the error policy.
func (a *asker) checkFields() error {
	expected, subject := fieldsOf(a.config.Codec), "table '"+a.keys.plan.Table+"' has "
	var misfits []string
	for _, field := range expected.list {
		at := slices.IndexFunc(a.shape, func(m member) bool { return m.name == field.Name })
		switch {
		case at < 0 && field.Optional:
			misfits = append(misfits, subject+"no column '"+field.Name+"', so its field is always null")
		case at < 0 && field.Nested:
			misfits = append(misfits, subject+"no column '"+field.Name+"', so rows fail")
		case at < 0:
			return &failure.UnfitTable{Table: a.keys.plan.Table, Reason: "has no column for the required field '" + field.Name + "'"}
		case !carries(a.shape[at].kind, field):
			misfits = append(misfits, subject+a.shape[at].kind.String()+" in column '"+field.Name+"', which its field cannot take, so rows fail")
		}
	}
	for _, m := range a.shape {
		if expected.strict && !expected.names(m.name) {
			misfits = append(misfits, subject+"the column '"+m.name+"', which the STRICT codec does not know, so rows fail")
		}
	}
	a.config.Notices.Warn("columns", strings.Join(misfits, "; "))
	return nil
}

func (a *asker) join() string {
	selected := "asked.place"
	for _, field := range a.read {
		selected += ", stored." + quote(field.Name)
	}
	var arrays, parts, conditions []string
	for i, c := range a.keys.columns {
		number := strconv.Itoa(i + 1)
		arrays, parts = append(arrays, "pg_catalog.unnest($"+number+"::pg_catalog.text[])"), append(parts, "part"+number)
		conditions = append(conditions, "stored."+quote(c.name)+" = asked.part"+number+"::"+c.cast)
	}
	return "SELECT " + selected + " FROM ROWS FROM (" + strings.Join(arrays, ", ") + ") WITH ORDINALITY AS asked (" + strings.Join(parts, ", ") +
		", place) JOIN " + tableName(a.keys.plan.Table) + " AS stored ON " + strings.Join(conditions, " AND ")
}

// settle halves the rows until those that the server refuses stand alone. It returns an outage.
func (a *asker) settle(ctx context.Context, keys []arrow.Array, rows []int32, answers *connector.Answers) error {
	err := a.bounded(ctx, func(ctx context.Context) error { return a.fetch(ctx, keys, rows, answers) })
	if err == nil {
		return nil
	}
	for _, row := range rows {
		answers.Reopen(row) // a second row of its key may have been still to come
	}
	e, answered := errors.AsType[*pgconn.PgError](err)
	_, tooLarge := errors.AsType[*pgproto3.ExceededMaxBodyLenErr](err)
	switch {
	case tooLarge: // that has ended the connection
		if err := a.bounded(ctx, a.prepare); err != nil {
			return err
		}
	case connector.IsRecordError(err):
	case !answered || !mayBeOfValues(e):
		return err
	}
	switch half := len(rows) / 2; {
	case half > 0:
		if err := a.settle(ctx, keys, rows[:half], answers); err != nil {
			return err
		}
		return a.settle(ctx, keys, rows[half:], answers)
	case tooLarge:
		answers.TooLarge(rows[0])
	case !answered:
		answers.Fail(rows[0], &failure.KeyRefused{Reason: reasons["22001"]})
	default:
		return a.bounded(ctx, func(ctx context.Context) error { return a.blame(ctx, e, rows[0], answers) })
	}
	return nil
}

// blame fails the key that was just sent alone if its type refuses it, or if the answer speaks of values and a key of
// nulls does not get it too, as with a view that fails for any key.
func (a *asker) blame(ctx context.Context, e *pgconn.PgError, row int32, answers *connector.Answers) error {
	d, facts := a.keys, "SQLSTATE "+e.Code+")"
	if column := d.unfit(ctx, e.Code); column != "" {
		answers.Fail(row, &failure.KeyRefused{Reason: cmp.Or(reasons[e.Code], reasons["22"]) + " (" + column + facts})
		return nil
	}
	if reason(e) == "" || d.conn.ExecParams(ctx, a.query, slices.Repeat([][]byte{[]byte("{NULL}")}, len(d.columns)), nil, nil, nil).Read().Err != nil {
		return e
	}
	answers.Fail(row, &failure.KeyRefused{Reason: "the server cannot compute its row (" + facts})
	return nil
}

// fetch asks for all the rows at once. With an error their answers mean nothing.
func (a *asker) fetch(ctx context.Context, keys []arrow.Array, rows []int32, answers *connector.Answers) error {
	d := a.keys
	if err := d.fill(keys, rows, chunkBytes); err != nil {
		return err
	}
	var batch pgconn.Batch
	batch.ExecParams(a.formats, nil, nil, nil, nil)
	batch.ExecParams(a.query, d.arrays, nil, binaryFormat, nil)
	checked := a.wary
	if checked { // in the same transaction, whose locks keep the policies as the query has met them
		batch.ExecParams(hiddenQuery, a.tableParameter(), nil, nil, nil)
	}
	d.conn.Frontend().SetMaxBodyLen(lookupRowBytes)
	results := d.conn.ExecBatch(ctx, &batch)
	var changed, hidden error
	if results.NextResult() {
		_, _ = results.ResultReader().Close() // results keeps the error
		if results.NextResult() {
			changed = a.take(results.ResultReader(), rows, answers)
		}
	}
	a.wary = !slices.ContainsFunc(rows, func(row int32) bool { return answers.Outcome(row) != connector.Open })
	if checked && results.NextResult() {
		hidden = a.checkSecurity(results.ResultReader().Read())
	}
	if err := cmp.Or(results.Close(), changed, hidden); err != nil || answers.Full() {
		return err
	}
	if a.wary && !checked {
		return a.fetch(ctx, keys, rows, answers)
	}
	for _, row := range rows {
		if answers.Outcome(row) == connector.Open {
			answers.Miss(row)
		}
	}
	return nil
}

var errSeveralRows = &failure.UnfitAnswer{Reason: "has several rows"}

// take reads the rows of a result, unless their types are not those of the shape.
func (a *asker) take(result *pgconn.ResultReader, rows []int32, answers *connector.Answers) error {
	defer result.Close()
	fields := result.FieldDescriptions()
	if len(fields) > 0 && !slices.EqualFunc(fields[1:], a.read, func(a, b pgconn.FieldDescription) bool { return a.DataTypeOID == b.DataTypeOID }) {
		return errors.New("the type of a column has just changed")
	}
	for result.NextRow() {
		values := result.Values()
		place := number(values[0]) - 1
		if place >= uint64(len(rows)) {
			return errors.New("the server has answered for a key that it was not asked for")
		}
		switch row := rows[place]; answers.Outcome(row) {
		case connector.Open:
			a.object = a.shape.append(a.object[:0], values[1:], nil)
			answers.Find(row, a.object)
		case connector.Found:
			answers.Fail(row, errSeveralRows)
		case connector.Missing, connector.Failed:
		}
	}
	return nil
}

func (a *asker) Close(ctx context.Context) {
	a.keys.Disconnect(ctx)
	a.query, a.object = "", nil
}
