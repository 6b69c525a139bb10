package scheduler

import (
	"cmp"
	"slices"

	"nervix/controlplane/registry"
	"nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
)

// Members are the cluster nodes that count for a schedule.
type Members struct {
	// Live are the members that are up, in order; their owners stay, and listeners follow them.
	Live []string
	// Away are the other members. Without replicas they keep what they own of a stopped domain, and so its state.
	Away []string
	// Eligible are those of the live ones that may take new owners: not cordoned, not terminating.
	Eligible []string
	// Leaving are those of the live ones whose process is terminating.
	Leaving []string
	// StateMoves tells that a node can take its saved state to another owner, which release 2 cannot.
	StateMoves bool
	// Load counts what each owns of other domains; see Load.
	Load map[string]int
	// Replicas is the number of copies of a state besides that of its owner, as far as there are other nodes.
	Replicas int
	// Stuck has for an owner the nodes that store none of its writes. Like those that leave, they are replaced as replicas.
	Stuck map[string][]string
}

// Without returns the members with none of some nodes eligible.
func (m Members) Without(cordoned []string) Members {
	m.Eligible = slices.DeleteFunc(slices.Clone(m.Eligible), func(node string) bool { return slices.Contains(cordoned, node) })
	return m
}

// holds reports whether a cluster node keeps what it owns of a domain.
func (m Members) holds(node string, status record.DomainStatus) bool {
	return slices.Contains(m.Live, node) || status != record.DomainStatusRunning && m.Replicas == 0 && slices.Contains(m.Away, node)
}

// listeners returns record.ScheduledNode.Listeners.
func (m Members) listeners() []string {
	if len(m.Live) < 2 {
		return nil
	}
	return m.Live
}

// Lifecycle is what a schedule takes from its domain.
type Lifecycle struct {
	Status       record.DomainStatus
	StartVersion uint64
	// Policy holds between nodes that no placement decides about.
	Policy model.PlacementPolicy
}

// Place computes the schedule of a graph. Owners of the previous schedule, which may be nil, stay on their node while
// it lives (CP-207), unless REQUIRE COLOCATION joins them with others. The same input gives the same schedule. It fails
// with failure.NoSchedulableNode when a node needs an owner and none is eligible, and with failure.ReleasePending.
func Place(previous *record.DomainSchedule, graph *registry.Graph, lifecycle Lifecycle, members Members) (*record.DomainSchedule, error) {
	return newPlacement(previous, graph, lifecycle, members).complete()
}

// Repair is Place for a change of the members. It moves nothing that has its owner.
func Repair(previous *record.DomainSchedule, graph *registry.Graph, policy model.PlacementPolicy, members Members) (*record.DomainSchedule, error) {
	p := newPlacement(previous, graph, Lifecycle{previous.Status, previous.StartVersion, policy}, members)
	p.repairing = true
	return p.complete()
}

// Outdated reports whether Repair would change a schedule.
func Outdated(s *record.DomainSchedule, members Members) bool {
	return slices.ContainsFunc(s.Nodes, func(n record.ScheduledNode) bool {
		if n.EveryNode {
			return s.Status == record.DomainStatusRunning && !slices.Equal(n.Listeners, members.listeners())
		}
		return !members.holds(n.Primary, s.Status)
	}) || slices.ContainsFunc(s.Models, func(m model.Model) bool {
		return Saves(m) && slices.ContainsFunc(Entries(s, m.ModelKey()), members.lacksReplicas)
	})
}

// Load adds to each cluster node the number of nodes that it owns of a schedule. Relays do no work.
func Load(s *record.DomainSchedule, load map[string]int) {
	for i := range s.Nodes {
		if works(&s.Nodes[i]) && s.Nodes[i].Primary != "" {
			load[s.Nodes[i].Primary]++
		}
	}
}

func works(n *record.ScheduledNode) bool { return n.Key.Kind != model.KindRelay }

