// Package redistest runs redis-server for a test, publishes to it and records a channel.
//
// Main type: Server.
package redistest
