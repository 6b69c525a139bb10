// Package nodestate keeps the state of nodes that outlives the process: which concrete branches are
// alive, the latest rows of materialized relays, the recent keys of deduplicators, the rows of open
// windows and correlators, results that no consumer has taken yet, and what
// DESCRIBE sums up.
//
// A Store holds a chain for each Place: the sections that its owner wrote since the last whole write. A
// Checkpointer asks a Part for what changed, at most once in an interval, and makes it durable beside the
// flow of rows; a place holds all of a write or nothing of it. What a section means is known to
// the part alone. Sections of another Fingerprint are never read, damaged ones are an error.
//
// A chain needs nothing else of its store, so it means the same on another node. Package replica takes it there, in
// pieces, and tells by its Position which copy is the newest.
//
// The positions of a source whose domain owns them are a chain of records in place of rows. They are written when the
// source asks, because it acknowledges by them.
//
// A claim ties the places under the name of a domain to one life of it, so that a namesake inherits nothing.
//
// The package never looks into rows, and never keeps acknowledgements.
package nodestate
