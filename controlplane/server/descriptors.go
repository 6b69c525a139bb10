package server

import (
	"cmp"
	"math"
	"slices"
	"syscall"
)

// descriptorLimit returns how many files the process may have open.
func descriptorLimit() int {
	var limit syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit) != nil {
		return math.MaxInt32
	}
	return int(min(limit.Cur, math.MaxInt32))
}

// fitConnections lowers the largest bounds on connections until all together leave a quarter of the
// descriptors to the store and the connectors. It reports whether it lowered any.
func (c *configuration) fitConnections(descriptors int) (lowered bool) {
	bounds := []*int{&c.sessions.Sessions, &c.sessions.Unauthenticated}
	for _, each := range []struct {
		address string
		bound   *int
	}{{c.listen.intake, &c.intake.Connections}, {c.listen.secure, &c.intake.Connections}, {c.listen.observability, &c.observers}} {
		if each.address != "" {
			bounds = append(bounds, each.bound)
		}
	}
	slices.SortFunc(bounds, func(a, b *int) int { return cmp.Compare(*a, *b) })
	left := descriptors / 4 * 3
	for i, bound := range bounds {
		if share := max(left/(len(bounds)-i), 1); *bound > share {
			*bound, lowered = share, true
		}
		left -= *bound
	}
	return lowered
}
