// Package windowprocessor has the operations of a WINDOW PROCESSOR. They decide when results are due, and give them to the routes.
//
// There are two transforms. One closes windows by rows or by time, or keeps totals of a stream. The other, for LATEST BY, keeps totals
// of the newest row of each key. Both share the routes with their rankings, the running time, and the pacing of EMIT EACH.
// Package window holds the rows and computes the aggregates.
package windowprocessor
