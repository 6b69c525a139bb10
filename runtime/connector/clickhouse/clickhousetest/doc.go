// Package clickhousetest runs ClickHouse for tests: the clickhouse-local in the library chDB, with its own HTTP interface and logins.
package clickhousetest
