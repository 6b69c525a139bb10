package execution

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/text/instant"
	"nervix/runtime/watermark"
)

// chainKinds are the nodes that a drawn chain is made of. Each lets every row out once, alone or in a sum.
var chainKinds = []string{"junction", "deduplicator", "reorderer", "correlator", "window", "aligned"}

// link returns the plan of a node that reads a relay and writes the next. Partners of correlators come from right.
func link(kind string, from, right uint32) *revision.Processor {
	amount, span := []datatype.Type{typed(datatype.KindI64)}, revision.WindowBound{Duration: int64(3 * time.Second)}
	route := revision.Route{Construction: inherit(0, 1), Flush: &revision.Flush{Interval: int64(20 * time.Millisecond), MaxBytes: 60}, OnError: logged}
	plan := &revision.Processor{Inputs: []revision.Input{{Relay: from}}}
	switch kind {
	case "junction":
		plan.Operation, plan.Inputs[0].Collect = &revision.Junction{}, &revision.Collect{For: int64(300 * time.Millisecond), MaxBytes: 60}
	case "deduplicator":
		plan.Operation = &revision.Deduplicator{Keys: tenantKeys(), KeyTypes: amount, MaxTime: int64(time.Hour)}
	case "reorderer":
		plan.Operation, route.Flush = &revision.Reorderer{By: tenantKeys(), ByTypes: amount, MaxTime: int64(time.Second)}, immediate
	case "correlator":
		pairs := correlation()
		pairs.Where.Predicate.Block = revision.Block{Result: 2, Instructions: []revision.Instruction{
			load(0, revision.ColumnSourceLeft, 1, datatype.KindI64), load(1, revision.ColumnSourceRight, 1, datatype.KindI64),
			combine(2, datatype.KindBool, revision.BinaryOperationEqual, 0, 1),
		}}
		pairs.MaxTime, pairs.LeftTimeout, route.Construction = span.Duration, new(from+1), sumRoute().Construction
		route.Construction.Operations[1].(*revision.AssignColumn).Value.Instructions[0] = load(1, revision.ColumnSourceLeft, 1, datatype.KindI64)
		plan.Operation, plan.Inputs = pairs, append(plan.Inputs, revision.Input{Relay: right})
	case "window":
		span.Messages = 3
		plan.Operation, route = countAndSum(span, span), sumRoute()
	case "aligned":
		aligned := countAndSum(span, span)
		aligned.Alignment = &revision.Alignment{}
		plan.Operation, route = aligned, sumRoute()
	case "total":
		plan.Operation, route = runningSum(0), sumRoute()
	case "aligned total":
		plan.Operation, route = runningSum(3*time.Second), sumRoute()
	}
	route.Relay = from + 1
	plan.Routes = []revision.Route{route}
	return plan
}

// chainOf returns a graph whose rows pass the nodes in order. One relay on the way is materialized, and has a
// second emitter.
func chainOf(kinds []string, beside uint32) *revision.ExecutionRevision {
	r, last := dated(&revision.Junction{}), uint32(len(kinds))
	r.Nodes, r.Relays, r.Branches[0].TTL = r.Nodes[:2], nil, int64(2*time.Second)
	for i := range last + 2 {
		r.Relays = append(r.Relays, revision.Relay{Name: fmt.Sprint("relay ", i), Branch: revision.BranchContract{Branched: true}, Capacity: 1, Materialized: i == beside})
	}
	source := r.Nodes[0].Plan.(*revision.Ingestor)
	source.Routes[0].Construction = inherit(0, 1)
	source.Routes = append(source.Routes, source.Routes[0])
	source.Routes[1].Relay = last + 1
	for i, kind := range kinds {
		plan := link(kind, uint32(i), last+1)
		new(bench).with(r, fmt.Sprint(kind, i), plan.Operation).Nodes[i+2].Plan = plan
	}
	sink := r.Nodes[1].Plan.(*revision.Emitter)
	sink.Inputs[0].Relay, sink.Delivery.Retry = last, revision.Retry{Backoff: int64(100 * time.Millisecond), Max: int64(time.Second)}
	second := r.Clone().Nodes[1]
	second.Identity.Name, second.Plan.(*revision.Emitter).Inputs[0].Relay = "beside", beside
	r.Nodes = append(r.Nodes, second)
	return r
}

// remains is what is left of a process that dies.
type remains struct {
	disk      *vfs.MemFS
	published []string
	committed [3]int64
}

// mortal is a process that reads a log as a Kafka member does, and may die at any sync of its disk.
type mortal struct {
	*bench
	graph    *revision.ExecutionRevision
	records  [3][]logRecord
	version  byte
	beside   *store
	progress *watermark.Source
	logs     [3]ack.Log
	attempts [3]*ack.Root
	memory   *vfs.MemFS
	earlier  []string

	// mu keeps commits out of a death.
	mu    sync.Mutex
	syncs int // that are left before the death; 0 for none
	dead  *remains
}

