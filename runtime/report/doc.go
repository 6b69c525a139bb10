// Package report carries what went wrong inside a running domain to the people who watch it:
// sessions and the log. Its events hold identities, codes and non-sensitive text, never a
// payload. A Tally reports equal failures once, with their number, and a Journal keeps the latest.
// Drops counts the dropped rows until an operator has seen them.
// Lost rows are counted here and nowhere else.
// The package decides nothing about acknowledgements.
package report
