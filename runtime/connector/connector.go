package connector

import (
	"context"
	"errors"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
	"nervix/runtime/columnar/header"
	"nervix/runtime/net/socket"
	"nervix/runtime/store/content"
	"nervix/runtime/watermark"
)

// Payloads is a group of records as they arrived. Exactly one of Records, Lines and Record is set.
type Payloads struct {
	// Records holds one record per element.
	Records [][]byte
	// Lines holds newline-separated records; blank lines are no records.
	Lines []byte
	// Record holds rows that need no codec, one for each record. Its columns have exactly the types of the ingestor's
	// schema, and the graph keeps them.
	Record arrow.RecordBatch
	// Log has the records from Offset on, as that of a Position has its own; it may be nil.
	Log    *ack.Log
	Offset int64
	// File is nil unless they come from a file. They then have a Log, and no Positions.
	File *FilePart
	// Positions tells where each of Records lies at its source; nil when the source has no such
	// positions.
	Positions []Position
	// Topics holds the topic or subject of each of Records, where the source has those and no positions.
	Topics []string
	// Metadata takes the place of Topics for a source that has more to tell, and was opened with Metadata.
	Metadata []*Position
	// Headers holds the headers of each of Records, or one list that all records share; nil unless
	// the source was opened with Headers.
	Headers [][]Header
	// Arrived is the arrival instant in nanoseconds since the Unix epoch.
	Arrived int64
	// Piece is nil unless a sender waits for an answer about the records.
	Piece *Piece
}

// Size returns the bytes of the records, without headers.
func (p *Payloads) Size() int {
	if p.Record != nil {
		return int(columnar.Bytes(p.Record.Columns()))
	}
	total := len(p.Lines)
	for _, record := range p.Records {
		total += len(record)
	}
	return total
}

// Position is the place of a record in a partitioned log.
type Position struct {
	Topic     string
	Partition int32
	// Lane stands for the partition in the Progress of a source with several topics; 0 for others.
	Lane   int32
	Offset int64
	// Key is nil for a record without one, and Time is zero for one without a timestamp.
	Key  []byte
	Time time.Time
	// Tombstone tells that the record deletes its key. The payload of such a record of Kafka is nil.
	Tombstone bool
	// Unordered tells that the record is one of many in no order of time, so that no other makes it late.
	Unordered bool
	// Log lets state downstream know the record when it comes again; nil if it never does.
	Log *ack.Log
	// Properties has further metadata of the source as texts, under the names of spec/connector.
	Properties []Header
}

// NoPartition marks a position in a system without partitions. Only its topic is shown to users.
const NoPartition = -1

// Attempt is one try to bring a group of records through the graph.
type Attempt interface {
	// Len is the number of records in the group.
	Len() int
	// Wait returns when every record is settled, when no progress was made for the timeout, or
	// when the context ends. It reports whether all are settled.
	Wait(ctx context.Context, timeout time.Duration) (bool, error)
	// Err returns the failure of a settled record; nil means that it may be acknowledged.
	Err(record int) error
	// Abandon fails what is still open, before the group is tried again.
	Abandon(err error)
}

// Admission takes records into the graph. It is given to a source by its ingestor.
type Admission interface {
	// Admit decodes and enqueues a group. It blocks while the graph exerts backpressure. An error
	// means that nothing of the group was admitted, except for the first parts of one whose rows swell.
	// A record that does not decode goes to the
	// error policy and is no failed record of the attempt. Without acknowledgement the attempt is
	// nil. While a hold is active the error is a *Held. The payload
	// memory may be reused after the return.
	Admit(ctx context.Context, payloads Payloads) (Attempt, error)
	// Unready reports why the source cannot deliver at present, with the delay until the next
	// try; a nil error reports that it delivers again. It shows in DESCRIBE.
	Unready(err error, backoff time.Duration)
}

