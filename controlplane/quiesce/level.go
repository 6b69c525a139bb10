package quiesce

import (
	"slices"

	"nervix/controlplane/registry"
	"nervix/generated/model"
)

// LevelOf returns what one model pauses in a running domain, and whether it differs at all. A change
// pauses the highest level of its models. The level depends on the model and on which of its relays exist.
//
// A node that comes or goes pauses when a neighbour of it executes. Creating nodes around new relays only,
// or dropping a relay that nothing uses, pauses nothing (CP-263).
func LevelOf(base, candidate *registry.Graph, key model.Key) (level model.Level, differs bool) {
	before, existed := base.Find(key)
	after, exists := candidate.Find(key)
	differs = existed != exists
	if existed && exists && before != after {
		for _, change := range model.Diff(before, after) {
			level, differs = max(level, change.Level), true
		}
	}
	if !registry.IsNode(key.Kind) {
		return level, differs
	}
	if existed && exists && key.Kind == model.KindIngestor && regroups(base, candidate, key) {
		return model.LevelDomainPause, differs
	}
	for _, relation := range slices.Concat(base.Relate(key), candidate.Relate(key)) {
		relay := relation.From
		if relay == key {
			relay = relation.To
		}
		_, executes := base.Find(relay)
		_, stays := candidate.Find(relay)
		if relay.Kind == model.KindRelay && (existed != exists && executes && relation.Carries() || existed && executes != stays) {
			return max(level, model.LevelEntityPause), differs
		}
	}
	return level, differs
}

// regroups reports whether the instances of an ingestor come together on one node for a join, or part again. Every node then builds anew.
func regroups(base, candidate *registry.Graph, ingestor model.Key) bool {
	_, before := base.Partitions(ingestor)
	_, after := candidate.Partitions(ingestor)
	return before != after && base.FeedsJoin(ingestor) != candidate.FeedsJoin(ingestor)
}
