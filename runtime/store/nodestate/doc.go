// Package nodestate keeps the state of nodes that outlives the process: which concrete branches are
// alive, the latest rows of materialized relays, the recent keys of deduplicators, the rows of open
// windows and correlators, results that no consumer has taken yet, and what
// DESCRIBE sums up.
//
// A Store holds, for each Place, the sections that its owner wrote since the last complete one. A
// Checkpointer asks a Part for what changed, at most once in an interval, and makes it durable beside the
// flow of rows; whatever a place holds was written in one piece. What a section means is known to
// the part alone. Sections of another Fingerprint are never read, damaged ones are an error.
//
// The positions of sources whose domain owns them are records of their own. They are written when a
// source asks, because it acknowledges by them.
//
// A claim ties the places under the name of a domain to one life of it, so that a namesake inherits nothing.
//
// The package never looks into rows, and never keeps acknowledgements.
package nodestate
