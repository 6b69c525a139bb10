package execution

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/text/instant"
	"nervix/runtime/watermark"
)

// bubbleStart is the time at which every bubble begins.
var bubbleStart = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC).UnixNano()

// logRecord is a record of a partitioned log.
type logRecord struct {
	partition          int32
	tenant             string
	offset, amount, at int64
	written            time.Time
}

// process is a host on a disk that may crash, behind a log whose deliveries and commits the test makes.
type process struct {
	*bench
	disk     *disk
	graph    *revision.ExecutionRevision
	progress *watermark.Source
	logs     [3]ack.Log
	backlog  []logRecord
	earlier  []string // what former processes published
}

// dated is an unpaced domain whose acknowledged rows have event times, with one processor.
func dated(operation revision.ProcessorOperation) *revision.ExecutionRevision {
	r, route := paced(1, 0), sumRoute()
	if _, aggregates := operation.(*revision.WindowProcessor); !aggregates {
		route = revision.Route{Relay: 1, Construction: inherit(0, 1), Flush: immediate, OnError: logged}
	}
	r.Clock, r.Relays[1].Capacity = nil, 100
	r.Nodes[0].Plan.(*revision.Ingestor).Delivery.Mode = revision.AckModeParallel
	return new(bench).withTimed(r, "state", operation, route)
}

func startProcess(t *testing.T, graph *revision.ExecutionRevision, backlog []logRecord) *process {
	p := &process{disk: newDisk(t), graph: graph, backlog: backlog}
	for i := range p.logs {
		p.logs[i].ID = uint64(i)
	}
	p.start()
	return p
}

func (p *process) start() {
	p.bench = p.disk.start()
	p.host.config.alarm = nil
	p.host.config.Connectors["ENDPOINT"] = connector.System{OpenSource: func(_ context.Context, c connector.SourceConfig) (connector.Source, error) {
		p.progress = c.Progress
		p.checkBacklog()
		return p.source, nil
	}}
	p.run(p.graph)
	synctest.Wait()
	p.checkBacklog()
}

func (p *process) checkBacklog() {
	var behind []int32
	for _, row := range p.backlog {
		if row.offset >= p.logs[row.partition].Committed.Load() {
			behind = append(behind, row.partition)
		}
	}
	p.progress.CheckBacklog()(behind)
}

func (b *bench) admission() connector.Admission {
	admission := <-b.source.admission
	b.source.admission <- admission
	return admission
}

// deliver brings records to where they are safe, and commits nothing.
func (p *process) deliver(rows ...logRecord) {
	var payloads connector.Payloads
	for _, row := range rows {
		payloads.Records = append(payloads.Records, fmt.Appendf(nil, `{"tenant":%q,"amount":%d,"at":"%s"}`, row.tenant, row.amount, instant.Append(nil, row.at)))
		payloads.Positions = append(payloads.Positions, connector.Position{Partition: row.partition, Offset: row.offset, Time: row.written, Log: &p.logs[row.partition]})
	}
	attempt, err := p.admission().Admit(p.t.Context(), payloads)
	require.NoError(p.t, err)
	p.published()
	require.Equal(p.t, "acknowledged", rootOutcome(attempt.(*ack.Root)))
	require.False(p.t, attempt.(*ack.Root).Failed())
}

func (p *process) commit(rows ...logRecord) {
	for _, row := range rows {
		p.logs[row.partition].Committed.Store(row.offset + 1)
		p.progress.Settle(row.partition)
	}
	p.checkBacklog()
}

// published returns what all processes have published, once the graph is calm.
func (p *process) published() []string {
	time.Sleep(5 * time.Millisecond)
	synctest.Wait()
	return append(p.await("nothing", count(0)), p.earlier...)
}

func (p *process) inspect() Inspection {
	seen, _ := p.host.Domain("shop").Snapshot().Inspect(p.graph.Nodes[2].Identity)
	return seen
}

func (p *process) crash() {
	p.earlier, p.disk = p.published(), p.disk.crash()
	p.sink.fail(nil)
	p.host.Close(context.Background())
	p.start()
}

func (p *process) restart(after time.Duration) {
	p.host.Close(context.Background())
	p.earlier, p.disk = p.published(), p.disk.crash()
	time.Sleep(after)
	p.start()
}

// amounts are consecutive records of tenant a in one partition.
func amounts(partition int32, first int64, list ...int64) (rows []logRecord) {
	for i, amount := range list {
		rows = append(rows, logRecord{partition: partition, tenant: "a", offset: first + int64(i), amount: amount, at: bubbleStart})
	}
	return rows
}

func sumsOf(rows uint64) *revision.WindowProcessor {
	return countAndSum(revision.WindowBound{Messages: rows}, revision.WindowBound{Messages: rows})
}

// before puts a processor in front of the one of a dated graph.
func before(r *revision.ExecutionRevision, operation revision.ProcessorOperation, route revision.Route) *revision.ExecutionRevision {
	r.Relays = append(r.Relays, revision.Relay{Name: "between", Branch: revision.BranchContract{Branched: true}, Capacity: 1})
	last := r.Nodes[2].Plan.(*revision.Processor)
	last.Inputs[0].Relay, last.Schema, route.Relay = 2, 0, 2
	return new(bench).withTimed(r, "before", operation, route)
}

func TestRedeliveredRowCountsOnceInAWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startProcess(t, dated(sumsOf(3)), nil)
		p.deliver(amounts(0, 0, 1)...)
		p.deliver(amounts(0, 0, 1, 2)...)
		p.crash()
		p.deliver(amounts(0, 0, 1, 2, 4)...)
		require.Equal(t, []string{sumText("a", 7)}, p.published())
		p.commit(amounts(0, 0, 1, 2, 4)...)
		p.restart(0)
		p.logs[0].Committed.Store(0)
		p.deliver(amounts(0, 0, 1, 2, 4)...)
		require.Len(t, p.published(), 2, "a source that was rewound counts again")
	})
}

