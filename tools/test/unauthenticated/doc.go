// Package unauthenticated tests a server process of its own under clients that never authenticate: users still get
// sessions, the intake loses nothing, and memory stays bounded.
//
// The whole suite runs it for a few seconds and judges no latency. `make crowd` runs it for two minutes and
// requires every session to open within a second. The package is imported by nothing.
package unauthenticated
