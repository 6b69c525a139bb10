package nodetest

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
	"nervix/runtime/relay"
	"nervix/runtime/report"
)

const (
	// Rows is the size of a batch of Orders.
	Rows = 1024
	// Batches is the number of different batches that a benchmark repeats.
	Batches = 64
	// Keys is the number of branches in a benchmark with many.
	Keys = 1000
)

// Clock is one that the test sets.
type Clock struct{ Time int64 }

// Now implements clock.Clock.
func (c *Clock) Now() int64 { return c.Time }

// Until implements clock.Clock.
func (c *Clock) Until(instant int64) time.Duration { return time.Duration(max(0, instant-c.Time)) }

type silent struct{}

func (silent) Report(report.Event) {}

// NullSink takes everything.
type NullSink struct{}

// Publish implements connector.Sink.
func (NullSink) Publish(context.Context, []connector.Message, []error) {}

// Close implements connector.Sink.
func (NullSink) Close(context.Context) error { return nil }

// Load returns the instruction that reads a column.
func Load(register uint32, source revision.ColumnSource, column uint32, kind datatype.Kind) []revision.Instruction {
	return []revision.Instruction{{Register: register, Type: datatype.Type{Kind: kind}, Step: &revision.Load{Source: source, Column: column}}}
}

// Inherit returns the construction that copies the first columns.
func Inherit(columns int) revision.Construction {
	var c revision.Construction
	for i := range uint32(columns) {
		c.Operations = append(c.Operations, &revision.InheritColumn{Input: i, Output: i})
	}
	return c
}

// Environment holds the relays "in" and "out" of orders and "sums", all by tenant.
func Environment(b testing.TB) (*operator.Environment, *Clock) {
	b.Helper()
	families, err := metric.New(prometheus.NewRegistry())
	require.NoError(b, err)
	text, number := datatype.Type{Kind: datatype.KindString}, datatype.Type{Kind: datatype.KindI64}
	branched := revision.BranchContract{Branched: true}
	r := &revision.ExecutionRevision{
		Domain: "bench",
		Schemas: []revision.Schema{
			{Fields: []revision.Field{{Name: "tenant", Type: text}, {Name: "amount", Type: number}}},
			{Fields: []revision.Field{{Name: "tenant", Type: text}}},
			{Fields: []revision.Field{{Name: "total", Type: number}, {Name: "most", Type: number}, {Name: "count", Type: number}}},
		},
		Branches: []revision.Branch{{Name: "by_tenant", Schema: 1, TTL: 1 << 60}},
		Relays:   []revision.Relay{{Name: "in", Branch: branched}, {Name: "out", Branch: branched}, {Name: "sums", Schema: 2, Branch: branched}},
		Codecs: []revision.Codec{{Wire: &revision.FieldWire{Strict: true, Fields: []revision.WireField{
			{Name: "tenant", Type: revision.WireTypeString}, {Name: "amount", Type: revision.WireTypeInteger},
		}}}},
		Clients: []revision.Client{{Name: "c", System: "NATS"}},
	}
	clock := &Clock{Time: 1}
	env := &operator.Environment{
		Evicted:  func([]branch.Eviction) {},
		Revision: r, Clock: clock, Reporter: silent{}, Tracker: &ack.Tracker{}, Metrics: families,
		Branches: []*branch.Registry{branch.NewRegistry(&r.Branches[0], &r.Schemas[1])},
		Connectors: connector.Registry{"NATS": {OpenSink: func(context.Context, connector.SinkConfig) (connector.Sink, error) {
			return NullSink{}, nil
		}}},
	}
	for _, plan := range r.Relays {
		env.Relays = append(env.Relays, relay.New(plan.Name, columnar.ArrowSchema(&r.Schemas[plan.Schema]), 1))
	}
	return env, clock
}

// Orders makes batches of orders with random tenants and amounts that never repeat. Rows are
// tracked by one share per batch, as those of sources without acknowledgement.
func Orders(env *operator.Environment, keys int) [Batches]*batch.Batch {
	random := rand.New(rand.NewPCG(1, 2))
	var made [Batches]*batch.Batch
	for n := range made {
		tenants, amounts := array.NewStringBuilder(memory.DefaultAllocator), array.NewInt64Builder(memory.DefaultAllocator)
		for row := range Rows {
			tenants.Append(fmt.Sprintf("tenant-%d", random.IntN(keys)))
			amounts.Append(int64(n*Rows + row))
		}
		columns := []arrow.Array{tenants.NewArray(), amounts.NewArray()}
		times := make([]int64, Rows)
		made[n] = &batch.Batch{Schema: env.Relays[0].Schema, Columns: columns, Rows: Rows, Low: times, High: times}
		made[n].Keys.Table, made[n].Keys.Row, _ = env.Branches[0].Assign(columns[:1], Rows, 1)
	}
	return made
}

// ByTenant builds the key of the branch from the finished row.
func ByTenant() *revision.Construction {
	return &revision.Construction{Registers: 1, Operations: []revision.ConstructionOperation{&revision.AssignColumn{
		Output: 0, Value: revision.Block{Instructions: Load(0, revision.ColumnSourceOutput, 0, datatype.KindString)},
	}}}
}

// Outcomes tells what became of a record.
func Outcomes(root *ack.Root) string {
	select {
	case <-root.Done():
	default:
		return "open"
	}
	var text []string
	for i := range root.Len() {
		text = append(text, fmt.Sprint(root.Err(i)))
	}
	return strings.Join(text, ", ")
}

// Place is a content.Library of one directory; an empty one is missing.
type Place string

// Directory implements content.Library.
func (p Place) Directory(_ string, version revision.ResourceVersion) (string, error) {
	if p == "" {
		return "", &failure.ResourceMissing{Resource: version.Resource, Version: version.Version}
	}
	return string(p), nil
}

// Mounting returns an environment whose client mounts a resource.
func Mounting(t *testing.T, system connector.System) *operator.Environment {
	env, _ := Environment(t)
	env.Content = Place("/content")
	env.Connectors["NATS"] = system
	env.Revision.Clients = []revision.Client{{
		Name: "c", System: "NATS", Mount: &revision.ResourceVersion{Resource: "certs", Version: 1},
		Settings: []revision.Setting{{Key: "file", Value: "{{ certs }}/ca.pem"}},
	}}
	return env
}

// Consume measures a function that takes batches of orders, on the goroutine of the benchmark.
func Consume(b *testing.B, env *operator.Environment, clock *Clock, keys int, take func(*batch.Batch)) {
	b.Helper()
	batches := Orders(env, keys)
	next := 0
	consume := func() {
		one := *batches[next%Batches]
		one.Acks = ack.Uniform(ack.NewRoot(1, env.Tracker), one.Rows)
		clock.Time++
		take(&one)
		next++
	}
	for range Batches {
		consume()
	}
	b.ReportAllocs()
	b.ResetTimer()
	for range b.N {
		consume()
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*Rows), "ns/record")
}
