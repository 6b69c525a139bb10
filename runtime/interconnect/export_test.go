package interconnect

import (
	"nervix/generated/operation"
)

// LockRegistry holds the lock of peers, handlers and inbound connections until unlock is called.
func (h *Hub) LockRegistry() (unlock func()) {
	h.mu.Lock()
	return h.mu.Unlock
}

// Lease takes a stream to a node as an exchange does, and returns it.
func (h *Hub) Lease(node string, quota operation.Quota) error {
	p := &(*h.targets.Load())[node].pools[quota.Class()]
	l, err := p.lease(h.life, quota)
	if err == nil {
		p.release(l, quota)
	}
	return err
}
