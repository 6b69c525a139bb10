// Package dedup tells repetitions from new rows: Keys by the values of a row, Positions by its place in its source.
//
// It owns both structures and their form on disk. It runs no program, publishes nothing and knows no task.
package dedup
