// Package nats is the NATS connector.
//
// A source subscribes to one subject in a queue group with the declared number of subscriptions
// and admits what is there in groups. Core NATS has no flow control: what overruns the bounded
// buffers is lost and reported. What a source has received and not admitted when it ends goes to its
// successor through the backlog. So do its open subscriptions when client, subject and queue group stay.
//
// A JetStream source pulls from a durable consumer, which it makes if it is missing; package pushed runs it. It tells the
// server that its open messages are in progress, and gives them back when it ends.
//
// A sink publishes with a flush for NO_ACK, and through JetStream
// with a window of confirmations otherwise. Streams are never created.
//
// Lost connections come back by themselves with the declared or default delays. The scheme tls, or
// files of certificates, make TLS obligatory.
package nats
