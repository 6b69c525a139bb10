// Package sqs is the source and the sink of an Amazon SQS queue.
//
// The makers' library signs and carries the calls, with its retries off. The source keeps received messages hidden until they
// have succeeded, and repeats a failed record from memory, because each receive counts towards a dead-letter queue.
// The package must not create a queue, show a text of the service, or look for credentials itself.
package sqs
