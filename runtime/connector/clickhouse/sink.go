package clickhouse

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/table"
)

const (
	// requestBytes bounds an insert with several rows, and mostRows keeps it within the block that the server stores as a whole.
	requestBytes, mostRows = 16 << 20, 1_000_000
	// rounds is how often a row must get an unknown code while others are taken. An error that comes and goes must not cost a row.
	rounds = 5
	// mostSuspects bounds the rows that one flush sends alone while the server takes none.
	mostSuspects = 32
)

// insertSettings undo what a profile of the user might say. The server must confirm only what it has stored, and skip nothing.
// It must make one block of an insert, and drop a repetition in the views too.
var insertSettings = url.Values{
	"async_insert": {"0"}, "insert_distributed_sync": {"1"}, "input_format_allow_errors_num": {"0"}, "input_format_allow_errors_ratio": {"0"},
	"input_format_null_as_default": {"1"}, "date_time_input_format": {"best_effort"},
	"min_insert_block_size_rows": {"1048449"}, "min_insert_block_size_bytes": {"268402944"}, "deduplicate_blocks_in_dependent_materialized_views": {"1"},
}

type sink struct {
	*server
	config                 connector.SinkConfig
	table                  string
	describe, show, insert []byte
	maxBatch               int
	held                   atomic.Int64
	unwatch                func()

	mu sync.Mutex // Publish and Close exclude each other
	// shapes are those of definition, the last answer about the table.
	definition []byte
	shapes     []*shape
	values     values
	data       []byte
	lines      []line
	chunk      connector.Chunk
	doubt      doubt
	// unknown is the last code that is in no list, and witnessed tells that the server has taken rows since it first came.
	unknown   int
	witnessed bool
	suspects  []suspect
	// unanswered is how many of the last suspects no success has followed.
	unanswered int
	// fickle is a code that has proved to be the server's since the last whole flush, and proven has those that were a row's.
	fickle int
	proven map[int]bool
	pause  time.Duration
	// unviewed counts the rows that the table has taken and a view has not.
	unviewed int
}

// line is a row as it is sent.
type line struct {
	message *connector.Message
	outcome *error
	// start and end are its place in the data.
	start, end int
}

// doubt is the insert that was not confirmed. Its repetition has the same rows, so that the table can know it.
type doubt struct {
	first       connector.Identity
	rows, times int
}

// Open checks the client and prepares a sink. It does not connect.
func Open(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, is := config.Sink.(*revision.ClickhouseSink)
	if !is || config.Client == nil {
		return nil, &failure.Internal{Detail: "a ClickHouse sink has another plan or no client"}
	}
	server, err := newServer(config.Client)
	if err != nil {
		return nil, err
	}
	database, name := table.Split(plan.Table)
	if name = quoted(name); database != "" {
		name = quoted(database) + "." + name
	}
	var columns []string
	for _, field := range config.Columns {
		columns = append(columns, quoted(field.Name))
	}
	s := &sink{
		pause: firstPause, proven: map[int]bool{},
		server: server, config: config, table: plan.Table, maxBatch: int(min(max(plan.MaxBatch, 1), mostRows)),
		describe: []byte("DESCRIBE TABLE " + name + " FORMAT JSONCompactEachRow"),
		show:     []byte("SHOW CREATE TABLE " + name + " FORMAT JSONCompactEachRow"),
		insert:   []byte("INSERT INTO " + name + " (" + strings.Join(columns, ", ") + ") FORMAT JSONCompactEachRow"),
	}
	s.unwatch = config.Holding.Watch(s.held.Load)
	return s, nil
}

// errOpen is the outcome of a row until it is settled.
var errOpen = errors.New("the row is not settled")

// Publish writes the rows of the messages in order.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	if len(messages) == 0 {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	connector.Fill(outcomes, errOpen)
	err := s.Connect(ctx)
	for done := 0; err == nil && done < len(messages); {
		done += s.fill(messages[done:], outcomes[done:])
		err = s.write(ctx, s.lines)
	}
	if err == nil {
		err = s.judge(ctx)
	}
	if s.suspects, s.unanswered = nil, 0; cap(s.data) > 2*requestBytes {
		s.data = nil
	}
	clear(s.lines)
	s.held.Store(int64(cap(s.data)))
	if err == nil {
		s.unknown, s.witnessed, s.fickle = 0, false, 0
		return
	}
	err = (&failure.SinkUnavailable{Emitter: s.config.Emitter}).WithCause(err)
	for i := range outcomes {
		if errors.Is(outcomes[i], errOpen) {
			outcomes[i] = err
		}
	}
}

// Connect reads how the table is defined. A row that races with ALTER TABLE counts as written before it.
func (s *sink) Connect(ctx context.Context) error {
	answer, err := s.run(ctx, url.Values{}, s.describe, nil)
	if refusal, refused := errors.AsType[*exception](err); refused && refusal.code == 497 {
		return fmt.Errorf("the user needs the grant SHOW COLUMNS on table '%s', besides INSERT: %w", s.table, err)
	}
	if err == nil && (s.shapes == nil || !bytes.Equal(answer, s.definition)) {
		s.definition = answer
		s.shapes, err = shapesOf(answer, s.table, s.config.Columns)
	}
	return err
}

