package scheduler

import (
	"cmp"
	"slices"

	"nervix/generated/connector"
	"nervix/generated/model"
	"nervix/generated/record"
)

// Saves reports whether the node of a model has state that outlives its process.
func Saves(m model.Model) bool {
	switch m := m.(type) {
	case *model.Relay:
		return m.Materialized
	case *model.Ingestor:
		return m.Source != nil && connector.UseSource(m.Source).OwnsOffsets
	}
	return model.IsStateful(m)
}

// WantedReplicas returns how many replicas a state has: as many as are asked for, or as there are other nodes.
func (m Members) WantedReplicas() int { return max(0, min(m.Replicas, len(m.Live)+len(m.Away)-1)) }

// stores reports whether a cluster node can be counted on for the writes of an owner.
func (m Members) stores(node, owner string) bool {
	return slices.Contains(m.Live, node) && !slices.Contains(m.Leaving, node) && !slices.Contains(m.Stuck[owner], node)
}

// spare lists the members that have no part in the state of an entry.
func (m Members) spare(entry *record.ScheduledNode) []string {
	return slices.DeleteFunc(slices.Concat(m.Live, m.Away), func(node string) bool {
		return node == entry.Primary || slices.Contains(entry.Replicas, node)
	})
}

// keeps reports whether a replica stays. One that stores nothing does until another can take its place: a write must
// wait for it, and not be confirmed with one copy.
func (m Members) keeps(entry *record.ScheduledNode, replica string) bool {
	if !slices.Contains(m.Live, replica) && !slices.Contains(m.Away, replica) {
		return false
	}
	return m.stores(replica, entry.Primary) || !slices.ContainsFunc(m.spare(entry), func(node string) bool { return m.stores(node, entry.Primary) })
}

// Replaces reports whether Repair would name another cluster node in place of a replica.
func (m Members) Replaces(entry *record.ScheduledNode, replica string) bool {
	return !m.keeps(entry, replica)
}

// lacksReplicas reports whether replicate would change an entry with state.
func (m Members) lacksReplicas(entry *record.ScheduledNode) bool {
	return len(entry.Replicas) != m.WantedReplicas() || slices.ContainsFunc(entry.Replicas, func(replica string) bool { return !m.keeps(entry, replica) })
}

// replicate brings the replicas of all nodes with state to the wanted number.
func (p *placement) replicate() {
	copies, wanted := map[string]int{}, p.members.WantedReplicas()
	for _, entry := range p.next.Nodes {
		for _, replica := range entry.Replicas {
			copies[replica]++
		}
	}
	for i := range p.next.Nodes {
		entry := &p.next.Nodes[i]
		if wanted == 0 || !Saves(p.model(entry.Key)) {
			entry.Replicas = nil
			continue
		}
		kept := slices.DeleteFunc(slices.Clone(entry.Replicas), func(replica string) bool { return !p.members.keeps(entry, replica) })
		entry.Replicas = kept[:min(len(kept), wanted)]
		spare := p.members.spare(entry)
		slices.SortFunc(spare, p.asReplica(entry, copies))
		for _, node := range spare[:min(len(spare), wanted-len(entry.Replicas))] {
			entry.Replicas = append(entry.Replicas, node)
			copies[node]++
		}
		// The copy of the holders replaces what such a node had left.
		if slices.ContainsFunc(entry.Former, func(node string) bool { return node == entry.Primary || slices.Contains(entry.Replicas, node) }) {
			entry.Former = slices.DeleteFunc(slices.Clone(entry.Former), func(node string) bool { return node == entry.Primary || slices.Contains(entry.Replicas, node) })
		}
	}
}

// asReplica orders cluster nodes as new replicas of an entry, the best first.
func (p *placement) asReplica(entry *record.ScheduledNode, copies map[string]int) func(a, b string) int {
	var ofGroup []string
	for _, key := range p.groups[entry.Key] {
		if mate := Find(p.next, key); mate != nil {
			ofGroup = append(ofGroup, mate.Replicas...)
		}
	}
	rank := func(node string) []int {
		return []int{
			flag(!p.members.stores(node, entry.Primary)), flag(slices.Contains(entry.Former, node)), flag(!slices.Contains(p.members.Eligible, node)),
			flag(!slices.Contains(ofGroup, node)), copies[node] + p.owned[node] + p.members.Load[node],
		}
	}
	return func(a, b string) int { return cmp.Or(slices.Compare(rank(a), rank(b)), cmp.Compare(a, b)) }
}

func flag(set bool) int {
	if set {
		return 1
	}
	return 0
}

// replicasOf counts for each cluster node of how many entries it is a replica.
func replicasOf(entries []*record.ScheduledNode) map[string]int {
	scores := map[string]int{}
	for _, entry := range entries {
		for _, replica := range entry.Replicas {
			scores[replica]++
		}
	}
	return scores
}
