// Package pulsar is the source and the sink of an Apache Pulsar topic.
//
// The makers' library speaks the protocol. Its reconnects are off: a connection that ends is closed and made anew, so that
// DESCRIBE tells of it. No call of the library can be cancelled, and some failures show only in its log, so a link
// bounds the calls and reads that log.
// The package must not use a schema of the library, or let it write a log or a metric.
package pulsar
