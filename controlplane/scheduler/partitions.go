package scheduler

import (
	"cmp"
	"fmt"
	"slices"

	"nervix/controlplane/registry"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/runtime/partition"
)

// Declared returns the key of the model that an entry of a schedule belongs to.
func Declared(key model.Key) model.Key {
	return model.Key{Kind: key.Kind, Name: partition.Declared(key.Name)}
}

// PartOf returns the partition that an entry of a schedule stands for.
func PartOf(key model.Key) partition.Part {
	_, part := partition.Parse(key.Name)
	return part
}

// Keys lists those of the entries that a node of a graph has in a schedule: one for each partition.
func Keys(graph *registry.Graph, declared model.Key) []model.Key {
	_, count := graph.Partitions(declared)
	keys := make([]model.Key, count)
	for number := range keys {
		keys[number] = model.Key{Kind: declared.Kind, Name: partition.Part{Number: number, Count: count}.Name(declared.Name)}
	}
	return keys
}

// Entries returns those of a model by partition. The schedule may be nil.
func Entries(schedule *record.DomainSchedule, declared model.Key) (entries []*record.ScheduledNode) {
	if schedule == nil {
		return nil
	}
	for at, _ := search(schedule, declared); at < len(schedule.Nodes) && Declared(schedule.Nodes[at].Key) == declared; at++ {
		entries = append(entries, &schedule.Nodes[at])
	}
	return entries
}

// Owners lists the cluster nodes that own a partition of a model, in order.
func Owners(schedule *record.DomainSchedule, declared model.Key) (nodes []string) {
	for _, entry := range Entries(schedule, declared) {
		if entry.Primary != "" {
			nodes = append(nodes, entry.Primary)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// Parent returns the entry of a schedule that had all keys of a new partition; nil for none. The schedule may be nil.
func Parent(previous *record.DomainSchedule, key model.Key) *record.ScheduledNode {
	if previous == nil {
		return nil
	}
	first, _ := search(previous, Declared(key))
	if first == len(previous.Nodes) || Declared(previous.Nodes[first].Key) != Declared(key) {
		return nil
	}
	part, count := PartOf(key), PartOf(previous.Nodes[first].Key).Count
	if part.Count == count || part.Count%count != 0 {
		return nil
	}
	return &previous.Nodes[first+part.Number%count]
}

// branchPart is one partition of a branch, with all its relays and steps.
type branchPart struct {
	branch string
	number int
}

// Group is a set of entries that get one owner.
type Group struct {
	Keys []model.Key
	// branch is set if the group is one partition of that branch. Otherwise REQUIRE COLOCATION has formed it.
	branch string
}

// Groups lists those of a graph. REQUIRE COLOCATION holds by itself among the steps of a partitioned branch. If it joins one
// of them with any other step, its group has all partitions.
func Groups(graph *registry.Graph, rules *registry.Rules) (groups []Group) {
	branches, parts, order := map[model.Key]string{}, map[branchPart][]model.Key{}, []branchPart{}
	for _, declared := range graph.Keys() {
		branch, count := graph.Partitions(declared)
		if count == 1 {
			continue
		}
		branch = cmp.Or(branch, "instances of "+declared.Name) // those of an ingestor are spread like a branch
		branches[declared] = branch
		for number, key := range Keys(graph, declared) {
			part := branchPart{branch, number}
			if parts[part] = append(parts[part], key); len(parts[part]) == 1 {
				order = append(order, part)
			}
		}
	}
	var required []requiredGroup
	for _, group := range rules.Groups() {
		required = require(required, group.Members, branches)
	}
	for _, group := range required {
		groups = append(groups, Group{Keys: group.keys})
	}
	for _, part := range order {
		if at := slices.IndexFunc(required, func(g requiredGroup) bool { return slices.Contains(g.branches, part.branch) }); at >= 0 {
			groups[at].Keys = append(groups[at].Keys, parts[part]...)
		} else {
			groups = append(groups, Group{parts[part], part.branch})
		}
	}
	return groups
}

// requiredGroup is one of REQUIRE COLOCATION, in which a partitioned branch stands for all its steps.
type requiredGroup struct {
	keys     []model.Key
	branches []string
}

// require adds a group, and joins it with those that share a branch with it.
func require(groups []requiredGroup, members []model.Key, branches map[model.Key]string) []requiredGroup {
	var added requiredGroup
	for _, key := range members {
		switch branch := branches[key]; {
		case key.Kind == model.KindHashMap: // every cluster node has it
		case branch == "":
			added.keys = append(added.keys, key)
		case !slices.Contains(added.branches, branch):
			added.branches = append(added.branches, branch)
		}
	}
	if len(added.keys) == 0 && len(added.branches) <= 1 {
		return groups
	}
	groups = slices.DeleteFunc(groups, func(other requiredGroup) bool {
		shares := slices.ContainsFunc(other.branches, func(branch string) bool { return slices.Contains(added.branches, branch) })
		if shares {
			added.keys, added.branches = append(added.keys, other.keys...), append(added.branches, other.branches...)
		}
		return shares
	})
	return append(groups, added)
}

// spread gives owners to the partitions. A step that is new to a branch joins its partition. A partition without an owner
// goes to a replica, or else to the cluster node with the fewest of its branch.
func (p *placement) spread(groups []Group) error {
	counts, homeless := map[string]map[string]int{}, []Group{}
	for _, group := range groups {
		if counts[group.branch] == nil {
			counts[group.branch] = map[string]int{}
		}
		entries := p.entries(group.Keys)
		host := commonestOwner(entries)
		if host == "" {
			homeless = append(homeless, group)
			continue
		}
		if counts[group.branch][host]--; p.repairing {
			entries = slices.DeleteFunc(entries, hasOwner)
		}
		p.give(host, slices.DeleteFunc(entries, func(entry *record.ScheduledNode) bool { return entry.Primary == host })...)
	}
	for _, group := range homeless {
		entries, candidates := p.entries(group.Keys), p.ranked()
		if len(candidates) == 0 {
			return &failure.NoSchedulableNode{Domain: p.graph.Domain()}
		}
		host := slices.MinFunc(candidates, wishes{replicasOf(entries), counts[group.branch]}.compare)
		counts[group.branch][host]--
		p.give(host, entries...)
	}
	return nil
}

// commonestOwner is empty if no entry has one.
func commonestOwner(entries []*record.ScheduledNode) (owner string) {
	counts := map[string]int{}
	for _, entry := range entries {
		if hasOwner(entry) {
			if counts[entry.Primary]++; counts[entry.Primary] > counts[owner] {
				owner = entry.Primary
			}
		}
	}
	return owner
}

func hasOwner(entry *record.ScheduledNode) bool { return entry.Primary != "" }

// entries returns those of some keys in the next schedule.
func (p *placement) entries(keys []model.Key) (entries []*record.ScheduledNode) {
	for _, key := range keys {
		if entry := Find(p.next, key); entry != nil {
			entries = append(entries, entry)
		}
	}
	return entries
}

// Shown returns the name of an entry as lines of name=value have it.
func Shown(key model.Key) string {
	if declared, part := partition.Parse(key.Name); part != partition.Whole {
		unit := "partition"
		if key.Kind == model.KindIngestor {
			unit = "instance"
		}
		return fmt.Sprintf("%s unit=%s:%d", declared, unit, part.Number)
	}
	return key.Name
}
