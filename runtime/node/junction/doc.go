// Package junction has the operations of a JUNCTION and a REINGESTOR, which pass rows to their routes and save nothing.
//
// With UNNEST, a junction makes a row of each element of a list. With ORDER BY or LIMIT, it selects the first rows of a replay.
package junction
