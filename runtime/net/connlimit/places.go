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

// Places are a bounded number of places. When all are taken, the origin that holds the most gives up the
// one that has been idle the longest. No newcomer is refused, because a user may share the origin of a flood.
type Places struct {
	limit int
	epoch time.Time
	freed chan struct{} // signals that a place was left

	mu      sync.Mutex
	taken   list.List // of *Place
	origins map[netip.Addr]*share
}

// share counts the places of one origin.
type share struct {
	origin netip.Addr
	places int
}

// Place is one of Places. It is idle at first. Its methods may be called concurrently, and after it was left.
type Place struct {
	of       *Places
	share    *share
	element  *list.Element // nil once left
	displace func()
	busy     atomic.Bool
	since    atomic.Int64 // when it last became idle, from the epoch
}

// NewPlaces returns limit places, and at least one.
func NewPlaces(limit int) *Places {
	return &Places{limit: max(limit, 1), epoch: time.Now(), freed: make(chan struct{}, 1), origins: map[netip.Addr]*share{}}
}

// Len returns the number of taken places.
func (p *Places) Len() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.taken.Len()
}

// Seize returns a place at once, if need be a busy one. displace is called when the place is lost to a
// newcomer; it must neither wait nor use the places.
func (p *Places) Seize(origin netip.Addr, displace func()) *Place {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.taken.Len() >= p.limit {
		p.evict(p.weakest(true))
	}
	return p.add(origin, displace)
}

// try returns a place that is free or has been idle for the grace, or else the time until the next try.
func (p *Places) try(origin netip.Addr, displace func(), grace time.Duration) (*Place, time.Duration) {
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

// weakest returns the place that is given up first, or nil.
func (p *Places) weakest(evenBusy bool) (found *Place) {
	for element := p.taken.Front(); element != nil; element = element.Next() {
		if place := element.Value.(*Place); (evenBusy || !place.busy.Load()) && (found == nil || place.weaker(found)) {
			found = place
		}
	}
	return found
}

func (p *Places) add(origin netip.Addr, displace func()) *Place {
	if p.origins[origin] == nil {
		p.origins[origin] = &share{origin: origin}
	}
	place := &Place{of: p, share: p.origins[origin], displace: displace}
	place.share.places++
	place.element = p.taken.PushBack(place)
	place.Idle()
	return place
}

func (p *Places) evict(place *Place) {
	p.remove(place)
	place.displace()
}

func (p *Places) remove(place *Place) {
	p.taken.Remove(place.element)
	place.element = nil
	if place.share.places--; place.share.places == 0 {
		delete(p.origins, place.share.origin)
	}
}

func (p *Place) weaker(than *Place) bool {
	if p.share.places != than.share.places {
		return p.share.places > than.share.places
	}
	if busy := p.busy.Load(); busy != than.busy.Load() {
		return !busy
	}
	return p.since.Load() < than.since.Load()
}

// Busy tells that the server works for the holder.
func (p *Place) Busy() { p.busy.Store(true) }

// Idle tells that the server waits for the holder from now on.
func (p *Place) Idle() {
	p.since.Store(int64(time.Since(p.of.epoch)))
	p.busy.Store(false)
}

// Leave frees the place.
func (p *Place) Leave() {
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
