package timers

// Heap orders items by the instants at which they are due. The zero heap is empty.
type Heap[T timed] struct {
	list []T
	// entries stand beside the items, so that ordering them visits none.
	entries []entry
}

type entry struct {
	due   int64
	timer *Timer
}

// timed is what a heap orders: pointers to structs that embed a Timer.
type timed interface{ heapEntry() *Timer }

// Timer is the place of an item in its heap. The zero timer is in none.
type Timer struct {
	due  int64
	slot int // position in the heap, from 1; 0 when not there
}

func (a *Timer) heapEntry() *Timer { return a }

// Due returns the instant of the item; false while it is in no heap.
func (a *Timer) Due() (int64, bool) { return a.due, a.slot > 0 }

// All returns the items in no order, until the heap changes.
func (s *Heap[T]) All() []T { return s.list }

// Arm makes an item due at an instant, instead of the one that it was due at before.
func (s *Heap[T]) Arm(item T, due int64) {
	a := item.heapEntry()
	switch {
	case a.slot == 0:
		a.due = due
		s.list, s.entries = append(s.list, item), append(s.entries, entry{due, a})
		a.slot = len(s.list)
		s.up(a.slot - 1)
	case a.due != due:
		a.due, s.entries[a.slot-1].due = due, due
		s.fix(a.slot - 1)
	}
}

// Disarm takes an item out, if it is there.
func (s *Heap[T]) Disarm(item T) {
	a := item.heapEntry()
	if a.slot == 0 {
		return
	}
	at, last := a.slot-1, len(s.list)-1
	s.swap(at, last)
	clear(s.list[last:])
	clear(s.entries[last:])
	s.list, s.entries, a.slot = s.list[:last], s.entries[:last], 0
	if at < last {
		s.fix(at)
	}
}

// Next returns the instant at which the next item is due; false when there is none.
func (s *Heap[T]) Next() (int64, bool) {
	if len(s.list) == 0 {
		return 0, false
	}
	return s.entries[0].due, true
}

// Expired returns an item that is due, until it is armed or disarmed; the zero T when there is none.
func (s *Heap[T]) Expired(now int64) (item T) {
	if due, pending := s.Next(); pending && due <= now {
		item = s.list[0]
	}
	return item
}

// Len is the number of items.
func (s *Heap[T]) Len() int { return len(s.list) }

// fix moves an item to its place.
func (s *Heap[T]) fix(at int) {
	from := at
	for child := 2*at + 1; child < len(s.entries); child = 2*at + 1 {
		if child+1 < len(s.entries) && s.entries[child+1].due < s.entries[child].due {
			child++
		}
		if s.entries[child].due >= s.entries[at].due {
			break
		}
		s.swap(at, child)
		at = child
	}
	if at == from {
		s.up(at)
	}
}

func (s *Heap[T]) up(at int) {
	for ; at > 0 && s.entries[at].due < s.entries[(at-1)/2].due; at = (at - 1) / 2 {
		s.swap(at, (at-1)/2)
	}
}

func (s *Heap[T]) swap(i, j int) {
	s.list[i], s.list[j], s.entries[i], s.entries[j] = s.list[j], s.list[i], s.entries[j], s.entries[i]
	s.entries[i].timer.slot, s.entries[j].timer.slot = i+1, j+1
}