// placement distributes owners.
type placement struct {
	previous, next *record.DomainSchedule
	graph          *registry.Graph
	policy         model.PlacementPolicy
	members        Members
	repairing      bool
	// owned counts the nodes of this domain that each cluster node owns.
	owned map[string]int
	rules *registry.Rules // nil while there is no choice
	// groups has the members of the colocation group of a node.
	groups map[model.Key][]model.Key
	// branches has the branch of each node that moves as a partition.
	branches map[model.Key]string
}

func newPlacement(previous *record.DomainSchedule, graph *registry.Graph, lifecycle Lifecycle, members Members) *placement {
	p := &placement{previous: previous, graph: graph, policy: lifecycle.Policy, members: members, owned: map[string]int{}, groups: map[model.Key][]model.Key{}}
	p.next = &record.DomainSchedule{Domain: graph.Domain(), Status: lifecycle.Status, StartVersion: lifecycle.StartVersion, Models: graph.Models()}
	starts := previous != nil && previous.StartVersion != lifecycle.StartVersion
	for _, m := range p.next.Models {
		if !registry.IsNode(m.ModelKind()) {
			continue
		}
		for _, key := range Keys(graph, m.ModelKey()) {
			entry := record.ScheduledNode{Key: key, EveryNode: everywhere(m)}
			switch old, parent := Find(previous, key), Parent(previous, key); {
			case entry.EveryNode:
				entry.Listeners = members.listeners()
			case parent != nil: // the state that it inherits goes by these
				entry.Failovers, entry.Recoveries, entry.Resets = parent.Failovers, parent.Recoveries, parent.Resets
			case old != nil && !(starts && p.plain(key) && len(members.Eligible) > 0):
				p.keep(&entry, old)
				if Saves(m) { // a rewind ends with the offsets that remember it
					entry.Rewind = old.Rewind
				}
			}
			p.next.Nodes = append(p.next.Nodes, entry)
		}
	}
	Load(p.next, p.owned)
	return p
}

// everywhere reports whether a node listens and therefore runs on every live node (CP-209).
func everywhere(m model.Model) bool {
	ingestor, ok := m.(*model.Ingestor)
	if !ok {
		return false
	}
	return !connector.UseSource(ingestor.Source).Placed
}

// plain reports whether a node is a relay without state or partitions. It holds nothing while its domain is stopped, so each START
// places it anew: it is declared before the nodes that it should be near.
func (p *placement) plain(key model.Key) bool {
	relay, is := p.model(key).(*model.Relay)
	return is && !relay.Materialized && key == Declared(key)
}

// Find returns the entry of a node in a schedule, which may be nil; nil for none. A partitioned model has Entries instead.
func Find(schedule *record.DomainSchedule, key model.Key) *record.ScheduledNode {
	if schedule == nil {
		return nil
	}
	if at, found := search(schedule, key); found {
		return &schedule.Nodes[at]
	}
	return nil
}

func search(schedule *record.DomainSchedule, key model.Key) (at int, found bool) {
	return slices.BinarySearchFunc(schedule.Nodes, key, func(n record.ScheduledNode, k model.Key) int {
		return registry.CompareKeys(n.Key, k)
	})
}

// keep takes over the replicas, and the owner unless that is gone. With replicas the state goes on under the next owner;
// without them it stays behind.
func (p *placement) keep(entry, old *record.ScheduledNode) {
	entry.Former, entry.Failovers, entry.Recoveries, entry.Replicas = old.Former, old.Failovers, old.Recoveries, slices.Clone(old.Replicas)
	entry.Resets = old.Resets
	if old.EveryNode || p.members.holds(old.Primary, p.next.Status) {
		entry.Primary = old.Primary
		return
	}
	if entry.Failovers++; p.members.Replicas > 0 {
		entry.Recoveries++
	} else if !slices.Contains(entry.Former, old.Primary) {
		entry.Former = append(slices.Clone(entry.Former), old.Primary)
	}
}

