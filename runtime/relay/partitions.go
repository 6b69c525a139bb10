package relay

import "nervix/runtime/branch"

// Divide gives a new relay its partitions, which are relays with owners, gates and states of their own. Steps publish into
// those and consume from those. The consumers of the divided relay are subscriptions: they get the rows of every partition
// that this node owns.
func (r *Relay) Divide(parts []*Relay) {
	r.parts = parts
	for _, part := range parts {
		part.whole = r
	}
}

// Partitions lists those of a divided relay, and any other relay alone.
func (r *Relay) Partitions() []*Relay { return r.parts }

// Of returns the partition that has the rows of a key.
func (r *Relay) Of(key *branch.Key) *Relay { return r.parts[key.Partition(len(r.parts))] }

// Has reports whether another relay is one of its Partitions.
func (r *Relay) Has(part *Relay) bool { return part == r || part.whole == r }
