// Package window holds the rows of open windows by branch, and aggregates those that close.
//
// It owns where a row belongs, what is late, the groups and their aggregates, the pins on branches and the form of all that on disk. It
// reads no clock and no source: its caller says up to which time windows are over. It runs no program and knows no task.
// Rows are the state. A summary holds a mergeable value of each aggregate for each group, and is only a cache.
// A replay saves nothing, and drops the rows that a summary can stand for.
// With EMIT EACH the summary of a running total is the state, and no row is kept.
// With LATEST BY the newest row of each key is, and the caller computes the arguments of those rows for each emission.
// Main types: Set, and Table for LATEST BY.
package window
