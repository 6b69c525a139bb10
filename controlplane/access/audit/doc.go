// Package audit writes one line for each login, change, opened handle and denied request.
//
// It owns the fields of those lines and their file. A line holds names and codes, never the text of a statement or
// the message of a failure. It decides nothing. Main types: Log, Event, File.
package audit