func revive(t *testing.T, graph *revision.ExecutionRevision, records [3][]logRecord, from *remains) *mortal {
	m := &mortal{graph: graph, records: records, version: 1, memory: from.disk, earlier: from.published, beside: &store{changed: make(chan struct{})}}
	for i := range m.logs {
		m.logs[i].ID = uint64(i)
		m.logs[i].Committed.Store(from.committed[i])
	}
	saved, err := nodestate.Open(errorfs.Wrap(from.disk, errorfs.InjectorFunc(m.operate)), "nodes", nil)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, saved.Close()) })
	m.bench = newBenchOn(t, saved)
	m.host.config.alarm, m.host.config.SaveInterval = nil, time.Second
	m.host.config.Connectors["ENDPOINT"] = connector.System{OpenSource: func(_ context.Context, c connector.SourceConfig) (connector.Source, error) {
		m.progress = c.Progress
		m.checkBacklog()
		return m.source, nil
	}}
	m.host.config.Connectors["NATS"] = connector.System{OpenSink: func(_ context.Context, c connector.SinkConfig) (connector.Sink, error) {
		return map[string]*store{"sink": m.sink, "beside": m.beside}[c.Emitter], nil
	}}
	m.run(graph.Clone())
	return m
}

func (m *mortal) operate(op errorfs.Op) error {
	if op.Kind == errorfs.OpFileSync || op.Kind == errorfs.OpFileSyncData {
		m.mu.Lock()
		defer m.mu.Unlock()
		if m.syncs--; m.syncs == 0 {
			m.die()
		}
	}
	return nil
}

// die keeps what the world has seen so far. The process runs on, and nothing that it does counts any more.
func (m *mortal) die() {
	m.sink.mu.Lock()
	defer m.sink.mu.Unlock()
	m.dead = &remains{disk: m.memory.CrashClone(vfs.CrashCloneCfg{}), published: slices.Concat(m.earlier, m.sink.records)}
	for i := range m.logs {
		m.dead.committed[i] = m.logs[i].Committed.Load()
	}
}

func (m *mortal) checkBacklog() (behind []int32) {
	for i := range m.logs {
		if m.logs[i].Committed.Load() < int64(len(m.records[i])) {
			behind = append(behind, int32(i))
		}
	}
	m.progress.CheckBacklog()(behind)
	return behind
}

// read commits what the last attempt of a partition has brought through, and begins the next.
func (m *mortal) read(partition, most int) {
	log := &m.logs[partition]
	if last := m.attempts[partition]; last != nil {
		if rootOutcome(last) == outcome(false, false) {
			return
		}
		m.mu.Lock()
		for i := 0; i < last.Len() && last.Err(i) == nil; i++ {
			log.Committed.Add(1)
		}
		m.mu.Unlock()
		if m.attempts[partition] = nil; !last.Failed() {
			m.progress.Settle(int32(partition))
		}
	}
	var payloads connector.Payloads
	left := m.records[partition][log.Committed.Load():]
	for _, row := range left[:min(most, len(left))] {
		payloads.Records = append(payloads.Records, fmt.Appendf(nil, `{"tenant":%q,"amount":%d,"at":"%s"}`, row.tenant, row.amount, instant.Append(nil, row.at)))
		payloads.Positions = append(payloads.Positions, connector.Position{Partition: row.partition, Offset: row.offset, Log: log})
	}
	if m.checkBacklog(); len(left) > 0 {
		attempt, err := m.admission().Admit(m.t.Context(), payloads)
		require.NoError(m.t, err)
		m.attempts[partition] = attempt.(*ack.Root)
	}
}

func (m *mortal) change(r *revision.ExecutionRevision, change revision.Change) {
	m.move(m.version, r.Clone(), change)
	m.version++
}

// mishap is one thing that happens to a mortal; n chooses among its variants.
type mishap struct {
	Kind string
	N    int
}

var mishaps = []string{"read", "read", "read", "read", "wait", "wait", "die", "die at a sync", "sink", "beside", "rebalance", "stop", "rebuild", "swap"}

func (m *mortal) suffer(what mishap) {
	switch n := what.N; what.Kind {
	case "read":
		m.read(n%3, 1+n/3)
	case "wait":
		time.Sleep(time.Millisecond << n)
	case "die", "die at a sync":
		m.mu.Lock()
		if m.syncs = 1 + n; what.Kind == "die" {
			m.die()
		}
		m.mu.Unlock()
	case "sink", "beside":
		map[string]*store{"sink": m.sink, "beside": m.beside}[what.Kind].fail([]error{nil, errBroken, nil, errRecord}[n%4])
	case "rebalance":
		if attempt := m.attempts[n%3]; attempt != nil {
			attempt.Abandon(ack.ErrStopped)
		}
	case "stop":
		m.change(passive(m.graph), &revision.Lifecycle{Mode: revision.BuildModePassive})
		fallthrough
	case "rebuild":
		m.change(m.graph, &revision.Lifecycle{})
	case "swap":
		flows := m.host.Domain("shop").Snapshot().layout.flows
		chosen := flows[n%len(flows)]
		swap := &revision.EntitySwap{Changed: []revision.Identity{chosen.identity}, GateRelays: chosen.from}
		if chosen.from == nil {
			swap.GateRelays = chosen.to
		}
		m.change(m.graph, swap)
	}
}

