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

// Payloads is a group of records that a source passes to Admission.Admit. Exactly one of Records, Lines and Record is set.
type Payloads struct {
	// Records holds one record per element.
	Records [][]byte
	// Lines holds newline-separated records; blank lines are no records.
	Lines []byte
	// Record holds rows that need no codec, one for each record. Its columns have exactly the types of the ingestor's
	// schema, and the graph keeps them.
	Record arrow.RecordBatch
	// Log identifies a log in which the records have consecutive offsets from Offset on, so that state downstream recognises a
	// record that comes again. It may be nil.
	Log    *ack.Log
	Offset int64
	// File is nil unless the records come from a file. Such records have a Log, and no Positions.
	File *FilePart
	// Positions tells where each of Records lies at its source; nil when the source has no such
	// positions.
	Positions []Position
	// Topics holds the topic or subject of each of Records, for a source that has topics but no positions.
	Topics []string
	// Metadata replaces Topics for a source that has more metadata than a topic, if SourceConfig.Metadata is set.
	Metadata []*Position
	// Headers holds the headers of each of Records, or one list that all records share; nil unless
	// the source was opened with Headers.
	Headers [][]Header
	// Arrived is the arrival instant in nanoseconds since the Unix epoch.
	Arrived int64
	// Piece is nil unless a sender waits for an answer about the records.
	Piece *Piece
	// Undecodable is told during Admit of each of Records that the codec refuses. It returns a payload to try in its place, or nil.
	// Undecodable itself may be nil.
	Undecodable func(record int) []byte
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
	// Lane is the number that watermark.Source.Lane has given to the partition. It is 0 unless the source reads several topics.
	Lane   int32
	Offset int64
	// Key is nil for a record without a key, and Time is zero for a record without a timestamp.
	Key  []byte
	Time time.Time
	// Tombstone tells that the record deletes its key. The payload of such a record of Kafka is nil.
	Tombstone bool
	// Unordered tells that the record is part of a set in no order of time, such as a snapshot, so that no other record makes it late.
	Unordered bool
	// Log lets state downstream recognise the record when it comes again. It is nil for a record that never comes again.
	Log *ack.Log
	// Properties has further metadata of the source as texts, under the names of spec/connector.
	Properties []Header
}

// NoPartition marks a position in a system without partitions. Only its topic is shown to users.
const NoPartition = -1

// Attempt is one try to bring a group of records through the graph. A source gets it from Admit, and acknowledges a record
// to its system only after the record has succeeded. A record is settled once it has succeeded or failed.
type Attempt interface {
	// Len is the number of records in the group.
	Len() int
	// Wait returns when every record is settled, when no progress was made for the timeout, or
	// when the context ends. It reports whether all are settled.
	Wait(ctx context.Context, timeout time.Duration) (bool, error)
	// Err returns the failure of a settled record; nil means that it may be acknowledged.
	Err(record int) error
	// Abandon fails the records that are not settled. A source calls it before it tries the group again.
	Abandon(err error)
}

// Admission takes records into the graph. It is given to a source by its ingestor.
type Admission interface {
	// Admit decodes a group and puts its rows into the graph. It blocks under back pressure. The source may reuse the memory of
	// the payloads after the return. The attempt is nil in a mode without acknowledgement.
	//
	// An error means that no record was admitted, except for the first parts of a group that decodes to so much that it is
	// admitted in parts. During a hold the error is a *Held. A record that does not decode goes to the error policy, and is no
	// failed record of the attempt.
	Admit(ctx context.Context, payloads Payloads) (Attempt, error)
	// Unready reports why the source cannot deliver at present, with the delay until the next
	// try; a nil error reports that it delivers again. It shows in DESCRIBE.
	Unready(err error, backoff time.Duration)
}

// Source reads the records of an external system for one ingestor.
type Source interface {
	// Run passes records to the admission until the context ends, and returns nil once all its goroutines have stopped. The
	// ingestor calls it. Run handles a lost connection itself: it calls Unready, waits and reconnects. It returns only an error
	// that no retry can cure, and the ingestor then decides about a restart.
	Run(ctx context.Context, admission Admission) error
	// Ready returns a channel that is closed once the listener is bound, or the first attempt to connect has ended.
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
	// Headers and Metadata tell whether the ingestor reads the headers and the metadata of records. Otherwise the source may omit them.
	Headers, Metadata bool
	// Framing tells how the codec lets the source cut a body into records.
	Framing Framing
	// Codec lets a source that knows the shape of its records refuse them as a whole; it may be nil.
	Codec *revision.Codec
	// Schema describes the rows of the codec. Originals tells that the ingestor needs the payload of each row in case the row is
	// refused, so the source must not use Payloads.Record.
	Schema    *revision.Schema
	Originals bool
	// Retained is told how many bytes the system keeps for the source; it may be nil.
	Retained func(bytes int64)
	// Dropped counts the records that a source without a Backlog has accepted and lost; it may be nil.
	Dropped func(records int)
	// Signaling is the protocol of the endpoint or the client; nil without one.
	Signaling *socket.Protocol
	// Clock is the clock of the domain. Origin is where the sources of the domain begin, and is nil without a START AT.
	Clock  clock.Clock
	Origin *revision.SourceOrigin
	// Rewound is the last REWIND INGESTOR, and has the number 0 if there was none. The source must go back if its saved offsets
	// have a lower number.
	Rewound revision.Rewind
	// Offsets keeps the positions that belong to the domain.
	Offsets OffsetStore
	// Sessions is shared by all sources of the domain on this node. It is nil where nothing is remembered.
	Sessions *Sessions
	// Notices takes gaps, warnings and the lag; it may be nil.
	Notices *Notices
	// Backlog passes unadmitted records from each source of the ingestor to the next source. It is nil where no source follows.
	Backlog *Backlog
	// Progress is where the source reports what it still has to read, so that windows and joins wait for those records. It may be nil.
	Progress *watermark.Source
	// Limit tells whether outcomes wait for a flush or commit, and can ask for that early. The source passes it to NewInFlight.
	// It may be nil.
	Limit *ack.Limit
	// Holding reports the memory of the client library to the memory budget.
	Holding Holding
	// Ownership is nil where no other node can take the ingestor over.
	Ownership Ownership
	// Rewind is nil unless a restore has asked a Grouped source to go back.
	Rewind Rewind
	// Upgrading reports whether a node of the cluster may still run the last release. It is nil outside a server, so ask Raised.
	Upgrading func() bool
}

