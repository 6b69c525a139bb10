package alteration

import (
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// clauses points at the clauses that several kinds of steps have. Each is nil where ALTER does not know it for a kind.
type clauses struct {
	inputs    *[]model.Input
	collect   **model.Collect
	filter    *model.Expression
	detached  *bool
	branching *model.Branching
	states    *[]model.StateDependency
	routes    *[]model.Route
}

func (c *candidate) clauses() clauses {
	switch m := c.model.(type) {
	case *model.Junction:
		return clauses{&m.Inputs, &m.Collect, &m.Filter, &m.Detached, &m.Branching, &m.States, &m.Routes}
	case *model.Deduplicator:
		return clauses{&m.Inputs, &m.Collect, &m.Filter, &m.Detached, &m.Branching, &m.States, &m.Routes}
	case *model.Reorderer:
		return clauses{&m.Inputs, &m.Collect, &m.Filter, &m.Detached, &m.Branching, &m.States, &m.Routes}
	case *model.Reingestor:
		return clauses{inputs: &m.Inputs, collect: &m.Collect, filter: &m.Filter, detached: &m.Detached, states: &m.States}
	case *model.Ingestor:
		return clauses{filter: &m.Filter}
	case *model.Emitter:
		return clauses{collect: &m.Collect, detached: &m.Detached}
	case *model.Relay:
		return clauses{branching: &m.Branching}
	case *model.Generator:
		return clauses{branching: &m.Branching}
	case *model.WindowProcessor, *model.Correlator, *model.Inferencer, *model.WASMProcessor, *model.Join, *model.LookupJoin:
		// These steps have no ALTER.
	}
	return clauses{}
}

// inputs are the inputs of a node. The inputs of emitters are of a type of their own with the same
// fields.
type inputs struct {
	named
	at  func(position int) *model.Input
	add func(model.Input)
}

// inputs returns the inputs of the candidate as names; nil when ALTER knows none of its kind.
func (c *candidate) inputs() named {
	if found := c.inputList(); found != nil {
		return found
	}
	return nil
}

// inputList returns the inputs of the candidate; nil when ALTER knows none of its kind.
func (c *candidate) inputList() *inputs {
	if m, isEmitter := c.model.(*model.Emitter); isEmitter {
		return &inputs{
			named: list[model.EmitterInput]{&m.Inputs, func(input *model.EmitterInput) string { return input.Relay }},
			at:    func(position int) *model.Input { return (*model.Input)(&m.Inputs[position]) },
			add:   func(input model.Input) { m.Inputs = append(m.Inputs, model.EmitterInput(input)) },
		}
	}
	items := c.clauses().inputs
	if items == nil {
		return nil
	}
	return &inputs{
		named: list[model.Input]{items, func(input *model.Input) string { return input.Relay }},
		at:    func(position int) *model.Input { return &(*items)[position] },
		add:   func(input model.Input) { *items = append(*items, input) },
	}
}

// VisitAddInput adds a relay that is no input yet.
func (c *candidate) VisitAddInput(o *statement.AddInput) failure.Placed {
	inputs := c.inputList()
	switch {
	case inputs == nil:
		return c.foreign("ADD FROM")
	case len(inputs.find(o.Input.Relay)) > 0:
		return c.exists("input.relay", "the input '"+o.Input.Relay+"'", "change its predicate with ALTER FROM")
	}
	inputs.add(o.Input)
	return nil
}

// VisitDropInput removes an input.
func (c *candidate) VisitDropInput(o *statement.DropInput) failure.Placed {
	inputs := c.inputList()
	if inputs == nil {
		return c.foreign("DROP FROM")
	}
	found := inputs.find(o.Relay)
	if len(found) == 0 {
		return c.missing("relay", "input '"+o.Relay+"'", inputs.names()...)
	}
	inputs.remove(found[0])
	c.drained(inputs, "an input")
	return nil
}

// VisitSetInputWhere sets or drops the predicate of an input.
func (c *candidate) VisitSetInputWhere(o *statement.SetInputWhere) failure.Placed {
	inputs := c.inputList()
	if inputs == nil {
		return c.foreign("ALTER FROM")
	}
	found := inputs.find(o.Relay)
	if len(found) == 0 {
		return c.missing("relay", "input '"+o.Relay+"'", inputs.names()...)
	}
	input := inputs.at(found[0])
	if o.Where == nil && input.Where == nil {
		return c.missing("", "WHERE on the input '"+o.Relay+"'")
	}
	input.Where = o.Where
	return nil
}

// VisitSetCollect sets or drops the collection of the inputs.
func (c *candidate) VisitSetCollect(o *statement.SetCollect) failure.Placed {
	collect := c.clauses().collect
	if collect == nil {
		return c.foreign("COLLECT")
	}
	if o.Collect == nil && *collect == nil {
		return c.missing("", "COLLECT")
	}
	*collect = o.Collect
	return nil
}

// VisitSetFilter sets or drops the filter.
func (c *candidate) VisitSetFilter(o *statement.SetFilter) failure.Placed {
	filter := c.clauses().filter
	if filter == nil {
		return c.foreign("FILTER")
	}
	if o.Filter == nil && *filter == nil {
		return c.missing("", "FILTER")
	}
	*filter = o.Filter
	return nil
}

// VisitSetAttachment attaches or detaches a node; what it already is changes nothing.
func (c *candidate) VisitSetAttachment(o *statement.SetAttachment) failure.Placed {
	detached := c.clauses().detached
	if detached == nil {
		return c.foreign("SET ATTACHED")
	}
	*detached = o.Detached
	return nil
}

// VisitSetBranching changes the branch of a relay or node.
func (c *candidate) VisitSetBranching(o *statement.SetBranching) failure.Placed {
	branching := c.clauses().branching
	if branching == nil {
		return c.foreign("SET BRANCHED BY")
	}
	*branching = o.Branching
	return nil
}

// states returns the materialized dependencies of the candidate.
func (c *candidate) states() (list[model.StateDependency], bool) {
	items := c.clauses().states
	return list[model.StateDependency]{items, func(state *model.StateDependency) string { return state.Relay }}, items != nil
}

// VisitAddState adds a dependency on a relay that is none yet.
func (c *candidate) VisitAddState(o *statement.AddState) failure.Placed {
	states, ok := c.states()
	switch {
	case !ok:
		return c.foreign("ADD MATERIALIZED STATE")
	case len(states.find(o.State.Relay)) > 0:
		return c.exists("state.relay", "the materialized state '"+o.State.Relay+"'", "change its policy with ALTER MATERIALIZED STATE")
	}
	*states.items = append(*states.items, o.State)
	return nil
}

// VisitDropState removes a dependency.
func (c *candidate) VisitDropState(o *statement.DropState) failure.Placed {
	states, ok := c.states()
	if !ok {
		return c.foreign("DROP MATERIALIZED STATE of a dependency")
	}
	found := states.find(o.Relay)
	if len(found) == 0 {
		return c.missing("relay", "materialized state '"+o.Relay+"'", states.names()...)
	}
	states.remove(found[0])
	return nil
}

// VisitSetStatePolicy changes the policy of a dependency.
func (c *candidate) VisitSetStatePolicy(o *statement.SetStatePolicy) failure.Placed {
	states, ok := c.states()
	if !ok {
		return c.foreign("ALTER MATERIALIZED STATE")
	}
	found := states.find(o.Relay)
	if len(found) == 0 {
		return c.missing("relay", "materialized state '"+o.Relay+"'", states.names()...)
	}
	(*states.items)[found[0]].Policy = o.Policy
	return nil
}

// VisitSetKeys changes the key tuple of a deduplicator.
func (c *candidate) VisitSetKeys(o *statement.SetKeys) failure.Placed {
	m, ok := c.model.(*model.Deduplicator)
	if !ok {
		return c.foreign("SET DEDUPLICATE ON")
	}
	m.Keys = o.Keys
	return nil
}

// VisitSetOrder changes the ordering tuple of a reorderer.
func (c *candidate) VisitSetOrder(o *statement.SetOrder) failure.Placed {
	m, ok := c.model.(*model.Reorderer)
	if !ok {
		return c.foreign("SET BY")
	}
	m.By = o.By
	return nil
}

// VisitSetMaxTime changes the time of a deduplicator or reorderer.
func (c *candidate) VisitSetMaxTime(o *statement.SetMaxTime) failure.Placed {
	switch m := c.model.(type) {
	case *model.Deduplicator:
		m.MaxTime = o.MaxTime
	case *model.Reorderer:
		m.MaxTime = o.MaxTime
	default:
		return c.foreign("SET MAX TIME")
	}
	return nil
}
