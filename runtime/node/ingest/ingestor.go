package ingest

import (
	"context"
	"maps"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/budget"
	"nervix/runtime/clock"
	"nervix/runtime/codec"
	"nervix/runtime/codec/confluent"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
	"nervix/runtime/report"
	"nervix/runtime/stopwatch"
	"nervix/runtime/watermark"
)

const (
	// queuedRows and queuedBytes bound the decoded rows that wait for the ingestor, and their
	// payloads; sources wait beyond them.
	queuedRows  = 2 * groupRows
	queuedBytes = 16 << 20
	// groupRows is the largest batch that small groups of a source are joined to.
	groupRows = 1024
	// sharedBytes is the largest payload group that is decoded into the shared group; larger ones
	// are decoded beside each other.
	sharedBytes = 32 << 10
)

// ingestor decodes what its source delivers, and runs filter and routes over it. Decoding happens
// on the source's goroutines, everything else on the task's.
type ingestor struct {
	operator.NoHooks
	host    *node.Host
	plan    *revision.Ingestor
	paced   *clock.Paced // nil in an unpaced domain
	codec   *revision.Codec
	schemas *confluent.Schemas
	filter  *program.Filter
	source  connector.Source
	// positions tells that programs read METADATA.
	positions bool
	// topic is that of records which come without one.
	topic string
	// headers tells that programs read the headers of records.
	headers bool
	// checksTime tells that a row can be refused for its event time.
	checksTime bool
	refusals   *refusalRoute // nil without ON GENERAL ERROR SEND TO
	// shown writes the rows of producers for that route, because they come without a payload.
	shown codec.Encoder

	progress *watermark.Source
	// listens tells that other cluster nodes run the same ingestor.
	listens bool
	// undated are the marks that the batches share; see arrive.
	undated []int64

	mu     sync.Mutex
	shared *decoded      // the group that small payloads join
	sealed []*decoded    // groups ready for the task, oldest first
	queued int           // rows in shared and sealed
	bytes  int64         // of their payloads
	space  chan struct{} // closed and forgotten when room is made; nil while nobody waits
	spare  []codec.Decoder
	idle   []*decoded // groups that were processed, used again
	// first is the decoder that was compiled; others are made like it.
	first codec.Decoder
	// shareless is set by SpareShares.
	shareless bool
	// turns bounds the parts that swell beside each other; nil unless the codec can make them.
	turns chan struct{}

	// window is that of the source. awaiting has the time in which it only waits for outcomes, as that of a sink.
	limit    ack.Limit
	awaiting *stopwatch.Watch

	// unread counts the feeds of a replay that have more records, and misdated tells that it feeds a row whose time moves nothing.
	unread   int
	misdated bool
	// fed counts the rows that it has fed.
	fed int64

	joins    joins
	holds    holds
	entering atomic.Int64 // groups that have passed the holds and are not queued yet
	status   atomic.Pointer[operator.Readiness]
	received *operator.Edge
	failures ingestFailures
	link     *operator.Connection // nil for endpoints
	cancel   context.CancelFunc
	ended    chan struct{}
	leave    func() // ends the control of the budget
}

// Acknowledges reports whether the source waits for the outcome of its records.
func (n *Ingestor) Acknowledges() bool { return n.work.acknowledges() }

// acknowledges reports whether the source waits for its records.
func (n *ingestor) acknowledges() bool { return n.plan.Delivery.Mode != revision.AckModeNoAck }

// Admit implements connector.Admission.
func (n *ingestor) Admit(ctx context.Context, payloads connector.Payloads) (connector.Attempt, error) {
	if err := n.awaitSchemas(ctx, payloads.Records); err != nil {
		return nil, err
	}
	if held := n.enter(); held != nil {
		return nil, held
	}
	defer n.entering.Add(-1)
	a := n.arrivals(payloads)
	if n.turns != nil {
		a.work = budget.Work{Done: ctx.Done(), Account: n.host.Intake()}
	}
	for more := true; more; more = a.next < len(a.Records) {
		if err := n.admitPart(ctx, &a); err != nil {
			for record := a.next; a.root != nil && record < len(a.Records); record++ {
				a.root.Share(record).Resolve(err)
			}
			return nil, err
		}
	}
	if a.root == nil {
		return nil, nil
	}
	return a.root, nil
}

