package operator

import (
	"sync"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/hashmap"
)

// HashMap is a hash map of a domain: its table, and the count of the keys that were looked up. Its methods may be called
// from any goroutine.
type HashMap struct {
	Table *hashmap.Table

	env      *Environment
	identity revision.Identity
	mu       sync.Mutex
	received *Edge // nil until the first key, so that an idle hash map has no series
}

// NewHashMap gives a table to a domain.
func NewHashMap(env *Environment, name string, table *hashmap.Table) *HashMap {
	return &HashMap{Table: table, env: env, identity: revision.Identity{Kind: revision.NodeKindLookup, Name: name}}
}

// Count measures keys that were looked up.
func (m *HashMap) Count(keys int) {
	m.mu.Lock()
	if m.received == nil {
		m.received = NewEdge(m.env, m.identity, metric.None, false)
	}
	received := m.received
	m.mu.Unlock()
	received.Arrive(keys, 0)
}
