// Package clickhousetest runs the engine of ClickHouse for tests. No current server can be installed, so the program in
// the folder engine stands in for its HTTP interface and its logins. It is for tests only.
package clickhousetest
