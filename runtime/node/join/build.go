package join

import (
	"cmp"

	"nervix/generated/revision"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/table"
	"nervix/runtime/program"
)

var _ interface {
	operator.Sided
	operator.Timed
	operator.Stateful
	operator.Joining
	operator.Concluding
	operator.Following
	operator.Delaying
} = (*join)(nil)

// Kind is the operator.Kind of a join.
type Kind struct {
	Plan *revision.Join
	// Sides is nil, unless a test gives the times of the sides in place of the barriers.
	Sides Sides
}

// Needs implements operator.Kind.
func (k Kind) Needs() operator.Needs {
	if k.Plan.Match == revision.JoinMatchLatest && k.Plan.TTL == 0 {
		return operator.NeedsPositions | operator.NeedsProgress
	}
	return operator.NeedsPositions | operator.NeedsProgress | operator.NeedsWatermark
}

// SideRelays implements operator.Kind.
func (k Kind) SideRelays() []uint32 { return operator.Relays(k.Plan.MissingRelay) }

// Redates implements operator.Kind.
func (Kind) Redates() bool { return false }

// Restore implements operator.Kind.
func (k Kind) Restore(from operator.Planned) operator.RestoredTransform {
	return restore(k.Plan, from.Input, &from.Revision.Schemas[k.Plan.RightSchema])
}

// Build implements operator.Kind.
func (k Kind) Build(host operator.Host, b operator.Builder) operator.Transform {
	plan := k.Plan
	schemas, leftInputs := b.JoinedInputs(int(plan.Right), host.Env().Schema(plan.RightSchema))
	b.FailsUnpaired()
	if plan.Match != revision.JoinMatchWithin {
		b.ReadsPositions()
	}
	routed := schemas
	if plan.KeepsMissing {
		routed.Right = operator.Nullable(schemas.Right)
	}
	j := &join{
		host: host, plan: plan, leftInputs: leftInputs, layouts: layoutsOf(plan, schemas.Input, schemas.Right), earliest: none, started: none, committing: end,
		sides: cmp.Or[Sides](k.Sides, newBarriers(host, plan, b.Node().Identity.Name)),
	}
	if j.state = newState(plan.Match, j.layouts); host.Env().Revision.Origin != nil {
		j.origin = int64(host.Env().Revision.Origin.Version)
	}
	j.programs = programs{
		keys:  [2]*program.Values{b.Values(&plan.LeftKey, schemas, program.OperationJoin), b.Values(&plan.RightKey, schemas, program.OperationJoin)},
		where: b.Filter(plan.Where, program.OperationJoin), delete: b.Filter(plan.Delete, program.OperationJoin),
	}
	if plan.MissingRelay != nil {
		j.missingTo = b.SideRoute(*plan.MissingRelay)
	}
	j.keySchema = b.DerivedRoutes(routed)
	for side, source := range [2]revision.ColumnSource{revision.ColumnSourceInput, revision.ColumnSourceRight} {
		j.unread[side] = make([]bool, len([2]*revision.Schema{schemas.Input, schemas.Right}[side].Fields))
		for column := range uint32(len(j.unread[side])) {
			read := side == left && j.missingTo != nil || j.where != nil && j.where.ReadsColumn(source, column)
			j.unread[side][column] = !read && !b.RoutesRead(source, column)
		}
	}
	j.gauges.open(host.Env(), host.Identity())
	j.gauges.notices = b.Notices()
	j.planWaiting()
	return j
}

func layoutsOf(plan *revision.Join, leftRows, rightRows *revision.Schema) [2]*table.Layout {
	return [2]*table.Layout{table.NewLayout(leftRows, keyParts(&plan.LeftKey)), table.NewLayout(rightRows, keyParts(&plan.RightKey))}
}

func keyParts(key *revision.Values) []table.KeyPart {
	registers := map[uint32]table.KeyPart{}
	parts := make([]table.KeyPart, len(key.Blocks))
	for i, block := range key.Blocks {
		for _, instruction := range block.Instructions {
			part := table.KeyPart{Type: instruction.Type, Column: table.Computed}
			if load, is := instruction.Step.(*revision.Load); is {
				part.Column = int(load.Column)
			}
			registers[instruction.Register] = part
		}
		parts[i] = registers[block.Result]
	}
	return parts
}

// SameAs lets the conditions change. Indexes of schemas and relays differ between revisions.
func (j *join) SameAs(next operator.Transform) bool {
	other, same := next.(*join)
	if !same || (j.missingTo == nil) != (other.missingTo == nil) || j.missingTo != nil && j.missingTo.Relay() != other.missingTo.Relay() {
		return false
	}
	plan := *other.plan
	plan.RightSchema, plan.MissingRelay, plan.Where, plan.Delete = j.plan.RightSchema, j.plan.MissingRelay, j.plan.Where, j.plan.Delete
	return plan.Equal(j.plan)
}

func (j *join) Adopt(next operator.Transform) { j.programs = next.(*join).programs }

func (j *join) ForgetEnded()                       { j.Drop(j.shared.Evicted()) }
func (j *join) TakeState() operator.StoppedState   { return j.state }
func (j *join) SavedPart() operator.SavedTransform { return j }
