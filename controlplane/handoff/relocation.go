package handoff

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/target"
	"nervix/controlplane/registry/violation"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/controlplane/transaction"
	"nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/runtime/partition"
)

// Cluster is what moves are planned from.
type Cluster struct {
	View *state.View
	// Members are eligible unless they are terminating. The cordons are those of the view.
	Members scheduler.Members
}

// Relocation is the plan of RELOCATE.
type Relocation struct {
	*transaction.Step
	// Lines are its answer, and that of DESCRIBE RELOCATION.
	Lines []string
}

// Relocate plans a relocation, and with it those of the same Batch. It fails with failure.UnknownDomain, failure.UnknownModel,
// failure.RelocationMember, failure.UnknownNode or failure.RelocationTarget.
func (c Cluster) Relocate(domain string, m *statement.Relocation, alongside ...statement.Relocation) (*Relocation, error) {
	d, err := c.View.Domain(domain)
	if err != nil {
		return nil, err
	}
	graph, err := d.Graph()
	if err != nil {
		return nil, err
	}
	rules := registry.NewRules(graph, d.Record.Placement)
	var all target.Selection
	var keys []model.Key
	var nodes []string
	next := d.Schedule
	for _, each := range append([]statement.Relocation{*m}, alongside...) {
		selection, err := selected(graph, rules, &each)
		if err = cmp.Or(err, c.Accepts(each.Node)); err != nil {
			return nil, err
		}
		first := len(keys)
		for _, taken := range withPartitions(graph, rules, selection.Taken, &each) {
			if entry := scheduler.Find(d.Schedule, taken.Key); entry != nil && !slices.Contains(c.Members.Live, entry.Primary) {
				return nil, &failure.RelocationMember{Member: violation.Owner(taken.Key), Reason: "its owner '" + entry.Primary + "' is lost"}
			}
			all.Taken, keys = append(all.Taken, taken), append(keys, taken.Key)
		}
		all.Coverage, nodes = append(all.Coverage, selection.Coverage...), append(nodes, each.Node)
		next = scheduler.HandOver(next, keys[first:], each.Node)
	}
	r := &Relocation{Step: transaction.Relocation(d, graph, next)}
	r.Lines = slices.Concat(
		[]string{
			"relocation onto node '" + strings.Join(nodes, "' and node '") + "'", "quiesce level: " + r.Level.String(),
			"gated relays: " + cmp.Or(strings.Join(r.Change.Scope.Relays, ", "), "(none)"),
		},
		coverageLines(all.Coverage), unitLines(all.Taken, d.Schedule, next),
		[]string{fmt.Sprintf("unsatisfied preferences: %d", unsatisfied(rules, next, keys))}, gaps(d, r.Moved))
	return r, nil
}

func selected(graph *registry.Graph, rules *registry.Rules, m *statement.Relocation) (*target.Selection, error) {
	for _, member := range target.Members(m) {
		if _, exists := graph.Find(member.Key); !exists {
			key := member.Key
			return nil, &failure.UnknownModel{Kind: key.Kind.Text(), Model: key.Name, Domain: graph.Domain(), Place: failure.AtPath(member.Path)}
		}
	}
	if err := target.Relocation(graph, m); err != nil {
		return nil, err
	}
	return target.Select(graph, rules, m)
}

// withPartitions turns the models that move into entries of the schedule. It adds the named partitions, and all that must
// stay with any partition that moves.
func withPartitions(graph *registry.Graph, rules *registry.Rules, models []target.Taken, m *statement.Relocation) []target.Taken {
	entries, groups := map[model.Key]target.Taken{}, 0
	for _, taken := range models {
		for _, taken.Key = range scheduler.Keys(graph, taken.Key) {
			entries[taken.Key], groups = taken, max(groups, taken.Group)
		}
	}
	for _, p := range m.Partitions {
		_, count := graph.Partitions(p.Member)
		key := model.Key{Kind: p.Member.Kind, Name: partition.Part{Number: int(p.Number), Count: count}.Name(p.Member.Name)}
		groups++
		entries[key] = target.Taken{Key: key, Group: groups, Follow: m.Follow, Reason: target.Selected}
	}
	for _, group := range scheduler.Groups(graph, rules) {
		at := slices.IndexFunc(group.Keys, func(key model.Key) bool { return entries[key].Reason != "" })
		if at < 0 {
			continue
		}
		first := entries[group.Keys[at]]
		for _, key := range group.Keys {
			entries[key] = target.Taken{Key: key, Group: first.Group, Follow: first.Follow, Reason: cmp.Or(entries[key].Reason, target.Required)}
		}
	}
	return slices.SortedFunc(maps.Values(entries), func(a, b target.Taken) int { return registry.CompareKeys(a.Key, b.Key) })
}

