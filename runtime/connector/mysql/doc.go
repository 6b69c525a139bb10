// Package mysql is the sink for MySQL and MariaDB.
//
// A chunk of rows is one INSERT. Texts stand in it as hexadecimal literals, which have no escapes and mean the same in
// every SQL mode; parameters would cost an allocation for each value. The session is strict, so the server refuses a
// value that it would otherwise cut. It would still round a fraction into an integer column, so the sink refuses that.
//
// README.md lists what the package assumes of the server, with the sources.
package mysql
