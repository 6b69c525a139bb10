// Package emit is the operation of an emitter: it constructs records, encodes them, and publishes them to a sink until each
// is settled.
//
// It owns the flush buffer, the retries, the rows that wait for a commit or a consumer, and those that a drain has set aside.
// It derives the ids of row_id from the positions of the rows.
// It opens its sink anew when a secret is renewed. It has no goroutine but that of its first attempts to connect: a node.Task
// calls it, and it settles rows through node.Host. Main type: Emitter.
package emit