// successor returns the process that follows a dead one, or the living one itself.
func (m *mortal) successor() *mortal {
	m.mu.Lock()
	dead := m.dead
	m.mu.Unlock()
	if dead == nil {
		return m
	}
	ended, cancel := context.WithCancel(context.Background())
	cancel()
	m.host.Close(ended)
	return revive(m.t, m.graph, m.records, dead)
}

// finish reads the rest of the log without failures, and returns what all processes have published. It gives a log
// that is stuck an hour.
func (m *mortal) finish() []string {
	for calm := 0; calm < 40; calm++ {
		m.sink.fail(nil)
		m.beside.fail(nil)
		for partition := range m.logs {
			m.read(partition, 50)
		}
		time.Sleep(time.Second)
		if next := m.successor(); next != m || m.checkBacklog() != nil && time.Since(time.Unix(0, bubbleStart)) < time.Hour {
			m, calm = next, 0
		}
	}
	return slices.Concat(m.earlier, m.settle())
}

// suffered draws a log and what happens to a chain that reads it. Each record has some bits of the amounts to itself.
func suffered(t *testing.T, rt *rapid.T, kinds []string, bits int) (log []logRecord, results []result) {
	beside := rapid.Uint32Range(0, uint32(len(kinds))).Draw(rt, "beside")
	var records [3][]logRecord
	var times [3]int64
	total := rapid.IntRange(1, 40/bits).Draw(rt, "records")
	for i := range total {
		p := rapid.Int32Range(0, 2).Draw(rt, "partition")
		times[p] += rapid.Int64Range(0, 1).Draw(rt, "gap") * int64(time.Second)
		records[p] = append(records[p], logRecord{
			partition: p, offset: int64(len(records[p])), tenant: rapid.SampledFrom([]string{"a", "b"}).Draw(rt, "tenant"),
			amount: 1 << (bits * i), at: bubbleStart - int64(24*time.Hour) + times[p],
		})
	}
	script := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) mishap {
		return mishap{rapid.SampledFrom(mishaps).Draw(t, "kind"), rapid.IntRange(0, 12).Draw(t, "n")}
	}), 20, 80).Draw(rt, "script")
	var published []string
	synctest.Test(t, func(t *testing.T) {
		m := revive(t, chainOf(kinds, beside), records, &remains{disk: vfs.NewCrashableMem()})
		for _, what := range script {
			m.suffer(what)
			m = m.successor()
		}
		published = m.finish()
	})
	slices.Sort(published)
	for _, text := range slices.Compact(published) {
		var sum result
		require.NoError(rt, json.Unmarshal([]byte(text), &sum))
		results = append(results, sum)
	}
	return slices.Concat(records[:]...), results
}

type result struct {
	Tenant string
	Amount int64
}

// Every record is part of exactly one result, wherever the process dies and whatever else happens to it.
func TestChainsCountEachRecordOnce(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		log, results := suffered(t, rt, rapid.SliceOfN(rapid.SampledFrom(chainKinds), 1, 4).Draw(rt, "chain"), 1)
		counted := int64(0)
		for _, sum := range results {
			require.Zero(rt, counted&sum.Amount, "records in two results: %v", results)
			counted |= sum.Amount
		}
		require.Equal(rt, fmt.Sprintf("%b", int64(1)<<len(log)-1), fmt.Sprintf("%b", counted))
	})
}

// Two versions of a total have the same records, or the later one has more. A record that counted twice would set a bit that no record has.
func TestTotalsCountEachRecordOnce(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		last := rapid.SampledFrom([]string{"total", "aligned total"}).Draw(rt, "last")
		log, results := suffered(t, rt, append(rapid.SliceOfN(rapid.SampledFrom(chainKinds), 0, 1).Draw(rt, "chain"), last), 2)
		want, counted := map[string]int64{}, map[string]int64{}
		for _, record := range log {
			want[record.tenant] |= record.amount
		}
		for _, sum := range results {
			counted[sum.Tenant] |= sum.Amount
			for _, other := range results {
				shared := sum.Amount & other.Amount
				apart := shared == 0 && (last == "aligned total" || sum.Tenant != other.Tenant)
				require.True(rt, apart || shared == min(sum.Amount, other.Amount), "%v", results)
			}
		}
		require.Equal(rt, want, counted)
	})
}
