package branch

import (
	"cmp"
	"container/list"
	"encoding/binary"
	"math/bits"
	"slices"
	"sync"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/zeebo/xxh3"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/columnar"
)

// Reason tells why a concrete branch ended.
type Reason string

// Reasons of an eviction, as they appear in metrics.
const (
	TTL Reason = "ttl"
	LRU Reason = "lru"
)

// Eviction is the end of one concrete branch.
type Eviction struct {
	Key    *Key
	Reason Reason
}

// Registry interns the concrete branches of one declared branch and bounds their number and idle
// time. It is safe for concurrent use.
type Registry struct {
	// Account counts the bytes that the keys need; it may be nil. It is set before the first key.
	Account *budget.Account

	name  string
	names []string
	kinds []datatype.Kind
	shape *arrow.Schema // of saved branches
	// sensitive are the indexes of the fields that are masked.
	sensitive []int

	mu      sync.Mutex
	ttl     int64
	limit   uint64
	last    uint64 // incarnation of the youngest key
	entries map[string]*entry
	// near has entries by a cheap hash of their short encodings. Few of many branches are busy, and a large map spreads those
	// over more memory than a processor keeps at hand.
	near   *[1 << nearBits]nearEntry
	recent list.List // of *entry, least recently ingested first
	// partitions has the order of recent for each one; it is nil unless there are several and a limit.
	partitions []list.List
	batch      uint64 // number of the current Assign, to find keys already in its table
	lastKeys   int    // the size of its table
	keys       columnar.RowKeys
	scratch    []byte
	saved      saved
}

type nearEntry struct {
	words [2]uint64
	*entry
}

const nearBits = 12

// entry is a live key with its place in the LRU order.
type entry struct {
	key                  *Key
	encoded              string
	element, inPartition *list.Element
	batch                uint64
	ordinal              uint32
}

// NewRegistry makes an empty registry from the declaration and its key schema.
func NewRegistry(plan *revision.Branch, schema *revision.Schema) *Registry {
	r := &Registry{
		name: plan.Name, entries: map[string]*entry{},
		shape: savedShape(schema), last: uint64(time.Now().UnixNano()),
	}
	for i, field := range schema.Fields {
		if field.Sensitive {
			r.sensitive = append(r.sensitive, i)
		}
		r.names, r.kinds = append(r.names, field.Name), append(r.kinds, field.Type.Kind)
	}
	r.SetBounds(plan)
	return r
}

// SetBounds changes the idle time and the number of branches; it returns those that must make room.
func (r *Registry) SetBounds(plan *revision.Branch) []Eviction {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ttl, r.limit, r.partitions = plan.TTL, plan.MaxInstances, nil
	if r.limit > 0 && plan.Partitions > 1 {
		r.partitions = make([]list.List, plan.Partitions)
		for at := r.recent.Front(); at != nil; at = at.Next() {
			found := at.Value.(*entry)
			found.inPartition = r.partitionOf(found).PushBack(found)
		}
	}
	return r.shrink()
}

func (r *Registry) partitionOf(e *entry) *list.List {
	return &r.partitions[e.key.Partition(len(r.partitions))]
}

// touch makes a key the most recently ingested one.
func (r *Registry) touch(e *entry) {
	if r.recent.MoveToBack(e.element); r.partitions != nil {
		r.partitionOf(e).MoveToBack(e.inPartition)
	}
}

// End evicts every branch: the declaration has another key or is gone.
func (r *Registry) End() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for r.recent.Len() > 0 {
		r.evict(r.recent.Front().Value.(*entry), TTL)
	}
}

// Name is the name of the declared branch.
func (r *Registry) Name() string { return r.name }

// TTL is the idle time after which a concrete branch ends.
func (r *Registry) TTL() int64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.ttl
}

// Len is the number of live concrete branches.
func (r *Registry) Len() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.entries)
}

// Uncount closes the account of a registry that nobody keeps any more; what still happens to it is
// not counted.
func (r *Registry) Uncount() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.Account.Close()
	r.Account = nil
}

