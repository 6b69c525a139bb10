// Package position tells a repeated row from a new row by its place in its source.
//
// It owns the set of positions and its form on disk. Write-ahead state and sinks with EXACTLY ONCE each keep such a set.
package position
