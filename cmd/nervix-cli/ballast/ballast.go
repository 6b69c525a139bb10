package ballast

// Heap is what the collector counts as live.
var Heap = make([]byte, 16<<20)
