// Package window holds the rows of open windows by branch, and aggregates those that close.
//
// It owns where a row belongs, what is late, the aggregates, the pins on branches and the form of all that on disk. It
// reads no clock and no source: its caller says up to which time windows are over. It runs no program and knows no task.
// Main type: Set.
package window
