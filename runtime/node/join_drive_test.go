package node

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/generated/shape"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/dealer"
	"nervix/runtime/node/join"
	"nervix/runtime/node/kinds"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/relay"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/watermark"
)

// givenSides are the times that a test gives to a join.
type givenSides struct {
	join.Sides
	times           [2]join.SideTime
	dated           bool
	waitingFor      join.WaitingFor
	latest, resumed watermark.Resumable
}

func (s *givenSides) Deadline(waitingFor *join.WaitingFor) (int64, bool) {
	s.waitingFor = *waitingFor
	return 0, false
}

func (s *givenSides) Read(int64, *join.WaitingFor) [2]join.SideTime { return s.times }
func (s *givenSides) Dated(int) bool                                { return s.dated }
func (s *givenSides) Latest() watermark.Resumable                   { return s.latest }
func (s *givenSides) Resume(latest watermark.Resumable)             { s.resumed = latest }

// event is a row of either side. A key below 0 and an empty note are null.
type event struct {
	tenant      string
	key, id, at int64
	gone        bool
	note        string
	log         *ack.Log
	offset      int64
}

// Columns of an event, and the relays and schemas that a join has beside those of nodetest.Environment.
const (
	eventTenant = iota
	eventKey
	eventID
	eventGone
	eventNote

	leftRelay, rightRelay, pairRelay, missingRelay, failedRelay = 3, 4, 5, 6, 7
	eventSchema, pairSchema                                     = 3, 4
)

func eventLoad(register uint32, source revision.ColumnSource, column uint32) revision.Instruction {
	kind := [...]datatype.Kind{datatype.KindString, datatype.KindI64, datatype.KindI64, datatype.KindBool, datatype.KindString}[column]
	load := nodetest.Load(register, source, column, kind)[0]
	load.Nullable = true
	return load
}

func blockOf(instructions ...revision.Instruction) revision.Block {
	return revision.Block{Instructions: instructions, Result: instructions[len(instructions)-1].Register}
}

func filterOf(instructions ...revision.Instruction) *revision.Filter {
	return &revision.Filter{Registers: uint32(len(instructions)), Predicate: revision.Predicate{Block: blockOf(instructions...)}}
}

// joinPlan joins events by their keys. A pair is both ids and the right note; an error record has its message as the note.
func joinPlan(join revision.Join) *revision.Processor {
	const input, partner = revision.ColumnSourceInput, revision.ColumnSourceRight
	join.Right, join.RightSchema = 1, eventSchema
	join.LeftKey = revision.Values{Registers: 1, Blocks: []revision.Block{blockOf(eventLoad(0, input, eventKey))}}
	join.RightKey = revision.Values{Registers: 1, Blocks: []revision.Block{blockOf(eventLoad(0, partner, eventKey))}}
	if join.Match != revision.JoinMatchWithin {
		join.Delete = filterOf(eventLoad(0, partner, eventGone))
	}
	pair := func(note revision.Instruction) revision.Construction {
		return revision.Construction{Registers: 3, Operations: []revision.ConstructionOperation{
			&revision.AssignColumn{Output: 0, Value: blockOf(eventLoad(0, input, eventID))},
			&revision.AssignColumn{Output: 1, Value: blockOf(eventLoad(1, partner, eventID))},
			&revision.AssignColumn{Output: 2, Value: blockOf(note)},
		}}
	}
	failed := pair(nodetest.Load(2, revision.ColumnSourceError, shape.ErrorRecordMessage, datatype.KindString)[0])
	return &revision.Processor{
		Schema: eventSchema, Inputs: []revision.Input{{Relay: leftRelay}, {Relay: rightRelay}}, Operation: &join,
		Routes: []revision.Route{{
			Relay: pairRelay, Construction: pair(eventLoad(2, partner, eventNote)),
			OnError: revision.ErrorPolicy{Action: revision.ErrorActionSend, Relay: failedRelay, Construction: &failed},
		}},
	}
}

// joining is a join on the goroutine of the test, with the chain that it has written.
type joining struct {
	t     testing.TB
	plan  *revision.Processor
	part  partition.Part
	sides *givenSides
	// Each process begins with the blank environment, which prepare may change.
	blank   *operator.Environment
	prepare func(*operator.Environment)

	env     *operator.Environment
	clock   *nodetest.Clock
	task    *Task
	inboxes map[int]*relay.Inbox
	chain   []message.Chunk
}

func newJoining(t testing.TB, plan revision.Join) *joining {
	none := join.SideTime{Time: watermark.None, CaughtUp: watermark.None}
	j := &joining{t: t, plan: joinPlan(plan), part: partition.Whole, sides: &givenSides{times: [2]join.SideTime{none, none}}}
	j.blank, j.clock = nodetest.Environment(t)
	j.restart()
	return j
}

