// Package sqstest is a stand-in for Amazon SQS within a test: the calls that the connector makes, in the JSON protocol.
// It keeps order, hides received messages and drops repetitions in FIFO queues. It checks no signature.
package sqstest
