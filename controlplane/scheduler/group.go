package scheduler

import (
	"cmp"
	"maps"
	"slices"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
)

// gather puts a group that REQUIRE COLOCATION forms on one cluster node.
func (p *placement) gather(keys []model.Key) error {
	entries := p.entries(keys)
	host, err := p.hostOf(entries)
	if p.repairing {
		entries, err = slices.DeleteFunc(entries, hasOwner), nil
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

// hostOf returns where most of the state of a group lies, or else most of its members; empty when it is free to go anywhere.
func (p *placement) hostOf(entries []*record.ScheduledNode) (string, error) {
	states, members := map[string]int{}, map[string]int{}
	for _, entry := range entries {
		if entry.Primary == "" {
			continue
		}
		if members[entry.Primary]++; p.hasState(entry.Key) {
			states[entry.Primary]++
		}
	}
	if anchors := slices.Sorted(maps.Keys(states)); !p.members.StateMoves && len(anchors) > 0 {
		if len(anchors) > 1 {
			return anchors[0], &failure.ReleasePending{Feature: "REQUIRE COLOCATION of state on two nodes"}
		}
		return anchors[0], nil
	}
	hosts := slices.Sorted(maps.Keys(members))
	if len(hosts) > 1 {
		hosts = slices.DeleteFunc(hosts, func(host string) bool { return !slices.Contains(p.members.Eligible, host) })
	}
	if len(hosts) == 0 {
		return "", nil
	}
	return slices.MaxFunc(hosts, func(a, b string) int {
		return cmp.Or(cmp.Compare(states[a], states[b]), cmp.Compare(members[a], members[b]))
	}), nil
}

// hasState reports whether the owner of a node may have saved something for it.
func (p *placement) hasState(key model.Key) bool {
	return p.previous.StartVersion > 0 && Saves(p.model(key))
}
