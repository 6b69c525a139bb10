// Package instant holds the outer forms of a DATETIME, which is nanoseconds since the Unix epoch.
//
// It owns RFC 3339 (Parse and Append), strftime patterns (Pattern), numbers since the epoch (Unit) and time zones
// (Zone). It knows no clock. Once a pattern or zone is made, nothing allocates beyond the buffer that is extended.
package instant
