// Package tabletest holds what the tests of sinks with VALUES share: a real database server with a login and
// certificates, a gate that makes it absent or silent for one client, and the cases that every SQL table must pass.
//
// Main types: Database, Gate, Subject. Main function: Suite.
package tabletest
