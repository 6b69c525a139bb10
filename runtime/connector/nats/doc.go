// Package nats is the NATS connector.
//
// A source subscribes to one subject in a queue group, with a connection for each instance; package pushed runs it.
// Without TLS it takes the messages off the socket itself (frames.go).
// Core NATS has no flow control: what overruns the bounded buffers is lost and reported.
//
// A JetStream source pulls from a durable consumer, which it makes if it is missing. It tells the
// server that its open messages are in progress, and gives them back when it ends.
//
// A sink publishes with a flush for NO_ACK, and through JetStream
// with a window of confirmations otherwise. Streams are never created.
//
// Lost connections come back by themselves with the declared or default delays. The scheme tls, or
// files of certificates, make TLS obligatory.
package nats
