package connlimit

import (
	"container/list"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"
)

// Origin returns what counts as one address: an IPv4 address, or the /64 of an IPv6 address, in which a
// host may choose freely. All other kinds of address are one origin.
func Origin(address net.Addr) netip.Addr {
	tcp, _ := address.(*net.TCPAddr)
	ip := tcp.AddrPort().Addr().Unmap()
	if ip.Is6() {
		return netip.PrefixFrom(ip, 64).Masked().Addr()
	}
	return ip
}

// Slots are a bounded number of slots. When all are taken, the origin that holds the most gives up the
// one that has been idle the longest. No newcomer is refused, because a user may share the origin of a flood.
type Slots struct {
	limit int
	epoch time.Time
	freed chan struct{} // signals that a slot was left

	mu      sync.Mutex
	taken   list.List // of *Slot
	origins map[netip.Addr]*share
}

// share counts the slots of one origin.
type share struct {
	origin netip.Addr
	slots  int
}

// Slot is one of Slots. It is idle at first. Its methods may be called concurrently, and after it was left.
type Slot struct {
	of       *Slots
	share    *share
	element  *list.Element // nil once left
	displace func()
	busy     atomic.Bool
	since    atomic.Int64 // when it last became idle, from the epoch
}

// NewSlots returns limit slots, and at least one.
func NewSlots(limit int) *Slots {
	return &Slots{limit: max(limit, 1), epoch: time.Now(), freed: make(chan struct{}, 1), origins: map[netip.Addr]*share{}}
}

// Len returns the number of taken slots.
func (p *Slots) Len() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.taken.Len()
}

// Seize returns a slot at once, if need be a busy one. displace is called when the slot is lost to a
// newcomer; it must neither wait nor use the slots.
func (p *Slots) Seize(origin netip.Addr, displace func()) *Slot {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.taken.Len() >= p.limit {
		p.evict(p.weakest(true))
	}
	return p.add(origin, displace)
}

// try returns a slot that is free or has been idle for the grace, or else the time until the next try.
func (p *Slots) try(origin netip.Addr, displace func(), grace time.Duration) (*Slot, time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.taken.Len() >= p.limit {
		weakest := p.weakest(false)
		if weakest == nil {
			return nil, grace
		}
		if wait := time.Duration(weakest.since.Load()) + grace - time.Since(p.epoch); wait > 0 {
			return nil, wait
		}
		p.evict(weakest)
	}
	return p.add(origin, displace), 0
}

// weakest returns the slot that is given up first, or nil.
func (p *Slots) weakest(evenBusy bool) (found *Slot) {
	for element := p.taken.Front(); element != nil; element = element.Next() {
		if slot := element.Value.(*Slot); (evenBusy || !slot.busy.Load()) && (found == nil || slot.weaker(found)) {
			found = slot
		}
	}
	return found
}

func (p *Slots) add(origin netip.Addr, displace func()) *Slot {
	if p.origins[origin] == nil {
		p.origins[origin] = &share{origin: origin}
	}
	slot := &Slot{of: p, share: p.origins[origin], displace: displace}
	slot.share.slots++
	slot.element = p.taken.PushBack(slot)
	slot.Idle()
	return slot
}

func (p *Slots) evict(slot *Slot) {
	p.remove(slot)
	slot.displace()
}

func (p *Slots) remove(slot *Slot) {
	p.taken.Remove(slot.element)
	slot.element = nil
	if slot.share.slots--; slot.share.slots == 0 {
		delete(p.origins, slot.share.origin)
	}
}

func (p *Slot) weaker(than *Slot) bool {
	if p.share.slots != than.share.slots {
		return p.share.slots > than.share.slots
	}
	if busy := p.busy.Load(); busy != than.busy.Load() {
		return !busy
	}
	return p.since.Load() < than.since.Load()
}

// Busy tells that the server works for the holder.
func (p *Slot) Busy() { p.busy.Store(true) }

// Idle tells that the server waits for the holder from now on.
func (p *Slot) Idle() {
	p.since.Store(int64(time.Since(p.of.epoch)))
	p.busy.Store(false)
}

// Leave frees the slot.
func (p *Slot) Leave() {
	p.of.mu.Lock()
	defer p.of.mu.Unlock()
	if p.element == nil {
		return
	}
	p.of.remove(p)
	select {
	case p.of.freed <- struct{}{}:
	default:
	}
}
