package node

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/budget"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/program"
	"nervix/runtime/relay"
	"nervix/runtime/stopwatch"
)

// Task is the goroutine of one node: it takes batches from the inboxes, runs the operation, wakes
// for deadlines and serves requests between batches.
type Task struct {
	env *operator.Environment
	// host is the task itself, as its operation sees it.
	host *Host
	// identity is that of the declared step. unit also names the partition, which is part.
	identity, unit revision.Identity
	part           partition.Part
	work           operator.Operation
	notices        *connector.Notices // nil for a step that has none to give
	// source, timed, stateful and concluding are the other roles of the operation; nil where it has none.
	source     operator.Source
	timed      operator.Timed
	stateful   operator.Stateful
	concluding operator.Concluding
	clock      clock.Clock // of the operation's deadlines
	outputs    []*output
	// errors are the send sides of error and timeout routes; they buffer like outputs but take no rows of
	// their own.
	errors []*output
	inputs []*input
	// rightInputs counts the last inputs, which are the right side of a join.
	rightInputs int
	machine     program.Machine
	// readsClock tells that a program calls now().
	readsClock bool
	// redates is the answer of operator.Kind.Redates.
	redates bool
	// overtaken tells that the input of a replay has ended, and that no window waits for what the task retains.
	overtaken bool
	// datesBranches is set by DateBranches. gathering tells that Interleave processes the input gatheringFor,
	// and lastOfTag is its memory.
	datesBranches, gathering bool
	gatheringFor             int
	lastOfTag                *[2][tagSlots]int32
	// unbuilt is nil until an error record could not be built.
	unbuilt atomic.Pointer[unbuiltRows]
	// rows are those of the batch in process.
	rows operator.Rows
	// states is nil without materialized dependencies.
	states    *dependencies
	inherited []inherited
	// unrouted counts row errors that are not bound to a route.
	unrouted *errorCounter
	// messageErrors and generalErrors count for DESCRIBE.
	messageErrors, generalErrors atomic.Uint64

	// key and branches are those of a branched processor.
	key        *revision.Schema
	branches   *branch.Registry
	branchName string
	meaning    *revision.StateMeaning // of the saved state; never nil where there is one
	// writeAhead is nil unless the operation is stateful. During a change of the transform, staging keeps the output of the
	// routes back, persisting lets it be stored, and taking tells that the rows in process were taken over.
	writeAhead                  *writeAhead
	staging, persisting, taking bool
	persistBytes                int64 // bytes of the results of that change
	postponed                   []postponed
	// positions is the memory of Rows.Positions; nil unless the transform reads them.
	positions []ack.Position
	// results knows the stored results that are on their way, if the task expects them to wait for a clock.
	results ack.Limit

	// forSubscribers tells that the task carries rows to subscriptions, whose loss is not that of records.
	forSubscribers bool
	// needs are those of the task, and asked those of the tasks downstream. See Link.
	needs    operator.Needs
	followed [2]Followed
	asked    atomic.Uint32
	counted  atomic.Bool                 // another task has asked for positions
	upstream [2]atomic.Pointer[upstream] // by side
	barriers barriers
	worked   int // what was taken from the backlog so far

	accounts accounts
	watch    *stopwatch.Watch
	opened   bool
	awaited  awaited

	notify   chan struct{}
	requests chan request
	offered  atomic.Pointer[func(context.Context)] // a hot change that is not applied yet
	// dropped are evicted branches whose state is still here.
	dropLock sync.Mutex
	dropped  []*branch.Key
	cancel   context.CancelFunc
	ended    chan struct{}
	mode     atomic.Uint32 // a Mode
	hurried  atomic.Bool   // some of the rows that wait here may be
	// working is true while a batch is being processed; pending counts buffered rows after it.
	working  atomic.Bool
	pending  atomic.Int64
	moves    atomic.Uint64
	retained atomic.Int64  // rows; see Retains
	skipped  atomic.Uint64 // rows; see Skipped
	readings operator.Readings
	lost     int // rows that ended with the task for good
	evicted  int // rows on their way that ended with their branches
}