func TestRecordCountsOnceOnEachPath(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := dated(sumsOf(4))
		source := r.Nodes[0].Plan.(*revision.Ingestor)
		source.Routes = append(source.Routes, source.Routes[0])
		p := startProcess(t, r, nil)
		p.deliver(amounts(0, 0, 1)...)
		p.crash()
		p.deliver(amounts(0, 0, 1, 10)...)
		require.Equal(t, []string{sumText("a", 22)}, p.published())
	})
}

// The first window is published again after the crash, because its other consumer has not taken it.
func TestRepeatedWindowCountsOnceDownstream(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := before(dated(sumsOf(2)), sumsOf(2), sumRoute())
		r.Nodes[1].Plan.(*revision.Emitter).Inputs = []revision.Input{{Relay: 1}, {Relay: 2}}
		p := startProcess(t, r, nil)
		p.sink.fail(errBroken)
		p.deliver(amounts(0, 0, 1, 2)...)
		p.crash()
		p.deliver(amounts(0, 2, 4, 8)...)
		require.ElementsMatch(t, []string{sumText("a", 3), sumText("a", 12), sumText("a", 15)}, p.published())
	})
}

func TestDuplicateFromAnotherPartitionStaysOutOfAWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		once := &revision.Deduplicator{Keys: tenantKeys(), KeyTypes: []datatype.Type{typed(datatype.KindI64)}, MaxTime: int64(time.Hour)}
		r := before(dated(sumsOf(2)), once, revision.Route{Construction: inherit(0, 1), Flush: immediate, OnError: logged})
		r.Nodes[1].Plan.(*revision.Emitter).Inputs = []revision.Input{{Relay: 1}, {Relay: 2}}
		p := startProcess(t, r, nil)
		p.sink.fail(errBroken)
		p.deliver(amounts(0, 0, 1)...)
		p.crash()
		p.deliver(amounts(1, 0, 1)...)
		p.deliver(amounts(0, 0, 1, 4)...)
		require.ElementsMatch(t, []string{sumText("a", 1), sumText("a", 4), sumText("a", 5)}, p.published())
	})
}

func TestReordererHoldsRowsForMaxTimeAcrossACrash(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startProcess(t, dated(&revision.Reorderer{By: tenantKeys(), ByTypes: []datatype.Type{typed(datatype.KindI64)}, MaxTime: int64(2 * time.Minute)}), nil)
		p.deliver(amounts(0, 0, 3)...)
		time.Sleep(200 * time.Millisecond)
		p.deliver(amounts(0, 1, 1)...)
		p.crash()
		p.deliver(amounts(0, 1, 1, 2)...)
		time.Sleep(2 * time.Minute) // twice the TTL of the branch
		require.Equal(t, []string{sumText("a", 1), sumText("a", 2), sumText("a", 3)}, p.published())
		p.crash()
		require.Zero(t, p.inspect().Retained)
	})
}

func TestCorrelatorKeepsRowsAcrossACrash(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDisk(t)
		start := func() *bench {
			d = d.crash()
			b := d.start()
			b.host.config.alarm = nil
			b.run(b.unpaired(revision.AckModeParallel))
			return b
		}
		b := start()
		settled(t, b.feed(sumText("a", 1), sumText("b", 2)))
		settled(t, b.feed(sumText("a", 3)))
		b = start()
		time.Sleep(time.Hour + time.Second)
		require.ElementsMatch(t, []string{sumText("a", 1), sumText("b", 2), sumText("a", 3)}, b.settle())
		b = start()
		time.Sleep(time.Hour + time.Second)
		require.Empty(t, b.settle())
	})
}

func TestRowsThatWereTakenOverOutliveTheTTLButNotEviction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := dated(sumsOf(2))
		r.Branches[0].MaxInstances = 1
		p := startProcess(t, r, nil)
		p.deliver(amounts(0, 0, 1)...)
		p.restart(time.Hour)
		time.Sleep(5 * time.Minute)
		p.deliver(amounts(0, 1, 2, 4)...)
		require.Equal(t, []string{sumText("a", 3)}, p.published())
		p.deliver(logRecord{partition: 1, tenant: "b"}, logRecord{partition: 2, tenant: "b"})
		require.Equal(t, 1, p.lost("evicted"))
		require.Contains(t, p.events.texts()[0], "1 retained row(s) were discarded")
		time.Sleep(3 * time.Minute)
		require.Zero(t, p.host.Domain("shop").Snapshot().Branches["by_tenant"].Len(), "an empty window lets its branch expire")
	})
}

// Rows that wait in a buffer upstream are no silence.
func TestWindowWaitsForRowsOnTheirWay(t *testing.T) {
	second := revision.WindowBound{Duration: int64(time.Second)}
	for _, alignment := range []*revision.Alignment{nil, {}} {
		inBubble(t, func(t *testing.T, b *bench) {
			plan := countAndSum(second, second)
			plan.Alignment = alignment
			r := dated(plan)
			r.Nodes[0].Plan.(*revision.Ingestor).Routes[0].Flush = &revision.Flush{Interval: int64(10 * time.Second), MaxBytes: 60}
			b.run(r)
			const past = -30 * 365 * 24 * time.Hour
			b.feed(event(1, past), event(2, past), event(4, past), event(8, past))
			b.settle()
			b.feed(event(16, past))
			time.Sleep(12 * time.Second)
			require.Equal(t, []string{sumText("a", 31)}, b.settle())
		})
	}
}
