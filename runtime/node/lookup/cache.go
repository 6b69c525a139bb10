package lookup

import (
	"math"
	"time"

	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

const (
	// cacheBytes bounds the caches of all partitions of a join on one node.
	cacheBytes = 64 << 20
	// entryBytes is what an entry takes in the map and the queue.
	entryBytes = 128
	// sweepPause spares an idle join a wake-up for each entry that expires.
	sweepPause = int64(time.Second)
	never      = math.MaxInt64
)

// cache keeps answers for a time. All have the same, so the oldest is the first to expire, and also leaves to make room.
// A nil cache keeps nothing.
type cache struct {
	span, limit int64
	entries     map[string]entry
	queue       []queued
	bytes       int64
}

type entry struct {
	payload []byte
	found   bool
}

type queued struct {
	key     string
	expires int64
}

func newCache(span, limit int64) *cache {
	return &cache{span: span, limit: limit, entries: map[string]entry{}}
}

// answer sets the answer of a row, and reports whether it has one for the key.
func (c *cache) answer(key []byte, row int32, answers *connector.Answers) bool {
	if c == nil {
		return false
	}
	e, known := c.entries[string(key)]
	if e.found {
		answers.Find(row, e.payload)
	} else if known {
		answers.Miss(row)
	}
	return known
}

// keep takes the answer for a key that it does not have, which was asked for at a time. A failure is not kept.
func (c *cache) keep(key []byte, row int32, answers *connector.Answers, asked int64) {
	var e entry
	switch answers.Outcome(row) {
	case connector.Found:
		e = entry{append([]byte(nil), answers.Payload(row)...), true}
	case connector.Missing:
	case connector.Open, connector.Failed:
		return
	}
	own := string(key)
	c.entries[own], c.queue = e, append(c.queue, queued{own, clock.Add(asked, c.span)})
	for c.bytes += e.size(own); c.bytes > c.limit; {
		c.dropOldest()
	}
}

func (e entry) size(key string) int64 { return int64(entryBytes + len(key) + cap(e.payload)) }

func (c *cache) dropOldest() {
	key := c.queue[0].key
	c.queue[0], c.queue = queued{}, c.queue[1:]
	c.bytes -= c.entries[key].size(key)
	delete(c.entries, key)
}

// expire forgets the answers whose time is over.
func (c *cache) expire(now int64) {
	if c == nil {
		return
	}
	for len(c.queue) > 0 && c.queue[0].expires <= now {
		if c.dropOldest(); len(c.queue) == 0 {
			c.entries, c.queue = map[string]entry{}, nil // neither would give its memory back
		}
	}
}

// nextSweep returns when an idle join should call expire.
func (c *cache) nextSweep() int64 {
	if c == nil || len(c.queue) == 0 {
		return never
	}
	return clock.Add(c.queue[0].expires, sweepPause)
}