func (j *joining) planned() *revision.Node {
	identity := revision.Identity{Kind: revision.NodeKindJoin, Name: j.part.Name("joined")}
	return &revision.Node{Identity: identity, Branch: revision.BranchContract{Branched: true}, Plan: j.plan}
}

// restart begins another process from the chain.
func (j *joining) restart() {
	env, r := *j.blank, new(*j.blank.Revision)
	env.Revision, env.Clock, env.Saves, env.Branches = r, j.clock, true, []*branch.Registry{branch.NewRegistry(&r.Branches[0], &r.Schemas[1])}
	r.Schemas, r.Relays, env.Relays = slices.Clip(r.Schemas), slices.Clip(r.Relays), slices.Clip(env.Relays)
	j.env, j.inboxes = &env, map[int]*relay.Inbox{}
	text, number := datatype.Type{Kind: datatype.KindString}, datatype.Type{Kind: datatype.KindI64}
	r.Schemas = append(r.Schemas, revision.Schema{Fields: []revision.Field{
		{Name: "tenant", Type: text},
		{Name: "key", Type: number, Nullable: true},
		{Name: "id", Type: number},
		{Name: "gone", Type: datatype.Type{Kind: datatype.KindBool}},
		{Name: "note", Type: text, Nullable: true},
	}}, revision.Schema{Fields: []revision.Field{
		{Name: "own", Type: number, Nullable: true}, {Name: "partner", Type: number, Nullable: true}, {Name: "note", Type: text, Nullable: true},
	}})
	if j.prepare != nil {
		j.prepare(j.env)
	}
	for i, schema := range []uint32{eventSchema, eventSchema, pairSchema, eventSchema, pairSchema} {
		name, inbox := fmt.Sprint("relay", i), relay.NewInbox(func() int { return math.MaxInt32 }, make(chan struct{}, 1))
		r.Relays = append(r.Relays, revision.Relay{Name: name, Schema: schema, Branch: revision.BranchContract{Branched: true}})
		j.env.Relays, j.inboxes[leftRelay+i] = append(j.env.Relays, relay.New(name, columnar.ArrowSchema(&r.Schemas[schema]), 1)), inbox
		j.env.Relays[leftRelay+i].Attach(&relay.Consumer{Inbox: inbox, Attached: true})
	}
	restoring := restoringOf(j.env, j.planned())
	reader := nodestate.NewReader(nodestate.Place{}, restoring.Shape().Named, restoring.Add)
	for _, section := range j.chain {
		require.NoError(j.t, reader.Add(section.Bytes))
	}
	j.succeed(restoring.State(false))
}

// succeed gives a state to a new task.
func (j *joining) succeed(state *State) {
	var err error
	kind := kinds.Of(j.plan)
	plan, joins := j.plan.Operation.(*revision.Join)
	if joins {
		kind = join.Kind{Plan: plan, Sides: j.sides}
	}
	j.task, err = NewProcessor(j.env, j.planned(), j.plan, kind)
	require.NoError(j.t, err)
	j.task.namePaths()
	require.Zero(j.t, state.PassTo(j.task))
	j.task.work.Start()
	j.write(true)
}

// write adds to the chain, and returns the bytes.
func (j *joining) write(whole bool) (bytes int) {
	changes, err := j.task.Saved().Capture(j.t.Context(), whole)
	require.NoError(j.t, err)
	var section nodestate.Section
	for _, named := range changes.Named {
		table, err := named()
		require.NoError(j.t, err)
		section.Named = append(section.Named, table)
	}
	chunks, err := nodestate.Encode(section)
	require.NoError(j.t, err)
	if whole {
		j.chain = nil
	}
	for _, chunk := range chunks {
		j.chain, bytes = append(j.chain, chunk), bytes+len(chunk.Bytes)
	}
	if changes.Settled != nil {
		changes.Settled(nil)
	}
	return bytes
}

// split returns the heirs of the chain.
func (j *joining) split(count int) (heirs []*joining) {
	parts := make([]partition.Part, count)
	for i := range parts {
		parts[i] = partition.Part{Number: i, Count: count}
	}
	dealer := dealer.New(nodestate.Place{}, "by_tenant", parts)
	for _, section := range j.chain {
		require.NoError(j.t, dealer.Add(section.Bytes))
	}
	for i, part := range parts {
		share, err := dealer.Share(i)
		require.NoError(j.t, err)
		heirs = append(heirs, &joining{t: j.t, plan: j.plan, part: part, sides: j.sides, blank: j.blank, clock: j.clock, chain: share})
		heirs[i].restart()
	}
	return heirs
}

