package forward

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/datatype"
	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/operation"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/budget"
	"nervix/runtime/columnar"
	"nervix/runtime/interconnect"
	"nervix/runtime/relay"
	"nervix/tools/test/simulation/simnet"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// world is nodes on a simulated network, in a bubble.
type world struct {
	*testing.T
	*simnet.Network
	ca *simnet.Authority

	mu    sync.Mutex
	nodes map[string]*process
	lost  map[string]bool
	runs  uint64
}

// process is one run of a node.
type process struct {
	*Port
	hub         *interconnect.Hub
	incarnation uint64
	// reports counts those that it has sent, and looks how often it has listed the other nodes.
	reports, looks atomic.Int64
	// frozen holds up whatever lists them, until it is closed.
	frozen atomic.Pointer[chan struct{}]
}

// memoryLimit is that of each process.
const memoryLimit = 1 << 30

var first = message.Stamp{Source: []byte{1}, Revision: 1}

func simulate(t *testing.T, seed uint64, conditions simnet.Conditions, test func(w *world, a, b *process)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{T: t, Network: simnet.NewNetwork(seed, conditions), nodes: map[string]*process{}, lost: map[string]bool{}}
		w.ca = simnet.NewAuthority(t, w.Entropy("ca"))
		defer func() {
			w.stop("a")
			w.stop("b")
			time.Sleep(time.Minute)
		}()
		test(w, w.start("a"), w.start("b"))
	})
}

func calm(t *testing.T, test func(w *world, a, b *process)) {
	simulate(t, 1, simnet.Conditions{Latency: time.Millisecond}, test)
}

func elapse(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// start begins a process that runs the first revision of the domain.
func (w *world) start(name string) *process {
	identity := interconnect.Identity{Cluster: "test", Node: name, Endpoint: name + ":1"}
	certificate, key := w.ca.Issue(identity.URI(), name)
	credentials, err := interconnect.NewCredentials(identity, interconnect.Bundle{CA: w.ca.PEM, Certificate: certificate, Key: key}, nil)
	require.NoError(w, err)
	listener, err := w.Host(name).Listen("1")
	require.NoError(w, err)
	w.runs++
	p := &process{incarnation: w.runs}
	p.hub, err = interconnect.New(interconnect.Config{
		Credentials: credentials, Listener: listener, Dial: w.Host(name).Dial, Entropy: w.Entropy(fmt.Sprint(name, w.runs)),

		Ended: func(quota operation.Quota, _ time.Duration, _ error) {
			if quota == operation.QuotaTerminal {
				p.reports.Add(1)
			}
		},
	})
	require.NoError(w, err)
	metrics, _ := metric.New(nil)
	p.Port, err = New(Config{Self: name, Hub: p.hub, Metrics: metrics, Budget: budget.New(budget.Config{Limit: memoryLimit}), Logger: slog.New(slog.DiscardHandler), Nodes: func() []Node {
		p.looks.Add(1)
		if frozen := p.frozen.Load(); frozen != nil {
			<-*frozen
		}
		return w.others(name)
	}})
	require.NoError(w, err)
	p.Install("d", first)
	p.hub.Start()
	w.mu.Lock()
	defer w.mu.Unlock()
	for other, peer := range w.nodes {
		if other != name {
			require.NoError(w, p.hub.Join(interconnect.Target{Node: other, Endpoint: other + ":1", Incarnation: peer.incarnation}))
			require.NoError(w, peer.hub.Join(interconnect.Target{Node: name, Endpoint: name + ":1", Incarnation: p.incarnation}))
		}
	}
	w.nodes[name] = p
	return p
}

func (w *world) stop(name string) {
	w.mu.Lock()
	p := w.nodes[name]
	w.mu.Unlock()
	p.Close()
	p.hub.Close()
}

func (w *world) others(self string) (nodes []Node) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for name, p := range w.nodes {
		if name != self {
			nodes = append(nodes, Node{Name: name, Incarnation: p.incarnation, Silent: w.lost[name], Lost: w.lost[name]})
		}
	}
	return nodes
}

func (w *world) lose(name string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.lost[name] = true
}

var (
	rowSchema = arrow.NewSchema([]arrow.Field{{Name: "id", Type: arrow.PrimitiveTypes.Int64}}, nil)
	keySchema = &revision.Schema{Fields: []revision.Field{{Name: "k", Type: datatype.Type{Kind: datatype.KindI64}}}}
)

func branches() *branch.Registry {
	return branch.NewRegistry(&revision.Branch{Name: "by_k", TTL: int64(time.Hour)}, keySchema)
}

func integers(values ...int64) arrow.Array {
	return columnar.Fixed(arrow.PrimitiveTypes.Int64, len(values), nil, arrow.GetBytes(values))
}

// rowsOf returns an unbranched batch whose times are its values.
func rowsOf(ids ...int64) *batch.Batch {
	return &batch.Batch{Schema: rowSchema, Columns: []arrow.Array{integers(ids...)}, Rows: len(ids), Low: ids, High: ids}
}

// awaitedRows returns a batch whose source waits, and the root that it waits on.
func awaitedRows(tracker *ack.Tracker, ids ...int64) (*batch.Batch, *ack.Root) {
	b, root := rowsOf(ids...), ack.NewRoot(len(ids), tracker)
	b.Acks = ack.Records(root)
	return b, root
}

func idsOf(b *batch.Batch) []int64 { return slices.Clone(b.Columns[0].(*array.Int64).Int64Values()) }

func channel(relay, peer string) Channel {
	return Channel{Domain: "d", Relay: relay, Role: message.RoleRouted, Peer: peer}
}

func (p *process) sender(relay string) *Sender {
	return p.NewSender(channel(relay, "b"), Shape{Schema: rowSchema}, func() bool { return false })
}

// end is a receiver with a queue for one batch.
type end struct {
	*Receiver
	*relay.Inbox
	notify  chan struct{}
	tracker *ack.Tracker
}

func (p *process) receiver(name string, shape Shape) *end {
	e := &end{notify: make(chan struct{}, 1), tracker: &ack.Tracker{}}
	e.Inbox = relay.NewInbox(func() int { return 1 }, e.notify)
	e.Receiver = p.NewReceiver(channel(name, "a"), Landing{Shape: shape, Queue: e.Inbox, Tracker: e.tracker}, nil)
	e.Listen()
	return e
}

// sending is a batch on its way.
type sending struct {
	done chan struct{}
	lost int
	err  error
}

func send(ctx context.Context, s *Sender, b *batch.Batch) *sending {
	on := &sending{done: make(chan struct{})}
	go func() {
		defer close(on.done)
		on.lost, on.err = s.Send(ctx, b, true)
	}()
	return on
}

func (s *sending) wait() error {
	<-s.done
	return s.err
}

func ended(done <-chan struct{}) bool {
	select {
	case <-done:
		return true
	default:
		return false
	}
}
