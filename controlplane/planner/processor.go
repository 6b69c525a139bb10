package planner

import (
	"encoding/binary"
	"fmt"

	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/typing"
	"nervix/generated/datatype"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/revision"
	"nervix/runtime/store/statename"
)

// processor plans a relay-consuming processor. The accumulators of a window are known once its
// routes are lowered.
func (t *tables) processor(m *contract.Processor) (*revision.Processor, *revision.StateMeaning) {
	lowered := &revision.Processor{
		Detached: m.Detached, Inputs: t.inputs(m.Inputs, m.Collect), Schema: t.schema(m.Inputs[0].Relay.Model.Schema), Filter: t.filter("FILTER WHERE ", m.Filter),
		States: t.states(m.States),
	}
	aggregates := newAccumulators()
	for i := range m.Routes {
		lowered.Routes = append(lowered.Routes, t.route(&m.Routes[i], aggregates))
	}
	operation := &operationLowering{tables: t, aggregates: aggregates, lowered: lowered}
	contract.VisitOperation(m.Operation, operation)
	state := t.stateOf(m, operation.saved)
	for i, argument := range aggregates.arguments {
		if argument.Facts().Nullable {
			state.Optional = append(state.Optional, uint32(i))
		}
	}
	return lowered, state
}

// operationLowering visits an operation and fills in the processor.
type operationLowering struct {
	*tables
	aggregates *accumulators
	lowered    *revision.Processor
	// saved describes the state that the kind saves; nil when it saves none. The words are stored and must not change.
	saved []string
}

func (l *operationLowering) VisitJunction(m *contract.Junction) {
	l.lowered.Operation = &revision.Junction{Unnest: m.Unnest, Selection: l.ranking(m.Selection)}
}

func (l *operationLowering) VisitReingest(*contract.Reingest) {
	l.lowered.Operation = &revision.Reingest{}
}

func (l *operationLowering) VisitDeduplicator(m *contract.Deduplicator) {
	l.lowered.Operation = &revision.Deduplicator{Keys: l.keys("DEDUPLICATE ON ", m.Keys, false), KeyTypes: types(m.Keys), MaxTime: m.MaxTime}
	l.saved = []string{"DEDUPLICATOR"}
	for _, key := range m.Keys {
		l.saved = append(l.saved, typing.TypeText(key.Facts().Type)+" "+structure(key))
	}
}

func (l *operationLowering) VisitReorderer(m *contract.Reorderer) {
	l.lowered.Operation = &revision.Reorderer{By: l.keys("BY ", m.By, false), ByTypes: types(m.By), MaxTime: m.MaxTime}
	l.saved = []string{"REORDERER"}
}

func (l *operationLowering) VisitWindow(m *contract.Window) {
	l.lowered.Operation = l.aggregates.window(l.tables, m)
	if m.Latest != nil { // it saves whole rows, which outlive any change of its groups and aggregates
		l.saved = []string{"LATEST BY"}
		for _, column := range m.Latest.Key {
			l.saved = append(l.saved, structure(column))
		}
		return
	}
	l.saved = append([]string{"WINDOW PROCESSOR WIDTH " + boundText(m.Width) + " STEP " + boundText(m.Step)}, l.aggregates.meaning...)
	if aligned := alignment(m); aligned != nil {
		l.saved = append(l.saved, fmt.Sprintf("ALIGNED OFFSET %d ns", aligned.Offset))
	}
	if m.Session != nil {
		l.saved = append(l.saved, fmt.Sprintf("GAP %d ns", m.Session.Gap.Nanoseconds))
	}
	if in := calendar(m.Calendar); in != nil {
		l.saved = append(l.saved, fmt.Sprintf("CALENDAR %s IN %q", in.Unit, in.Zone))
	}
	if m.Emit != nil {
		l.saved = append(l.saved, statename.KeepsAggregates)
	}
	for _, group := range m.Groups {
		l.saved = append(l.saved, "GROUP BY "+structure(group.Argument))
	}
}

