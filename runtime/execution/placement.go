package execution

import (
	"maps"
	"slices"
	"time"

	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/forward"
	"nervix/runtime/node/kinds"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
)

// layout is where the parts of a revision run, as one node sees it. Every node derives the same channels from
// the same revision. A layout with one host has no channels.
type layout struct {
	self   string
	domain string
	owners map[string]string // of the relays
	hosts  map[revision.Identity][]string
	// placed are the steps that follow a placement, and shared those of them that every listener runs.
	placed []revision.Node
	shared map[revision.Identity]bool
	flows  []flow
	needs  map[revision.Identity]operator.Needs
	// producers and consumers are the flows at each relay. Readers of its state are not listed.
	producers, consumers map[string][]*flow
	// parts has the partitions of each declared step and relay. One that is not divided is its own.
	parts map[revision.Identity][]revision.Identity
}

func newLayout(peers *Peers, desired *revision.ExecutionRevision) *layout {
	l := &layout{
		self: peers.port.Self(), domain: desired.Domain, flows: flowsOf(desired), owners: map[string]string{},
		hosts: map[revision.Identity][]string{}, needs: map[revision.Identity]operator.Needs{},
		placed: peers.placed(desired), shared: map[revision.Identity]bool{},
		producers: map[string][]*flow{}, consumers: map[string][]*flow{}, parts: map[revision.Identity][]revision.Identity{},
	}
	for i := range desired.Relays {
		name := desired.Relays[i].Name
		l.owners[name], l.hosts[revision.Identity{Kind: revision.NodeKindRelay, Name: name}] = l.self, []string{l.self}
	}
	for i := range desired.Nodes {
		planned := &desired.Nodes[i]
		l.hosts[planned.Identity], l.needs[planned.Identity] = []string{l.self}, kinds.NeedsOf(planned.Plan)
		declared := partition.Step(planned.Identity)
		l.parts[declared] = append(l.parts[declared], planned.Identity)
	}
	for i := range l.placed {
		planned := &l.placed[i]
		l.hosts[planned.Identity], l.shared[planned.Identity] = planned.Placement.Listeners, planned.Placement.EveryNode
		if !planned.Placement.EveryNode {
			l.hosts[planned.Identity] = []string{planned.Placement.Primary}
		}
		if planned.Identity.Kind == revision.NodeKindRelay {
			l.owners[planned.Identity.Name] = planned.Placement.Primary
		}
	}
	for i := range l.flows {
		f := &l.flows[i]
		if len(l.hosts[f.identity]) == 0 {
			l.hosts[f.identity] = []string{l.owners[f.to[0]]} // a listener of the only live node
		}
		for _, name := range f.to {
			l.producers[name] = append(l.producers[name], f)
		}
		for _, name := range f.from {
			l.consumers[name] = append(l.consumers[name], f)
		}
	}
	return l
}

// partsOf returns the partitions of a declared step.
func (l *layout) partsOf(declared revision.Identity) []revision.Identity {
	if parts := l.parts[declared]; parts != nil {
		return parts
	}
	return []revision.Identity{declared}
}

// relayParts returns the names of the partitions of some declared relays.
func (l *layout) relayParts(declared ...string) (names []string) {
	for _, name := range declared {
		for _, part := range l.partsOf(revision.Identity{Kind: revision.NodeKindRelay, Name: name}) {
			names = append(names, part.Name)
		}
	}
	return names
}

// runs reports whether a step runs here.
func (l *layout) runs(identity revision.Identity) bool {
	return slices.Contains(l.hosts[identity], l.self)
}

// owns reports whether this node owns a relay.
func (l *layout) owns(relay string) bool { return l.owners[relay] == l.self }

// keepsState reports whether this node has the materialized state of a relay, or a copy of it.
func (l *layout) keepsState(relay string) bool {
	return l.owns(relay) || slices.ContainsFunc(l.flows, func(f flow) bool { return slices.Contains(f.states, relay) && l.runs(f.identity) })
}

// fenced reports whether the cluster has taken this node for lost since the present revision, and given away a part
// that it runs. That part may have come back meanwhile. The domain may be nil.
func (d *Domain) fenced(desired *revision.ExecutionRevision) bool {
	if d == nil {
		return false
	}
	failovers := map[revision.Identity]uint64{}
	for i := range desired.Nodes {
		failovers[desired.Nodes[i].Identity] = desired.Nodes[i].Placement.Failovers
	}
	return slices.ContainsFunc(d.config.Peers.placed(d.revision), func(n revision.Node) bool {
		return n.Placement.Primary == d.layout.self && failovers[n.Identity] > n.Placement.Failovers
	})
}

// edge is one channel between two nodes.
type edge struct {
	relay    string
	role     message.Role
	from, to string
}

