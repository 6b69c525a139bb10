package node

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/guest"
	"nervix/runtime/guest/wire"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/wasm"
	"nervix/runtime/node/wasmprocessor"
	"nervix/runtime/store/nodestate"
)

type smallGuests struct{}

func (smallGuests) Directory(string, revision.ResourceVersion) (string, error) {
	return "testdata", nil
}

// The orders of obedient.wat.
const (
	onlyEmits = 0
	counts    = 1
	setsTimer = 2
)

// obeying is a processor with that guest, whose rows come from one log.
type obeying struct {
	*driven
	log *ack.Log
}

func obedient(resets ...revision.Reset) *revision.Processor {
	route := benchForward
	route.Flush, route.OnError = nil, revision.ErrorPolicy{Action: revision.ErrorActionLog}
	route.Construction = revision.Construction{Registers: 2, Operations: []revision.ConstructionOperation{
		&revision.AssignColumn{Output: 0, Value: revision.Block{Instructions: nodetest.Load(0, revision.ColumnSourceGenerated, 0, datatype.KindString)}},
		&revision.AssignColumn{Output: 1, Value: revision.Block{Instructions: nodetest.Load(1, revision.ColumnSourceGenerated, 1, datatype.KindI64), Result: 1}},
	}}
	return &revision.Processor{
		Inputs: []revision.Input{{}}, Routes: []revision.Route{route},
		Operation: &revision.Guest{Path: "obedient.wasm", Fuel: 1 << 40, Memory: 1 << 20, ResetRejected: true, GlobalError: revision.ErrorActionLog, Resets: resets},
	}
}

func driveObedient(t *testing.T) obeying {
	env, clock := nodetest.Environment(t)
	env.Content, env.Guests = smallGuests{}, guest.NewEngine(guest.Config{})
	d := obeying{driveIn(t, env, clock, obedient()), &ack.Log{ID: 1}}
	d.task.work.Start()
	t.Cleanup(func() { d.task.work.Stop(ack.ErrStopped) })
	return d
}

func (d obeying) guests() *wasm.Set {
	return d.task.stateful.SavedPart().(*wasm.Set)
}

func (d obeying) key(tenant string) *branch.Key {
	return d.env.Branches[0].Find(`{"tenant":"` + tenant + `"}`)
}

// row is one that the guest emits as it is, if it is the next of its branch.
func (d obeying) row(tenant string, offset int64, does byte) (*batch.Batch, *ack.Root) {
	b, root := d.batch(order{tenant, offset})
	root.Locate(func(int) (*ack.Log, int64) { return d.log, offset })
	routed, token := wire.Routed{Relay: "out", Columns: []wire.Reference{{}, {Index: 1}}}, uint64(1)
	if known := d.guests().Find(b.Keys.Table[0]); known != nil {
		token = known.Tokens.Next
	}
	routed.Add(token)
	text := append([]byte{does}, wire.EncodeOutput(nil, wire.Earlier, &routed, nil, nil)...)
	b.Columns[0] = columnar.Strings(1, nil, []int32{0, int32(len(text))}, text)
	return b, root
}

func (d obeying) give(tenant string, offset int64, does byte) *ack.Root {
	b, root := d.row(tenant, offset, does)
	d.task.take(d.t.Context(), 0, b)
	return root
}

// succeed stops the task, and gives its state to one that has not started.
func (d obeying) succeed(plan *revision.Processor) {
	d.task.work.Stop(ack.ErrStopped)
	state := d.task.TakeState()
	d.task = d.prepare(plan)
	state.PassTo(d.task)
}

// restore replaces the task by one that has not started, and has what a whole write holds.
func (d obeying) restore() {
	d.task.work.Stop(ack.ErrStopped)
	changes, err := d.task.Saved().Capture(d.t.Context(), true)
	require.NoError(d.t, err)
	restoring := restoringOf(d.env, &revision.Node{Branch: revision.BranchContract{Branched: true}, Plan: obedient()})
	require.NoError(d.t, restoring.Add(sectionOf(d.t, changes)))
	d.task = d.prepare(obedient())
	restoring.State(false).PassTo(d.task)
}

// A checkpointer begins before its task, with a whole write. Later ones only have the branches that change.
func TestWriteBeforeTheStartKeepsTheTimersOfGuests(t *testing.T) {
	d := driveObedient(t)
	d.give("a", 0, counts|setsTimer)
	d.restore()
	d.restore()
	d.task.work.Start()
	d.at(20)
	require.Equal(t, []byte{101}, d.guests().Find(d.key("a")).Save)
}

