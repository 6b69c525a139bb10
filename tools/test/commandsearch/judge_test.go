package commandsearch

import (
	"bytes"
	"maps"
	"strings"

	"nervix/controlplane/planner"
	"nervix/controlplane/state"
	"nervix/generated/machine"
)

// judge compares a node at rest with the model.
func (r *run) judge() {
	n := r.node.Load()
	view := n.state.View()
	want, have := r.ledger.expected(), stored(view)
	all := maps.Clone(want)
	maps.Copy(all, have)
	for c := range all {
		if want[c] != have[c] {
			r.fail("effect: %v is stored %d times, and the answers imply %d", c, have[c], want[c])
		}
	}
	for _, e := range view.Unfinished() {
		r.fail("rest: %s is still applying", e.Reference)
	}
	for _, t := range view.Transactions() {
		if state := machine.TransactionState(t.State); !state.Terminal() {
			r.fail("rest: %s is still %s", t.ID, state)
		}
	}
	for _, name := range domains {
		d := must(view.Domain(name))
		n.judgeLocks(d)
		n.judgeRuntime(d, have)
	}
}

func (n *node) judgeLocks(d *state.Domain) {
	if d.Record.Fence != "" {
		n.fail("rest: %s is fenced by %s", d.Record.Name, d.Record.Fence)
	}
	lock, err := n.process.Commands.Locks().Try(d.Record.Name)
	if err != nil {
		n.fail("rest: %v", err)
		return
	}
	lock.Release()
}

// judgeRuntime sends a record, which also shows that no gate is left closed.
func (n *node) judgeRuntime(d *state.Domain, counts map[counter]int) {
	name := d.Record.Name
	planned, installed := must(planner.Plan(d.Schedule, 0, nil)), n.process.Domains.Domain(name).Snapshot().Revision
	if !bytes.Equal(planned.SourceDigest, installed.SourceDigest) || planned.Mode != installed.Mode {
		n.fail("running: %s has another revision than the stored one", name)
	}
	if !d.Running() {
		if n.post(name) {
			n.fail("running: %s is stopped and takes records", name)
		}
		return
	}
	want := map[string]int{"first": 1}
	for c, count := range counts {
		if c.domain == name && strings.HasPrefix(c.name, "route_") {
			want[c.name] = count
		}
	}
	if have := n.probe(name); !maps.Equal(want, have) {
		n.fail("running: a record of %s passes %v instead of %v", name, have, want)
	}
	n.reach("record passed")
}