// fill makes the lines of one insert, and returns how many messages it has used. It fails the rows that would change.
func (s *sink) fill(messages []connector.Message, outcomes []error) (used int) {
	clear(s.lines)
	s.data, s.lines = s.data[:0], s.lines[:0]
	most := s.chunk.Of(s.maxBatch)
	if s.doubt.rows > 0 && messages[0].Identity == s.doubt.first {
		most = s.doubt.rows
	}
	for ; used < len(messages) && len(s.lines) < most && len(s.data) < requestBytes; used++ {
		data, err := s.append(s.data, messages[used].Row)
		if err != nil {
			outcomes[used] = err
			continue
		}
		s.data, s.lines = data, append(s.lines, line{&messages[used], &outcomes[used], len(s.data), len(data)})
	}
	return used
}

func (s *sink) append(to []byte, row *connector.Row) (_ []byte, err error) {
	separator := byte('[')
	for i := range s.config.Columns {
		field := &s.config.Columns[i]
		if to, err = s.values.append(append(to, separator), s.shapes[i], row.Columns[i], int(row.Index), field.Document); err != nil {
			return nil, table.Refused(s.table, err.Error()+" (column '"+field.Name+"')")
		}
		separator = ','
	}
	return append(to, "]\n"...), nil
}

// write stores some lines. It halves what is refused, because each insert makes a part of the table.
func (s *sink) write(ctx context.Context, lines []line) error {
	if len(lines) == 0 {
		return nil
	}
	err := s.send(ctx, lines, s.data[lines[0].start:lines[len(lines)-1].end])
	refusal, refused := errors.AsType[*exception](err)
	switch {
	case err == nil || refused && refusal.passes() || !refused && !errors.Is(err, failure.CodeMessageTooLarge):
		return err
	case refused && refusal.doubtful && refusal.code != s.unknown && !s.proven[refusal.code]:
		return err
	case refused && refusal.fault() == "":
		s.noteUnknown(refusal.code)
	}
	switch half := len(lines) / 2; {
	case half > 0:
		if err = s.write(ctx, lines[:half]); err != nil {
			return err
		}
		return s.write(ctx, lines[half:])
	case !refused:
		*lines[0].outcome = table.TooLarge()
	case refusal.fault() != "":
		*lines[0].outcome = table.Refused(s.table, refusal.reason())
	default:
		s.unanswered++
		if s.suspects = append(s.suspects, suspect{lines[0], refusal}); len(s.suspects) >= mostSuspects && !s.witnessed {
			return err
		}
	}
	return nil
}

// send makes one insert. Its token is that of these rows, so a table that drops repetitions keeps equal rows of another insert.
func (s *sink) send(ctx context.Context, lines []line, data []byte) error {
	first, settings := lines[0].message.Identify(), maps.Clone(insertSettings)
	settings.Set("insert_deduplication_token", fmt.Sprintf("%x-%x-%d", first, lines[len(lines)-1].message.Identify(), len(lines)))
	answer, err := s.run(ctx, settings, s.insert, data)
	if err == nil && len(bytes.TrimSpace(answer)) > 0 {
		err = errors.New("the answer to an insert is not that of ClickHouse")
	}
	if refusal, refused := errors.AsType[*exception](err); refused && refusal.ofView {
		err = s.viewFailed(ctx, refusal, len(lines))
	} else if err == nil {
		s.chunk.Succeeded(len(lines))
	}
	if err != nil {
		s.failed(first, len(lines), err)
		return err
	}
	s.doubt, s.witnessed, s.unanswered = doubt{}, true, 0
	for _, l := range lines {
		*l.outcome = nil
	}
	return nil
}

// storing finds a table that keeps its rows itself, as those of the engines Null and Distributed do not.
var storing = regexp.MustCompile(`^\["CREATE TABLE .*\)\\nENGINE = \w*MergeTree`)

// viewFailed returns nil if the rows count as written. A table stores a block before its views compute theirs, so
// halves would double the rows. They are repeated only for a fault of the server, and then as they are.
func (s *sink) viewFailed(ctx context.Context, refusal *exception, rows int) error {
	definition, err := s.run(ctx, url.Values{}, s.show, nil)
	if err != nil {
		return errors.New("a materialized view has failed, and the engine of the table cannot be read: " + err.Error()) // no answer about the rows
	}
	refusal.kept = storing.Match(definition)
	if !refusal.kept || !refusal.ofValues() {
		s.config.Notices.Warn("view", "a materialized view of the table has failed an insert; the table or its other views may hold those rows several times")
		return refusal
	}
	if refusal.scattered {
		s.chunk.Failed(rows)
	}
	s.unviewed += rows
	s.config.Notices.Show("rows that views may lack", strconv.Itoa(s.unviewed))
	s.config.Notices.Warn("view lacks rows", "a materialized view has refused an insert ("+refusal.label()+"); the table has those rows, but its views may lack them all")
	return nil
}

// failed decides on the repetition. It is smaller if the rows have too many partitions, or at the third failure that they may have caused.
func (s *sink) failed(first connector.Identity, rows int, err error) {
	if s.doubt.first != first || s.doubt.rows != rows {
		s.doubt = doubt{first: first, rows: rows}
	}
	refusal, refused := errors.AsType[*exception](err)
	doubtful := refused && refusal.doubtful && !refusal.kept
	if doubtful || refused && slices.Contains(crowded, refusal.code) || errors.Is(err, failure.CodeUnconfirmed) {
		s.doubt.times++
	}
	if s.doubt.times == 3 && doubtful {
		s.noteUnknown(refusal.code)
	}
	if s.doubt.times == 3 || refused && refusal.scattered {
		s.doubt = doubt{}
		s.chunk.Failed(rows)
	}
}

// Close has nothing to flush: Publish returns when its rows are confirmed.
func (s *sink) Close(context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.transport.CloseIdleConnections()
	s.unwatch()
	return nil
}