// Find returns the live key with this canonical text, or nil.
func (r *Registry) Find(text string) *Key {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, entry := range r.entries {
		if entry.key.Text == text {
			return entry.key
		}
	}
	return nil
}

// Assign interns the key of every row, given the key columns in schema order, and counts the
// batch as ingestion at the domain time now. It returns the distinct keys in order of first
// appearance, the index per row (nil when there is one key), and the branches that had to make
// room.
func (r *Registry) Assign(columns []arrow.Array, rows int, now int64) ([]*Key, []uint32, []Eviction) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.batch++
	if r.near == nil && len(r.entries) >= 1<<nearBits/16 {
		r.near = new([1 << nearBits]nearEntry)
	}
	table := make([]*Key, 0, min(rows, r.lastKeys+r.lastKeys/8+1))
	index := make([]uint32, rows)
	r.keys.Read(columns)
	var found *entry
	for row := range rows {
		r.scratch = r.keys.Append(r.scratch[:0], row)
		if place, words := r.nearPlace(r.scratch); place != nil {
			if place.entry == nil || place.words != words {
				*place = nearEntry{words, r.intern(columns, row)}
			}
			found = place.entry
		} else if found == nil || found.encoded != string(r.scratch) { // neighbouring rows often have one key
			found = r.intern(columns, row)
		}
		if found.batch != r.batch {
			found.batch, found.ordinal = r.batch, uint32(len(table))
			found.key.last.Store(now)
			r.touch(found)
			table = append(table, found.key)
		}
		index[row] = found.ordinal
	}
	if r.lastKeys = len(table); len(table) == 1 {
		index = nil
	}
	return table, index, r.shrink()
}

// intern returns the entry of a row, whose encoding is the scratch.
func (r *Registry) intern(columns []arrow.Array, row int) *entry {
	if found := r.entries[string(r.scratch)]; found != nil {
		return found
	}
	return r.create(columns, row)
}

// nearPlace returns the place of an encoding in near, and words that no other has; nil if there is none.
func (r *Registry) nearPlace(encoded []byte) (*nearEntry, [2]uint64) {
	size := len(encoded)
	if r.near == nil || size < 4 || size >= 16 {
		return nil, [2]uint64{}
	}
	words := [2]uint64{uint64(binary.LittleEndian.Uint32(encoded)) | uint64(binary.LittleEndian.Uint32(encoded[size-4:]))<<32, uint64(size)}
	if size > 8 {
		words = [2]uint64{binary.LittleEndian.Uint64(encoded), binary.LittleEndian.Uint64(encoded[size-8:])&^0xff | uint64(size)}
	}
	high, low := bits.Mul64(words[0]^0x9e3779b97f4a7c15, words[1]^0xbf58476d1ce4e5b9)
	return &r.near[(high^low)*0x9e3779b97f4a7c15>>(64-nearBits)], words
}

// Redate gives each key of the last Assign its own time of ingestion. None may lie before that of any other key.
func (r *Registry) Redate(times []int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	assigned := make([]*entry, len(times))
	for at, i := r.recent.Back(), len(times)-1; i >= 0; at, i = at.Prev(), i-1 {
		assigned[i] = at.Value.(*entry)
		assigned[i].key.last.Store(times[i])
	}
	slices.SortStableFunc(assigned, func(a, b *entry) int { return cmp.Compare(times[a.ordinal], times[b.ordinal]) })
	for _, e := range assigned {
		r.touch(e)
	}
}

// read returns the key of a row, which is not interned.
func (r *Registry) read(columns []arrow.Array, row int) *Key {
	values := make([]any, len(columns))
	for i, column := range columns {
		values[i] = valueOf(column, row)
	}
	text := CanonicalText(r.names, r.kinds, values)
	return &Key{Branch: r.name, Values: values, Text: text, Digest: xxh3.HashString128(r.name + text).Bytes(), shape: r.shape}
}

// Digests returns what gives Key.Digest for the rows of some key columns. The branch may be gone.
func Digests(branch string, names []string, columns []arrow.Array) func(row int) []byte {
	r := &Registry{name: branch, names: names}
	for _, column := range columns {
		r.kinds = append(r.kinds, columnar.ScalarKind(column.DataType()))
	}
	return func(row int) []byte { return r.read(columns, row).Digest[:] }
}

