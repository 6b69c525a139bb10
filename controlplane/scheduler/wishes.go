package scheduler

import (
	"cmp"
	"slices"

	"nervix/generated/model"
	"nervix/generated/record"
)

// wishes are what speaks for each cluster node as an owner, the strongest reason first.
type wishes []map[string]int

// compare puts the better one of two cluster nodes first.
func (w wishes) compare(a, b string) int {
	for _, scores := range w {
		if order := cmp.Compare(scores[b], scores[a]); order != 0 {
			return order
		}
	}
	return 0
}

// wishes returns those of nodes that get one owner: the placements by rank, the neighbours, and the default of the domain.
func (p *placement) wishes(entries []*record.ScheduledNode) wishes {
	if p.plain(entries[0].Key) {
		return p.near(entries[0].Key)
	}
	ranks := make(wishes, p.rules.Ranks())
	for i := range ranks {
		ranks[i] = map[string]int{}
	}
	copies, fallback := map[string]int{}, map[string]int{}
	for _, entry := range entries {
		if entry.Key != Declared(entry.Key) {
			continue // a preference would draw all partitions to one cluster node
		}
		ruled := map[string]int{}
		for other, rule := range p.rules.Decided(entry.Key) {
			partner := Find(p.next, other)
			if partner == nil { // a hash map, or partitions
				continue
			}
			if ranks[rule.Rank][partner.Primary] += pull(rule.Policy); works(partner) {
				ruled[partner.Primary]++
			}
		}
		for _, node := range p.members.Eligible {
			fallback[node] += pull(p.policy) * (p.owned[node] - ruled[node])
		}
		for _, relation := range slices.Concat(p.graph.Relations(entry.Key), p.graph.Met(entry.Key)) {
			if relation.Kind == record.EdgeKindState {
				p.countOwners(copies, relation.From)
				p.countOwners(copies, relation.To)
			}
		}
	}
	// A reader needs no copy of a state where its relay is. A relay that has lost its owner finds its rows at a reader.
	if entries[0].Key.Kind == model.KindRelay && entries[0].Failovers > 0 {
		return slices.Concat(wishes{copies}, ranks, wishes{fallback})
	}
	return append(ranks, p.served(entries), copies, fallback)
}

// served speaks against the cluster nodes that get the rows of an input of a step that has lost its owner. The rows that
// wait for that owner cannot follow the step there: the other consumers would get them twice.
func (p *placement) served(entries []*record.ScheduledNode) map[string]int {
	scores := map[string]int{}
	for _, entry := range entries {
		if old := Find(p.previous, entry.Key); old == nil || old.Failovers == entry.Failovers {
			continue
		}
		for _, input := range slices.Concat(p.graph.Relations(entry.Key), p.graph.Met(entry.Key)) {
			if !input.Carries() || input.To != entry.Key {
				continue
			}
			relay := Find(p.previous, input.From)
			if relay == nil || !slices.Contains(p.members.Live, relay.Primary) {
				continue
			}
			for _, other := range p.graph.Met(input.From) {
				if reader := Find(p.previous, other.To); other.From == input.From && reader != nil && reader.Primary != relay.Primary {
					scores[reader.Primary] = -1
				}
			}
		}
	}
	return scores
}

// countOwners adds one for each cluster node that runs a model.
func (p *placement) countOwners(scores map[string]int, declared model.Key) {
	for _, node := range Owners(p.next, declared) {
		scores[node]++
	}
}

// pull tells whether a policy draws two nodes together or apart.
func pull(policy model.PlacementPolicy) int {
	switch policy {
	case model.PlacementPolicyRequireColocation, model.PlacementPolicyPreferColocation:
		return 1
	case model.PlacementPolicySuggestSeparation:
		return -1
	case model.PlacementPolicyNeutral:
	}
	return 0
}

// near returns where the consumers of a relay run, and then its producers. On any other cluster node its batches would
// cross twice.
func (p *placement) near(relay model.Key) wishes {
	consumers, producers := map[string]int{}, map[string]int{}
	for _, relation := range p.graph.Met(relay) {
		switch {
		case !relation.Carries():
		case relation.From == relay:
			p.countOwners(consumers, relation.To)
		default:
			p.countOwners(producers, relation.From)
		}
	}
	both := map[string]int{}
	for _, node := range p.members.Eligible {
		both[node] = min(consumers[node], 1) + min(producers[node], 1)
	}
	return wishes{both, consumers}
}
