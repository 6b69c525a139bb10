package table

import (
	"cmp"
	"context"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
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
	// they are too large together. No error shows a value.
	Insert(ctx context.Context, columns []arrow.Array, rows []int32) error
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

type sink struct {
	emitter  string
	maxBatch int
	timeout  time.Duration
	held     atomic.Int64
	unwatch  func()

	mu       sync.Mutex // Publish and Close exclude each other
	database Database
	// most is the size of a chunk; 0 until this Publish has read the definition of the table.
	most int
	rows []int32
}

// NewSink returns the sink of a database. It fails with failure.ConnectorSetting.
func NewSink(config connector.SinkConfig, maxBatch uint64, database Database) (connector.Sink, error) {
	s := &sink{
		emitter: config.Emitter, maxBatch: int(min(max(maxBatch, 1), 1<<30)), database: database,
		timeout: cmp.Or(time.Duration(config.Delivery.AckTimeout), DefaultTimeout),
	}
	settings := connector.SettingsOf(config.Client)
	if text := strings.TrimSpace(settings.Get("timeout_ms")); text != "" {
		milliseconds, err := strconv.ParseUint(text, 10, 31)
		if err != nil || milliseconds == 0 {
			return nil, settings.Invalid("timeout_ms", "must be a number from 1 to 2147483647")
		}
		s.timeout = time.Duration(milliseconds) * time.Millisecond
	}
	s.unwatch = config.Holding.Watch(s.held.Load)
	return s, nil
}

// Publish writes the rows of the messages chunk by chunk. It reads the definition of the table first, because a
// server converts the form of an earlier type without an error. A row that races with ALTER TABLE counts as written before it.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rows, s.most = s.rows[:0], 0
	for i := range messages {
		s.rows = append(s.rows, messages[i].Row.Index)
	}
	for settled := 0; settled < len(messages); {
		count, err := s.write(ctx, messages[0].Row.Columns, s.rows[settled:], outcomes[settled:])
		if settled += count; err != nil {
			s.disconnect(ctx) // the next connection may reach another server, such as a new primary
			connector.Fill(outcomes[settled:], (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(err))
			return
		}
	}
}

// write settles the first rows, at most a chunk, and returns their number.
func (s *sink) write(ctx context.Context, columns []arrow.Array, rows []int32, outcomes []error) (settled int, err error) {
	if s.most == 0 {
		if err := s.prepare(ctx); err != nil {
			return 0, err
		}
	}
	rows = rows[:min(len(rows), s.most)]
	err = s.bounded(ctx, func(ctx context.Context) error { return s.database.Insert(ctx, columns, rows) })
	s.held.Store(int64(s.database.Held()))
	switch {
	case err != nil && !connector.IsRecordError(err):
		return 0, err
	case err == nil || len(rows) == 1:
		connector.Fill(outcomes[:len(rows)], err)
		return len(rows), nil
	}
	half := len(rows) / 2
	if settled, err = s.write(ctx, columns, rows[:half], outcomes); err != nil {
		return settled, err
	}
	rest, err := s.write(ctx, columns, rows[half:], outcomes[half:])
	return half + rest, err
}

func (s *sink) prepare(ctx context.Context) error {
	return s.bounded(ctx, func(ctx context.Context) error {
		transactional, err := s.database.Prepare(ctx)
		if s.most = 1; transactional {
			s.most = s.maxBatch
		}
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
	s.unwatch()
	return nil
}
