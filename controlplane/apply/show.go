package apply

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pmezard/go-difflib/difflib"

	"nervix/controlplane/check"
	"nervix/controlplane/inspect/diagram"
	"nervix/controlplane/planner"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/generated/document"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar"
	"nervix/grammar/format"
	"nervix/runtime/store/statename"
)

// assess notes what the change pauses and whose state it ends.
func (p *Plan) assess(target *registry.Graph, change *quiesce.Result, rewound ...model.Key) {
	d, base := &p.Difference, p.Present.graph
	d.Level = change.Level.String()
	for _, key := range change.Scope.Nodes {
		if _, runs := base.Find(key); runs {
			d.Paused = append(d.Paused, diagram.Key(key))
		}
	}
	if change.Unchanged() {
		return
	}
	for _, key := range base.Keys() {
		carry, continues := planner.Continues(base, target, key)
		before, _ := base.Find(key)
		after, _ := target.Find(key)
		if !continues || quiesce.EndsOffsets(before, after) || slices.Contains(change.Purged, key) && planner.HasState(base, key) {
			d.Discards = append(d.Discards, document.Discard{Key: diagram.Key(key)})
		} else if carry.Replaces {
			d.Replaced = append(d.Replaced, diagram.Key(key))
		}
		if carry.Added != nil {
			p.Restarts = append(p.Restarts, Restart{diagram.Key(key), carry.Added, carry.Lost})
		}
		switch at, slot := p.changeAt(key), registry.LeftSlot(base, target, key); {
		case at < 0:
		case slot != nil:
			d.Changes[at].Note = slot[0]
		case carry.AddsNulls():
			d.Changes[at].Note = "open windows keep their rows, in which a new argument is null"
		case carry.Added != nil:
			d.Changes[at].Note = "its groups stay, and a new aggregate counts only the rows from now on; " + planner.QuietGroups
		}
	}
	for _, key := range planner.EmptyTables(base, target, rewound...) {
		p.noteTable(target, key, statename.EmptyTable)
	}
	for _, key := range planner.WidenedTables(base, target, rewound...) {
		p.noteTable(target, key, "a new field is null in the rows of its table until its sources send them again, which apply --rewind asks of an ingestor")
	}
	for _, key := range slices.Concat(change.Created, change.Changed) {
		if steps := planner.RecountedByChange(base, target, key); len(steps) > 0 {
			noteSteps(&d.Changes[p.changeAt(key)], countsAgain, steps)
		}
	}
	if p.Present.running {
		p.assessEmitters(target)
	}
}

const countsAgain = "its rows count again in"

// note puts a remark before those that a change has, which may end with a statement to copy.
func note(change *document.Change, remark string) {
	change.Note = strings.TrimSuffix(remark+"; "+change.Note, "; ")
}

// noteSteps is note for a remark that ends with some steps, if there are any.
func noteSteps(change *document.Change, remark string, steps []model.Key) {
	var names []string
	for _, step := range steps {
		names = append(names, step.Kind.Text()+" "+step.Name)
	}
	if names != nil {
		note(change, remark+" "+strings.Join(names, ", "))
	}
}

// noteTable is note for a step with a table. A step whose own definition stays is no change, so the remark then goes to the
// schema of its table, or else to the first change.
func (p *Plan) noteTable(target *registry.Graph, key model.Key, remark string) {
	at := p.changeAt(key)
	if at < 0 {
		step, _ := target.Find(key)
		at = max(0, p.changeAt(planner.TableSchema(target, step).ModelKey()))
		remark = "for " + key.Kind.Text() + " " + key.Name + ", " + remark
	}
	note(&p.Difference.Changes[at], remark)
}

// changeAt finds a model among the changes; -1 if it stays.
func (p *Plan) changeAt(key model.Key) int {
	return slices.IndexFunc(p.Difference.Changes, func(c document.Change) bool { return diagram.Key(key) == document.Key{Kind: c.Kind, Name: c.Name} })
}

// assessEmitters notes those that are new or changed behind totals which go on, and so emit only what changes.
func (p *Plan) assessEmitters(target *registry.Graph) {
	for _, m := range target.Models() {
		if m.ModelKey().Kind != model.KindEmitter {
			continue
		}
		at := p.changeAt(m.ModelKey())
		if at >= 0 && slices.ContainsFunc(check.UpdatingBefore(target, m), func(window model.Key) bool { return p.changeAt(window) < 0 }) {
			p.Difference.Changes[at].Note = "it gets a total only when that changes; STOP and START RESUME emit all groups again"
		}
	}
}

// assessStart notes the relays that a START empties and no change ends anyway, and returns the note of that START.
func (p *Plan) assessStart(start *statement.StartDomain) string {
	d := &p.Difference
	if start.Resume {
		return "START RESUME keeps the rows of materialized relays"
	}
	for _, relay := range quiesce.Emptied(p.Present.graph, p.target) {
		if discard := (document.Discard{Key: diagram.Key(relay)}); !slices.Contains(d.Discards, discard) {
			d.Discards = append(d.Discards, discard)
			p.emptied++
		}
	}
	if p.emptied == 0 {
		return ""
	}
	return "START empties materialized relays, unlike START RESUME"
}

// changeOf compares the definitions of a model. One that is created or dropped has nil on one side.
func changeOf(key model.Key, before, after model.Model) document.Change {
	change := document.Change{Action: document.ActionReplace, Kind: key.Kind.Text(), Name: key.Name}
	switch {
	case before == nil:
		change.Action = document.ActionCreate
	case after == nil:
		change.Action = document.ActionDrop
	case narrows(before, after):
		change.Note = "keys beyond the new limit lose their open windows, waiting rows and materialized state"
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

// narrows reports whether a branch keeps its keys for a shorter time, or fewer of them. Which keys go depends on the records.
func narrows(before, after model.Model) bool {
	old, is := before.(*model.Branch)
	if !is {
		return false
	}
	next := after.(*model.Branch)
	fewer := next.MaxInstances > 0 && (old.MaxInstances == 0 || next.MaxInstances < old.MaxInstances)
	return fewer || next.TTL.Nanoseconds < old.TTL.Nanoseconds
}
