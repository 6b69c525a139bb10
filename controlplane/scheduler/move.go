package scheduler

import (
	"cmp"
	"slices"

	"nervix/controlplane/registry"
	"nervix/generated/model"
	"nervix/generated/record"
)

// Move takes a group of REQUIRE COLOCATION, a partition or a single node, from its living owner to another.
type Move struct {
	Keys []model.Key
	// To is empty when no cluster node is eligible.
	From, To string
	// Branch is set for a partition. Its move pauses all partitions of that branch.
	Branch string
}

// HandOver returns a schedule in which some nodes have another owner. That is no failover.
func HandOver(s *record.DomainSchedule, keys []model.Key, to string) *record.DomainSchedule {
	next := *s
	next.Nodes = slices.Clone(s.Nodes)
	for _, key := range keys {
		if entry := Find(&next, key); entry != nil {
			entry.Primary, entry.Replicas, entry.Former = to, replicasUnder(entry, to), formerUnder(entry, to)
		}
	}
	return &next
}

// replicasUnder returns the replicas of a node under another owner. A former one that lives comes first, because it has the
// state already (CP-351).
func replicasUnder(entry *record.ScheduledNode, owner string) []string {
	replicas := slices.DeleteFunc(slices.Concat([]string{entry.Primary}, entry.Replicas), func(node string) bool { return node == owner || node == "" })
	if len(entry.Replicas) == 0 {
		return nil
	}
	return replicas[:min(len(replicas), len(entry.Replicas))]
}

// formerUnder returns the cluster nodes with stranded rows under another owner. The state that it fetches replaces its own.
func formerUnder(entry *record.ScheduledNode, owner string) []string {
	if !slices.Contains(entry.Former, owner) {
		return entry.Former
	}
	return slices.DeleteFunc(slices.Clone(entry.Former), func(node string) bool { return node == owner })
}

// Drain returns the moves that take everything from a cluster node. Each goes to a replica if one is eligible, and
// otherwise where a new node would. Relays without state come last, and follow their consumers.
func Drain(s *record.DomainSchedule, graph *registry.Graph, policy model.PlacementPolicy, members Members, node string) (moves []Move) {
	p := replanning(s, graph, policy, members.Without([]string{node}))
	for _, unit := range p.units() {
		if unit = slices.DeleteFunc(unit, func(n *record.ScheduledNode) bool { return n.Primary != node }); len(unit) == 0 {
			continue
		}
		candidates := p.ranked()
		slices.SortStableFunc(candidates, append(wishes{replicasOf(unit)}, p.wishesOfMove(unit)...).compare)
		moves = append(moves, p.move(unit, cmp.Or(candidates...)))
	}
	return moves
}

// Even returns moves from the fullest eligible cluster nodes to the emptiest. Each brings two loads closer together, and
// costs no placement anything. Relays without state come last, and follow the nodes that have moved.
func Even(s *record.DomainSchedule, graph *registry.Graph, policy model.PlacementPolicy, members Members) (moves []Move) {
	p := replanning(s, graph, policy, members)
	units, moved := p.units(), map[model.Key]bool{}
	for {
		unit, to := p.relief(units, moved)
		if unit == nil {
			break
		}
		for _, entry := range unit {
			moved[entry.Key] = true
		}
		moves = append(moves, p.move(unit, to))
	}
	for _, unit := range units {
		beside := func(r registry.Relation) bool { return moved[r.From] || moved[r.To] }
		if relay := unit[0]; p.plain(relay.Key) && slices.ContainsFunc(graph.Met(relay.Key), beside) {
			if to := slices.MinFunc(append([]string{relay.Primary}, p.ranked()...), p.near(relay.Key).compare); to != relay.Primary {
				moves = append(moves, p.move(unit, to))
			}
		}
	}
	return moves
}

// relief returns the next unit that Even moves, and where; nil for none. No unit moves twice.
func (p *placement) relief(units [][]*record.ScheduledNode, moved map[model.Key]bool) (_ []*record.ScheduledNode, to string) {
	nodes := p.ranked()
	load := func(node string) int { return p.owned[node] + p.members.Load[node] }
	for _, from := range slices.Backward(nodes) {
		for _, to := range nodes {
			var found []*record.ScheduledNode
			for _, unit := range units {
				if unit[0].Primary != from || moved[unit[0].Key] || weight(unit) == 0 || weight(unit) >= load(from)-load(to) {
					continue
				}
				if found != nil && replicasOf(unit)[to] <= replicasOf(found)[to] {
					continue
				}
				if !slices.ContainsFunc(p.wishesOfMove(unit), func(scores map[string]int) bool { return scores[to] < scores[from] }) {
					found = unit
				}
			}
			if found != nil {
				return found, to
			}
		}
	}
	return nil, ""
}

// replanning returns a placement that begins as a schedule is.
func replanning(s *record.DomainSchedule, graph *registry.Graph, policy model.PlacementPolicy, members Members) *placement {
	p := &placement{
		previous: s, next: HandOver(s, nil, ""), graph: graph, policy: policy, members: members,
		owned: map[string]int{}, rules: registry.NewRules(graph, policy),
	}
	Load(p.next, p.owned)
	return p
}

// units lists the groups and the single nodes that have an owner, by their first keys. Relays without state come last.
func (p *placement) units() [][]*record.ScheduledNode {
	groups := map[model.Key]int{}
	p.branches = map[model.Key]string{}
	for i, group := range Groups(p.graph, p.rules) {
		for _, key := range group.Keys {
			groups[key], p.branches[key] = i, group.branch
		}
	}
	var units, relays [][]*record.ScheduledNode
	places := map[int]int{}
	for i := range p.next.Nodes {
		entry := &p.next.Nodes[i]
		group, grouped := groups[entry.Key]
		switch at, begun := places[group]; {
		case entry.EveryNode:
		case p.plain(entry.Key):
			relays = append(relays, []*record.ScheduledNode{entry})
		case grouped && begun:
			units[at] = append(units[at], entry)
		default:
			if grouped {
				places[group] = len(units)
			}
			units = append(units, []*record.ScheduledNode{entry})
		}
	}
	return append(units, relays...)
}

// wishesOfMove are those of a unit that has no owner, so that it does not speak for the present one itself.
func (p *placement) wishesOfMove(unit []*record.ScheduledNode) wishes {
	owners := make([]string, len(unit))
	for i, entry := range unit {
		owners[i] = entry.Primary
		p.own(entry, "")
	}
	defer func() {
		for i, entry := range unit {
			p.own(entry, owners[i])
		}
	}()
	return p.wishes(unit)
}

func (p *placement) move(unit []*record.ScheduledNode, to string) Move {
	m := Move{From: unit[0].Primary, To: to, Branch: p.branches[unit[0].Key]}
	for _, entry := range unit {
		m.Keys = append(m.Keys, entry.Key)
		p.own(entry, to)
	}
	return m
}

// weight is what a unit adds to the load of its owner.
func weight(unit []*record.ScheduledNode) (load int) {
	for _, entry := range unit {
		if works(entry) {
			load++
		}
	}
	return load
}
