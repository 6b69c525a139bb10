// Package ledger holds the tests that keep spec/acceptance true: a shown row names tests that exist
// and start the nodes it needs, an open row says what it waits for, a row that promises less than
// the specification stands in the table of departures, and every cited id has a row.
// spec/acceptance/README.md describes the columns. The package runs none of the named tests.
package ledger