// input is one consumed relay.
type input struct {
	relay    *relay.Relay
	consumer *relay.Consumer
	where    *program.Filter
	received *operator.Edge // nil for inlets and outlets
	collect  timedBuffer
}

// request runs on the task's goroutine between batches.
type request struct {
	run  func(ctx context.Context)
	done chan struct{}
}

// requestQueue bounds the requests that wait for a busy node.
const requestQueue = 16

func newTask(env *operator.Environment, unit revision.Identity) *Task {
	t := &Task{env: env, identity: unit, unit: unit, clock: env.Clock, watch: stopwatch.New()}
	t.host = (*Host)(t)
	t.identity.Name, t.part = partition.Parse(unit.Name)
	t.unrouted = newErrorCounter(env, t.identity, revision.ErrorActionLog)
	t.notify, t.requests, t.ended = make(chan struct{}, 1), make(chan request, requestQueue), make(chan struct{})
	for side := range t.upstream {
		t.upstream[side].Store(newUpstream(hop{task: t}))
	}
	return t
}

// Identity returns the kind and name of the node in its revision.
func (t *Task) Identity() revision.Identity { return t.unit }

// Attach makes the task a consumer of its inputs: what is published from now on is kept for it. All tasks
// of a graph are attached before the first one runs, because a relay without consumers acknowledges rows at once.
func (t *Task) Attach() {
	t.open()
	for _, in := range t.inputs {
		in.relay.Attach(in.consumer)
	}
}

// open makes the inboxes ready for batches, once.
func (t *Task) open() {
	if !t.opened {
		t.opened = true
		t.openAccounts()
		t.namePaths()
		t.heedSources()
	}
}

// Start runs the task, which must be attached.
func (t *Task) Start() {
	ctx, cancel := context.WithCancel(context.Background())
	t.start(ctx, cancel)
	go t.run(ctx)
}

func (t *Task) start(ctx context.Context, cancel context.CancelFunc) {
	if t.states != nil {
		t.states.start()
	}
	t.cancel, t.machine.Work = cancel, budget.Work{Done: ctx.Done(), Account: t.accounts.scratch}
	if !t.awaited.wanted {
		t.work.Start()
	}
}

// Halt ends the work of tasks and waits for it; they stay attached until Stop. Tasks that publish to each
// other are halted together: a row that met no consumer any more would be acknowledged.
func Halt(tasks []*Task) {
	for _, task := range tasks {
		task.cancel()
	}
	for _, task := range tasks {
		<-task.ended
	}
}

// Stop ends the task, halting it if it runs. What it still holds is acknowledged negatively with err.
func (t *Task) Stop(err error) {
	Halt([]*Task{t})
	for _, in := range t.inputs {
		in.relay.Detach(in.consumer)
	}
	for _, in := range t.inputs {
		t.host.GiveUpAll(in.consumer.Inbox.Close(), err)
	}
	if t.states != nil {
		t.states.stop(err)
	}
	t.forget()
	t.work.Stop(err)
	for b := range t.buffers() {
		t.host.GiveUpAll(b.buffer.TakeAll(), err)
	}
	t.closeAccounts()
	t.host.reportLoss(err)
}

// Refuse attaches a stopped task again, so that the rows for it fail until the returned function is called. A relay
// without it would acknowledge them.
func (t *Task) Refuse() (detach func()) {
	t.Attach()
	return func() {
		for _, in := range t.inputs {
			in.relay.Detach(in.consumer)
		}
	}
}

// Call runs a function on the task's goroutine and waits for it. A task that has ended gives
// relay.ErrClosed, whatever the context.
func (t *Task) Call(ctx context.Context, run func(ctx context.Context)) error {
	select {
	case <-t.ended:
		return relay.ErrClosed
	default:
	}
	req := request{run: run, done: make(chan struct{})}
	select {
	case t.requests <- req:
	case <-ctx.Done():
		return ctx.Err()
	case <-t.ended:
		return relay.ErrClosed
	}
	select {
	case <-req.done:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-t.ended:
		return relay.ErrClosed
	}
}

