package offline

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/codec/document"
	"nervix/runtime/connector"
	"nervix/runtime/execution"
	"nervix/runtime/guest"
	"nervix/runtime/hashmap"
	"nervix/runtime/node"
	"nervix/runtime/node/operator"
	"nervix/runtime/relay"
	"nervix/runtime/report"
	"nervix/runtime/store/content"
)

// Config is what a replay runs with. All functions are called on the goroutine of its owner.
type Config struct {
	Content content.Library
	Secrets content.Secrets
	// Guests runs WASM processors; it may be nil.
	Guests *guest.Engine
	// Report gets the failures of rows and steps.
	Report func(report.Event)
	// Relays get the batches of relays, and Emitters the messages of emitters, by name. An error ends the replay.
	Relays   map[string]func(*batch.Batch) error
	Emitters map[string]func([]connector.Message) error
	// Askers stand in for the systems of lookups, by the names of their joins. A row that reaches any other ends the replay.
	Askers map[string]connector.Asker
	// Start is the time at which the clock begins when no record tells one.
	Start int64
}

// Replay runs a revision on recorded input, without a system to connect to and without waiting.
//
// It runs the tasks of a server, but on the goroutine of its owner and in a fixed order, so that equal input gives
// equal output. Its clock jumps from one record or deadline to the next, and stands still while the graph works.
// No relay is bounded, because nobody could make room: the graph is emptied after each group of records instead.
type Replay struct {
	config Config
	domain *execution.Domain
	tasks  []*node.Task
	joins  []*node.Task
	clock  *clock.Manual
	taps   []tap
	// expiries holds for each declared branch the time at which one of its concrete branches may end.
	expiries []int64
	// inTurns tells that rows carry their turns, of which turn is the next number. See planTurns for the other two.
	inTurns, datedBranches bool
	turn                   int64
	interleaving           []*node.Task

	begun bool
	muted bool
	err   error
}

// lastTime is where the clock of a replay stops. Deadlines beyond the range of DATETIME are cut to its end, and one that
// came due there would be due again for ever.
const lastTime = math.MaxInt64 - 1

// tap is a consumer that hands the batches of a relay to the owner.
type tap struct {
	inbox *relay.Inbox
	take  func(*batch.Batch) error
}

// Leftover counts the rows that a step has not passed on as usual by the end of a replay.
type Leftover struct {
	Node revision.Identity
	// Retained rows lie in windows that are not full. Waiting ones never got their materialized state.
	Retained, Waiting int
	// Missing rows have found no partner in a join.
	Missing int64
}

// NewReplay builds a running revision. It uses no client: sources deliver what Play reads, and sinks what Emitters take.
func NewReplay(ctx context.Context, desired *revision.ExecutionRevision, config Config) (*Replay, error) {
	families, err := metric.New(prometheus.NewRegistry())
	if err != nil {
		return nil, err
	}
	r := &Replay{config: config, clock: clock.NewManual(math.MinInt64), expiries: make([]int64, len(desired.Branches))}
	local := *desired
	local.Clock, local.Clients = nil, make([]revision.Client, len(desired.Clients))
	for i := range local.Clients {
		local.Clients[i].Name = desired.Clients[i].Name
	}
	r.domain, err = execution.Offline(ctx, &local, execution.Config{
		Connectors: r.connectors(&local), Content: config.Content, Secrets: config.Secrets, Guests: config.Guests, Reporter: replayReporter{r}, Metrics: families,
		DrainTimeout: time.Hour, Wall: r.clock.Wall(),
	})
	if err != nil {
		return nil, err
	}
	snapshot := r.domain.Snapshot()
	r.tasks = snapshot.Tasks
	r.joins = slices.DeleteFunc(slices.Clone(r.tasks), func(task *node.Task) bool { return !task.Joins() })
	for i := range desired.Relays {
		name := desired.Relays[i].Name
		target := snapshot.Relays[name]
		target.SetCapacity(relay.Unbounded)
		if take := config.Relays[name]; take != nil {
			inbox := relay.NewInbox(target.Capacity, make(chan struct{}, 1))
			target.Attach(&relay.Consumer{Inbox: inbox})
			r.taps = append(r.taps, tap{inbox, take})
		}
	}
	return r, nil
}

