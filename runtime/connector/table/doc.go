// Package table holds what the sinks with VALUES share.
//
// The sink cuts the rows of a Publish into chunks of WITH MAX BATCH and writes them in order. It halves a chunk that
// the database refuses until the rows at fault stand alone, so the others are stored as if written one after another.
// Where the answer does not tell whose fault it is, experiments decide (blame.go).
// After any other failure the emitter sends the remaining rows again, in smaller chunks.
//
// A connector supplies a Database, or a Collection if its server itself names the refused row of a chunk.
// AppendText gives it the values of a column as text, without allocating.
package table