// Source delivers records until its context ends.
type Source interface {
	// Run blocks. It returns nil when the context ended and everything it started has stopped.
	// Connection loss is handled inside, with Unready and backoff; an error is one that a retry
	// cannot cure, and the caller decides about a restart.
	Run(ctx context.Context, admission Admission) error
	// Ready is closed once the startup boundary is reached: the listener is bound or the first
	// connection attempt has ended.
	Ready() <-chan struct{}
}

// SourceConfig is everything a source is opened with.
type SourceConfig struct {
	Domain, Ingestor string
	Source           revision.Source
	Delivery         revision.Delivery
	Quiesce          revision.Quiesce
	Client           *revision.Client   // made by Instantiate; nil for endpoints
	Endpoint         *revision.Endpoint // nil for clients
	// Secrets has the key of an endpoint that asks for signatures.
	Secrets content.Secrets
	// Host is nil outside a server.
	Host HostIdentity
	// Headers and Metadata tell that those of the records are read.
	Headers, Metadata bool
	// Framing is what the codec allows.
	Framing Framing
	// Codec lets a source that knows the shape of its records refuse them as a whole; it may be nil.
	Codec *revision.Codec
	// Schema is that of the codec's rows. Originals tells that a row may still be refused with its payload, so that no Record will do.
	Schema    *revision.Schema
	Originals bool
	// Retained is told how many bytes the system keeps for the source; it may be nil.
	Retained func(bytes int64)
	// Signaling is the protocol of the endpoint or the client; nil without one.
	Signaling *socket.Protocol
	// Clock is that of the domain and Origin where its sources begin; nil without a START AT.
	Clock  clock.Clock
	Origin *revision.SourceOrigin
	// Rewound is the last REWIND INGESTOR; its number is 0 without one. It is due while that of the saved offsets is lower.
	Rewound revision.Rewind
	// Offsets keeps the positions that belong to the domain.
	Offsets OffsetStore
	// Sessions are those of all sources of the domain on this node; nil where nothing is remembered.
	Sessions *Sessions
	// Notices takes gaps and warnings; it may be nil.
	Notices *Notices
	// Backlog passes from each source of the ingestor to the next; nil where there is only one.
	Backlog *Backlog
	// Progress is told what the source still has to read; it may be nil.
	Progress *watermark.Source
	// Limit tells whether outcomes wait for clocks, and hurries them; it may be nil.
	Limit *ack.Limit
	// Holding counts what the client library holds.
	Holding Holding
	// Ownership is nil where no other node can take the ingestor over.
	Ownership Ownership
	// Rewind is nil unless a restore has asked a Grouped source to go back.
	Rewind Rewind
}

// Ownership is the claim of a node to an ingestor or emitter. After a failover two nodes may run it for a while.
type Ownership interface {
	// ID is the same on every node, and differs from that of any other step, domain or cluster.
	ID() string
	// Confirmed reports whether a majority of the cluster has this node as the owner now.
	Confirmed(ctx context.Context) bool
}

// Holding lets the memory budget know what a client library holds, until stop is called: bytes that read gives
// at any time. It must be quick and safe for concurrent use.
type Holding func(read func() int64) (stop func())

// Watch begins to tell. A nil Holding tells nobody.
func (h Holding) Watch(read func() int64) (stop func()) {
	if h == nil {
		return func() {}
	}
	return h(read)
}

// Header is one header of a record; order and repetition are kept.
type Header = header.Field

// Message is one encoded record.
type Message struct {
	Payload []byte
	Headers []Header
	// Attributes is nil unless the emitter writes one of them.
	Attributes *Attributes
	// Row stands in for the payload of a sink that takes rows.
	Row *Row
	// Batch describes the payload for a BatchSink.
	Batch *Batch
	// Identity is zero at first. A sink may set it, and finds it again when the message is repeated.
	Identity Identity
	// Part stands in for the payload of a sink with COMMIT EACH.
	Part *Part
	// Position is that of the row, for a sink with EXACTLY ONCE.
	Position *ack.Position
}