// Flush processes what is queued and publishes everything buffered. What arrives meanwhile is not
// waited for: a busy input could hold the caller for ever.
func (t *Task) Flush(ctx context.Context) error {
	return t.Call(ctx, func(ctx context.Context) {
		t.host.ProcessQueued(ctx, context.Background())
		t.states.retry(ctx)
		t.work.Flush(ctx)
		t.awaitWrite(ctx)
		t.flushRoutes(ctx)
		t.measure()
	})
}

// Drop tells the task that branches were evicted. It does not wait: their state goes after the
// work that runs now.
func (t *Task) Drop(keys []*branch.Key) {
	t.dropLock.Lock()
	t.dropped = append(t.dropped, keys...)
	t.dropLock.Unlock()
	t.wakeUp()
}

// forget drops the state of the branches that were evicted since the last call.
func (t *Task) forget() {
	t.dropLock.Lock()
	keys := t.dropped
	t.dropped = nil
	t.dropLock.Unlock()
	t.drop(keys)
}

func (t *Task) drop(keys []*branch.Key) {
	if len(keys) == 0 {
		return
	}
	for b := range t.buffers() {
		t.host.GiveUpAll(b.buffer.Drop(keys), ack.ErrEvicted)
	}
	t.states.drop(keys)
	t.work.Drop(keys)
}

// Idle reports whether nothing is decoded, queued, processed or buffered. It looks in the order in which rows move.
func (t *Task) Idle() bool {
	if busy, unpolled, _ := t.activity(); busy || unpolled > 0 {
		return false
	}
	return t.Queued() == 0 && !t.working.Load() && t.pending.Load() == 0
}

// Moves counts the batches that the node took or published so far. While it stands still for all
// tasks of a graph, no row goes from one to another.
func (t *Task) Moves() uint64 {
	_, _, outside := t.activity()
	return t.moves.Load() + outside
}

// Pending is the number of rows that are collected, or in the route buffers.
func (t *Task) Pending() int { return int(t.pending.Load()) }

// Retains returns the number of rows in the state, with the results that no consumer has taken yet.
func (t *Task) Retains() int { return int(t.retained.Load()) }

// Readings returns the figures that the transform shows.
func (t *Task) Readings() *operator.Readings { return &t.readings }

// Now returns the domain time. It is safe for concurrent use.
func (t *Task) Now() int64 { return t.clock.Now() }

// Queued is the number of batches in the inboxes.
func (t *Task) Queued() int {
	queued := 0
	for _, in := range t.inputs {
		queued += in.consumer.Inbox.Len()
	}
	return queued
}

// backlog bounds the steps that the work which waits now needs.
func (t *Task) backlog() int { return t.unpolled() + t.Queued() }

func (t *Task) unpolled() int {
	_, rows, _ := t.activity()
	return rows
}

func (t *Task) activity() (busy bool, unpolled int, moves uint64) {
	if t.source == nil {
		return false, 0, 0
	}
	return t.source.Activity()
}

func (t *Task) deadline() (int64, bool) {
	if t.timed == nil {
		return 0, false
	}
	return t.timed.Deadline()
}

// holds returns the rows and the bytes of the state.
func (t *Task) holds() (rows int, bytes int64) {
	if t.stateful == nil {
		return 0, 0
	}
	return t.stateful.Holds()
}

func (t *Task) run(ctx context.Context) {
	defer close(t.ended)
	ctx = t.watch.In(ctx)
	defer t.watch.Resume(t.watch.Begin(message.OccupationWorking))
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	if t.awaited.wanted && !t.awaitState(ctx) {
		return
	}
	if t.stateful != nil {
		t.locked(t.stateful.ForgetEnded)
	}
	t.release(ctx)
	t.processInherited(ctx)
	for ctx.Err() == nil {
		t.serve(ctx)
		t.forget()
		worked := t.step(ctx)
		t.hurry(ctx)
		t.wake(ctx)
		t.measure()
		if worked {
			continue
		}
		wait := t.sleep()
		timer.Reset(wait)
		t.env.Alarm.Within(wait)
		working := t.watch.Begin(t.resting())
		select {
		case <-ctx.Done():
		case <-t.notify:
		case <-timer.C:
		case req := <-t.requests:
			t.watch.Resume(working)
			t.answer(ctx, req)
			continue
		}
		t.watch.Resume(working)
	}
}

