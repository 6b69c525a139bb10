package planner

import (
	"fmt"
	"slices"
	"strings"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/runtime/store/statename"
)

// Saved state outlives releases. It is therefore named by what it means, in words: the columns that it is
// laid out by, the keys or windows that it belongs to, and the branch. Digests of plans would change with
// every release that plans another way. The words are stored; other ones for the same meaning would make
// every user's state unknown. Package statename reads them.

// columns lists the fields of a schema as CREATE SCHEMA does.
func columns(m *model.Schema) string {
	list := make([]string, len(m.Fields))
	for i := range m.Fields {
		field := &m.Fields[i]
		list[i] = field.Name + " " + typing.TypeText(field.Type)
		if field.Optional {
			list[i] += " OPTIONAL"
		}
		if field.Sensitive {
			list[i] += " SENSITIVE"
		}
	}
	return "(" + strings.Join(list, ", ") + ")"
}

// branched names a branch with its key; an empty name is UNBRANCHED.
func (t *tables) branched(name string) string {
	if name == "" {
		return "UNBRANCHED"
	}
	branch := find[*model.Branch](t, model.KindBranch, name)
	return "BRANCHED BY " + name + " " + columns(find[*model.Schema](t, model.KindSchema, branch.Schema))
}

func (t *tables) branchState(m *model.Branch) *revision.StateMeaning {
	schema := find[*model.Schema](t, model.KindSchema, m.Schema)
	return &revision.StateMeaning{Text: "BRANCH " + columns(schema), Released: releasedSchema(schema)}
}

func (t *tables) relayState(m *model.Relay) *revision.StateMeaning {
	schema := find[*model.Schema](t, model.KindSchema, m.Schema)
	return &revision.StateMeaning{
		Text:     "RELAY " + columns(schema) + " " + t.branched(m.Branching.Branch),
		Released: append(releasedSchema(schema), m.Branching.Branch...),
	}
}

// stateOf names the state that a processor saves; nil for one that saves none.
func (t *tables) stateOf(m *contract.Processor, parts []string) *revision.StateMeaning {
	if parts == nil {
		return nil
	}
	branch := ""
	if m.Branch != nil {
		branch = m.Branch.Model.Name
	}
	parts = append(parts, "FROM "+columns(find[*model.Schema](t, model.KindSchema, m.Inputs[0].Relay.Model.Schema)), t.branched(branch))
	return &revision.StateMeaning{Text: strings.Join(parts, "\n")}
}

// QuietGroups tells what a new aggregate means for a group of EMIT EACH.
const QuietGroups = "until a group's next row, a new min, max, avg or the like is null, which needs an OPTIONAL field or coalesce"

// Continues reports whether the state that a step or a materialized relay has in one valid graph goes on in another.
// It is true where there is none.
func Continues(before, after *registry.Graph, key model.Key) (statename.Carry, bool) {
	saved := meaningOf(before, key)
	if saved == nil {
		return statename.Carry{}, true
	}
	return statename.Continues(saved.Text, meaningOf(after, key))
}

// HasState reports whether a step or a relay of a valid graph saves state.
func HasState(graph *registry.Graph, key model.Key) bool { return meaningOf(graph, key) != nil }

func meaningOf(graph *registry.Graph, key model.Key) *revision.StateMeaning {
	graph = bounded(graph)
	m, _ := graph.Find(key)
	if relay, is := m.(*model.Relay); is && relay.Materialized {
		return newTables(graph).relayState(relay)
	}
	if alone := Step(graph, key); alone != nil {
		return alone.Nodes[0].State
	}
	return nil
}

// correlatorState names the rows that wait for a partner: those of the right side, then those of the left.
func (t *tables) correlatorState(m *contract.Correlator) *revision.StateMeaning {
	right := columns(find[*model.Schema](t, model.KindSchema, m.Right.Inputs[0].Relay.Model.Schema))
	return t.stateOf(&contract.Processor{Branch: m.Branch, Inputs: m.Left.Inputs}, []string{"CORRELATOR " + structure(m.Where), "RIGHT FROM " + right})
}

func boundText(b model.WindowBound) string {
	lowered := bound(b)
	return fmt.Sprintf("%d MESSAGES %d ns", lowered.Messages, lowered.Duration)
}

// Release 1 named saved state by digests of plans. These functions give the same names as long as the
// plans of what release 1 knew stay as they were; testdata/state tells when they do not. Then keep what
// the digest needs as it was, or users of release 1 lose their open windows and recent keys.

func releasedSchema(m *model.Schema) []byte {
	lowered := schema(m)
	digest, err := lowered.Digest()
	if err != nil {
		return nil // a schema that was stored has a digest
	}
	return digest[:]
}

// nameAsReleased adds the name of release 1 to the state of a node that has all its fingerprints.
// That release saved two kinds, so the switch never grows.
func (t *tables) nameAsReleased(node *revision.Node) {
	if node.State == nil {
		return
	}
	var definition []byte
	switch operation := node.Plan.(*revision.Processor).Operation.(type) {
	case *revision.Deduplicator:
		keys := operation.Keys
		keys.Texts = nil
		if digest, err := keys.Digest(); err == nil {
			definition = digest[:]
		}
	case *revision.WindowProcessor:
		definition = operation.StateFingerprint
	default:
		return
	}
	branch := ""
	if node.Branch.Branched {
		branch = t.branches[node.Branch.Branch].Name
	}
	node.State.Released = slices.Concat(node.SchemaFingerprint, definition, []byte(branch))
}

// nameAsWritten gives a window processor that runs with lowered numbers the name that release 1 made of the
// written ones. Its saved rows depend on neither.
func (p *plan) nameAsWritten(key model.Key, node *revision.Node) {
	if windowOf(node) == nil || p.graph == p.stored {
		return
	}
	m, _ := p.stored.Find(key)
	report := &violation.Report{Key: key}
	written := plan{graph: p.graph, tables: newTables(p.graph), contracts: map[model.Key]contract.Contract{key: contract.Resolve(m, p.graph, report)}}
	if len(report.Violations()) > 0 {
		return
	}
	if as, err := written.node(key); err == nil {
		node.State.Released = as.State.Released
	}
}
