package ack

import (
	"sync"
	"sync/atomic"
	"time"
)

const (
	// ElasticWindow is the one MAX that may be exceeded, because it is the default. A stored mode does not tell whether it was written.
	ElasticWindow = 1024
	// shortWait is the longest flush that a source sits out. It is the default of a table.
	shortWait = 10 * time.Millisecond
	// What an open attempt and each of its records cost beside the payloads, in the source and in the graph.
	attemptBytes, recordBytes = 8 << 10, 320
)

// Window knows the open attempts of one ingestor, and how long their rows may wait for clocks downstream. It is safe
// for concurrent use. A nil Window is that of a graph without such waits.
type Window struct {
	// Free returns the bytes that open attempts may take; nil where the window must not grow.
	Free func() int64
	// Awaiting is told when the first part of the source begins to wait for outcomes, and when the last one ends. It may be nil.
	Awaiting func(on bool)

	ahead, bytes atomic.Int64

	mu      sync.Mutex
	calm    map[*Root]struct{} // open, and not hurried
	waiting int
}

// Expect tells the longest wait that lies ahead of the records; 0 for none.
func (w *Window) Expect(wait time.Duration) { w.ahead.Store(int64(wait)) }

// Defers reports whether outcomes take so long that a source must read on meanwhile.
func (w *Window) Defers() bool { return w != nil && w.ahead.Load() > int64(shortWait) }

// Elastic reports whether the source may have more records open than its MAX, given the memory.
func (w *Window) Elastic() bool { return w.Defers() && w.Free != nil }

// Grows reports whether it may at present.
func (w *Window) Grows() bool { return w.Elastic() && w.bytes.Load() < w.Free() }

// Add tells of an attempt and the size of its payloads, before any share is handed out.
func (w *Window) Add(root *Root, size int) {
	if w.ahead.Load() == 0 || root.Len() == 0 {
		return
	}
	root.window, root.weight = w, int64(attemptBytes+recordBytes*root.Len()+size)
	w.bytes.Add(root.weight)
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.calm == nil {
		w.calm = map[*Root]struct{}{}
	}
	w.calm[root] = struct{}{}
}

func (w *Window) remove(root *Root) {
	w.bytes.Add(-root.weight)
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.calm, root)
}

// Hurry tells that the source can admit no more before its open attempts have ended. See Root.Hurry.
func (w *Window) Hurry() {
	if w == nil {
		return
	}
	w.mu.Lock()
	calm := w.calm
	w.calm = nil
	w.mu.Unlock()
	for root := range calm {
		root.Hurry()
	}
}

// Await tells that a part of the source only waits for outcomes, or does so no more. Its calls with true and false alternate.
func (w *Window) Await(on bool) {
	if w == nil || w.Awaiting == nil {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	before := w.waiting
	if w.waiting--; on {
		w.waiting = before + 1
	}
	if before == 0 || w.waiting == 0 {
		w.Awaiting(on)
	}
}