// Table returns the content of a hash map of the revision.
func (r *Replay) Table(name string) *hashmap.Table { return r.domain.Snapshot().HashMaps[name].Table }

// Now is the time of the clock; false before the first records or Advance.
func (r *Replay) Now() (int64, bool) { return r.clock.Now(), r.begun }

// begin starts the tasks at a time, unless they run.
func (r *Replay) begin(ctx context.Context, at int64) {
	if r.begun {
		return
	}
	r.begun = true
	r.clock.Advance(min(at, lastTime))
	for i := range r.expiries {
		r.expiries[i] = at
	}
	for _, task := range r.tasks {
		task.Attach()
	}
	timeless := node.Timeless(r.tasks)
	for _, task := range r.tasks {
		task.Begin(ctx, timeless)
	}
	r.settle(ctx)
}

// Advance lets time pass up to an instant, with everything that becomes due on the way.
func (r *Replay) Advance(ctx context.Context, to int64) error {
	to = min(to, lastTime)
	r.begin(ctx, to)
	for r.err == nil && r.clock.Now() < to {
		next, _ := r.nextStop(r.tasks)
		r.clock.Advance(min(to, next, r.nextExpiry()))
		r.settle(ctx)
		r.expire(ctx)
	}
	return r.err
}

// Finish ends the input. Generators stop, and time passes until no window with a duration is open and no
// row waits for a deadline. No branch expires meanwhile. It returns what is left then.
func (r *Replay) Finish(ctx context.Context) ([]Leftover, error) {
	r.begin(ctx, r.config.Start)
	for _, task := range r.tasks {
		task.SetMode(operator.Suspended, true)
	}
	r.runOut(ctx)
	var left []Leftover
	for _, task := range r.tasks {
		task.ReportEvicted()
		join, _ := task.Standing()
		if retained, waiting := task.Left(); retained+waiting > 0 || join.Missing > 0 {
			left = append(left, Leftover{task.Identity(), retained, waiting, join.Missing})
		}
	}
	return left, r.err
}

// runOut lets time pass until nothing has a deadline. Rows that no time sets free hold windows open only as long as
// anything else still moves. Windows that wait for the end of the input close when no more rows can reach them.
func (r *Replay) runOut(ctx context.Context) {
	for r.err == nil {
		var holder *node.Task
		free := slices.DeleteFunc(slices.Clone(r.tasks), func(task *node.Task) bool {
			by := task.HeldBy()
			holder = cmp.Or(holder, by)
			return by != nil
		})
		next, pending := r.nextStop(free)
		if pending && next <= lastTime {
			r.clock.Advance(next)
			r.settle(ctx)
			continue
		}
		switch ending := node.NextToConclude(r.tasks); {
		case ending != nil:
			if pending {
				r.empty(ctx)
			}
			for more := true; more && r.err == nil; r.settle(ctx) {
				more = ending.Conclude(ctx)
			}
		case holder != nil:
			holder.Overtake()
		default:
			if pending {
				r.empty(ctx)
			}
			return
		}
	}
}

// empty passes on the rows whose deadlines never come. Each round takes them through one more task at least.
func (r *Replay) empty(ctx context.Context) {
	for range r.tasks {
		for _, task := range r.tasks {
			task.Empty(ctx)
		}
		r.settle(ctx)
	}
}

// Close gives up what the steps still hold.
func (r *Replay) Close() {
	r.muted = true
	if r.begun {
		for _, task := range r.tasks {
			task.Stop(ack.ErrStopped)
		}
	}
}

// nextStop returns the next deadline of a task. It is later than the clock, so that time always passes.
func (r *Replay) nextStop(tasks []*node.Task) (next int64, pending bool) {
	next = math.MaxInt64
	for _, task := range tasks {
		if at, stops := task.Stops(); stops {
			next, pending = min(next, at), true
		}
	}
	return max(next, clock.Add(r.clock.Now(), 1)), pending
}

// settle steps the tasks until none has anything to do at this time.
func (r *Replay) settle(ctx context.Context) { r.settleExcept(ctx, nil) }

// settleExcept is settle while some tasks stand still.
func (r *Replay) settleExcept(ctx context.Context, held []*node.Task) {
	for busy := true; busy && r.err == nil; {
		busy = false
		for _, task := range r.tasks {
			busy = !slices.Contains(held, task) && task.Step(ctx) || busy
		}
		for _, t := range r.taps {
			for b := t.inbox.Take(); b != nil && r.err == nil; b = t.inbox.Take() {
				r.err = t.take(b)
			}
		}
		if r.err == nil {
			r.err = ctx.Err()
		}
	}
}

