package table

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
)

// DefaultTimeout bounds a connection attempt and a chunk where the client has no timeout_ms.
const DefaultTimeout = 30 * time.Second

// Database is one connection to a table. The sink calls it from one goroutine at a time.
type Database interface {
	// Prepare connects unless it is connected, and reads how the table is defined. It reports whether a failed Insert
	// of several rows stores none of them; if not, Insert gets one row at a time.
	Prepare(ctx context.Context) (transactional bool, err error)
	// Insert stores the rows in order. A *connector.RecordError tells that one of them is at fault, or that
	// they are too large together. An *Unexplained tells that this may be so. No error shows a value.
	// stored is the number of rows that the table has not skipped.
	Insert(ctx context.Context, columns []arrow.Array, rows []int32) (stored int, err error)
	// Try is Insert of one row in a transaction that is rolled back. plain leaves ON CONFLICT out.
	Try(ctx context.Context, columns []arrow.Array, row int32, plain bool) error
	// Keys returns the columns of VALUES that decide whether ON CONFLICT applies to a row; none without that clause.
	Keys(ctx context.Context) ([]int, error)
	// Held returns the bytes of its buffers.
	Held() int
	// Disconnect releases the connection and the buffers. It waits no longer than the context.
	Disconnect(ctx context.Context)
}

// Refused returns the outcome of a row that a table does not take.
func Refused(table, reason string) error {
	return &connector.RecordError{Cause: &failure.RowRefused{Table: table, Reason: reason}}
}

// TooLarge is the outcome of rows that exceed what one request may hold.
func TooLarge() error { return &connector.RecordError{Cause: &failure.MessageTooLarge{}} }

// Split returns the schema or database before the first dot of a name, and the table. The first is empty without a dot.
func Split(name string) (space, table string) {
	if space, table, found := strings.Cut(name, "."); found && space != "" && table != "" {
		return space, table
	}
	return "", name
}

// Options are the settings that all tables share.
type Options struct {
	// Timeout is 0 where the client has no timeout_ms.
	Timeout time.Duration
	// AwaitsPartition tells that a row which no partition takes waits instead of failing.
	AwaitsPartition bool
	// Conflict is needed only where it may delete. The rows of one Insert then all delete, or all store.
	Conflict *revision.Conflict
}

type sink struct {
	emitter, table string
	maxBatch       int
	timeout        time.Duration
	conflict       *revision.Conflict
	held           atomic.Int64
	unwatch        func()

	mu            sync.Mutex // Publish and Close exclude each other
	database      Database
	transactional bool
	chunk         connector.Chunk
	rows          []int32
	skips         Skips
	// example is a row that was stored, for the experiments of blame; nil before the first.
	example []arrow.Array
}

// NewSink returns the sink of a table.
func NewSink(config connector.SinkConfig, options Options, table string, maxBatch uint64, database Database) connector.Sink {
	s := &sink{
		emitter: config.Emitter, table: table, maxBatch: int(min(max(maxBatch, 1), 1<<30)), database: database, conflict: options.Conflict,
		timeout: cmp.Or(options.Timeout, time.Duration(config.Delivery.AckTimeout), DefaultTimeout),
		skips:   NewSkips(config.Notices, table),
	}
	s.unwatch = config.Holding.Watch(s.held.Load)
	return s
}

// Connect implements connector.ConnectingSink.
func (s *sink) Connect(ctx context.Context) error {
	err := s.prepare(ctx)
	if err != nil {
		s.disconnect(ctx)
	}
	return err
}

// Publish writes the rows of the messages chunk by chunk. It reads the definition of the table first, because a
// server converts the form of an earlier type without an error. A row that races with ALTER TABLE counts as written before it.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	if len(messages) == 0 {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rows = s.rows[:0]
	for i := range messages {
		s.rows = append(s.rows, messages[i].Row.Index)
	}
	settled, err := 0, s.prepare(ctx)
	for err == nil && settled < len(messages) {
		count := 1
		if s.transactional {
			count = s.chunk.Of(min(len(messages)-settled, s.maxBatch))
		}
		count = alike(s.conflict, messages[0].Row.Columns, s.rows[settled:settled+count])
		count, err = s.write(ctx, messages[0].Row.Columns, s.rows[settled:], count, outcomes[settled:])
		settled += count
	}
	if last := settled - 1; last >= 0 && outcomes[last] == nil && messages[last].Row.Size <= largestExample {
		s.example = columnar.TakeAll(messages[0].Row.Columns, s.rows[last:settled])
	}
	if err != nil {
		s.disconnect(ctx) // the next connection may reach another server, such as a new primary
		connector.Fill(outcomes[settled:], (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(err))
	}
}

// write tries to settle a count of the first rows, and returns how many it has.
func (s *sink) write(ctx context.Context, columns []arrow.Array, rows []int32, count int, outcomes []error) (settled int, err error) {
	var stored int
	err = s.bounded(ctx, func(ctx context.Context) (err error) {
		stored, err = s.database.Insert(ctx, columns, rows[:count])
		return err
	})
	s.held.Store(int64(s.database.Held()))
	switch {
	case err == nil:
		s.chunk.Succeeded(count)
		s.skips.Note(count, stored)
		clear(outcomes[:count])
		return count, nil
	case !isAnswer(err):
		s.chunk.Failed(count)
		return 0, err
	case count == 1:
		if answer, is := errors.AsType[*Unexplained](err); is {
			err = s.blame(ctx, columns, rows, answer)
		}
		if !connector.IsRecordError(err) {
			return 0, err
		}
		outcomes[0] = err
		return 1, nil
	}
	half := count / 2
	if settled, err = s.write(ctx, columns, rows, half, outcomes); err != nil {
		return settled, err
	}
	rest, err := s.write(ctx, columns, rows[half:], count-half, outcomes[half:])
	return half + rest, err
}

func (s *sink) prepare(ctx context.Context) error {
	return s.bounded(ctx, func(ctx context.Context) (err error) {
		s.transactional, err = s.database.Prepare(ctx)
		return err
	})
}

// bounded makes a call that ends with the timeout.
func (s *sink) bounded(ctx context.Context, call func(context.Context) error) error {
	deadline := time.Now().Add(s.timeout) // a dialer may see it pass before the context does
	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	err := call(ctx)
	if err != nil && !connector.IsRecordError(err) && !time.Now().Before(deadline) {
		return &failure.Unconfirmed{Waited: s.timeout}
	}
	return err
}

func (s *sink) disconnect(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	s.database.Disconnect(ctx)
	s.held.Store(0)
}

// Close has nothing to flush: Publish returns when its rows are committed.
func (s *sink) Close(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.disconnect(ctx)
	s.skips.End()
	s.unwatch()
	return nil
}
