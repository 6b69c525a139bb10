// Package sqstest serves Amazon SQS to a test: the calls that the connector makes, in the JSON protocol.
//
// By itself a Service is a stand-in that keeps order, hides received messages and plays faults. It knows nothing of FIFO
// queues, and checks no signature. With the variable MOTO, which `make sqs` sets, Moto.Start gives one that only plays the
// faults of whole calls, and passes all others to moto, an emulator that we did not write.
package sqstest
