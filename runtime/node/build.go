package node

import (
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/node/flush"
	"nervix/runtime/program"
	"nervix/runtime/relay"
)

// Steps of a local build that can fail here.
const (
	stepProgram   = "program"
	stepResource  = "resource"
	stepConnector = "connector"
)

// buildFailure tells which step of building a node failed (EP-145).
func buildFailure(step string, node revision.Identity, cause error) error {
	return (&failure.BuildStep{Step: step, Subject: node.Kind.String() + " '" + node.Name + "'"}).WithCause(cause)
}

// builder collects the parts of one node and the first thing that goes wrong.
type builder struct {
	env     *Environment
	task    *Task
	planned *revision.Node
	input   *revision.Schema
	key     *revision.Schema
	// left and right are the rows of a correlator, which has no other input.
	left, right *revision.Schema
	// metadata describes the records' positions at the source; nil when the source has none.
	metadata *revision.Schema
	// state describes the materialized states; nil when there are none.
	state *revision.Schema
	// readsKey is set by every program that reads the branch key, readsMetadata by those that read
	// METADATA.
	readsKey, readsMetadata bool
	// caseless tells that the names of headers match in any capitals.
	caseless bool
	// headers tells that rows come with headers; readsHeaders is set by programs that read them.
	headers, readsHeaders bool
	err                   error
}

// compiled is what the builder asks of a program.
type compiled interface {
	Reads(source revision.ColumnSource) bool
	ReadsHeaders() bool
	ReadsClock() bool
}

// check notes the fault of a program, or what it reads.
func (b *builder) check(made compiled, err error) {
	if err != nil {
		b.fault(err)
		return
	}
	b.readsKey = b.readsKey || made.Reads(revision.ColumnSourceBranch)
	b.readsHeaders = b.readsHeaders || made.ReadsHeaders()
	b.task.readsClock = b.task.readsClock || made.ReadsClock()
	b.readsMetadata = b.readsMetadata || made.Reads(revision.ColumnSourceMetadata)
}

// keyIf returns the branch schema when it is needed.
func (b *builder) keyIf(needed bool) *revision.Schema {
	if needed {
		return b.key
	}
	return nil
}

func (b *builder) fault(err error) {
	if b.err == nil && err != nil {
		b.err = buildFailure(stepProgram, b.task.identity, err)
	}
}

// inputs adds the consumed relays, whose collection runs on a clock.
func (b *builder) inputs(plans []revision.Input, detached bool, collects clock.Clock) {
	for i := range plans {
		where := b.filter(plans[i].Where, program.OperationSourceWhere)
		for _, source := range b.env.Relays[plans[i].Relay].Partitions() {
			b.task.inputs = append(b.task.inputs, &input{
				relay:    source,
				consumer: &relay.Consumer{Inbox: relay.NewInbox(source.Capacity, b.task.notify), Attached: !detached},
				where:    where,
				received: newEdge(b.env, b.task.identity, source.Name, false),
				collect:  newCollector(plans[i].Collect, collects),
			})
		}
	}
}

func (b *builder) filter(plan *revision.Filter, operation program.Operation) *program.Filter {
	if plan == nil {
		return nil
	}
	made, err := b.library().CompileFilter(b.name(operation.String()), plan, program.Schemas{
		Input: b.input, Left: b.left, Right: b.right, Branch: b.key, Metadata: b.metadata, State: b.state,
	}, operation)
	b.check(made, err)
	return made
}

func (b *builder) values(plan *revision.Values, schemas program.Schemas, operation program.Operation) *program.Values {
	made, err := b.library().CompileValues(b.name(operation.String()), plan, schemas, operation)
	b.check(made, err)
	return made
}

func (b *builder) construction(plan *revision.Construction, schemas program.Schemas, target program.Target) *program.Construction {
	made, err := b.library().CompileConstruction(b.name("construction"), plan, schemas, target)
	b.check(made, err)
	return made
}

// name tells in failures which program of which node is meant.
func (b *builder) name(part string) string {
	return part + " of " + b.task.identity.Kind.String() + " '" + b.task.identity.Name + "'"
}

// route returns the way into a relay, and the schema of its rows. Without a policy they are published at once.
func (b *builder) route(to uint32, policy *revision.Flush, on clock.Clock) (*output, *revision.Schema) {
	target := b.env.Relays[to]
	out := &output{task: b.task, target: target, timedBuffer: timedBuffer{clock: on}, sent: newEdge(b.env, b.task.identity, target.Name, true)}
	if policy != nil {
		out.buffer = flush.New(*policy)
	}
	return out, b.env.Schema(b.env.Revision.Relays[to].Schema)
}

// output adds a route that is flushed on a clock.
func (b *builder) output(plan *revision.Route, schemas program.Schemas, flushes clock.Clock) {
	out, shape := b.route(plan.Relay, plan.Flush, flushes)
	out.construct = b.construction(&plan.Construction, schemas, program.Output(shape))
	contract := b.env.Revision.Relays[plan.Relay].Branch
	out.unbranched = !contract.Branched
	if plan.Keys != nil {
		out.registry = b.env.Branches[contract.Branch]
		keys := program.Schemas{Input: schemas.Input, Output: shape, State: schemas.State}
		out.keys = b.construction(plan.Keys, keys, program.BranchKeys(b.env.branchSchema(contract)))
	}
	out.failed = b.errorRoute(&plan.OnError, out.target.Name, schemas, shape, plan.Flush)
	b.task.outputs = append(b.task.outputs, out)
}

// errorRoute binds a message error policy. Its records are flushed on the domain clock; those of
// routes without a flush are sent at once.
func (b *builder) errorRoute(policy *revision.ErrorPolicy, target string, schemas program.Schemas, partial *revision.Schema, policyFlush *revision.Flush) *errorRoute {
	route := &errorRoute{task: b.task, policy: policy, target: target, count: newErrorCounter(b.env, b.task.identity, policy.Action)}
	if policy.Action != revision.ErrorActionSend {
		return route
	}
	send, shape := b.route(policy.Relay, policyFlush, b.env.Clock)
	route.send, send.partial = send, nullableSchema(partial)
	route.send.construct = b.construction(policy.Construction, program.Schemas{
		Input: schemas.Input, Left: schemas.Left, Right: schemas.Right, Branch: schemas.Branch, State: schemas.State,
		Error: errorSchema, PartialOutput: send.partial,
	}, program.Output(shape))
	b.task.errors = append(b.task.errors, route.send)
	return route
}

// nullableSchema is the shape of an unfinished output.
func nullableSchema(schema *revision.Schema) *revision.Schema {
	copied := &revision.Schema{Fields: append([]revision.Field(nil), schema.Fields...)}
	for i := range copied.Fields {
		copied.Fields[i].Nullable = true
	}
	return copied
}
