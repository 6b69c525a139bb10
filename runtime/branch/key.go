package branch

import (
	"cmp"
	"sync/atomic"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/partition"
)

// Key is one concrete branch while it lives. Keys are interned: within one incarnation equal key
// values have the same *Key, and a key that comes back after its eviction is a new *Key.
// Unbranched rows have a nil *Key.
type Key struct {
	// Branch is the name of the declared branch.
	Branch string
	// Text is the canonical form: a JSON object with fields sorted by name. It identifies the
	// branch across incarnations and may hold sensitive values; people see Shown.
	Text string
	// Values are the key columns' values in the order of the branch schema; nil is null.
	// An element is one of uint64 (unsigned kinds), int64 (signed kinds and DATETIME), float64,
	// bool or string.
	Values []any

	// Digest identifies the branch across incarnations in few bytes: a 128-bit hash of its name and
	// text. It has no secret, so people must not see that of a Sensitive key.
	Digest [16]byte

	// Incarnation tells the lives of one key on this node apart; it is never 0.
	Incarnation uint64

	shape   *arrow.Schema // of its saved form
	masked  string        // Text without its sensitive values; empty if the schema has none
	last    atomic.Int64  // domain time of the last ingestion
	evicted atomic.Bool
	pins    atomic.Int32 // far below zero once the TTL has ended the branch
}

// String returns the canonical text; a nil key is unbranched and empty.
func (k *Key) String() string {
	if k == nil {
		return ""
	}
	return k.Text
}

// Shown returns what people see as key={…}: the canonical text with sensitive values masked.
func (k *Key) Shown() string { return cmp.Or(k.masked, k.Text) }

// Sensitive reports whether a field of the key is.
func (k *Key) Sensitive() bool { return k != nil && k.masked != "" }

// Partition returns the number of its partition among so many. Unbranched rows lie in the first.
func (k *Key) Partition(count int) int {
	if k == nil {
		return 0
	}
	return partition.Of(k.Digest[:], count)
}

// Life returns the incarnation; 0 when unbranched.
func (k *Key) Life() uint64 {
	if k == nil {
		return 0
	}
	return k.Incarnation
}

// Evicted reports whether the branch has ended. Rows that were already on their way may still
// arrive; the state that they touch is dropped afterwards.
func (k *Key) Evicted() bool { return k != nil && k.evicted.Load() }

// Idle returns the domain time from the last ingestion until now.
func (k *Key) Idle(now int64) int64 { return now - k.last.Load() }

// expired is the count of pins of a branch that its TTL has ended. Late pins never bring it back to zero.
const expired = -1 << 30

// Pin keeps the branch from expiring by its TTL, and reports whether it lives. Unpin follows in either case.
// EVICT LRU takes no notice of pins.
func (k *Key) Pin() bool { return k == nil || k.pins.Add(1) > 0 && !k.evicted.Load() }

// Unpin ends a Pin.
func (k *Key) Unpin() {
	if k != nil {
		k.pins.Add(-1)
	}
}

// Ended lists the branches of a state that were evicted.
func Ended[State any](states map[*Key]State) (keys []*Key) {
	for key := range states {
		if key.Evicted() {
			keys = append(keys, key)
		}
	}
	return keys
}
