// Package servertest runs the real program of an external system for one test.
//
// It finds the program, reserves a loopback port, and starts, kills and freezes the process. A test
// skips when the program is not installed, and fails instead under REQUIRE_SERVERS=1. The package
// knows no protocol: the caller gives the arguments and may say when the server is ready.
//
// Main types: Server, Proxy. Main functions: Find, Address.
package servertest
