package scheduler

import (
	"cmp"
	"maps"
	"slices"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
)

// gather puts a group that REQUIRE COLOCATION forms on one cluster node.
func (p *placement) gather(keys []model.Key) error {
	var entries []*record.ScheduledNode
	for _, key := range keys {
		if entry := Find(p.next, key); entry != nil { // every cluster node has a hash map
			entries = append(entries, entry)
		}
	}
	host, err := p.hostOf(entries)
	if p.repairing {
		entries, err = slices.DeleteFunc(entries, func(n *record.ScheduledNode) bool { return n.Primary != "" }), nil
	}
	switch {
	case err != nil || len(entries) == 0:
		return err
	case host == "":
		return p.choose(entries...)
	}
	p.give(host, entries...)
	return nil
}

// hostOf returns where the state of a group lies, or else most of its members; empty when it is free to go anywhere.
// State does not move between cluster nodes, so a group with state on two of them cannot be joined.
func (p *placement) hostOf(entries []*record.ScheduledNode) (string, error) {
	var anchor *record.ScheduledNode
	counts := map[string]int{}
	for _, entry := range entries {
		if entry.Primary == "" {
			continue
		}
		switch counts[entry.Primary]++; {
		case !p.hasState(entry.Key):
		case anchor == nil:
			anchor = entry
		case anchor.Primary != entry.Primary:
			return anchor.Primary, Immovable(p.previous, p.graph, entry.Key)
		}
	}
	if anchor != nil {
		return anchor.Primary, nil
	}
	hosts := slices.Sorted(maps.Keys(counts))
	if len(hosts) > 1 {
		hosts = slices.DeleteFunc(hosts, func(host string) bool { return !slices.Contains(p.members.Eligible, host) })
	}
	if len(hosts) == 0 {
		return "", nil
	}
	return slices.MaxFunc(hosts, func(a, b string) int { return cmp.Compare(counts[a], counts[b]) }), nil
}

// Immovable fails with failure.StateImmovable for a node that a move would take away from its saved state.
func Immovable(s *record.DomainSchedule, graph *registry.Graph, key model.Key) error {
	if (&placement{previous: s, graph: graph}).hasState(key) {
		return &failure.StateImmovable{Step: violation.Owner(key), Node: Find(s, key).Primary}
	}
	return nil
}

// hasState reports whether the owner of a node may have saved something for it.
func (p *placement) hasState(key model.Key) bool {
	return p.previous.StartVersion > 0 && Saves(p.model(key))
}