// Accepts returns why a node is no destination.
func (c Cluster) Accepts(node string) error {
	refused := &failure.RelocationTarget{Node: node, Place: failure.AtPath("relocation.node")}
	live, terminating := slices.Contains(c.Members.Live, node), slices.Contains(c.Members.Leaving, node)
	switch {
	case !live && !slices.Contains(c.Members.Away, node) && !c.View.IsMember(node):
		return &failure.UnknownNode{Node: node, Place: refused.Place}
	case !live || !terminating && !slices.Contains(c.Members.Eligible, node):
		refused.Reason = "it is not live"
	case terminating:
		refused.Reason = "it is terminating"
	case slices.Contains(c.View.Cordoned, node):
		refused.Reason = "it is cordoned"
	default:
		return nil
	}
	return refused
}

func coverageLines(coverage []target.Coverage) (lines []string) {
	if len(coverage) > 0 {
		lines = []string{"coverage:"}
	}
	for _, c := range coverage {
		var names []string
		for _, key := range c.Covered {
			names = append(names, key.Name)
		}
		lines = append(lines, fmt.Sprintf("- from=%s to=%s connected=%s covered=%s", c.From.Name, c.To.Name, yesOrNo(len(names) > 0), list(names)))
	}
	return lines
}

func unitLines(unit []target.Taken, present, next *record.DomainSchedule) []string {
	lines := []string{"unit:"}
	for _, taken := range unit {
		strategy := "ignore"
		if taken.Follow {
			strategy = "follow"
		}
		// Every node has a hash map, so none owns it.
		before, after := cmp.Or(scheduler.Find(present, taken.Key), &record.ScheduledNode{}), cmp.Or(scheduler.Find(next, taken.Key), &record.ScheduledNode{})
		lines = append(lines, fmt.Sprintf("- %s group=%d strategy=%s reason=%s owner=%s moves=%s %s", named(taken.Key), taken.Group, strategy,
			taken.Reason, cmp.Or(before.Primary, "-"), yesOrNo(before.Primary != after.Primary), replicas(before, after)))
	}
	return lines
}

// unsatisfied counts the pairs with a step of the unit that a schedule places against their preference.
func unsatisfied(rules *registry.Rules, s *record.DomainSchedule, unit []model.Key) (pairs int) {
	counted := map[model.Key]bool{}
	for _, key := range unit {
		if key != scheduler.Declared(key) {
			continue // preferences do not place partitions
		}
		counted[key] = true
		for other, policy := range rules.Policies(key) {
			one, partner := scheduler.Find(s, key), scheduler.Find(s, other)
			if one == nil || partner == nil || counted[other] {
				continue
			}
			together := one.Primary == partner.Primary
			if policy == model.PlacementPolicyPreferColocation && !together || policy == model.PlacementPolicySuggestSeparation && together {
				pairs++
			}
		}
	}
	return pairs
}

// gaps warns of the moved ingestors whose systems keep nothing for a subscriber that is away.
func gaps(d *state.Domain, moved []model.Key) (lines []string) {
	for _, m := range d.Schedule.Models {
		ingestor, is := m.(*model.Ingestor)
		if !is || !d.Running() || !slices.Contains(moved, m.ModelKey()) {
			continue
		}
		use := connector.UseSource(ingestor.Source)
		if use.Placed && use.LosesUnread {
			lines = append(lines, "warning: "+violation.Owner(m.ModelKey())+" misses what is published while it moves")
		}
	}
	return lines
}

func named(key model.Key) string {
	return "kind=" + strings.ReplaceAll(strings.ToLower(key.Kind.Text()), " ", "_") + " name=" + scheduler.Shown(key)
}

func replicas(before, after *record.ScheduledNode) string {
	return "replicas=" + list(after.Replicas) + " promoted_replica=" + yesOrNo(slices.Contains(before.Replicas, after.Primary))
}

func list(names []string) string { return cmp.Or(strings.Join(names, ","), "-") }

func yesOrNo(holds bool) string {
	if holds {
		return "yes"
	}
	return "no"
}
