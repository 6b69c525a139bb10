// Package duckdb compares Nervix with DuckDB on random tables. `make duckdb` installs DuckDB and runs it;
// without the variable DUCKDB, which names that program, the tests skip.
//
// table_test.go draws the table, compare_test.go asks DuckDB and `nervix-cli run` one question and compares their rows, and
// the other files hold questions. Where the two differ on purpose, the question says so and gives DuckDB our definition.
// servers_test.go puts those of totals_test.go to real servers, and kills them. joins_test.go does the same for joins, and files_test.go for
// an archive that a live topic follows.
//
// -seed draws another table, and -rows a larger one for the totals and joins. KILLS=100 kills the owners of joins and the server before PostgreSQL so often,
// and takes the database away for a minute.
package duckdb
