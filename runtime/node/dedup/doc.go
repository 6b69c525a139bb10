// Package dedup tells a repeated row from a new row by its values.
//
// It owns the keys, their index and their form on disk. It runs no program, publishes nothing and knows no task.
package dedup
