package registry

import (
	"fmt"

	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
)

// sharedSlots reports the ingestors among some models that read the replication slot of another one.
func (b *batch) sharedSlots(keys []model.Key) {
	if b.options.Provisional {
		return
	}
	reported := map[model.Key]bool{}
	for _, key := range keys {
		source, is := SourceOf(b.models.get(key)).(*model.PostgresSource)
		if !is {
			continue
		}
		for _, other := range b.graph.slotReaders(source, b.graph) {
			if other != key && !reported[other] {
				reported[key] = true
				b.add(violated(key, "source.slot", &failure.MisplacedClause{
					Clause: "SLOT", Requirement: "'" + source.Slot + "' is read by " + violation.Owner(other) + " too, and a slot has one reader; name another one",
				}))
				break
			}
		}
	}
}

// slotReaders lists the ingestors that read the same slot as a source of some graph.
func (g *Graph) slotReaders(source *model.PostgresSource, of *Graph) (readers []model.Key) {
	address := of.address(source.Client)
	for _, m := range g.Models() {
		other, is := SourceOf(m).(*model.PostgresSource)
		if is && other.Slot == source.Slot && (other.Client == source.Client || address != "" && address == g.address(other.Client)) {
			readers = append(readers, m.ModelKey())
		}
	}
	return readers
}

// address is empty for a client whose address is not known.
func (g *Graph) address(name string) string {
	found, _ := g.Find(model.Key{Kind: model.KindClient, Name: name})
	if client, is := found.(*model.Client); is {
		if address, _ := contract.Setting(client, "addr"); address != Mask {
			return address
		}
	}
	return ""
}

// LeftSlot is UnreadSlots for a model whose slot no ingestor reads after a change.
func LeftSlot(before, after *Graph, key model.Key) []string {
	m, _ := before.Find(key)
	if source, is := SourceOf(m).(*model.PostgresSource); !is || len(after.slotReaders(source, before)) > 0 {
		return nil
	}
	return UnreadSlots(m)
}

// UnreadSlots tells people of each replication slot that stays behind when some models stop.
func UnreadSlots(models ...model.Model) (lines []string) {
	for _, m := range models {
		if source, is := SourceOf(m).(*model.PostgresSource); is {
			lines = append(lines, fmt.Sprintf("the slot '%s' remains in PostgreSQL and retains WAL; if nothing is to read it again, run there: "+
				"SELECT pg_drop_replication_slot('%[1]s');", source.Slot))
		}
	}
	return lines
}
