package handle

import (
	"sync"

	"nervix/generated/failure"
	"nervix/generated/protocol"
)

// Reserves counts the bytes of credit that a node has granted in each direction: to its own sessions, and to those of
// other nodes for its steps. The zero value has granted none.
type Reserves struct {
	mu                   sync.Mutex
	producers, consumers uint64
}

// Take reserves the credit of a handle, or fails with failure.HandleLimit.
func (r *Reserves) Take(step Step, bytes uint64) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	total := r.of(step)
	if bytes > protocol.NodeCreditBytes-*total {
		return &failure.HandleLimit{Holder: "a node", Limit: protocol.NodeCreditBytes, Unit: "bytes of credit for " + step.Handles()}
	}
	*total += bytes
	return nil
}

// Return undoes Take.
func (r *Reserves) Return(step Step, bytes uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	*r.of(step) -= bytes
}

func (r *Reserves) of(step Step) *uint64 {
	if step.Emitter {
		return &r.consumers
	}
	return &r.producers
}