func (l *operationLowering) VisitInference(inference *contract.Inference) {
	m := inference.Model
	lowered := &revision.Inference{
		Content: revision.ResourceVersion{Resource: m.Resource.Resource, Version: m.Resource.Version}, Path: m.File, Values: l.keys("INPUTS ", inference.Values, false),
	}
	for i := range m.Tensors {
		lowered.Inputs = append(lowered.Inputs, Tensor(&m.Tensors[i].Tensor))
	}
	for i := range m.Outputs {
		lowered.Outputs = append(lowered.Outputs, Tensor(&m.Outputs[i]))
	}
	l.lowered.Operation = lowered
}

// Tensor lowers a declaration.
func Tensor(m *model.Tensor) revision.Tensor {
	lowered := revision.Tensor{Name: m.Name, Element: contract.ElementKind(m.Element)}
	for i, axis := range m.Dimensions {
		if axis.Kind == model.DimensionKindBatch {
			lowered.Batch = new(uint32(i))
		} else {
			lowered.Lengths = append(lowered.Lengths, axis.Length)
		}
	}
	return lowered
}

func (l *operationLowering) VisitGuest(guest *contract.Guest) {
	m := guest.Model
	l.lowered.Operation = &revision.Guest{
		Content: revision.ResourceVersion{Resource: m.Resource.Resource, Version: m.Resource.Version}, Path: m.File,
		Fuel: m.MaxFuel, Memory: m.MaxMemory, ResetRejected: m.ResetRejected, GlobalError: errorAction(m.GlobalError),
	}
	l.saved = []string{fmt.Sprintf("WASM PROCESSOR %s VERSION %d FILE %q", m.Resource.Resource, m.Resource.Version, m.File)}
}

// addResets gives a WASM processor those of its schedule. They are part of its plan, which a running task adopts.
func addResets(node *revision.Node, resets []record.Reset) {
	for _, reset := range resets {
		guest := node.Plan.(*revision.Processor).Operation.(*revision.Guest)
		guest.Resets = append(guest.Resets, revision.Reset{Number: reset.Number, Branch: reset.Branch})
		node.PlanIdentity = binary.BigEndian.AppendUint64(node.PlanIdentity, reset.Number)
	}
}

// correlator plans a pairing as a processor whose inputs are those of both sides.
func (t *tables) correlator(m *contract.Correlator) *revision.Processor {
	operation := &revision.Correlator{
		Right: uint32(len(m.Left.Inputs)), RightSchema: t.schema(m.Right.Inputs[0].Relay.Model.Schema), Where: *t.filter("CORRELATE WHERE ", m.Where),
		MaxTime: m.MaxTime, LeftTimeout: t.timeout(&m.Left), RightTimeout: t.timeout(&m.Right),
	}
	if m.Match == model.MatchOrderLatest {
		operation.Match = revision.MatchOrderLatest
	}
	lowered := &revision.Processor{
		Detached: m.Detached, Schema: t.schema(m.Left.Inputs[0].Relay.Model.Schema), States: t.states(m.States), Operation: operation,
		Inputs: append(t.inputs(m.Left.Inputs, m.Left.Collect), t.inputs(m.Right.Inputs, m.Right.Collect)...),
	}
	for i := range m.Routes {
		lowered.Routes = append(lowered.Routes, t.route(&m.Routes[i], nil))
	}
	return lowered
}

// timeout returns the relay of the rows without partner; nil when they are dropped.
func (t *tables) timeout(side *contract.Side) *uint32 {
	if side.Timeout == nil {
		return nil
	}
	relay := t.relay(side.Timeout.Model.Name)
	return &relay
}

// generator plans a source of rows from materialized state as a processor without inputs.
func (t *tables) generator(m *contract.Generator) *revision.Processor {
	lowered := &revision.Processor{
		Schema: t.schema(m.State.Model.Schema), Operation: &revision.Generator{Interval: m.Interval},
		States: []revision.StateDependency{{Relay: t.relay(m.State.Model.Name), Absent: revision.StateAbsenceSkip}},
	}
	for i := range m.Routes {
		lowered.Routes = append(lowered.Routes, t.route(&m.Routes[i], nil))
	}
	return lowered
}

func types(list []typing.Expression) []datatype.Type {
	kinds := make([]datatype.Type, len(list))
	for i, e := range list {
		kinds[i] = *kindOf(e).Clone()
	}
	return kinds
}