func TestTimerThatAStopCutsShortFiresAfterTheStart(t *testing.T) {
	d := driveObedient(t)
	d.give("a", 0, counts|setsTimer)
	d.clock.Time = 15
	d.give("a", 1, setsTimer)
	d.task.SetMode(operator.Stopping, true)
	d.at(30)
	b := d.guests().Find(d.key("a"))
	require.Equal(t, []any{[]byte{1}, int64(2)}, []any{b.Save, b.LastHandle})
	_, pending := d.task.deadline()
	require.False(t, pending, "the stop does not wait for it again")

	d.succeed(obedient())
	d.task.work.Start()
	d.at(30)
	require.Equal(t, []byte{201}, b.Save)
}

func TestTimerOfARejectedSaveEndsWithIt(t *testing.T) {
	d := driveObedient(t)
	d.give("a", 0, counts)
	d.give("a", 1, counts|setsTimer)
	d.give("b", 2, counts) // takes the instance
	d.at(20)
	b := d.guests().Find(d.key("a"))
	require.EqualValues(t, 1, b.Generation)
	require.Empty(t, b.Save)
}

// The timer is all that is left of the row.
func TestRowThatSetsATimerWaitsForItsWrite(t *testing.T) {
	d := driveObedient(t)
	d.env.Saves = true
	root := d.give("a", 0, setsTimer)
	require.Empty(t, d.published(1))
	require.Equal(t, "open", nodetest.Outcomes(root))
	changes, err := d.task.Saved().Capture(t.Context(), true)
	require.NoError(t, err)
	changes.Settled(nil)
	require.Equal(t, "<nil>", nodetest.Outcomes(root))
}

// A row that has taken its share along once, and is stored when it comes again, would have two positions.
func TestStateBehindAGuestKnowsARepeatedRow(t *testing.T) {
	d := driveObedient(t)
	Link([]*Task{d.task, d.prepare(&revision.Processor{Inputs: []revision.Input{{Relay: 1}}, Operation: &revision.Reorderer{}})})
	d.give("a", 0, onlyEmits)
	d.give("a", 1, counts)
	require.Equal(t, "<nil>", nodetest.Outcomes(d.give("a", 0, onlyEmits)))
	positions := map[ack.Position]int64{}
	for b := d.inboxes[1].Take(); b != nil; b = d.inboxes[1].Take() {
		positions[b.Acks.Row(0).Position()] = b.Columns[1].(*array.Int64).Value(0)
	}
	require.Len(t, positions, 2)
}

func TestGuestWithoutStatePassesSharesOn(t *testing.T) {
	d := driveObedient(t)
	d.env.Saves = true
	Link([]*Task{d.task})
	root := d.give("a", 0, onlyEmits)
	require.Equal(t, "open", nodetest.Outcomes(root))
	require.Len(t, d.published(1), 1)
	require.Equal(t, "<nil>", nodetest.Outcomes(root))
}

// It would meet neither the save of its own life nor that of the next.
func TestQueuedRowOfAnEvictedBranchComesAgain(t *testing.T) {
	d := driveObedient(t)
	d.give("a", 0, counts)
	require.Len(t, d.published(1), 1)
	key := d.key("a")
	queued, root := d.batch(order{"a", 1})
	d.evict("a")
	late, _ := d.row("a", 1, counts)
	queued.Columns = late.Columns
	require.True(t, key.Evicted())
	d.task.take(t.Context(), 0, queued)
	require.Empty(t, d.published(1))
	require.ErrorIs(t, root.Err(0), ack.ErrEvicted)
}

// The flush may bring out what the save has of acknowledged rows.
func TestHaltLeavesAResetAndItsFlushToTheSuccessor(t *testing.T) {
	d := driveObedient(t)
	d.give("a", 0, counts)
	plan := obedient(revision.Reset{Number: 1})
	require.True(t, d.task.Adopt(d.prepare(plan)))
	halted, cancel := context.WithCancel(t.Context())
	cancel()
	d.task.wake(halted)
	b := d.guests().Find(d.key("a"))
	require.Equal(t, []byte{1}, b.Save)

	d.succeed(plan)
	d.task.work.Start()
	require.Same(t, b, d.guests().Unflushed())
	d.at(2)
	require.Empty(t, b.Save)
	require.EqualValues(t, 1, b.Generation)
}

