package apply

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pmezard/go-difflib/difflib"

	"nervix/cmd/nervix-cli/output"
	"nervix/controlplane/planner"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/generated/model"
	"nervix/grammar"
	"nervix/grammar/format"
)

// assess notes what the change pauses and whose state it ends.
func (p *Plan) assess(target *registry.Graph, change *quiesce.Result) {
	d, base := &p.Difference, p.present.graph
	d.Level = change.Level.String()
	for _, key := range change.Scope.Nodes {
		if _, runs := base.Find(key); runs {
			d.Paused = append(d.Paused, nameOf(key))
		}
	}
	if change.Unchanged() {
		return
	}
	for _, key := range base.Keys() {
		if state := stateOf(base, key); state != "" && (state != stateOf(target, key) || slices.Contains(change.Purged, key)) {
			d.Discards = append(d.Discards, output.Discard{Named: nameOf(key)})
		}
	}
}

// stateOf names what the state of a node means; empty for a model without any.
func stateOf(graph *registry.Graph, key model.Key) string {
	found, _ := graph.Find(key)
	if relay, is := found.(*model.Relay); is && relay.Materialized {
		schema, _ := graph.Find(model.Key{Kind: model.KindSchema, Name: relay.Schema})
		fields := &model.Schema{Fields: schema.(*model.Schema).Fields}
		return grammar.Render(fields) + relay.Branching.Branch
	}
	if !key.Kind.IsNode() {
		return ""
	}
	return planner.StateOf(graph, key)
}

func nameOf(key model.Key) output.Named { return output.Named{Kind: key.Kind.Text(), Name: key.Name} }

// changeOf compares the definitions of a model. One that is created or dropped has nil on one side.
func changeOf(key model.Key, before, after model.Model) output.Change {
	change := output.Change{Action: output.Replace, Kind: key.Kind.Text(), Name: key.Name}
	switch {
	case before == nil:
		change.Action = output.Create
	case after == nil:
		change.Action = output.Drop
	}
	from, to := linesOf(veiled(before, nil)), linesOf(veiled(after, before))
	mark := func(sign string, lines []string) {
		for _, line := range lines {
			change.Diff = append(change.Diff, sign+line)
		}
	}
	for _, part := range difflib.NewMatcher(from, to).GetOpCodes() {
		if part.Tag == 'e' {
			mark("  ", from[part.I1:part.I2])
		} else {
			mark("- ", from[part.I1:part.I2])
			mark("+ ", to[part.J1:part.J2])
		}
	}
	return change
}

// veiled hides the CONFIG values of a client, because differences end up in the logs of pipelines. A value that was
// another one before is marked.
func veiled(m, before model.Model) model.Model {
	client, is := m.(*model.Client)
	if !is {
		return m
	}
	client = client.Clone()
	for i, entry := range client.Config {
		client.Config[i].Value = registry.Mask
		if value, set := setting(before, entry.Key); set && value != entry.Value {
			client.Config[i].Value = "<changed>"
		}
	}
	return client
}

func linesOf(m model.Model) []string {
	if m == nil {
		return nil
	}
	text := grammar.Render(m)
	formatted, _ := format.Text(text)
	return strings.Split(strings.TrimSuffix(cmp.Or(formatted, text), "\n"), "\n")
}