// edges lists the channels of all nodes. A producer sends to the owner of its relay, and the owner to all consumers
// and readers.
func (l *layout) edges() map[edge]bool {
	all := map[edge]bool{}
	for _, f := range l.flows {
		for _, host := range l.hosts[f.identity] {
			for _, name := range f.to {
				all[edge{name, message.RoleProduced, host, l.owners[name]}] = true
			}
			for _, name := range slices.Concat(f.from, f.states) {
				all[edge{name, message.RoleRouted, l.owners[name], host}] = true
			}
		}
	}
	maps.DeleteFunc(all, func(e edge, _ bool) bool { return e.from == e.to })
	return all
}

// channels returns those on which this node sends and those on which it receives.
func (l *layout) channels() (out, in map[forward.Channel]bool) {
	out, in = map[forward.Channel]bool{}, map[forward.Channel]bool{}
	for e := range l.edges() {
		switch l.self {
		case e.from:
			out[forward.Channel{Domain: l.domain, Relay: e.relay, Role: e.role, Peer: e.to}] = true
		case e.to:
			in[forward.Channel{Domain: l.domain, Relay: e.relay, Role: e.role, Peer: e.from}] = true
		}
	}
	return out, in
}

// crossing returns the declared relays whose batches go from one node to another.
func (l *layout) crossing() map[string]bool {
	relays := map[string]bool{}
	for e := range l.edges() {
		relays[partition.Declared(e.relay)] = true
	}
	return relays
}

// others lists the other nodes that run a part of the domain.
func (l *layout) others() []string {
	var nodes []string
	for _, hosts := range l.hosts {
		nodes = append(nodes, hosts...)
	}
	slices.Sort(nodes)
	return slices.DeleteFunc(slices.Compact(nodes), func(name string) bool { return name == l.self })
}

// walk visits the flows that can be reached from relays: at lists those at a relay, and on gives the next relays.
func walk(relays []string, at map[string][]*flow, on func(*flow) []string) {
	seen := map[*flow]bool{}
	for relays = slices.Clone(relays); len(relays) > 0; relays = relays[1:] {
		for _, f := range at[relays[0]] {
			if !seen[f] {
				seen[f], relays = true, append(relays, on(f)...)
			}
		}
	}
}

// needsBehind returns what the steps downstream of a relay need.
func (l *layout) needsBehind(relay string) (needs operator.Needs) {
	walk([]string{relay}, l.consumers, func(f *flow) []string {
		if needs |= l.needs[f.identity]; f.redates {
			return nil
		}
		return f.to
	})
	return needs
}

// waitAhead returns the longest time for which one step keeps back a row that an ingestor or a window awaits.
func (l *layout) waitAhead(source flow) (longest time.Duration) {
	if len(source.from) == 0 {
		longest = source.wait // that of a window lies before its results
	}
	walk(source.to, l.consumers, func(f *flow) []string {
		if longest = max(longest, f.wait); !f.onward {
			return nil
		}
		return f.to
	})
	return longest
}

// ingestorsBefore lists the ingestors upstream of some inputs of a step, and reports whether any step there redates its rows.
// The list ends at such a step, and leaves out the right sides of joins, unless it is for another one: the TTL of a total must
// know of every outage.
func (l *layout) ingestorsBefore(f flow, inputs []string) (ingestors []*flow, redated bool) {
	walk(inputs, l.producers, func(before *flow) []string {
		if before.identity.Kind == revision.NodeKindIngestor {
			ingestors = append(ingestors, before)
		}
		redated = redated || before.redates
		switch {
		case f.redates:
			return before.from
		case before.redates:
			return nil
		}
		return before.left
	})
	return ingestors, redated
}

// awaited returns the steps that a join may wait for in a way that no watermark shows, so that a pause could last for ever:
// those upstream of a LATEST table, and of materialized state that rows wait for on their way to a join.
func (l *layout) awaited() map[revision.Identity]bool {
	var joined, tables []string
	for _, f := range l.flows {
		if f.right != nil {
			joined = append(joined, f.from...)
		}
		if f.latest {
			tables = append(tables, f.right...)
		}
	}
	walk(joined, l.producers, func(before *flow) []string {
		tables = append(tables, before.states...)
		return before.from
	})
	return l.feeding(tables)
}

// consulted returns the steps whose results other rows look up, in materialized state or on the right side of a join.
func (l *layout) consulted() map[revision.Identity]bool {
	var tables []string
	for _, f := range l.flows {
		tables = append(append(tables, f.states...), f.right...)
	}
	return l.feeding(tables)
}

// feeding returns the steps on which the rows of some relays depend.
func (l *layout) feeding(relays []string) map[revision.Identity]bool {
	steps := map[revision.Identity]bool{}
	walk(relays, l.producers, func(before *flow) []string {
		steps[before.identity] = true
		return slices.Concat(before.from, before.states)
	})
	return steps
}
