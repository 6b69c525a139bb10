package timers

import "container/heap"

// Heap orders items by the instants at which they are due. The zero heap is empty.
type Heap[T timed] struct{ list []T }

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
		heap.Push(s, item)
	case a.due != due:
		a.due = due
		heap.Fix(s, a.slot-1)
	}
}

// Disarm takes an item out, if it is there.
func (s *Heap[T]) Disarm(item T) {
	if slot := item.heapEntry().slot; slot > 0 {
		heap.Remove(s, slot-1)
	}
}

// Next returns the instant at which the next item is due; false when there is none.
func (s *Heap[T]) Next() (int64, bool) {
	if len(s.list) == 0 {
		return 0, false
	}
	return s.list[0].heapEntry().due, true
}

// Expired returns an item that is due, until it is armed or disarmed; the zero T when there is none.
func (s *Heap[T]) Expired(now int64) (item T) {
	if due, pending := s.Next(); pending && due <= now {
		item = s.list[0]
	}
	return item
}

// Len implements heap.Interface.
func (s *Heap[T]) Len() int { return len(s.list) }

// Less implements heap.Interface.
func (s *Heap[T]) Less(i, j int) bool {
	return s.list[i].heapEntry().due < s.list[j].heapEntry().due
}

// Swap implements heap.Interface.
func (s *Heap[T]) Swap(i, j int) {
	s.list[i], s.list[j] = s.list[j], s.list[i]
	s.list[i].heapEntry().slot, s.list[j].heapEntry().slot = i+1, j+1
}

// Push implements heap.Interface.
func (s *Heap[T]) Push(x any) {
	item := x.(T)
	s.list = append(s.list, item)
	item.heapEntry().slot = len(s.list)
}

// Pop implements heap.Interface.
func (s *Heap[T]) Pop() any {
	last := len(s.list) - 1
	item := s.list[last]
	var none T
	s.list[last], s.list = none, s.list[:last]
	item.heapEntry().slot = 0
	return item
}