func (j *joining) batch(events []event) *batch.Batch {
	b := &batch.Batch{Schema: j.env.Relays[leftRelay].Schema, Rows: len(events)}
	builder := array.NewRecordBuilder(memory.DefaultAllocator, b.Schema)
	for _, e := range events {
		builder.Field(eventTenant).(*array.StringBuilder).Append(e.tenant)
		builder.Field(eventKey).(*array.Int64Builder).AppendValues([]int64{e.key}, []bool{e.key >= 0})
		builder.Field(eventID).(*array.Int64Builder).Append(e.id)
		builder.Field(eventGone).(*array.BooleanBuilder).Append(e.gone)
		builder.Field(eventNote).(*array.StringBuilder).AppendValues([]string{e.note}, []bool{e.note != ""})
		b.Low = append(b.Low, e.at)
	}
	b.Columns, b.High = builder.NewRecordBatch().Columns(), b.Low
	b.Keys.Table, b.Keys.Row, _ = j.env.Branches[0].Assign(b.Columns[:1], b.Rows, j.clock.Time)
	return b
}

// feed gives a side those of some events that belong to the partition.
func (j *joining) feed(side int, events ...event) *ack.Root {
	b, root := j.batch(events), ack.NewRoot(len(events), j.env.Tracker)
	root.Locate(func(i int) (*ack.Log, int64) { return events[i].log, events[i].offset })
	if b.Acks = ack.Records(root); j.part.Count > 1 {
		b = b.Partitions(j.part.Count)[j.part.Number]
	}
	if b != nil {
		j.task.take(j.t.Context(), side, b)
	}
	return root
}

// tick is one change by the given times.
func (j *joining) tick() (more bool) { return j.task.timed.Tick(j.t.Context(), j.clock.Time) }

// reach gives the sides their times, and returns what comes of it.
func (j *joining) reach(left, right int64) []string {
	j.sides.times[0].Time, j.sides.times[1].Time = left, right
	for j.tick() {
	}
	return j.sent()
}

// catchUp lets the right side catch up with the present.
func (j *joining) catchUp() []string {
	j.clock.Time++
	j.sides.times[1].CaughtUp = j.clock.Time
	return j.reach(j.sides.times[0].Time, j.sides.times[1].Time)
}

// sent writes, and returns the results.
func (j *joining) sent() []string {
	j.write(false)
	return j.published()
}

// published takes the pairs, the missing rows and the error records.
func (j *joining) published() (texts []string) {
	j.take(func(from int, b *batch.Batch) {
		for row := range b.Rows {
			cell := func(column int) string {
				return strings.Replace(b.Columns[column].ValueStr(row), array.NullValueStr, "-", 1)
			}
			switch from {
			case pairRelay:
				texts = append(texts, strings.TrimSuffix(cell(0)+" "+cell(1)+" "+cell(2), " -"))
			case missingRelay:
				texts = append(texts, cell(eventID)+" missing")
			default:
				_, code, _ := strings.Cut(cell(2), "join error ")
				code, _, _ = strings.Cut(code, ":")
				texts = append(texts, cell(0)+" "+cell(1)+" "+code)
			}
		}
	})
	return texts
}

func (j *joining) take(each func(from int, b *batch.Batch)) {
	j.task.release(j.t.Context())
	for _, from := range []int{pairRelay, missingRelay, failedRelay} {
		for b := j.inboxes[from].Take(); b != nil; b = j.inboxes[from].Take() {
			each(from, b)
			b.Acks.Resolve(nil)
		}
	}
}

func (j *joining) standing() operator.JoinStanding {
	standing, _ := j.task.Standing()
	return standing
}

func (j *joining) stored() int {
	rows, _ := j.task.holds()
	return rows
}

// waitingFor does what a restart has left, and returns what the join then waits for.
func (j *joining) waitingFor() join.WaitingFor {
	j.task.tick(j.t.Context())
	j.task.deadline()
	return j.sides.waitingFor
}

// numbered returns a batch without shares of events with the ids from the first one on. A function gives their keys and times.
func (j *joining) numbered(first, count int, of func(id int64) (key, at int64)) *batch.Batch {
	b := j.batch([]event{{tenant: "a", note: "sixteen letters."}})
	keys, ids, times := make([]int64, count), make([]int64, count), make([]int64, count)
	for i := range ids {
		ids[i] = int64(first + i)
		keys[i], times[i] = of(ids[i])
	}
	b.Columns, b.Rows, b.Low, b.High = columnar.TakeAll(b.Columns, make([]int32, count)), count, times, times
	for column, values := range map[int][]int64{eventKey: keys, eventID: ids} {
		b.Columns[column] = columnar.Fixed(arrow.PrimitiveTypes.Int64, count, nil, arrow.GetBytes(values))
	}
	return b
}

// load feeds a side the events with the ids from 0 on.
func (j *joining) load(side, count int, of func(id int64) (key, at int64)) {
	for first := 0; first < count; first += nodetest.Rows {
		j.task.take(j.t.Context(), side, j.numbered(first, min(nodetest.Rows, count-first), of))
	}
}
