package ack

import (
	"sync"
	"sync/atomic"
	"time"
)

const (
	// ElasticMax is the one MAX that may be exceeded, because it is the default. A stored mode does not tell whether it was written.
	ElasticMax = 1024
	// shortWait is the longest flush that a source sits out. It is the default of a table.
	shortWait = 10 * time.Millisecond
	// What an open attempt and each of its records cost beside the payloads, in the source and in the graph.
	attemptBytes, recordBytes = 8 << 10, 320
)

// Limit knows the open attempts of one ingestor, and how long their rows may wait for clocks downstream. It is safe
// for concurrent use. A nil Limit is that of a graph without such waits.
type Limit struct {
	// Free returns the bytes that open attempts may take; nil where the limit must not grow.
	Free func() int64
	// Awaiting is told when the first part of the source begins to wait for outcomes, and when the last one ends. It may be nil.
	Awaiting func(on bool)

	ahead, bytes atomic.Int64

	mu      sync.Mutex
	calm    map[*Root]struct{} // open, and not hurried
	waiting int
}

// Expect tells the longest wait that lies ahead of the records; 0 for none.
func (l *Limit) Expect(wait time.Duration) { l.ahead.Store(int64(wait)) }

// Defers reports whether outcomes take so long that a source must read on meanwhile.
func (l *Limit) Defers() bool { return l != nil && l.ahead.Load() > int64(shortWait) }

// Elastic reports whether the source may have more records open than its MAX, given the memory.
func (l *Limit) Elastic() bool { return l.Defers() && l.Free != nil }

// Grows reports whether it may at present.
func (l *Limit) Grows() bool { return l.Elastic() && l.bytes.Load() < l.Free() }

// Add tells of an attempt and the size of its payloads, before any share is handed out.
func (l *Limit) Add(root *Root, size int) {
	if l.ahead.Load() == 0 || root.Len() == 0 {
		return
	}
	root.limit, root.weight = l, int64(attemptBytes+recordBytes*root.Len()+size)
	l.bytes.Add(root.weight)
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.calm == nil {
		l.calm = map[*Root]struct{}{}
	}
	l.calm[root] = struct{}{}
}

func (l *Limit) remove(root *Root) {
	l.bytes.Add(-root.weight)
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.calm, root)
}

// Hurry tells that the source can admit no more before its open attempts have ended. See Root.Hurry.
func (l *Limit) Hurry() {
	if l == nil {
		return
	}
	l.mu.Lock()
	calm := l.calm
	l.calm = nil
	l.mu.Unlock()
	for root := range calm {
		root.Hurry()
	}
}

// Await tells that a part of the source only waits for outcomes, or does so no more. Its calls with true and false alternate.
func (l *Limit) Await(on bool) {
	if l == nil || l.Awaiting == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	before := l.waiting
	l.waiting--
	if on {
		l.waiting = before + 1
	}
	if before == 0 || l.waiting == 0 {
		l.Awaiting(on)
	}
}
