// Package table holds what the sinks with VALUES share.
//
// The sink cuts the rows of a Publish into chunks of WITH MAX BATCH and writes them in order. It halves a chunk that
// the database refuses until the rows at fault stand alone, so the others are stored as if written one after another.
// Where the answer does not tell whose fault it is, experiments that are rolled back decide (blame.go).
// Any other failure closes the connection, and the emitter sends the remaining rows again, in smaller chunks.
//
// A connector supplies a Database. AppendText gives it the values of a column as text, without allocating.
package table