// serve answers the requests that wait.
func (t *Task) serve(ctx context.Context) {
	for {
		select {
		case req := <-t.requests:
			t.answer(ctx, req)
		default:
			return
		}
	}
}

func (t *Task) answer(ctx context.Context, req request) {
	t.adoptOffered(ctx)
	req.run(ctx)
	close(req.done)
}

// step processes one batch from each input and reports whether there was any.
func (t *Task) step(ctx context.Context) bool {
	worked := false
	t.working.Store(true)
	for i, in := range t.inputs {
		b := in.consumer.Inbox.Take()
		if b == nil {
			continue
		}
		worked = true
		t.moves.Add(1)
		if in.received != nil {
			in.received.Count(b)
		}
		t.adoptOffered(ctx) // after Take: the batch may be younger than the change
		t.take(ctx, i, b)
	}
	if worked {
		t.worked++
	} else if t.source != nil {
		var rows int
		rows, worked = t.source.Poll(ctx)
		if worked {
			t.worked += rows
			t.moves.Add(1)
		}
	}
	t.measure()
	t.working.Store(false)
	return worked
}

// forgetEvicted drops what rows of an ended branch may have created again.
func (t *Task) forgetEvicted(b *batch.Batch) {
	var ended []*branch.Key
	for _, key := range b.Keys.Table {
		if key.Evicted() {
			ended = append(ended, key)
		}
	}
	t.drop(ended)
}

// wake does what is due: collected input, ticks of the operation and flushes of the routes.
func (t *Task) wake(ctx context.Context) {
	t.adoptOffered(ctx)
	t.states.retry(ctx)
	t.processDue(ctx)
	t.release(ctx)
	t.tick(ctx)
	for out := range t.buffered() {
		out.flushDue(ctx)
	}
	t.passBarriers(ctx)
}

func (t *Task) tick(ctx context.Context) {
	for {
		deadline, pending := t.deadline()
		if !pending {
			return
		}
		now := t.clock.Now()
		if deadline > now || !t.timed.Tick(ctx, now) || ctx.Err() != nil {
			return
		}
	}
}

// sleep is the time on the wall until something is due.
func (t *Task) sleep() time.Duration {
	wait := time.Hour
	if again, pending := t.untilAgain(); pending {
		wait = again
	}
	if deadline, pending := t.deadline(); pending {
		wait = min(wait, t.clock.Until(deadline))
	}
	for b := range t.buffers() {
		if deadline, pending := b.buffer.Deadline(); pending {
			wait = min(wait, b.clock.Until(deadline))
		}
	}
	return wait
}

// measure publishes the count of collected and buffered rows for drains and metrics.
func (t *Task) measure() {
	pending, stored, bytes := t.writeAhead.measure()
	if t.stateful != nil {
		rows, state := t.stateful.Holds()
		t.retained.Store(int64(stored + rows))
		t.accounts.state.Set(state + bytes)
	}
	pending += t.work.Held()
	for b := range t.buffers() {
		pending += b.buffer.Rows()
	}
	t.pending.Store(int64(pending))
	t.accountRoutes()
}

// SetMode adds a mode to those of the task, or takes it away. It does not wait for the task.
func (t *Task) SetMode(mode operator.Mode, on bool) {
	if on {
		t.mode.Or(uint32(mode))
	} else {
		t.mode.And(^uint32(mode))
	}
	t.wakeUp()
}

// in reports whether the task is in any of the modes.
func (t *Task) in(modes operator.Mode) bool { return operator.Mode(t.mode.Load())&modes != 0 }
