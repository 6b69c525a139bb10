package inspect

import (
	"nervix/controlplane/registry/target"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/runtime/branch"
)

const notExists = "not exists"

// Missing reports whether the answer to a read says that a concrete branch does not exist.
func Missing(read statement.Statement, lines []string) bool {
	what, describes := read.(*statement.DescribeModel)
	return describes && len(what.Bindings) > 0 && len(lines) > 0 && lines[0] == notExists
}

// concrete describes one concrete branch of a relay: whether it exists, its bounds and how much of it
// waited in queues.
func (d *description) concrete(relay *model.Relay, bindings []statement.BranchBinding) ([]string, error) {
	named, err := target.RelayBranch(d.subject.Graph, relay, bindings)
	if err != nil {
		return nil, err
	}
	var key *branch.Key
	if d.subject.Snapshot != nil {
		if registry := d.subject.Snapshot.Branches[relay.Branching.Branch]; registry != nil {
			key = registry.Find(named.Text())
		}
	}
	if key == nil {
		d.lines = append(d.lines, notExists)
		d.line("capacity", relay.Capacity)
		return d.lines, nil
	}
	d.lines = append(d.lines, "exists")
	d.line("capacity", relay.Capacity)
	d.buffers(relay.Name, key)
	return d.lines, nil
}
