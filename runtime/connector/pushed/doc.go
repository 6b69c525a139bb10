// Package pushed is the source of a system that pushes messages to its subscribers, such as MQTT, NATS and Redis.
//
// The connector of such a system gives one function, which connects, subscribes and receives. This package
// does the rest: it reconnects, bounds what waits, forms groups, applies ON QUIESCE, repeats failed records,
// acknowledges in order and reports the state and the gaps. It knows no protocol.
//
// Every message is admitted, counted as dropped, left to a system that delivers it again, or passed to the
// next source of the ingestor. The connections pass to that source too when the subscription stays the same.
//
// A system that is asked for its messages, such as a stream, is served in the same way; Loans keeps its receipts,
// and Stream its position.
// One that stops at its own limit of open messages is found out by its silence, and their commit then begins.
//
// Main types: Subscription, Inbox, Message, Loans, Stream. Main function: NewSource.
package pushed