func (r *Replay) nextExpiry() int64 {
	next, snapshot := int64(math.MaxInt64), r.domain.Snapshot()
	for i, at := range r.expiries {
		if at < next && snapshot.Branches[snapshot.Revision.Branches[i].Name].Len() > 0 {
			next = at
		}
	}
	return next
}

// expire ends the branches that have been idle for their TTL.
func (r *Replay) expire(ctx context.Context) {
	now, snapshot := r.clock.Now(), r.domain.Snapshot()
	for i, at := range r.expiries {
		if at > now {
			continue
		}
		gone, wait := snapshot.Branches[snapshot.Revision.Branches[i].Name].Expire(now)
		r.expiries[i] = clock.Add(now, int64(max(wait, time.Millisecond)))
		if len(gone) > 0 {
			r.domain.Evicted(gone)
			r.settle(ctx)
		}
	}
}

type replayReporter struct{ *Replay }

func (r replayReporter) Report(event report.Event) {
	if !r.muted {
		r.config.Report(event)
	}
}

// connectors stands in for every system of a revision.
func (r *Replay) connectors(desired *revision.ExecutionRevision) connector.Registry {
	local := connector.System{
		OpenSource: func(context.Context, connector.SourceConfig) (connector.Source, error) { return unusedSource{}, nil },
		OpenSink: func(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
			take := r.config.Emitters[config.Emitter]
			if request, is := config.Sink.(*revision.HTTPSink); is && request.MediaType == "" && take != nil {
				take = showingTargets(take)
			}
			return replaySink{r, take}, nil
		},
	}
	systems := connector.Registry{"": {OpenAsker: r.openAsker}} // a lookup goes by the system of its client, and these have none
	for i := range desired.Nodes {
		switch plan := desired.Nodes[i].Plan.(type) {
		case *revision.Ingestor:
			systems[driver.UseSource(plan.Source).Name] = local
		case *revision.Emitter:
			systems[driver.UseSink(plan.Sink).Name] = local
		}
	}
	return systems
}

func (r *Replay) openAsker(config connector.AskerConfig) (connector.Asker, error) {
	return cmp.Or[connector.Asker](r.config.Askers[config.Join], unanswered{r, config.Join}), nil
}

// unanswered is the system of a lookup that has no stand-in. Its rows must neither wait for ever nor pass for missing.
type unanswered struct {
	replay *Replay
	join   string
}

func (u unanswered) Ask(_ context.Context, _ []arrow.Array, rows []int32, answers *connector.Answers) error {
	lack := &failure.UsageError{Reason: "join '" + u.join + "' asks another system; give its answers under its name, as in --in NAME=FILE"}
	u.replay.err, u.replay.muted = cmp.Or[error](u.replay.err, lack), true
	for _, row := range rows {
		answers.Fail(row, lack)
	}
	return nil
}

func (unanswered) Close(context.Context) {}

// unusedSource is the source of an ingestor in a replay, which is handed its records.
type unusedSource struct{}

func (unusedSource) Run(context.Context, connector.Admission) error { return nil }
func (unusedSource) Ready() <-chan struct{}                         { return nil }

// showingTargets gives requests without a body their method and path as a payload of JSON.
func showingTargets(take func([]connector.Message) error) func([]connector.Message) error {
	return func(messages []connector.Message) (err error) {
		shown := slices.Clone(messages)
		for i := range shown {
			target := map[string]any{"method": shown[i].Attributes.Method, "path": shown[i].Attributes.Path}
			if shown[i].Payload, err = document.Append(nil, revision.DocumentFormatJson, target); err != nil {
				return err
			}
		}
		return take(shown)
	}
}

// replaySink confirms every message: an emitter would try a failed one again for ever.
type replaySink struct {
	replay *Replay
	take   func([]connector.Message) error
}

func (s replaySink) Publish(_ context.Context, messages []connector.Message, outcomes []error) {
	clear(outcomes)
	if s.take != nil && s.replay.err == nil {
		s.replay.err = s.take(messages)
	}
}

func (replaySink) Close(context.Context) error { return nil }
