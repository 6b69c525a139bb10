package replay

import (
	"cmp"
	"slices"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/controlplane/planner"
	"nervix/generated/revision"
	"nervix/runtime/execution/offline"
)

// relayUse tells whether a node reads a relay, and whether routes or error policies lead to it.
type relayUse struct{ read, routed, failed bool }

func relayUses(of *revision.ExecutionRevision) []relayUse {
	uses := make([]relayUse, len(of.Relays))
	fail := func(policy *revision.ErrorPolicy) {
		if policy != nil && policy.Action == revision.ErrorActionSend {
			uses[policy.Relay].failed = true
		}
	}
	route := func(routes []revision.Route) {
		for i := range routes {
			uses[routes[i].Relay].routed = true
			fail(&routes[i].OnError)
		}
	}
	read := func(inputs []revision.Input, states []revision.StateDependency) {
		for _, input := range inputs {
			uses[input.Relay].read = true
		}
		for _, state := range states {
			uses[state.Relay].read = true
		}
	}
	for _, plan := range nodes[*revision.Ingestor](of) {
		route(plan.Routes)
		fail(plan.GeneralRoute)
	}
	for _, plan := range nodes[*revision.Emitter](of) {
		read(plan.Inputs, plan.States)
		fail(&plan.OnError)
	}
	for _, plan := range nodes[*revision.Processor](of) {
		read(plan.Inputs, plan.States)
		route(plan.Routes)
		for _, side := range offline.SideRelays(plan) {
			uses[side].failed = true
		}
	}
	return uses
}

// Ends lists the emitters, and the relays that get rows and that no node reads.
func (p *Plan) Ends() (ends []Exit) {
	for i, use := range relayUses(p.Revision) {
		if !use.read && (use.routed || use.failed) {
			exit := p.relayExit(&p.Revision.Relays[i])
			exit.errors = !use.routed
			ends = append(ends, exit)
		}
	}
	for name, plan := range nodes[*revision.Emitter](p.Revision) {
		ends = append(ends, Exit{Name: name, Codec: &p.Revision.Codecs[plan.Codec]})
	}
	return ends
}

// Label names an exit so that Exit finds it.
func (e *Exit) Label() string {
	if e.Table == nil {
		return "emitter:" + e.Name
	}
	return "relay:" + e.Name
}

// Exit finds a relay or an emitter. The empty name stands for the only end that is not one of errors.
func (p *Plan) Exit(name string) (Exit, error) {
	var labels []string
	ends := slices.DeleteFunc(p.Ends(), func(end Exit) bool {
		labels = append(labels, end.Label())
		return end.errors
	})
	switch {
	case name == "" && len(ends) == 1:
		return ends[0], nil
	case name == "":
		return Exit{}, usage("name what is written, as in --out NAME=FILE; the graph ends at %s", list(labels))
	}
	for i := range p.Revision.Relays {
		if p.Revision.Relays[i].Name == qualified(name, "relay") {
			return p.relayExit(&p.Revision.Relays[i]), nil
		}
	}
	for _, end := range ends {
		if end.Table == nil && end.Name == qualified(name, "emitter") {
			return end, nil
		}
	}
	return Exit{}, usage("the graph has no relay or emitter '%s'; it ends at %s", name, list(labels))
}

func (p *Plan) relayExit(relay *revision.Relay) Exit {
	table := &datafile.Table{Schema: &p.Revision.Schemas[relay.Schema], Carried: p.graph.carried}
	for _, field := range table.Schema.Fields {
		wire, renamed := p.graph.names[field.Name]
		if !renamed || field.Document {
			wire = datafile.WireOf(cmp.Or(wire.Name, field.Name), new(planner.Declared(&field)))
		}
		table.Fields = append(table.Fields, wire)
	}
	return Exit{Name: relay.Name, Table: table}
}
