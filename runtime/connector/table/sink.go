package table

import (
	"cmp"
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// DefaultTimeout bounds a connection attempt and a chunk where the client has no timeout_ms.
const DefaultTimeout = 30 * time.Second

// Connection is a Database or a Collection. The sink calls it from one goroutine at a time.
type Connection interface {
	// Prepare connects unless it is connected, and reads how the table is defined. It reports whether a failed write
	// of several rows tells which of them are stored; if not, each write gets one row.
	Prepare(ctx context.Context) (batches bool, err error)
	// Held returns the bytes of its buffers.
	Held() int
	// Disconnect releases the connection and the buffers. It waits no longer than the context.
	Disconnect(ctx context.Context)
}

// Database takes or refuses the rows of a write together.
type Database interface {
	Connection
	// Insert stores the rows in order. A *connector.RecordError tells that one of them is at fault, or that
	// they are too large together. An *Unexplained tells that this may be so. No error shows a value.
	// stored is the number of rows that the table has not skipped.
	Insert(ctx context.Context, columns []arrow.Array, rows []int32) (stored int, err error)
	// Try is Insert of one row in a transaction that is rolled back. plain leaves ON CONFLICT out.
	Try(ctx context.Context, columns []arrow.Array, row int32, plain bool) error
	// Keys returns the columns of VALUES that decide whether ON CONFLICT applies to a row; none without that clause.
	Keys(ctx context.Context) ([]int, error)
}

// Collection has no transactions. It stops at a row that it refuses, and keeps those before.
// It finds another server by itself, so only the end of the sink disconnects it.
type Collection interface {
	Connection
	// Append takes some of the first rows, and without an error at least one. Its errors and stored are those of
	// Database.Insert, but a refusal concerns just the row behind the taken ones.
	Append(ctx context.Context, messages []connector.Message) (taken, stored int, err error)
	// Repeat tries a row that was taken before, in a form that changes nothing.
	Repeat(ctx context.Context, message *connector.Message) error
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
	permit         func(context.Context) error

	mu         sync.Mutex // Publish and Close exclude each other
	connection Connection
	// One of database and collection is the connection, and the other is nil.
	database   Database
	collection Collection
	batches    bool
	chunk      connector.Chunk
	rows       []int32
	skips      skips
	// example is a row that was stored, for the experiments of blame; nil before the first.
	example *connector.Message
}

// NewSink returns the sink of a Database.
func NewSink(config connector.SinkConfig, options Options, table string, maxBatch uint64, database Database) connector.Sink {
	s := newSink(config, options, table, maxBatch, database)
	s.database = database
	return s
}

// NewCollectionSink returns the sink of a Collection.
func NewCollectionSink(config connector.SinkConfig, options Options, name string, maxBatch uint64, collection Collection) connector.Sink {
	s := newSink(config, options, name, maxBatch, collection)
	s.collection = collection
	return s
}

func newSink(config connector.SinkConfig, options Options, table string, maxBatch uint64, connection Connection) *sink {
	s := &sink{
		emitter: config.Emitter, table: table, maxBatch: int(min(max(maxBatch, 1), 1<<30)), connection: connection, conflict: options.Conflict,
		timeout: cmp.Or(options.Timeout, time.Duration(config.Delivery.AckTimeout), DefaultTimeout),
		skips:   skips{notices: config.Notices, table: table},
		permit:  config.Permit,
	}
	s.unwatch = config.Holding.Watch(s.held.Load)
	return s
}

// Connect implements connector.ConnectingSink.
func (s *sink) Connect(ctx context.Context) error {
	err := s.prepare(ctx)
	if err != nil && s.database != nil {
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
	defer s.keepExample(s.example)
	err := s.prepare(ctx)
	for most := s.maxBatch; err == nil && len(messages) > 0; {
		count := 1
		if s.batches {
			count = s.chunk.Of(min(len(messages), most))
		}
		count, err = s.write(ctx, messages, outcomes, s.alike(messages[:count]))
		messages, outcomes = messages[count:], outcomes[count:]
		if s.collection != nil { // what stands behind a refused row is sent again, so writes are short while refusals are many
			most = min(s.maxBatch, 4*count)
		}
	}
	if err == nil {
		return
	}
	if s.database != nil {
		s.disconnect(ctx) // the next connection may reach another server, such as a new primary
	}
	connector.Fill(outcomes, (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(err))
}

// write tries to settle a count of the first rows, and returns how many it has: without an error at least one.
func (s *sink) write(ctx context.Context, messages []connector.Message, outcomes []error, count int) (settled int, err error) {
	taken, err := s.send(ctx, messages[:count])
	clear(outcomes[:taken])
	switch {
	case err == nil:
		s.chunk.Succeeded(taken)
		return taken, nil
	case !isAnswer(err):
		s.chunk.Failed(count)
		return taken, err
	case count == 1 || s.collection != nil:
		settled, err = s.judge(ctx, messages[taken:], outcomes[taken:], err)
		return taken + settled, err
	}
	half := count / 2
	if settled, err = s.write(ctx, messages, outcomes, half); err != nil {
		return settled, err
	}
	rest, err := s.write(ctx, messages[half:], outcomes[half:], count-half)
	return half + rest, err
}

// send makes one write, and returns how many of the first rows it has taken.
func (s *sink) send(ctx context.Context, messages []connector.Message) (taken int, err error) {
	if s.permit != nil {
		if err := s.permit(ctx); err != nil {
			return 0, err
		}
	}
	var stored int
	err = s.bounded(ctx, func(ctx context.Context) (err error) {
		if s.collection != nil {
			taken, stored, err = s.collection.Append(ctx, messages)
		} else if stored, err = s.database.Insert(ctx, messages[0].Row.Columns, s.indexes(messages)); err == nil {
			taken = len(messages)
		}
		return err
	})
	s.held.Store(int64(s.connection.Held()))
	if taken > 0 {
		s.skips.note(taken, stored)
		s.example = &messages[taken-1]
	}
	return taken, err
}

// indexes returns the places of some rows in their columns, until the next call.
func (s *sink) indexes(messages []connector.Message) []int32 {
	s.rows = s.rows[:0]
	for i := range messages {
		s.rows = append(s.rows, messages[i].Row.Index)
	}
	return s.rows
}

func (s *sink) prepare(ctx context.Context) error {
	return s.bounded(ctx, func(ctx context.Context) (err error) {
		s.batches, err = s.connection.Prepare(ctx)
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
	s.connection.Disconnect(ctx)
	s.held.Store(0)
}

// Close has nothing to flush: Publish returns when its rows are committed.
func (s *sink) Close(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.disconnect(ctx)
	s.skips.end()
	s.unwatch()
	return nil
}