// complete gives an owner to every node that lacks one: groups first, and relays without state last.
func (p *placement) complete() (*record.DomainSchedule, error) {
	if len(p.members.Live)+len(p.members.Away) > 1 {
		p.rules = registry.NewRules(p.graph, p.policy)
		var partitions []Group
		for _, group := range Groups(p.graph, p.rules) {
			for _, key := range group.Keys {
				p.groups[key] = group.Keys
			}
			if group.branch != "" {
				partitions = append(partitions, group)
			} else if err := p.gather(group.Keys); err != nil {
				return nil, err
			}
		}
		if err := p.spread(partitions); err != nil {
			return nil, err
		}
	}
	for _, last := range []bool{false, true} {
		for i := range p.next.Nodes {
			entry := &p.next.Nodes[i]
			if entry.EveryNode || entry.Primary != "" || p.plain(entry.Key) != last {
				continue
			}
			if err := p.choose(entry); err != nil {
				return nil, err
			}
		}
	}
	p.replicate()
	return p.next, nil
}

func (p *placement) model(key model.Key) model.Model {
	m, _ := p.graph.Find(Declared(key))
	return m
}

// give makes a cluster node the owner of nodes.
func (p *placement) give(node string, entries ...*record.ScheduledNode) {
	for _, entry := range entries {
		if entry.Primary != "" && entry.Primary != node {
			entry.Former = formerUnder(entry, node)
		}
		entry.Replicas = replicasUnder(entry, node)
		p.own(entry, node)
	}
}

func (p *placement) own(entry *record.ScheduledNode, node string) {
	if works(entry) {
		p.owned[entry.Primary]--
		p.owned[node]++
	}
	entry.Primary = node
}

// choose gives nodes to the eligible cluster node that suits them best, then to the one that owns least, then by name.
func (p *placement) choose(entries ...*record.ScheduledNode) error {
	candidates := p.ranked()
	if len(candidates) == 0 {
		return &failure.NoSchedulableNode{Domain: p.graph.Domain()}
	}
	if p.rules != nil {
		wishes := append(wishes{replicasOf(entries)}, p.wishes(entries)...)
		slices.SortStableFunc(candidates, wishes.compare)
	}
	p.give(candidates[0], entries...)
	return nil
}

// ranked lists the eligible nodes, least loaded first.
func (p *placement) ranked() []string {
	list := slices.Clone(p.members.Eligible)
	load := func(node string) int { return p.owned[node] + p.members.Load[node] }
	slices.SortFunc(list, func(a, b string) int { return cmp.Or(cmp.Compare(load(a), load(b)), cmp.Compare(a, b)) })
	return list
}

// Moved lists the nodes of both schedules whose owner differs, in key order; their number is that
// of the planned relocations.
func Moved(previous, next *record.DomainSchedule) []model.Key {
	var moved []model.Key
	for i := range next.Nodes {
		entry := &next.Nodes[i]
		if old := Find(previous, entry.Key); old != nil && old.Primary != entry.Primary {
			moved = append(moved, entry.Key)
		}
	}
	return moved
}

// Rewound lists the ingestors of both schedules that have a new rewind.
func Rewound(previous, next *record.DomainSchedule) (rewound []model.Key) {
	for i := range next.Nodes {
		if entry := &next.Nodes[i]; entry.Rewind != nil {
			if old := Find(previous, entry.Key); old != nil && !entry.Rewind.Equal(old.Rewind) {
				rewound = append(rewound, entry.Key)
			}
		}
	}
	return rewound
}

// FailedOver reports whether a node that has moved between two schedules has lost its owner. Nothing is left to drain there.
func FailedOver(previous, next *record.DomainSchedule, key model.Key) bool {
	return Find(next, key).Failovers > Find(previous, key).Failovers
}

// Moves reports whether Place gives the node of a model another owner than it had, as far as no REQUIRE COLOCATION holds.
func Moves(previous *record.DomainSchedule, m model.Model, members Members) bool {
	return slices.ContainsFunc(Entries(previous, m.ModelKey()), func(old *record.ScheduledNode) bool {
		if everywhere(m) {
			return hasOwner(old)
		}
		return !members.holds(old.Primary, previous.Status)
	})
}
