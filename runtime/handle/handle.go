package handle

import (
	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	wire "nervix/generated/session"
	"nervix/runtime/columnar"
)

// Step names a client ingestor or a client emitter.
type Step struct {
	Domain, Name string
	// Emitter tells that its handles are consumers.
	Emitter bool
}

// String names the step in failures.
func (s Step) String() string {
	if s.Emitter {
		return "emitter '" + s.Name + "'"
	}
	return "ingestor '" + s.Name + "'"
}

// Handles names its kind of handle in failures.
func (s Step) Handles() string {
	if s.Emitter {
		return "consumers"
	}
	return "producers"
}

// Terms are what a step offers to its handles.
type Terms struct {
	Schema *revision.Schema
	// Types and Contract are those of revision.Exchange.
	Types    []string
	Contract []byte
	Delivery revision.Delivery
	// Rows bounds a batch, and Bytes the stream of one that an emitter makes.
	Rows, Bytes uint64
	// Admitting tells that a producer may submit now.
	Admitting bool
	// Epoch is that of a producer with a log.
	Epoch uint64
}

// Claim is the log that a producer names; see wire.OpenProducer. Log is empty for none.
type Claim struct {
	User, Log string
	Epoch     uint64
}

// Batch is what a producer submits; see wire.Submit.
type Batch struct {
	Stream         []byte
	Resumes        bool
	Offset, Lowest uint64
	// Ask may be nil. Otherwise it is called, under the rules of Client, when the batch has its place in the window.
	// The batch then keeps that place, and enters the graph only after proceed.
	Ask func(proceed func())
}

// Credit bounds the batches of a handle that are under way, and the bytes of their streams.
type Credit struct{ Batches, Bytes uint64 }

// Covers reports whether one more batch fits beside those that are under way.
func (c Credit) Covers(used Credit, bytes int) bool {
	return used.Batches < c.Batches && used.Bytes+uint64(bytes) <= c.Bytes
}

// Take counts a batch that is under way from now on.
func (c *Credit) Take(bytes int) { c.Batches, c.Bytes = c.Batches+1, c.Bytes+uint64(bytes) }

// Return undoes Take.
func (c *Credit) Return(bytes int) { c.Batches, c.Bytes = c.Batches-1, c.Bytes-uint64(bytes) }

// Client is the session's end of a handle. Its methods are called one at a time. They must neither block nor call the handle.
type Client interface {
	// Claim may be asked of a producer at any time.
	Claim() Claim
	// Opened is the first event. It grants credit; after an error the handle does not exist.
	// The owner of a step on another node may still refuse. The open then fails, and no event follows.
	Opened(terms Terms) (Credit, error)
	// Admission tells a producer that its ingestor pauses or goes on.
	Admission(admitting bool)
	// Output gives a consumer an attempt within its credit. The client may set the number of the handle in it.
	Output(output *wire.Output)
	// Ended is the last call. Every submitted batch has its outcome by then.
	Ended(reason wire.HandleEnd, cause error)
}

// Handle is the step's end: a Producer or a Consumer. Its methods never block, and may be called after its end.
type Handle interface {
	// End ends the handle once its batches have their outcomes. The first reason counts.
	End(reason wire.HandleEnd, cause error)
	// Cut ends it at once: the outcome of an admitted batch is then Unknown.
	Cut(reason wire.HandleEnd, cause error)
}

// Producer submits batches. Its caller keeps to the credit.
type Producer interface {
	Handle
	// Submit takes over the stream of a batch. answer is called once, under the rules of Client.
	Submit(batch Batch, answer func(Outcome))
}

// Consumer settles the attempts that its client was given.
type Consumer interface {
	Handle
	// Settle gives a verdict. answer is called once. It must neither block nor call the handle.
	Settle(attempt uint64, verdict wire.Verdict, reason string, answer func(wire.Settlement))
}

// Outcome is what became of a batch; see wire.Outcome.
type Outcome struct {
	Kind   wire.BatchOutcome
	Err    error
	Failed []byte
}

// NotAdmitted returns the outcome of a batch of which no row has entered the graph.
func NotAdmitted(cause error) Outcome { return Outcome{Kind: wire.BatchOutcomeNotAdmitted, Err: cause} }

// ArrowSchema returns the schema of the batches that clients see.
func ArrowSchema(schema *revision.Schema) *arrow.Schema {
	fields := columnar.ArrowSchema(schema).Fields()
	for i := range fields {
		if schema.Fields[i].Document {
			fields[i].Metadata = columnar.DocumentMark
		}
	}
	return arrow.NewSchema(fields, nil)
}
