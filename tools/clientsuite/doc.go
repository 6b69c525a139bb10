// Package clientsuite shows that the libraries for Go, TypeScript and Python behave alike. `make clientsuite` runs it.
//
// It starts three nodes with TLS behind proxies, and a driver for each library and transport. All drivers take each step
// of a case at the same time, each in a domain of its own, so they meet the same faults. No case says which node serves a handle.
//
// # Cases
//
// A file testdata/*.txt has a step in each line; an indented line goes on with the one above, and # begins a comment.
//
//	[NAME =] VERB ARGUMENT... [=> ANSWER]
//
// NAME names what the step makes. Without an ANSWER the step must succeed. An ANSWER is the exact result, or the word
// error with words that the error must have: its outcome, and the codes of its failure and causes.
//
// A case begins with a client that was told only of the node $entrance, and an empty domain.
// The other nodes are $leader and $follower, as they were when the case began. It must leave no batch unsettled.
//
// The drivers know these verbs, each a call of the library. Rows are numbers, or null.
//
//	connect ADDRESS DOMAIN PASSWORD, disconnect, execute TEXT
//	producer INGESTOR [LOG OFFSET], consumer EMITTER, close HANDLE
//	submit PRODUCER ROW..., wait PENDING, send PRODUCER ROW..., offset PRODUCER
//	repeat PRODUCER      waits until a failed batch is sent again, and gives the code of the first such cause
//	receive CONSUMER, ack BATCH
//
// The suite adds these:
//
//	start NODE           runs testdata/graph.nspl with all its steps on that node
//	cut                  breaks every connection of the drivers
//	kill NODE            ends a node without warning, until the next case
//	stop NODE            does so as an operator would
//	work DURATION        lets so much time pass, as a slow program does
//	impostor             connects to a server with a foreign certificate
//	take CONSUMER        goes on receiving and acknowledging
//	load PRODUCER        goes on submitting the numbers from 0, as far as its credit allows
//	flow                 waits until batches that are submitted from now on are completed
//	refusal              waits until the producer refuses the load, and gives that error
//	judge TOLERATED...   ends the load, and checks what became of each row; see load.judge
//	windows CONSUMER     requires that the windows of testdata/graph.nspl have counted each row of the load once
//
// # Drivers
//
// A driver reads lines "NAME VERB ARGUMENT...", runs each at once and beside the others, and answers "NAME ok RESULT" or
// "NAME error WORD... -- MESSAGE". It ends with its input. CA_FILE names the authority to trust. The drivers are
// driver_test.go, tools/typescript/test/driver.mjs and tools/python/tests/driver.py.
//
// # Clients of other authors
//
// `make schemas` shows that the published schemas serve those who have only flatc. It runs testdata/client.cpp, which must
// use nothing but the output of flatc and what generated/reference/clients.md says.
package clientsuite
