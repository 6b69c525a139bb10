// Package connectortest holds the conformance suite that every connector passes, and the graph as the tests of
// connectors see it. It is for tests only.
//
// Conform takes a fixture for each source and sink, and derives the cases from what spec/connector
// declares. A fixture starts the other side on loopback and describes it as a SourcePeer or a SinkPeer. The
// fixtures are the tests of this package, one file for each system.
//
// Graph is an Admission that records what it got and plays backpressure, holds and failed attempts.
package connectortest
