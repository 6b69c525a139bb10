package connector

// BatchSink is a Sink whose messages are Arrow streams of many rows. Publish keeps the messages and returns at once, so that
// a slow batch holds up no other batch. The sink reports each outcome later through Batch.Settled. Only Attended is safe for
// concurrent use.
type BatchSink interface {
	Sink
	// Start is the first method that the emitter calls. The predecessor of the emitter has stopped by then.
	Start()
	// Full reports whether so many batches wait that the emitter should stop reading its relays.
	Full() bool
	// Withdraw takes back every batch that is not settled. None of them is reported after the return.
	Withdraw()
	// Attended reports whether anybody is there to take batches.
	Attended() bool
}

// Batch describes the rows of one message for a BatchSink. The rows belong to one relay and branch, whose batches keep their order.
type Batch struct {
	Relay string
	// Branch is the digest of the key; nil for an unbranched relay.
	Branch []byte
	Rows   int
	// Time is the domain time in nanoseconds since the Unix epoch.
	Time int64
	// Held is the memory that the batch takes while it waits.
	Held int64
	// Settled is called once, from any goroutine: with nil for a success, or with why the rows can never succeed. It must not block.
	Settled func(rejection error)
}
