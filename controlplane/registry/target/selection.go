package target

import (
	"fmt"
	"maps"
	"slices"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/violation"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// Reason tells why a model takes part in a relocation.
type Reason string

// A model is selected by the statement, is required by its group, or is the preferred partner of another.
const (
	Selected  Reason = "selected"
	Required  Reason = "required"
	Preferred Reason = "preferred"
)

// Taken is a model that a relocation takes to its destination.
type Taken struct {
	Key model.Key
	// Group counts the groups of REQUIRE COLOCATION and the single models from 1, in the order of their keys.
	Group  int
	Follow bool
	Reason Reason
}

// Coverage is what lies between one FROM and one TO of a corridor; nothing when no records flow between them.
type Coverage struct {
	From, To model.Key
	Covered  []model.Key
}

// Selection is all that a relocation takes, in key order.
type Selection struct {
	Taken    []Taken
	Coverage []Coverage
}

// Select resolves a relocation that Relocation has accepted. It fails with failure.RelocationMember.
func Select(graph *registry.Graph, rules *registry.Rules, m *statement.Relocation) (*Selection, error) {
	s := selector{rules: rules, follow: m.Follow, groups: map[model.Key][]model.Key{}, strategies: map[model.Key]int{}, reasons: map[model.Key]Reason{}}
	for _, group := range rules.Groups() {
		for _, key := range group.Members {
			s.groups[key] = group.Members
		}
	}
	s.exceptions = m.Exceptions
	for i, e := range m.Exceptions {
		first := s.group(e.Member)[0]
		if other, set := s.strategies[first]; set && m.Exceptions[other].Follow != e.Follow {
			return nil, wrongMember(exception(m, i), "it must run with "+violation.Owner(m.Exceptions[other].Member)+", for which FOR names the other strategy")
		}
		s.strategies[first] = i
	}
	selection, named := &Selection{Coverage: coverage(graph, m)}, slices.Clone(m.Members)
	for _, c := range selection.Coverage {
		named = append(named, c.Covered...)
	}
	if len(named)+len(m.Partitions) == 0 {
		return nil, wrongMember(Members(m)[0], "no records flow from a member of FROM to one of TO")
	}
	for _, key := range named {
		s.take(key, Selected)
	}
	s.takePartners()
	for i, e := range m.Exceptions {
		if s.reasons[e.Member] == "" {
			return nil, wrongMember(exception(m, i), "it is not among those that move")
		}
	}
	numbers := map[model.Key]int{}
	for _, key := range slices.SortedFunc(maps.Keys(s.reasons), registry.CompareKeys) {
		first := s.group(key)[0]
		if numbers[first] == 0 {
			numbers[first] = len(numbers) + 1
		}
		selection.Taken = append(selection.Taken, Taken{key, numbers[first], s.follows(key), s.reasons[key]})
	}
	return selection, nil
}

func exception(m *statement.Relocation, i int) Member {
	return Member{m.Exceptions[i].Member, fmt.Sprintf("relocation.exceptions[%d].member", i)}
}

// coverage includes the relays without state on the way. Rows would leave the destination and come back for each.
func coverage(graph *registry.Graph, m *statement.Relocation) (list []Coverage) {
	flow := registry.NewFlow(graph)
	for _, from := range m.From {
		for _, to := range m.To {
			list = append(list, Coverage{from, to, flow.Between(from, to)})
		}
	}
	return list
}

type selector struct {
	rules      *registry.Rules
	follow     bool
	exceptions []statement.RelocationException
	groups     map[model.Key][]model.Key
	// strategies has the exception that counts for a group, by the first key of the group.
	strategies map[model.Key]int
	reasons    map[model.Key]Reason
	order      []model.Key // in which they were taken
}

func (s *selector) group(key model.Key) []model.Key {
	if group := s.groups[key]; group != nil {
		return group
	}
	return []model.Key{key}
}

func (s *selector) follows(key model.Key) bool {
	if at, set := s.strategies[s.group(key)[0]]; set {
		return s.exceptions[at].Follow
	}
	return s.follow
}

// take adds a model with its group.
func (s *selector) take(key model.Key, reason Reason) {
	for _, member := range s.group(key) {
		if s.reasons[member] == "" {
			s.reasons[member], s.order = Required, append(s.order, member)
		}
	}
	s.reasons[key] = reason
}

// takePartners adds what those who follow their preferences want near, unless one of them wants it apart.
func (s *selector) takePartners() {
	apart, partners := map[model.Key]bool{}, []model.Key{}
	for heard := 0; ; partners = partners[1:] {
		for ; heard < len(s.order); heard++ {
			if !s.follows(s.order[heard]) {
				continue
			}
			for other, policy := range s.rules.Policies(s.order[heard]) {
				if policy == model.PlacementPolicySuggestSeparation {
					apart[other] = true
				} else if policy == model.PlacementPolicyPreferColocation && s.reasons[other] == "" {
					partners = append(partners, other)
				}
			}
		}
		if len(partners) == 0 {
			return
		}
		if next := partners[0]; s.reasons[next] == "" && !slices.ContainsFunc(s.group(next), func(key model.Key) bool { return apart[key] }) {
			s.take(next, Preferred)
		}
	}
}

// mayBeTaken reports whether a relocation could take a model, whatever the placements are.
func mayBeTaken(graph *registry.Graph, m *statement.Relocation, key model.Key) bool {
	placed := func(key model.Key) bool {
		found, exists := graph.Find(key)
		return !exists || contract.Placed(found)
	}
	return len(m.Members) == 0 || slices.Contains(m.Members, key) || placed(key) && slices.ContainsFunc(m.Members, placed)
}
