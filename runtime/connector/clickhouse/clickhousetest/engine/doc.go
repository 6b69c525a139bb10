//go:build linux

// Command engine serves chDB, the engine of ClickHouse as a library, over as much of the HTTP interface as the tests of
// the connector need. It is a program of its own so that tests can kill it. It must not judge a statement or a value itself.
package main
