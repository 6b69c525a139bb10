package planner

import (
	"nervix/controlplane/scheduler"
	"nervix/generated/record"
	"nervix/generated/revision"
	"nervix/runtime/partition"
)

// divide replaces each partitioned node of a revision by its partitions. A partitioned relay stays among the relays, without
// a node: the steps outside its partitions name it.
func divide(r *revision.ExecutionRevision, schedule *record.DomainSchedule) {
	for i, whole := range r.Relays {
		if !whole.Branch.Branched {
			continue
		}
		count := int(r.Branches[whole.Branch.Branch].Partitions)
		for number := range count {
			part := whole
			part.Name = partition.Part{Number: number, Count: count}.Name(whole.Name)
			r.Relays[i].Partitions, r.Relays[i].Materialized = append(r.Relays[i].Partitions, uint32(len(r.Relays))), false
			r.Relays = append(r.Relays, part)
		}
	}
	entries := map[revision.Identity][]*record.ScheduledNode{}
	for i := range schedule.Nodes {
		step := Identity(scheduler.Declared(schedule.Nodes[i].Key))
		entries[step] = append(entries[step], &schedule.Nodes[i])
	}
	var nodes []revision.Node
	for _, whole := range r.Nodes {
		if len(entries[whole.Identity]) == 1 {
			nodes = append(nodes, whole)
			continue
		}
		for number, entry := range entries[whole.Identity] {
			part, own := whole.Clone(), ownRelays{r.Relays, number}
			part.Identity, part.Placement = Identity(entry.Key), placement(entry)
			for i := range part.GateRelays {
				own.narrow(&part.GateRelays[i])
			}
			part.Plan = revision.VisitPlan[revision.Plan](part.Plan, own)
			nodes = append(nodes, *part)
		}
	}
	r.Nodes = nodes
}

// ownRelays lets a plan name the relays of one partition.
type ownRelays struct {
	relays []revision.Relay
	number int
}

// narrow leaves an absent relay as it is, and one without partitions.
func (o ownRelays) narrow(relay *uint32) {
	if relay != nil && len(o.relays[*relay].Partitions) > 0 {
		*relay = o.relays[*relay].Partitions[o.number]
	}
}

func (o ownRelays) reads(inputs []revision.Input, states []revision.StateDependency) {
	for i := range inputs {
		o.narrow(&inputs[i].Relay)
	}
	for i := range states {
		o.narrow(&states[i].Relay)
	}
}

func (o ownRelays) errors(policy *revision.ErrorPolicy) {
	if policy.Action == revision.ErrorActionSend {
		o.narrow(&policy.Relay)
	}
}

func (o ownRelays) VisitRelayNode(plan *revision.RelayNode) revision.Plan {
	o.narrow(&plan.Relay)
	return plan
}

// VisitIngestor plans one instance of a consumer group. Its records may have any key.
func (ownRelays) VisitIngestor(plan *revision.Ingestor) revision.Plan {
	plan.Source.(*revision.KafkaSource).Instances = 1
	return plan
}

func (o ownRelays) VisitProcessor(plan *revision.Processor) revision.Plan {
	o.reads(plan.Inputs, plan.States)
	for i := range plan.Routes {
		route := &plan.Routes[i]
		if o.errors(&route.OnError); route.Keys == nil { // a new key may lie in any partition
			o.narrow(&route.Relay)
		}
	}
	switch operation := plan.Operation.(type) {
	case *revision.Correlator:
		o.narrow(operation.LeftTimeout)
		o.narrow(operation.RightTimeout)
	case *revision.Join:
		o.narrow(operation.MissingRelay)
	case *revision.Lookup:
		o.narrow(operation.MissingRelay)
	case *revision.Junction, *revision.Deduplicator, *revision.WindowProcessor, *revision.Reorderer, *revision.Reingest, *revision.Generator,
		*revision.Guest, *revision.Inference:
		// These operations write only to their routes.
	}
	return plan
}

func (o ownRelays) VisitEmitter(plan *revision.Emitter) revision.Plan {
	o.reads(plan.Inputs, plan.States)
	o.errors(&plan.OnError)
	return plan
}

// partitionsOf lists those of a step in a revision.
func partitionsOf(r *revision.ExecutionRevision, step revision.Identity) (parts []revision.Identity) {
	for i := range r.Nodes {
		if identity := r.Nodes[i].Identity; partition.Step(identity) == step {
			parts = append(parts, identity)
		}
	}
	return parts
}
