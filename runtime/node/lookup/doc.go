// Package lookup is the join whose right side is another system: a lookup.
//
// It asks on the goroutine of its task, once for each distinct key of a batch, and takes no further rows meanwhile. So rows
// keep their order, and barriers and acknowledgements need nothing of their own. An outage holds the task up as that of a
// sink holds an emitter up. A drain ends the wait only under operator.Abandoning or operator.Diverting.
//
// The join saves no state. Its cache keeps answers as they came, and they are decoded for each batch.
package lookup
