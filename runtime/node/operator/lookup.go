package operator

import (
	"sync"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/lookup"
)

// Lookup is a hash map of a domain: the table, and what was looked up in it. Its methods may be called
// from any goroutine.
type Lookup struct {
	Table *lookup.Table

	env      *Environment
	identity revision.Identity
	mu       sync.Mutex
	received *Edge // nil until the first key, so that an idle hash map has no series
}

// NewLookup gives a table to a domain.
func NewLookup(env *Environment, name string, table *lookup.Table) *Lookup {
	return &Lookup{Table: table, env: env, identity: revision.Identity{Kind: revision.NodeKindLookup, Name: name}}
}

// Count measures keys that were looked up.
func (l *Lookup) Count(keys int) {
	l.mu.Lock()
	if l.received == nil {
		l.received = NewEdge(l.env, l.identity, metric.None, false)
	}
	received := l.received
	l.mu.Unlock()
	received.Arrive(keys, 0)
}
