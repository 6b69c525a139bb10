// Package clickhouse is the sink of a ClickHouse table, over the HTTP interface.
//
// The server wraps numbers, clamps times and turns null into zero without a word. So the sink reads the types of the
// columns before each flush, and refuses a value that would change. There is no transaction to try a row in, which is why
// the sink of package table does not serve here.
// The package must not create a table or show a text of the server.
package clickhouse