func (r *Registry) create(columns []arrow.Array, row int) *entry {
	made := &entry{key: r.read(columns, row), encoded: string(r.scratch)}
	r.last++
	made.key.Incarnation, made.key.masked = r.last, r.mask(made.key.Values)
	if made.element = r.recent.PushBack(made); r.partitions != nil {
		made.inPartition = r.partitionOf(made).PushBack(made)
	}
	r.entries[made.encoded] = made
	r.Account.Add(made.bytes())
	return made
}

// mask returns the text of a key without its sensitive values; empty if the schema has none.
func (r *Registry) mask(values []any) string {
	if r.sensitive == nil {
		return ""
	}
	shown := slices.Clone(values)
	for _, i := range r.sensitive {
		if shown[i] != nil {
			shown[i] = columnar.Masked
		}
	}
	return CanonicalText(r.names, r.kinds, shown)
}

// entryBytes is what a key needs beside its texts: the key with its first value, its entry and their
// places in the map and the LRU order.
const entryBytes = 400

func (e *entry) bytes() int64 {
	return entryBytes + int64(len(e.encoded)+len(e.key.Text)+len(e.key.masked))
}

// shrink evicts the least recently ingested keys beyond the limit. That holds for each partition, so a node evicts nothing
// for taking over another.
func (r *Registry) shrink() (evictions []Eviction) {
	bound := func(order *list.List) {
		for r.limit > 0 && uint64(order.Len()) > r.limit {
			evictions = append(evictions, r.evict(order.Front().Value.(*entry), LRU))
		}
	}
	if r.partitions == nil {
		bound(&r.recent)
	}
	for i := range r.partitions {
		bound(&r.partitions[i])
	}
	return evictions
}

func (r *Registry) evict(victim *entry, reason Reason) Eviction {
	if r.recent.Remove(victim.element); r.partitions != nil {
		r.partitionOf(victim).Remove(victim.inPartition)
	}
	if delete(r.entries, victim.encoded); len(r.entries) == 0 {
		r.entries, r.near = map[string]*entry{}, nil // a map keeps the room of everything that it ever held
	}
	if place, _ := r.nearPlace([]byte(victim.encoded)); place != nil && place.entry == victim {
		place.entry = nil
	}
	r.Account.Add(-victim.bytes())
	victim.key.evicted.Store(true)
	r.saved.ended(victim.key)
	return Eviction{Key: victim.key, Reason: reason}
}

// Rewind clamps the last ingestion of every branch to the domain time now: the clock
// has started again from an earlier time.
func (r *Registry) Rewind(now int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for at := r.recent.Back(); at != nil; at = at.Prev() {
		latest := at.Value.(*entry)
		if latest.key.last.Load() <= now {
			return // as all that were ingested before
		}
		latest.key.last.Store(now)
	}
}

// Expire evicts the branches that have been idle for the TTL or longer at the domain time now.
// It also gives the time until the next branch could expire: one that begins right afterwards
// lives for a whole TTL. Pinned branches stay.
func (r *Registry) Expire(now int64) ([]Eviction, time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var evictions []Eviction
	wait, pinned := time.Duration(r.ttl), time.Duration(0)
	for at := r.recent.Front(); at != nil; {
		oldest := at.Value.(*entry)
		if idle := now - oldest.key.last.Load(); idle < r.ttl {
			wait = time.Duration(r.ttl - idle)
			break
		}
		if at = at.Next(); oldest.key.pins.CompareAndSwap(0, expired) {
			evictions = append(evictions, r.evict(oldest, TTL))
		} else {
			pinned++
		}
	}
	// Every call walks over the pinned branches, so many of them make the calls rarer.
	return evictions, max(wait, pinned*time.Microsecond)
}

// KeysOf lists the branches that have ended.
func KeysOf(evictions []Eviction) []*Key {
	keys := make([]*Key, len(evictions))
	for i := range evictions {
		keys[i] = evictions[i].Key
	}
	return keys
}