// admitPart decodes and queues the next records: all of them, unless their rows swell.
func (n *ingestor) admitPart(ctx context.Context, a *arrivals) error {
	switch {
	case a.Record != nil:
		return n.admitRecord(ctx, a)
	case a.stopped:
		return ctx.Err()
	case n.checksTime && a.Piece != nil:
		v := &timeVerdict{given: make(chan struct{})}
		err := n.admitAlone(ctx, a, v)
		if err == nil {
			n.awaitVerdict(ctx, v, a.Piece)
		}
		return err
	case a.File != nil:
		// A group has one run of offsets.
	case n.turns != nil && a.Positions != nil && n.host.NeedsMarks():
		// In one group, a payload that comes again right behind itself would pass for more of its rows, and be late for them.
	case a.size <= sharedBytes:
		return n.admitShared(ctx, a)
	}
	return n.admitAlone(ctx, a, nil)
}

// admitAlone decodes a group beside others, and queues it as a batch of its own.
func (n *ingestor) admitAlone(ctx context.Context, a *arrivals, v *timeVerdict) error {
	if n.turns != nil {
		if err := n.awaitTurn(ctx); err != nil {
			return err
		}
		defer func() { <-n.turns }()
	}
	group := n.takeGroup()
	group.verdict = v
	n.decode(group, a)
	group.columns, _ = group.decoder.Finish()
	if err := n.awaitSpace(ctx); err != nil {
		n.abandon(group, err)
		return err
	}
	defer n.mu.Unlock()
	n.returnDecoder(group)
	n.seal()
	if group.size() > 0 {
		n.sealed = append(n.sealed, group)
		n.queued, n.bytes = n.queued+group.size(), n.bytes+group.bytes
	} else {
		n.discharge(group)
		group.giveVerdict()
	}
	n.host.WakeUp()
	return nil
}

// admitShared decodes a small group straight behind what is already waiting.
func (n *ingestor) admitShared(ctx context.Context, a *arrivals) error {
	if err := n.awaitSpace(ctx); err != nil {
		return err
	}
	defer n.mu.Unlock()
	if n.shared == nil {
		n.shared = n.newGroup()
	}
	rows, bytes := n.shared.size(), n.shared.bytes
	n.decode(n.shared, a)
	n.queued, n.bytes = n.queued+n.shared.size()-rows, n.bytes+n.shared.bytes-bytes
	switch oversized := n.turns != nil && n.shared.decoder.Swelling().Bytes >= codec.PartBytes; {
	case oversized && n.shared.size() == 0:
		n.shared.decoder.Finish() // forgets what failed records had made
	case oversized || n.shared.size() >= groupRows:
		n.seal()
	}
	n.host.WakeUp()
	return nil
}

