package wasm

import (
	"bytes"
	"cmp"
	"container/list"
	"crypto/sha256"
	"math"
	"slices"
	"sync"

	"nervix/runtime/branch"
	"nervix/runtime/guest"
	"nervix/runtime/node/timers"
)

// Branch is what a processor has of one concrete branch. It owns a save, and only borrows an instance.
type Branch struct {
	timers.Timer
	Key *branch.Key
	// Save never changes; it is empty without state. Generation counts the resets. The set writes both.
	Save       []byte
	Generation uint64
	Tokens     Tokens
	// Timers are ordered by their times. LastHandle is that of the latest.
	Timers     []guest.Timer
	LastHandle int64
	// Instance is nil while the branch has none.
	Instance *guest.Instance
	// FlushAt is when its guest is asked for the rows that it holds; nil unless a source waits for one.
	FlushAt *int64

	unsaved         bool
	idle, unflushed *list.Element
	rows            int // and bytes, as the set has counted them
	bytes           int64
}

// LastReset tells of the latest reset of any branch.
type LastReset struct {
	// At is wall time in Unix nanoseconds; 0 before the first.
	At    int64
	Cause Cause
}

// Cause is who has asked for a reset. It is stored.
type Cause uint8

// The causes.
const (
	ByStatement Cause = iota
	ByGuest
	ByRejection
)

// Set is the branches of one processor. Its owner holds one lock around all calls but Describe.
type Set struct {
	// Reusable tells that the timers of a branch outlive its instance, and so do the rows that its save can name. It is set
	// before the first Capture, which may come before the task starts.
	Reusable bool
	// Applied is the number of the last reset that users have asked for.
	Applied uint64
	// Acknowledged tells that a save has the effect of rows whose sources will not deliver them again.
	Acknowledged bool

	// shown is held for changes of what Describe reads, since the lock of the owner is held for whole callbacks.
	shown    sync.Mutex
	branches map[*branch.Key]*Branch
	last     LastReset

	due timers.Heap[*Branch]
	// idle have an instance that may be closed, the least recently used first. unflushed have had rows since their last flush.
	idle, unflushed list.List
	holding         map[*Branch]struct{}
	rows            int
	bytes, saves    int64
	saved           saved
}

// NewSet returns one without branches.
func NewSet() *Set {
	return &Set{branches: map[*branch.Key]*Branch{}, holding: map[*Branch]struct{}{}}
}

// Branch returns that of a key, and makes it if there is none.
func (s *Set) Branch(key *branch.Key) *Branch {
	b := s.branches[key]
	if b == nil {
		b = &Branch{Key: key}
		s.shown.Lock()
		defer s.shown.Unlock()
		s.branches[key] = b
	}
	return b
}

// Find returns the branch of a key, or nil.
func (s *Set) Find(key *branch.Key) *Branch { return s.branches[key] }

// All lists the branches in the order of their beginning.
func (s *Set) All() []*Branch {
	all := make([]*Branch, 0, len(s.branches))
	for _, b := range s.branches {
		all = append(all, b)
	}
	slices.SortFunc(all, func(a, b *Branch) int { return cmp.Compare(a.Key.Life(), b.Key.Life()) })
	return all
}

// Named lists the branches that a reset is meant for.
func (s *Set) Named(digest []byte) []*Branch {
	return slices.DeleteFunc(s.All(), func(b *Branch) bool {
		own := sha256.Sum256([]byte(b.Key.String()))
		return len(digest) > 0 && !bytes.Equal(digest, own[:])
	})
}

// Evicted lists the keys of the branches that have ended.
func (s *Set) Evicted() []*branch.Key { return branch.Ended(s.branches) }

// Remove forgets a branch that has no instance and no rows.
func (s *Set) Remove(b *Branch) {
	b.Timers = nil
	s.SetSave(b, nil)
	s.Flushed(b)
	s.Update(b)
	s.saved.remove(b)
	s.shown.Lock()
	defer s.shown.Unlock()
	delete(s.branches, b.Key)
}

// SetSave keeps a copy of a save.
func (s *Set) SetSave(b *Branch, save []byte) {
	if bytes.Equal(b.Save, save) {
		return
	}
	s.saves += int64(len(save) - len(b.Save))
	s.saved.change(b)
	save = bytes.Clone(save)
	s.shown.Lock()
	defer s.shown.Unlock()
	b.Save = save
}

// Reset begins the next generation of a branch that has no instance and no rows.
func (s *Set) Reset(b *Branch) {
	b.Timers = nil
	s.SetSave(b, nil)
	s.saved.change(b)
	s.Flushed(b)
	s.Update(b)
	s.shown.Lock()
	defer s.shown.Unlock()
	b.Generation++
}

// NoteReset remembers the latest one.
func (s *Set) NoteReset(last LastReset) {
	s.shown.Lock()
	defer s.shown.Unlock()
	s.last = last
}

// AddTimers gives a branch those that its guest has set.
func (s *Set) AddTimers(b *Branch, added []guest.Timer) {
	for _, timer := range added {
		at, _ := slices.BinarySearchFunc(b.Timers, timer, func(a, b guest.Timer) int {
			return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.Handle, b.Handle))
		})
		b.Timers, b.LastHandle = slices.Insert(b.Timers, at, timer), max(b.LastHandle, timer.Handle)
	}
	if len(added) > 0 && s.Reusable {
		s.saved.change(b)
	}
}

