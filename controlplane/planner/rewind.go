package planner

import (
	"encoding/binary"
	"slices"

	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/revision"
)

// addRewind gives an ingestor that of its schedule.
func addRewind(node *revision.Node, rewind *record.SourceRewind) {
	if rewind != nil {
		node.Plan.(*revision.Ingestor).Rewind = &revision.Rewind{Number: rewind.Number, At: rewind.At, StartVersion: rewind.StartVersion}
		node.PlanIdentity = binary.BigEndian.AppendUint64(node.PlanIdentity, rewind.Number)
	}
}

// rewound reports whether a step has a new rewind. A source learns of one only when it is opened.
func rewound(before, after *revision.Node) bool {
	next, is := after.Plan.(*revision.Ingestor)
	return is && !next.Rewind.Equal(before.Plan.(*revision.Ingestor).Rewind)
}

// Recounted lists the steps that count or write a row again when an ingestor reads it again, in key order. A table only
// replaces its row, and a step that was not there before gets it for the first time.
func Recounted(before, graph *registry.Graph, ingestor model.Key) []model.Key {
	reached := graph.Downstream(ingestor)
	keys := slices.DeleteFunc(slices.Clone(reached), func(key model.Key) bool {
		if _, existed := before.Find(key); !existed {
			return true
		}
		found, _ := graph.Find(key)
		switch m := found.(type) {
		case *model.Join:
			fed := slices.ContainsFunc(registry.Relays(m.Left.Inputs), func(relay model.Key) bool { return slices.Contains(reached, relay) })
			return !fed && registry.TableInputs(m) != nil
		case *model.WindowProcessor:
			return m.Latest != nil
		case *model.Correlator, *model.WASMProcessor, *model.Emitter:
			return false
		case *model.Ingestor, *model.Reingestor, *model.Generator, *model.Junction, *model.Deduplicator, *model.Reorderer, *model.Inferencer,
			*model.LookupJoin:
		}
		return true
	})
	slices.SortFunc(keys, registry.CompareKeys)
	return keys
}

// RecountedByChange is Recounted for an ingestor that reads rows again without a rewind, because it has a new name or
// has lost its place. It is empty for any other model.
func RecountedByChange(before, graph *registry.Graph, key model.Key) []model.Key {
	next, exists := graph.Find(key)
	if !exists || key.Kind != model.KindIngestor {
		return nil
	}
	var formers []model.Model
	if former, existed := before.Find(key); existed {
		formers = append(formers, former)
	} else {
		formers = before.Models()
	}
	var counted []model.Key
	for _, former := range formers {
		if quiesce.Rereads(graph, former, next) {
			counted = append(counted, before.Downstream(former.ModelKey())...)
		}
	}
	if counted == nil {
		return nil
	}
	return slices.DeleteFunc(Recounted(before, graph, key), func(step model.Key) bool { return !slices.Contains(counted, step) })
}

// KeepingDeleted lists the steps whose tables keep a row if an ingestor of PostgreSQL misses its delete, in key order.
// A new snapshot does not remove such a row. A table that begins anew with the change has none.
func KeepingDeleted(before, graph *registry.Graph, ingestor model.Key) []model.Key {
	found, _ := graph.Find(ingestor)
	if _, captures := registry.SourceOf(found).(*model.PostgresSource); !captures {
		return nil
	}
	var keys []model.Key
	reached := graph.Downstream(ingestor)
	for _, key := range reached {
		m, _ := graph.Find(key)
		fed := slices.ContainsFunc(registry.Relays(registry.TableInputs(m)), func(relay model.Key) bool { return slices.Contains(reached, relay) })
		if _, existed := before.Find(key); !existed || !fed {
			continue
		}
		if _, continues := Continues(before, graph, key); continues {
			keys = append(keys, key)
		}
	}
	slices.SortFunc(keys, registry.CompareKeys)
	return keys
}