// awaitTurn takes one of the turns. A free one is taken whatever the context, as room in the queue is.
func (n *ingestor) awaitTurn(ctx context.Context) error {
	select {
	case n.turns <- struct{}{}:
		return nil
	default:
	}
	select {
	case n.turns <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// awaitSpace waits until the queue has room and returns with the lock held, or gives an error
// without it.
func (n *ingestor) awaitSpace(ctx context.Context) error {
	for {
		n.mu.Lock()
		if n.queued < queuedRows && n.bytes < queuedBytes {
			return nil
		}
		if n.space == nil {
			n.space = make(chan struct{})
		}
		space := n.space
		n.mu.Unlock()
		select {
		case <-space:
		case <-ctx.Done():
			return ctx.Err()
		case <-n.host.Ended():
			return ack.ErrStopped
		}
	}
}

// arrival is the event time of records that bring none: the domain time in a paced domain, which lies
// in an open window by itself.
func (n *ingestor) arrival(payloads connector.Payloads) int64 {
	if n.paced != nil {
		return n.paced.Now()
	}
	return n.host.Env().Wall.At(payloads.Arrived)
}

func (n *ingestor) countFailure(stage prometheus.Counter) {
	stage.Inc()
	n.host.CountGeneral()
}

// general counts a failure outside of any route and reports it, unless the policy ignores it.
func (n *ingestor) general(stage prometheus.Counter, err error) {
	n.countFailure(stage)
	if n.plan.GeneralError == revision.ErrorActionLog {
		n.host.General(report.GeneralError, err, 1)
	}
}

// seal closes the shared group; the caller holds the lock.
func (n *ingestor) seal() {
	if n.shared == nil || n.shared.size() == 0 {
		return
	}
	n.shared.columns, _ = n.shared.decoder.Finish()
	n.returnDecoder(n.shared)
	n.sealed = append(n.sealed, n.shared)
	n.shared = nil
}

// Poll processes the oldest group.
func (n *ingestor) Poll(ctx context.Context) (rows int, found bool) {
	n.mu.Lock()
	if len(n.sealed) == 0 {
		n.seal()
	}
	if len(n.sealed) == 0 {
		n.mu.Unlock()
		return 0, false
	}
	group := n.sealed[0]
	n.sealed = slices.Delete(n.sealed, 0, 1)
	n.queued, n.bytes = n.queued-group.size(), n.bytes-group.bytes
	if n.space != nil {
		close(n.space)
		n.space = nil
	}
	n.mu.Unlock()
	if group.rows > 0 {
		n.process(ctx, group)
	}
	group.giveVerdict()
	if len(group.refused) > 0 {
		n.refusals.send(ctx, group.refused)
	}
	rows = group.size()
	n.discharge(group)
	n.forget(group)
	return rows, true
}

func (n *ingestor) process(ctx context.Context, group *decoded) {
	marks := n.arrive(group.arrived)
	r := n.host.Begin(&batch.Batch{
		Columns: group.columns, Rows: group.rows, Low: group.arrived, High: group.arrived, Marks: marks, Origins: group.origins,
		Acks: ack.Concat(group.acks, group.counts),
	}, nil)
	defer n.host.End()
	if n.positions {
		r.Frame.Metadata = positionColumns(n.plan.Metadata, group.positions)
	}
	r.Frame.Headers = group.headers
	if n.filter != nil {
		result, err := n.filter.Run(n.host.Machine(), &r.Frame)
		if err != nil {
			n.host.FailAll(r, err)
			return
		}
		n.host.FailRoutes(ctx, r, &result)
	}
	if n.plan.TimestampColumn != nil {
		n.stamp(r, group)
		group.giveVerdict()
	}
	if r.Count() > 0 {
		n.observe(r, group)
		n.host.FanOut(ctx, r)
	}
}

// stamp takes the event time from a column. A record fails when it has none, or one that the clock
// of a paced domain does not admit.
func (n *ingestor) stamp(r *operator.Rows, group *decoded) {
	columns := group.columns
	if n.plan.TimestampMetadata {
		columns = r.Frame.Metadata
	}
	times := columns[*n.plan.TimestampColumn].(*array.Timestamp)
	stamps := make([]int64, r.Frame.Rows)
	for row := range stamps {
		stamps[row] = int64(times.Value(row))
	}
	r.Low, r.High, r.Marks = stamps, stamps, nil
	if !columnar.HasNulls(times) && n.paced == nil {
		return
	}
	var window *clock.Admission
	if n.paced != nil {
		open := n.paced.Admission()
		window = &open
	}
	kept := make([]int32, 0, r.Count())
	for i := range r.Count() {
		row := batch.RowAt(r.Frame.Selection, i)
		if err := n.untimely(times, int(row), window); err != nil {
			n.refuseUntimely(group, int(row), err, r.Acks.Remove(int(row)))
			continue
		}
		kept = append(kept, row)
	}
	r.Frame.Selection = kept
}

// untimely tells what is wrong with the event time of a row. Without a window every time is right.
func (n *ingestor) untimely(times *array.Timestamp, row int, window *clock.Admission) error {
	switch {
	case times.IsNull(row):
		return &failure.NullTimestamp{Ingestor: n.host.Identity().Name}
	case window != nil && !window.Admits(int64(times.Value(row))):
		return &failure.EventOutsideTicks{Domain: n.host.Env().Revision.Domain, Ingestor: n.host.Identity().Name}
	}
	return nil
}

// Unready implements connector.Admission.
func (n *ingestor) Unready(err error, backoff time.Duration) {
	previous := n.status.Swap(&operator.Readiness{Ready: err == nil, Err: err, Backoff: backoff, Since: time.Now()})
	n.link.Report(err)
	n.progress.Stall(watermark.Disconnected, err != nil)
	if err != nil && (previous == nil || previous.Ready) {
		n.general(n.failures.source, err)
	}
}

// Open lets the source deliver, unless it does already: it runs until CloseIntake.
func (n *Ingestor) Open() {
	w := n.work
	if w.cancel != nil {
		return
	}
	ctx, cancel := context.WithCancel(context.Background())
	w.cancel, w.ended, w.leave = cancel, make(chan struct{}), w.host.Env().Budget.Enlist(n)
	go func() {
		defer close(w.ended)
		w.run(ctx)
	}()
}

// CloseIntake ends the source, if it was started, and waits for it; what it admitted goes on.
func (n *Ingestor) CloseIntake() {
	if w := n.work; w.cancel != nil {
		w.leave()
		w.cancel()
		<-w.ended
	}
}

// Held is the number of decoded rows that wait.
func (n *ingestor) Held() int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.queued
}

// Activity is busy while admitted records are being decoded.
func (n *ingestor) Activity() (bool, int, uint64) { return n.entering.Load() > 0, n.Held(), 0 }

func (n *ingestor) Capacity() int                    { return queuedRows }
func (n *ingestor) Connection() *operator.Connection { return n.link }

func (n *ingestor) Describe(a *message.Activity) {
	a.Awaiting, a.PausedBy = n.awaitingPercent(), n.pausedBy()
	n.holds.mu.Lock()
	defer n.holds.mu.Unlock()
	a.Holds = slices.Sorted(maps.Keys(n.holds.causes))
}

// Consume is never called: an ingestor has no inputs.
func (n *ingestor) Consume(context.Context, int, *batch.Batch, []arrow.Array) {}

func (n *ingestor) Stop(err error) {
	n.endPauses(math.MaxInt64)
	n.mu.Lock()
	n.seal()
	groups := n.sealed
	n.sealed, n.queued, n.bytes = nil, 0, 0
	n.mu.Unlock()
	for _, group := range groups {
		n.discharge(group)
		for i, set := range group.acks {
			n.host.GiveUpRows(set, group.counts[i], err)
		}
		for i := range group.refused {
			n.host.GiveUpRows(ack.Shares([]ack.Share{group.refused[i].share}), 1, err)
		}
	}
}

// ingestFailures counts what fails at an ingestor outside of any route.
type ingestFailures struct{ source, decode, timestamp prometheus.Counter }

func newIngestFailures(env *operator.Environment, identity revision.Identity) ingestFailures {
	stage := func(name string) prometheus.Counter {
		return env.Metrics.IngestErrorsTotal.With(metric.IngestErrorLabels{
			Domain: env.Revision.Domain, TargetKind: identity.Kind.String(), Target: identity.Name, Stage: name,
		})
	}
	return ingestFailures{source: stage(metric.StageSource), decode: stage(metric.StageDecode), timestamp: stage(metric.StageTimestamp)}
}
