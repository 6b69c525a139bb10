// Package search looks for faults of the data plane by itself. It has tests only.
//
// A run draws a graph in NSPL and gives it to the shipped server, which package simulation opens in fake time, with a
// disk in memory and the real HTTP, NATS and Kafka sources. Sinks are doubles, and sessions
// take no part. In each round the run feeds records, changes the graph, breaks sinks and offset saves, and
// sets the clock. Then it repairs everything and balances its ledger.
//
// A failure names its invariant:
//
//   - bound: every change returns in time, and a hot change at once.
//   - refusal: a pause times out only while a sink is broken.
//   - restart: a change replaces only the nodes that it is about.
//   - intake: what a source accepted enters each of its ingestors.
//   - repetition: a source does not deliver again what succeeded.
//   - acknowledgement: a record succeeds only after every attached sink has it, or state on the way.
//   - once: a sink gets rows only from its own sources, and at most once unless state repeats a result. No record
//     counts in two windows.
//   - abandoned: a retained row that its source gave up takes part in no result.
//   - balance: every record reaches every sink, unless the sink refused it or its loss was counted.
//   - loss: rows on their way are lost only while a sink is broken.
//   - flow: generators produce again and nothing stays open once everything is repaired.
//   - accounts: a closed host holds no memory, and no node reports an internal error.
//
// A seed fixes the graph, the load, the changes, the faults and the waits between them. It does not fix the order of
// goroutines within one instant, or the jitter of client libraries. A fault that depends on them may need -count.
//
//	go test ./tools/test/search                                 # a few seeds
//	go test ./tools/test/search -timeout 0 -first 1000 -for 1h  # as many as fit
//	go test ./tools/test/search -seed 1234 -v                   # one run with its script
package search
