package planner

import (
	"nervix/controlplane/registry/contract"
	"nervix/generated/connector"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// node lowers one node against the tables. Placement and identities are left to the caller.
func (t *tables) node(key model.Key, resolved contract.Contract) revision.Node {
	lowered := revision.Node{Identity: Identity(key)}
	contract.Visit(resolved, nodeLowering{t, &lowered})
	return lowered
}

// Identity returns the identity of a node in revisions.
func Identity(key model.Key) revision.Identity {
	kind, _ := nodeKind(key.Kind)
	return revision.Identity{Kind: kind, Name: key.Name}
}

// nodeKind returns the kind of the same name in revisions. A kind of node that revisions lack has no engine.
func nodeKind(kind model.Kind) (_ revision.NodeKind, runs bool) {
	if kind == model.KindHashMap {
		return revision.NodeKindLookup, true // no node, but measured like one
	}
	return revision.ParseNodeKind(kind.String())
}

// nodeLowering visits a contract and fills in the node.
type nodeLowering struct {
	*tables
	lowered *revision.Node
}

// VisitStatic plans a relay, the only static node. It is paused at its own gate.
func (l nodeLowering) VisitStatic(*contract.Static) {
	index := l.relay(l.lowered.Identity.Name)
	l.lowered.Branch = l.relays[index].Branch
	l.lowered.GateRelays = []uint32{index}
	l.lowered.Plan = &revision.RelayNode{Relay: index}
}

func (l nodeLowering) VisitIngestor(m *contract.Ingestor) { l.lowered.Plan = l.ingestor(m) }

func (l nodeLowering) VisitProcessor(m *contract.Processor) {
	l.within(m.Branch)
	l.lowered.GateRelays = l.gates(m.Inputs)
	l.lowered.Plan, l.lowered.State = l.processor(m)
}

func (l nodeLowering) VisitCorrelator(m *contract.Correlator) {
	l.within(m.Branch)
	l.lowered.GateRelays = append(l.gates(m.Left.Inputs), l.gates(m.Right.Inputs)...)
	l.lowered.Plan, l.lowered.State = l.correlator(m), l.correlatorState(m)
}

func (l nodeLowering) VisitJoin(m *contract.Join) {
	l.within(m.Branch)
	l.lowered.GateRelays = append(l.gates(m.Left.Inputs), l.gates(m.Right.Inputs)...)
	l.lowered.Plan, l.lowered.State = l.join(m)
}

func (l nodeLowering) VisitLookupJoin(m *contract.LookupJoin) {
	l.within(m.Branch)
	l.lowered.GateRelays = l.gates(m.Left.Inputs)
	l.lowered.Plan = l.lookupJoin(m)
}

func (l nodeLowering) VisitGenerator(m *contract.Generator) {
	l.within(m.Branch)
	l.lowered.Plan = l.generator(m)
}

func (l nodeLowering) VisitEmitter(m *contract.Emitter) {
	l.lowered.GateRelays = l.gates(m.Inputs)
	plan := l.emitter(m)
	plan.Identifies = contract.Identifies(m.Model)
	l.lowered.Plan = plan
}

func (l nodeLowering) within(branch *contract.Branch) {
	if branch != nil {
		l.lowered.Branch = l.branching(branch.Model.Name)
	}
}

// gates lists the relays whose gates pause a node that consumes them.
func (t *tables) gates(inputs []contract.Input) []uint32 {
	var gates []uint32
	for _, input := range inputs {
		gates = append(gates, t.relay(input.Relay.Model.Name))
	}
	return gates
}

func (t *tables) inputs(inputs []contract.Input, collected *model.Collect) []revision.Input {
	var lowered []revision.Input
	for _, input := range inputs {
		lowered = append(lowered, revision.Input{
			Relay: t.relay(input.Relay.Model.Name), Where: t.filter("WHERE ", input.Where), Collect: collect(collected),
		})
	}
	return lowered
}

// states lowers materialized dependencies in order.
func (t *tables) states(dependencies []contract.State) []revision.StateDependency {
	var lowered []revision.StateDependency
	for _, dependency := range dependencies {
		state := revision.StateDependency{Relay: t.relay(dependency.Relay.Model.Name)}
		switch dependency.Policy.(type) {
		case *model.RequiredSkip:
			state.Absent = revision.StateAbsenceSkip
		case *model.DefaultState:
			record := t.construction(dependency.Default, nil)
			state.Absent, state.Default = revision.StateAbsenceDefault, &record
		case *model.RequiredWait:
		}
		lowered = append(lowered, state)
	}
	return lowered
}

func (t *tables) ingestor(m *contract.Ingestor) *revision.Ingestor {
	lowered := &revision.Ingestor{
		Quiesce: quiesceMode(m.Model.Quiesce), Codec: t.incoming(m), TimestampColumn: m.Timestamp,
		Filter: t.filter("FILTER WHERE ", m.Filter), GeneralError: errorAction(m.Model.GeneralError),
	}
	if at, is := m.Model.Timestamp.(*model.TimestampAt); is {
		lowered.TimestampMetadata = at.Metadata
	}
	lowered.Source = connector.LowerSource(m.Model.Source, connectorLowering{t})
	lowered.Delivery = sourceDelivery(connector.UseSource(m.Model.Source).Mode)
	if endpoint, is := m.Model.Source.(*model.EndpointSource); is && endpoint.Ack != nil {
		lowered.Delivery = sourceDelivery(&model.AckParallel{Max: endpoint.Ack.Max, Timeout: endpoint.Ack.Timeout})
	}
	if poll, is := m.Model.Source.(*model.HTTPSource); is && poll.Cursor != nil {
		lowered.Delivery.Mode = revision.AckModeParallel // the cursor waits for the outcome of its records, however long
	}
	if client, is := lowered.Source.(*revision.ClientSource); is {
		t.sealIngestor(&client.Exchange, m.Model)
	}
	if m.GeneralRoute != nil {
		lowered.GeneralRoute = new(t.policy(m.GeneralRoute))
	}
	if m.Metadata != nil {
		for _, field := range m.Metadata.Fields {
			lowered.Metadata = append(lowered.Metadata, revision.Field{Name: field.Name, Type: *field.Type.Clone(), Nullable: field.Nullable})
		}
	}
	for i := range m.Routes {
		lowered.Routes = append(lowered.Routes, t.route(&m.Routes[i], nil))
	}
	return lowered
}

func (t *tables) route(m *contract.Route, aggregates *accumulators) revision.Route {
	lowered := revision.Route{
		Relay: t.relay(m.Relay.Model.Name), Construction: t.construction(&m.Construction, aggregates),
		Flush: flush(m.Flush), OnError: t.policy(&m.OnError), Ranking: t.ranking(m.Ranking),
	}
	if m.Keys != nil {
		keys := t.construction(m.Keys, nil)
		lowered.Keys = &keys
	}
	return lowered
}

func (t *tables) policy(m *contract.ErrorPolicy) revision.ErrorPolicy {
	switch m.Policy.(type) {
	case *model.LogError:
		return revision.ErrorPolicy{Action: revision.ErrorActionLog}
	case *model.SendError:
		record := t.construction(m.Construction, nil)
		return revision.ErrorPolicy{Action: revision.ErrorActionSend, Relay: t.relay(m.Relay.Model.Name), Construction: &record}
	case *model.IgnoreError:
	}
	return revision.ErrorPolicy{Action: revision.ErrorActionIgnore}
}

func (t *tables) emitter(m *contract.Emitter) *revision.Emitter {
	if len(m.Columns) > 0 {
		return t.rowEmitter(m)
	}
	lowered := &revision.Emitter{
		Detached: m.Model.Detached, Inputs: t.inputs(m.Inputs, m.Model.Collect), Schema: t.schema(m.Inputs[0].Relay.Model.Schema),
		States: t.states(m.States), Codec: t.outgoing(m), Construction: t.construction(published(m), nil), Flush: *flush(m.Model.Flush),
		OnError: t.policy(&m.OnError), GeneralError: errorAction(m.Model.GeneralError),
	}
	lowered.Sink = connector.LowerSink(m.Model.Sink, connectorLowering{t})
	if sink, is := lowered.Sink.(*revision.RabbitMQSink); is {
		takeOwnRoute(sink, m.Model.Construction.Invoke)
	}
	use := connector.UseSink(m.Model.Sink)
	if lowered.Delivery = sinkDelivery(use.Mode); use.Retry != nil { // a sink without a mode waits for each answer
		lowered.Delivery = revision.Delivery{Mode: revision.AckModeSequential, Window: 1, Retry: retry(*use.Retry)}
	}
	if request, is := lowered.Sink.(*revision.HTTPSink); is {
		lowerBody(m, request)
	}
	if lines, is := m.Model.Sink.(*model.LinesSink); is {
		lowered.Delivery = revision.Delivery{Mode: revision.AckModeSequential, Window: 1, Retry: retry(lines.Retry)}
		lowered.Sink.(*revision.LinesSink).Extension = contract.Extension(m.Codec)
	}
	if client, is := lowered.Sink.(*revision.ClientSink); is {
		t.sealEmitter(client, m.Model)
	}
	return lowered
}