// serve runs a call that waits for the goroutine of the task.
func (d obeying) serve(call func() error) error {
	answer := make(chan error)
	go func() { answer <- call() }()
	d.task.answer(d.t.Context(), <-d.task.requests)
	return <-answer
}

func (d obeying) tryReset() error {
	return d.serve(func() error {
		return wasmprocessor.TryReset(d.t.Context(), d.task.Transform(), nil, time.Now().Add(time.Hour))
	})
}

func TestTrialOfAResetChangesNothing(t *testing.T) {
	d := driveObedient(t)
	d.give("a", 0, counts|setsTimer)
	b := d.guests().Find(d.key("a"))
	running := b.Instance
	require.NoError(t, d.tryReset())
	require.Same(t, running, b.Instance)

	starved := obedient()
	starved.Operation.(*revision.Guest).Fuel = 1
	d.succeed(starved)
	d.task.work.Start()
	require.ErrorIs(t, d.tryReset(), failure.CodeGuestFuelExhausted)
	require.Equal(t, []any{[]byte{1}, uint64(0), 1}, []any{b.Save, b.Generation, len(b.Timers)})

	starved.Operation.(*revision.Guest).Resets = []revision.Reset{{Number: 1}}
	d.succeed(starved)
	d.task.work.Start()
	require.ErrorIs(t, d.serve(func() error { return wasmprocessor.AwaitResets(t.Context(), d.task.Transform()) }), failure.CodeResetUnusable)
}

func TestResetIsCompleteWithARunningGuestAndAConfirmedWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := driveObedient(t)
		d.give("a", 0, counts)
		d.env.Saves = true
		d.succeed(obedient(revision.Reset{Number: 1}))
		d.task.work.Start()
		done := make(chan error, 1)
		go func() {
			done <- d.serve(func() error { return wasmprocessor.AwaitResets(t.Context(), d.task.Transform()) })
		}()
		synctest.Wait()
		changes, err := d.task.Saved().Capture(t.Context(), true)
		require.NoError(t, err)
		synctest.Wait()
		require.Empty(t, done)
		changes.Settled(nil)
		require.NoError(t, <-done)
		shown := wasmprocessor.Inspect(d.task.Transform())
		require.Equal(t, []any{int64(1), uint64(1), 0}, []any{shown.Instances, shown.Largest[0].Generation, shown.Largest[0].Bytes})
		require.NoError(t, wasmprocessor.AwaitResets(t.Context(), d.task.Transform()), "a later installation does not wait for the task")
	})
}

// Rows of a branch without state were too large together, and wait for the end of the change in which another is taken over.
func TestResultIsStoredWhileOtherRowsArePostponed(t *testing.T) {
	d := driveObedient(t)
	d.env.Saves = true
	b, _ := d.batch(order{"b", 7})
	waiting := &operator.Rows{Low: b.Low, High: b.High, Keys: b.Keys, Acks: b.Acks}
	waiting.Frame.Rows, waiting.Frame.Generated = 1, b.Columns
	d.task.postponed = []postponed{{d.task.outputs[0], waiting}}
	d.give("a", 0, counts)
	require.Equal(t, []string{"b 7"}, d.published(1))
	require.Equal(t, 1, d.retained())
}

func sectionOf(t *testing.T, changes nodestate.Changes) (section nodestate.Section) {
	for _, build := range changes.Named {
		table, err := build()
		require.NoError(t, err)
		section.Named = append(section.Named, table)
	}
	return section
}

func TestFileThatIsNoModuleFailsTheBuild(t *testing.T) {
	env, files := nodetest.Mounting(t, connector.System{}), t.TempDir()
	env.Content, env.Guests = nodetest.Place(files), guest.NewEngine(guest.Config{})
	require.NoError(t, os.WriteFile(filepath.Join(files, "g.wasm"), []byte("\x00asm"), 0o600))
	_, err := newProcessor(env, &revision.Node{Identity: revision.Identity{Name: "g"}}, &revision.Processor{
		Inputs: []revision.Input{{Relay: 0}}, Operation: &revision.Guest{Path: "g.wasm"},
	})
	require.ErrorIs(t, err, failure.CodeGuestInvalid)
	var step *failure.BuildStep
	require.ErrorAs(t, err, &step)
	require.Equal(t, "resource", step.Step)
}
