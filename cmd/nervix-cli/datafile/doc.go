// Package datafile reads and writes the files of nervix-cli run: JSON, CSV, Arrow, Parquet, access logs and plain lines,
// compressed or not.
//
// Package file in runtime/codec cuts an Input into pieces for an ingestor, and package text beside it spells the cells. The
// rows of a table mean what their JSON objects would, so that one decoder judges every type and names every mistake; for a
// Target they go into columns without that text. An Inference finds the columns of files that come without a schema. An Output
// takes batches, and appears under its name only when it is complete. Threads work ahead of the graph and behind it, and change
// no result.
//
// What a file does not declare is guessed. A guess that could be wrong goes to the Notice of its Options, which also correct
// it. guesses.go lists them all.
//
// The package knows no graph. Its memory does not grow with a file, except for the formats that are read as a whole.
package datafile
