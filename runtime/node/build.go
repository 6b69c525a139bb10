package node

import (
	"errors"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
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

// Builder collects the parts of one node and the first thing that goes wrong.
type Builder struct {
	env     *operator.Environment
	task    *Task
	planned *revision.Node
	input   *revision.Schema
	key     *revision.Schema
	// left and right are the rows of a correlator, which has no other input. A join has input and right.
	left, right *revision.Schema
	// failsSides tells that a row may fail without its partner, so that an error record finds nulls on either side.
	failsSides bool
	// Metadata describes the records' positions at the source; nil when the source has none.
	Metadata *revision.Schema
	// State describes the materialized states; nil when there are none.
	State *revision.Schema
	// readsKey is set by every program that reads the branch key, ReadsMetadata by those that read
	// METADATA.
	readsKey, ReadsMetadata bool
	// Caseless tells that the names of headers match in any capitals.
	Caseless bool
	// Headers tells that rows come with headers; ReadsHeaders is set by programs that read them.
	Headers, ReadsHeaders bool
	err                   error
}

// NewBuilder begins the task of a step that implements operator.Operation itself. Its programs read rows of a schema.
func NewBuilder(env *operator.Environment, planned *revision.Node, input *revision.Schema) *Builder {
	return &Builder{env: env, task: newTask(env, planned.Identity), planned: planned, input: input}
}

// Host returns the task as its operation sees it.
func (b *Builder) Host() *Host { return b.task.host }

// Need tells the task of an operation what it asks of the steps upstream.
func (b *Builder) Need(needs operator.Needs) { b.task.needs = needs }

// Notices returns what reports the gaps and warnings of the step, and keeps them for Task.Notices.
func (b *Builder) Notices() *connector.Notices {
	if b.task.notices == nil {
		b.task.notices = newNotices(b.env, b.task.identity)
	}
	return b.task.notices
}

// Finish returns the task that runs an operation with deadlines on a clock, or else the first fault.
func (b *Builder) Finish(work operator.Operation, on clock.Clock) (*Task, error) {
	if b.err != nil {
		return nil, b.err
	}
	t := b.task
	t.work, t.clock = work, on
	t.source, _ = work.(operator.Source)
	t.timed, _ = work.(operator.Timed)
	return t, nil
}

// compiled is what the builder asks of a program.
type compiled interface {
	Reads(source revision.ColumnSource) bool
	ReadsHeaders() bool
	ReadsClock() bool
}

// check notes the fault of a program, or what it reads.
func (b *Builder) check(made compiled, err error) {
	if err != nil {
		b.Fault(err)
		return
	}
	b.readsKey = b.readsKey || made.Reads(revision.ColumnSourceBranch)
	b.ReadsHeaders = b.ReadsHeaders || made.ReadsHeaders()
	b.task.readsClock = b.task.readsClock || made.ReadsClock()
	b.ReadsMetadata = b.ReadsMetadata || made.Reads(revision.ColumnSourceMetadata)
}

// keyIf returns the branch schema when it is needed.
func (b *Builder) keyIf(needed bool) *revision.Schema {
	if needed {
		return b.key
	}
	return nil
}

// Fault notes that a program or a codec could not be compiled; nil is no fault.
func (b *Builder) Fault(err error) { b.fail(stepProgram, err) }

func (b *Builder) fail(step string, err error) {
	if b.err == nil && err != nil {
		b.err = buildFailure(step, b.task.identity, err)
	}
}

// Inputs adds the consumed relays, whose collection runs on a clock. It returns the relay of each numbered input.
func (b *Builder) Inputs(plans []revision.Input, detached bool, collects clock.Clock) (relays []*relay.Relay) {
	for i := range plans {
		where := b.Filter(plans[i].Where, program.OperationSourceWhere)
		for _, source := range b.env.Relays[plans[i].Relay].Partitions() {
			relays = append(relays, source)
			b.task.inputs = append(b.task.inputs, &input{
				relay:    source,
				consumer: &relay.Consumer{Inbox: relay.NewInbox(source.Capacity, b.task.notify), Attached: !detached},
				where:    where,
				received: operator.NewEdge(b.env, b.task.identity, source.Name, false),
				collect:  newCollector(plans[i].Collect, collects),
			})
		}
	}
	return relays
}

// Filter implements operator.Builder.
func (b *Builder) Filter(plan *revision.Filter, operation program.Operation) *program.Filter {
	if plan == nil {
		return nil
	}
	made, err := b.library().CompileFilter(b.name(operation.String()), plan, program.Schemas{
		Input: b.input, Left: b.left, Right: b.right, Branch: b.key, Metadata: b.Metadata, State: b.State,
	}, operation)
	b.check(made, err)
	return made
}

// Values implements operator.Builder.
func (b *Builder) Values(plan *revision.Values, schemas program.Schemas, operation program.Operation) *program.Values {
	made, err := b.library().CompileValues(b.name(operation.String()), plan, schemas, operation)
	b.check(made, err)
	return made
}

// Construction compiles what makes the rows of a target.
func (b *Builder) Construction(plan *revision.Construction, schemas program.Schemas, target program.Target) *program.Construction {
	made, err := b.library().CompileConstruction(b.name("construction"), plan, schemas, target)
	b.check(made, err)
	return made
}

// name tells in failures which program of which node is meant.
func (b *Builder) name(part string) string {
	return part + " of " + b.task.identity.Kind.String() + " '" + b.task.identity.Name + "'"
}

// route returns the way into a relay, and the schema of its rows. Without a policy they are published at once.
func (b *Builder) route(to uint32, policy *revision.Flush, on clock.Clock) (*output, *revision.Schema) {
	target := b.env.Relays[to]
	out := &output{task: b.task, target: target, timedBuffer: timedBuffer{clock: on}, sent: operator.NewEdge(b.env, b.task.identity, target.Name, true)}
	if policy != nil {
		out.buffer = flush.New(*policy)
	}
	return out, b.env.Schema(b.env.Revision.Relays[to].Schema)
}

// SideRoute implements operator.Builder. Its rows leave at once.
func (b *Builder) SideRoute(to uint32) operator.Route {
	out, _ := b.route(to, nil, b.env.Clock)
	b.task.errors = append(b.task.errors, out)
	return out
}

// Output adds a route that is flushed on a clock.
func (b *Builder) Output(plan *revision.Route, schemas program.Schemas, flushes clock.Clock) {
	out, shape := b.route(plan.Relay, plan.Flush, flushes)
	out.construct = b.Construction(&plan.Construction, schemas, program.Output(shape))
	contract := b.env.Revision.Relays[plan.Relay].Branch
	out.unbranched = !contract.Branched
	if plan.Keys != nil {
		out.registry = b.env.Branches[contract.Branch]
		keys := program.Schemas{Input: schemas.Input, Output: shape, State: schemas.State}
		out.keys = b.Construction(plan.Keys, keys, program.BranchKeys(b.env.BranchSchema(contract)))
	}
	out.failed = b.ErrorRoute(&plan.OnError, out.target.Name, schemas, shape, plan.Flush)
	b.task.outputs = append(b.task.outputs, out)
}

// ErrorRoute binds a message error policy. Its records are flushed on the domain clock; those of
// routes without a flush are sent at once.
func (b *Builder) ErrorRoute(policy *revision.ErrorPolicy, target string, schemas program.Schemas, partial *revision.Schema, policyFlush *revision.Flush) *ErrorRoute {
	route := &ErrorRoute{task: b.task, policy: policy, target: target, count: newErrorCounter(b.env, b.task.identity, policy.Action)}
	if policy.Action != revision.ErrorActionSend {
		return route
	}
	send, shape := b.route(policy.Relay, policyFlush, b.env.Clock)
	route.send, send.partial = send, operator.Nullable(partial)
	if b.failsSides {
		schemas.Input, schemas.Right = operator.Nullable(schemas.Input), operator.Nullable(schemas.Right)
	}
	route.send.construct = b.Construction(policy.Construction, program.Schemas{
		Input: schemas.Input, Left: schemas.Left, Right: schemas.Right, Branch: schemas.Branch, State: schemas.State,
		Error: errorSchema, PartialOutput: send.partial,
	}, program.Output(shape))
	b.task.errors = append(b.task.errors, route.send)
	return route
}

// library returns the hash maps and secrets of the domain, and headers where rows have them, to programs.
func (b *Builder) library() program.Library {
	made := program.Library{HashMaps: make([]program.HashMap, len(b.env.HashMaps)), Headers: b.Headers, Caseless: b.Caseless}
	made.Secret = func(name string) (string, error) { return b.env.Secrets.Read(b.env.Revision.Domain, name) }
	for i, l := range b.env.HashMaps {
		made.HashMaps[i] = program.HashMap{Table: l.Table, Count: l.Count}
	}
	return made
}

// OpeningFailure tells which step of a build an opening failed in: bound content belongs to resources.
func OpeningFailure(node revision.Identity, cause error) error {
	step := stepConnector
	if errors.Is(cause, failure.CodeResourceMissing) || errors.Is(cause, failure.CodeUnknownResourceVersion) {
		step = stepResource
	}
	return buildFailure(step, node, cause)
}