// Attributes are what an emitted record has beside its payload and headers.
type Attributes struct {
	Key                  string
	Timestamp            int64 // nanoseconds since the Unix epoch
	HasKey, HasTimestamp bool
	// Base64 tells that Key is the encoding of the bytes to write.
	Base64 bool
	// Tombstone tells that the record has no value, whatever the payload is.
	Tombstone bool
	// Method and Path are those of a request.
	Method, Path string
	// Topic takes the place of the sink's own, and Retain lets the broker keep the message for later subscribers.
	Topic            string
	HasTopic, Retain bool
	// Exchange is that of RabbitMQ, where Topic is the routing key.
	Exchange string
}

// Sink publishes records to one destination.
type Sink interface {
	// Publish sends the messages in order with at most the configured window unconfirmed, and
	// returns when each is settled or the connection failed. outcomes[i] is nil for a success, a
	// *RecordError for a record that can never succeed, and any other error for a message that was
	// not confirmed and is to be sent again. The memory of the messages is free after the return.
	Publish(ctx context.Context, messages []Message, outcomes []error)
	// Close flushes within the context and releases the connection.
	Close(ctx context.Context) error
}

// ConnectingSink is a Sink with an external system. Its emitter tries that before it has a record.
type ConnectingSink interface {
	Sink
	// Connect logs in, and looks for the queue, topic or table where that sends no record and creates nothing. A look that
	// the login has no right to is no failure. It ends at once with the context. It is called only before the first Publish,
	// and never beside another call.
	Connect(ctx context.Context) error
}

// LossySink is a Sink whose success may mean no more than a place in a local queue.
type LossySink interface {
	// Undelivered returns, after Close, how many of its successes the other side never confirmed.
	Undelivered() uint64
}

// TroubledSink is a Sink that learns of failures after Publish has returned.
type TroubledSink interface {
	// Trouble returns why the latest records did not arrive; nil when they did. Any goroutine may call it.
	Trouble() error
}

// SinkConfig is everything a sink is opened with.
type SinkConfig struct {
	Domain, Emitter string
	Sink            revision.Sink
	Delivery        revision.Delivery
	Client          *revision.Client // made by Instantiate
	Holding         Holding
	// Host is nil outside a server.
	Host HostIdentity
	// Notices takes warnings; it may be nil.
	Notices *Notices
	// Columns are the names and types of VALUES, for a sink that takes rows.
	Columns []revision.Field
	// Catalog is the second client of an Iceberg sink, made by Instantiate.
	Catalog *revision.Client
	// Written and Ownership are for a sink with EXACTLY ONCE. Ownership is nil outside a server.
	Written   Positions
	Ownership Ownership
}

// Positions remembers which rows a sink has written. The sink stores them together with the records.
type Positions interface {
	// AddAll remembers positions, and appends the indexes of those that are new. A row without one is always new.
	AddAll(positions []ack.Position, fresh []int32) []int32
	// AppendChanges appends what has changed since the last call, or all. It appends nothing if there is nothing.
	AppendChanges(to []byte, whole bool) []byte
	// Load replaces all positions by a whole form and the changes behind it. It reports whether they are readable.
	Load(saved []byte) bool
}

// RecordError marks a failure of one record that no retry can cure.
type RecordError struct {
	Cause error
}

func (e *RecordError) Error() string { return e.Cause.Error() }

// Unwrap returns the cause.
func (e *RecordError) Unwrap() error { return e.Cause }

// Final reports whether the record is done once its failure is reported. That holds for every cause but a
// failure.Internal: a record is not given up for a defect of the product.
func (e *RecordError) Final() bool { return !errors.Is(e.Cause, failure.CodeInternal) }

// IsRecordError reports whether an outcome is the failure of one record rather than of the connection.
func IsRecordError(outcome error) bool {
	_, is := errors.AsType[*RecordError](outcome)
	return is
}

// Postponed is the failure of an attempt whose system has said when to try again.
type Postponed struct {
	Cause error
	// For is the least delay; the retry policy may ask for a longer one.
	For time.Duration
}

func (e *Postponed) Error() string { return e.Cause.Error() }

// Unwrap returns the cause.
func (e *Postponed) Unwrap() error { return e.Cause }