// Raised reports whether the source may save what a node of the last release would refuse or misread after a failover.
// The answer may become true while the source runs, and then stays true.
func (c *SourceConfig) Raised() bool { return c.Upgrading == nil || !c.Upgrading() }

// Ownership tells a connector whether its node still owns the ingestor or emitter. After a failover two nodes may run the
// same step for a while.
type Ownership interface {
	// ID identifies the step. It is the same on every node, and differs between steps, domains and clusters.
	ID() string
	// Confirmed reports whether a majority of the cluster has this node as the owner now.
	Confirmed(ctx context.Context) bool
}

// Holding adds the memory of a client library to the memory budget, until stop is called. The budget may call read at any
// time for the number of bytes, so read must be quick and safe for concurrent use.
type Holding func(read func() int64) (stop func())

// Watch lets the budget count the bytes that read returns. A connector calls it when it has made its client, and calls stop
// when it closes the client. Watch does nothing on a nil Holding.
func (h Holding) Watch(read func() int64) (stop func()) {
	if h == nil {
		return func() {}
	}
	return h(read)
}

// Header is one header of a record; order and repetition are kept.
type Header = header.Field

// Message is one record that an emitter passes to Sink.Publish.
type Message struct {
	Payload []byte
	Headers []Header
	// Attributes is nil unless the emitter writes an attribute.
	Attributes *Attributes
	// Row stands in for the payload of a sink that takes rows.
	Row *Row
	// Batch describes the payload for a BatchSink.
	Batch *Batch
	// Identity is zero at first. A sink may set it, and finds it again when the message is repeated.
	Identity Identity
	// Part stands in for the payload of a sink with COMMIT EACH.
	Part *Part
	// Position is the position of the row, for a sink with EXACTLY ONCE.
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
	// Method and Path are the method and path of an HTTP request.
	Method, Path string
	// Topic replaces the declared topic of the sink, and Retain lets the broker keep the message for later subscribers.
	Topic            string
	HasTopic, Retain bool
	// Exchange names an exchange of RabbitMQ, where Topic is the routing key.
	Exchange string
}

// Sink publishes the records of one emitter to an external system. The emitter encodes the records, and repeats failed messages.
type Sink interface {
	// Publish sends the messages in order with at most the configured window unconfirmed, and
	// returns when each is settled or the connection failed. outcomes[i] is nil for a success, a
	// *RecordError for a record that can never succeed, and any other error for a message that was
	// not confirmed and is to be sent again. The memory of the messages is free after the return.
	Publish(ctx context.Context, messages []Message, outcomes []error)
	// Close flushes within the context and releases the connection.
	Close(ctx context.Context) error
}

// ConnectingSink is a Sink that can test its connection, so that the emitter shows a wrong address or login before the first record.
type ConnectingSink interface {
	Sink
	// Connect logs in, and checks that the queue, topic or table exists if that is possible without sending or creating
	// anything. It does not fail if the login lacks the right for that check, and it returns as soon as the context ends. The
	// emitter calls it only before the first Publish, and never during another call.
	Connect(ctx context.Context) error
}

// LossySink is a Sink that may report success for a message that has only reached a local queue.
type LossySink interface {
	// Undelivered returns how many such messages the destination never confirmed. The emitter calls it after Close.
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
	// Permit fails if the emitter must not write any more; it may be nil. The emitter asks before each Publish. A sink that
	// overwrites stored rows also asks before each write, because the node may have stood still since the last write.
	Permit func(ctx context.Context) error
	// Written, Ownership and OfPeer are for a sink with EXACTLY ONCE. Ownership is nil outside a server.
	Written   Positions
	Ownership Ownership
	// OfPeer reads the positions that the same emitter has saved on another server; nil for unreadable bytes. The result removes
	// the indexes of those rows from fresh that the peer had written when their log was taken over.
	// unannounced is ack.Log.Unannounced of the last rows that any peer has written, if this peer wrote them.
	OfPeer func(saved []byte, unannounced bool) func(positions []ack.Position, fresh []int32) []int32
}

// Positions remembers which rows a sink has written. The sink stores them together with the records.
type Positions interface {
	// AddAll remembers positions, and appends the indexes of the new positions to fresh. A row without a position is always new.
	AddAll(positions []ack.Position, fresh []int32) []int32
	// AppendChanges appends the encoded changes since the last call, or with whole all positions. It appends nothing if there is
	// nothing to store.
	AppendChanges(to []byte, whole bool) []byte
	// Load replaces all positions by the saved bytes: one whole encoding, followed by its changes. It reports whether the bytes are readable.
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

// IsRecordError reports whether an outcome is the failure of one record, and not a failure of the connection.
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
