// Package offline replays recorded input through a revision, on one goroutine and by the time of the records.
//
// It owns the clock and the order in which tasks and feeds take turns. It opens no connection, writes no state and
// never waits. Since nobody can subscribe to its graph, it spares the texts and shares that no result depends on.
// Main types: Replay, Feed.
package offline
