// Package ingest is the operation of an ingestor: it admits what a source delivers, decodes it into columns, dates the rows
// and runs filter and routes over them.
//
// It owns the goroutine of the source, the queue of decoded rows, the holds that keep records out, and the progress of the
// source. It opens its source anew when a secret is renewed. Decoding happens on the goroutines of the source. A node.Task
// polls for the rest, which publishes and settles through node.Host. Main types: Ingestor, Decoding.
package ingest