// TakeTimer removes the first timer of a branch.
func (s *Set) TakeTimer(b *Branch) guest.Timer {
	first := b.Timers[0]
	if b.Timers = b.Timers[1:]; s.Reusable {
		s.saved.change(b)
	}
	return first
}

// Update brings the set up to date with a branch that has changed. Its instance counts as the most recently used.
func (s *Set) Update(b *Branch) {
	rows, bytes := b.Tokens.Size()
	s.rows, s.bytes, b.rows, b.bytes = s.rows+rows-b.rows, s.bytes+bytes-b.bytes, rows, bytes
	if rows > 0 {
		s.holding[b] = struct{}{}
	} else {
		delete(s.holding, b)
		b.FlushAt = nil
	}
	switch {
	case len(b.Timers) > 0:
		s.due.Arm(b, b.Timers[0].Due)
	case b.FlushAt != nil:
		s.due.Arm(b, *b.FlushAt)
	default:
		s.due.Disarm(b)
	}
	// Rows and timers that no save brings back pin the instance.
	pinned := !s.Reusable && len(b.Timers) > 0 || rows > 0 && (!s.Reusable || len(b.Save) == 0)
	switch idle := b.Instance != nil && !pinned; {
	case idle && b.idle == nil:
		b.idle = s.idle.PushBack(b)
	case idle:
		s.idle.MoveToBack(b.idle)
	case b.idle != nil:
		s.idle.Remove(b.idle)
		b.idle = nil
	}
}

// Idlest returns the branch whose instance can best be spared; nil for none.
func (s *Set) Idlest() *Branch { return front(&s.idle) }

// Idle counts the instances that can be spared.
func (s *Set) Idle() int { return s.idle.Len() }

func front(l *list.List) *Branch {
	if l.Len() == 0 {
		return nil
	}
	return l.Front().Value.(*Branch)
}

// Fed notes that the guest of a branch may hold something back, and Flushed that it was asked for it.
func (s *Set) Fed(b *Branch) {
	if b.unflushed == nil {
		b.unflushed = s.unflushed.PushBack(b)
	}
}

// Flushed is the opposite of Fed. It reports whether the branch was fed.
func (s *Set) Flushed(b *Branch) bool {
	fed := b.unflushed != nil
	if b.FlushAt = nil; fed {
		s.unflushed.Remove(b.unflushed)
		b.unflushed = nil
	}
	return fed
}

// Unflushed returns a branch that was fed; nil for none.
func (s *Set) Unflushed() *Branch { return front(&s.unflushed) }

// Next returns when a timer or a flush is due.
func (s *Set) Next() (int64, bool) { return s.due.Next() }

// Due returns a branch whose timer or flush is due; nil for none.
func (s *Set) Due(now int64) *Branch { return s.due.Expired(now) }

// Holding lists the branches whose guests hold rows. Each may be updated meanwhile.
func (s *Set) Holding(yield func(*Branch) bool) {
	for b := range s.holding {
		if !yield(b) {
			return
		}
	}
}

// branchCost is the memory of a branch beside its save.
const branchCost = 320

// Size returns the rows that guests hold, and the bytes of those and of the saves.
func (s *Set) Size() (rows int, bytes int64) {
	return s.rows, s.bytes + s.saves + int64(len(s.branches))*branchCost
}

// SaveBytes returns the size of all saves.
func (s *Set) SaveBytes() int64 { return s.saves }

// Earliest returns a time that no row which a guest holds is older than.
func (s *Set) Earliest() int64 {
	earliest := int64(math.MaxInt64)
	for b := range s.holding {
		earliest = min(earliest, b.Tokens.Earliest())
	}
	return earliest
}

// Description is what people are shown of a set. It has no save and no key.
type Description struct {
	Branches int
	// Largest are the branches with the largest saves.
	Largest   []BranchDescription
	LastReset LastReset
}

// BranchDescription names a branch by its digest, which is zero without one.
type BranchDescription struct {
	Digest [16]byte
	// Masked stands for the digest of a sensitive key, by which a reader could test guesses.
	Masked     bool
	Generation uint64
	Bytes      int
}

// Describe is safe for concurrent use.
func (s *Set) Describe(most int) Description {
	s.shown.Lock()
	d := Description{Branches: len(s.branches), LastReset: s.last}
	for key, b := range s.branches {
		shown := BranchDescription{Generation: b.Generation, Bytes: len(b.Save), Masked: key.Sensitive()}
		if key != nil && !shown.Masked {
			shown.Digest = key.Digest
		}
		d.Largest = append(d.Largest, shown)
	}
	s.shown.Unlock()
	d.keepLargest(most)
	return d
}

// Add adds the branches of another set.
func (d *Description) Add(other Description, most int) {
	if d.Branches, d.Largest = d.Branches+other.Branches, append(d.Largest, other.Largest...); other.LastReset.At > d.LastReset.At {
		d.LastReset = other.LastReset
	}
	d.keepLargest(most)
}

func (d *Description) keepLargest(most int) {
	slices.SortFunc(d.Largest, func(a, b BranchDescription) int {
		return cmp.Or(cmp.Compare(b.Bytes, a.Bytes), bytes.Compare(a.Digest[:], b.Digest[:]), cmp.Compare(a.Generation, b.Generation))
	})
	d.Largest = d.Largest[:min(len(d.Largest), most)]
}
