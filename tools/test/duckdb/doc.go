// Package duckdb compares `nervix-cli run` with DuckDB on random tables. `make duckdb` installs DuckDB and runs it;
// without the variable DUCKDB, which names that program, the tests skip.
//
// table_test.go draws the table, compare_test.go asks both programs one question and compares their rows, and each other
// file holds questions. Where the two differ on purpose, the question says so and gives DuckDB our definition.
// -seed draws another table.
package duckdb
