// Package postgres is the PostgreSQL sink and source.
//
// A chunk of rows is one transaction. Its statement takes one array of texts for each column and casts the elements
// to the type of the table's column, so the server judges each value as it would judge a literal, and no value is
// ever part of the SQL. Under DO UPDATE a key that comes again begins the next statement of the transaction, because
// one statement may not change a row twice.
//
// # Change capture
//
// A session has two connections. The stream brings the messages of pgoutput, and the decoder writes each row as JSON
// straight from their bytes. The catalogue runs all queries. One goroutine reads, admits and takes the chunks of the
// snapshot; those of watch.go save, keep the stream alive and look at the slot.
//
// Records are counted, because positions in the WAL neither differ nor ascend. State knows a repetition by its offset, so
// a second reading must number each change as the first did. The bookmark holds the mark up to which all is settled.
//
// The snapshot has no transaction of its own. Each key ends with the right row through these rules:
//
//  1. After a start, wait until the running transactions have ended and the stream has caught up.
//  2. Read a chunk between two transactions of the stream. A second reading of the stream skips the offsets of the chunk at that place.
//  3. Query only when every transaction that the stream has delivered is visible. That holds for large values too.
//  4. Save the offsets of a chunk as used before it is admitted, and its cursor when it is safe.
//
// The stream is silent about much that happens to its source. history.go notices a server that has lost WAL, publication.go
// the tables and partitions that come or go, and columns.go a renamed column.
//
// testdata/mutants takes each rule out, and "make mutants" sees a test fail.
//
// README.md lists what the package assumes of the server, with the sources.
package postgres
