// Package postgres is the PostgreSQL sink.
//
// A chunk of rows is one transaction. Its statement takes one array of texts for each column and casts the elements
// to the type of the table's column, so the server judges each value as it would judge a literal, and no value is
// ever part of the SQL. Under DO UPDATE a key that comes again begins the next statement of the transaction, because
// one statement may not change a row twice.
//
// README.md lists what the package assumes of the server, with the sources.
package postgres
