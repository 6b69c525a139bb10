package target

import (
	"fmt"
	"slices"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/runtime/hashmap"
)

// Lookup returns the canonical text of a lookup's key, which must fit the key field of the hash map.
// It fails with failure.WrongLookupKey. A hash map whose codec is not there accepts every key.
func Lookup(graph *registry.Graph, table *model.HashMap, m *statement.Lookup) (string, error) {
	declared, _ := graph.Find(model.Key{Kind: model.KindCodec, Name: table.Codec})
	codec, ok := declared.(*model.Codec)
	if !ok {
		return "", nil
	}
	shape, _ := graph.Find(model.Key{Kind: model.KindSchema, Name: codec.Schema})
	schema, ok := shape.(*model.Schema)
	if !ok {
		return "", nil
	}
	at := slices.IndexFunc(schema.Fields, func(f model.SchemaField) bool { return f.Name == table.KeyField })
	if at < 0 {
		return "", nil
	}
	kind := schema.Fields[at].Type
	typed, fits := value(kind.Kind, m.Key)
	if !fits {
		return "", &failure.WrongLookupKey{HashMap: table.Name, Field: table.KeyField, Type: typing.TypeText(kind), Place: failure.AtPath("key")}
	}
	return hashmap.Key(kind.Kind, typed), nil
}

// Member is a model that a relocation names, with its place in the statement.
type Member struct {
	Key  model.Key
	Path string
}

// Members lists what a relocation names, in the order of its text.
func Members(m *statement.Relocation) []Member {
	var all []Member
	add := func(field string, keys []model.Key) {
		for i, key := range keys {
			all = append(all, Member{key, fmt.Sprintf("relocation.%s[%d]", field, i)})
		}
	}
	add("members", m.Members)
	add("from", m.From)
	add("to", m.To)
	for i := range m.Partitions {
		all = append(all, memberPartition(m, i))
	}
	for i := range m.Exceptions {
		all = append(all, exception(m, i))
	}
	return all
}

// Relocation checks what a relocation names: that each member has an owner which can change, and
// that each exception is about another one that may move. Select tells whether it does.
// It fails with failure.RelocationMember; models that are not there are the caller's.
func Relocation(graph *registry.Graph, m *statement.Relocation) error {
	for _, member := range Members(m) {
		found, exists := graph.Find(member.Key)
		if _, ingests := found.(*model.Ingestor); exists && ingests && !contract.Placed(found) {
			return wrongMember(member, "it runs on every node")
		}
	}
	for i, p := range m.Partitions {
		_, exists := graph.Find(p.Member)
		switch _, count := graph.Partitions(p.Member); {
		case !exists:
		case count == 1:
			return wrongMember(memberPartition(m, i), "it is placed as a whole")
		case p.Number >= uint64(count):
			return wrongMember(memberPartition(m, i), fmt.Sprintf("its numbers go from 0 to %d", count-1))
		}
	}
	for i := range m.Exceptions {
		key := m.Exceptions[i].Member
		at := exception(m, i)
		if !mayBeTaken(graph, m, key) {
			return wrongMember(at, "it is not among those that move")
		}
		if slices.ContainsFunc(m.Exceptions[:i], func(e statement.RelocationException) bool { return e.Member == key }) {
			return wrongMember(at, "FOR names it twice")
		}
	}
	return nil
}

func memberPartition(m *statement.Relocation, i int) Member {
	return Member{m.Partitions[i].Member, fmt.Sprintf("relocation.partitions[%d].member", i)}
}

func wrongMember(m Member, reason string) error {
	return &failure.RelocationMember{Member: violation.Owner(m.Key), Reason: reason, Place: failure.AtPath(m.Path)}
}
