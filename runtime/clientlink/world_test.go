package clientlink

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/generated/protocol"
	"nervix/generated/revision"
	wire "nervix/generated/session"
	"nervix/runtime/ack"
	"nervix/runtime/columnar/arrowipc"
	"nervix/runtime/connector"
	"nervix/runtime/connector/application"
	"nervix/runtime/handle"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const (
	window     = 2
	ackTimeout = time.Minute
	backoff    = time.Second
	// moment is enough for any exchange, and less than any timer.
	moment = 200 * time.Millisecond
)

var (
	in  = handle.Step{Domain: "d", Name: "in"}
	out = handle.Step{Domain: "d", Name: "out", Emitter: true}
)

func graph(contract string) *revision.ExecutionRevision {
	exchange := revision.Exchange{Types: []string{"I64"}, Contract: []byte(contract)}
	delivery := revision.Delivery{Window: window, AckTimeout: int64(ackTimeout), Retry: revision.Retry{Backoff: int64(backoff), Max: int64(backoff)}}
	return &revision.ExecutionRevision{
		Domain: "d", Mode: revision.BuildModeRunning,
		Schemas: []revision.Schema{{Fields: []revision.Field{{Name: "n", Type: datatype.Type{Kind: datatype.KindI64}, Sensitive: true}}}},
		Nodes: []revision.Node{
			{Identity: revision.Identity{Name: "in"}, Plan: &revision.Ingestor{Source: &revision.ClientSource{Exchange: exchange}, Delivery: delivery}},
			{Identity: revision.Identity{Name: "out"}, Plan: &revision.Emitter{Sink: &revision.ClientSink{Exchange: exchange, MaxMessages: 9, MaxBytes: 99}, Delivery: delivery}},
		},
	}
}

// journal collects what happens on other goroutines.
type journal[T any] struct {
	mu      sync.Mutex
	entries []T
}

func (j *journal[T]) add(entry T) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.entries = append(j.entries, entry)
}

// now returns what was added since the last call.
func (j *journal[T]) now() (entries []T) {
	synctest.Wait()
	j.mu.Lock()
	defer j.mu.Unlock()
	entries, j.entries = j.entries, nil
	return entries
}

// news is now, once all frames have arrived.
func (j *journal[T]) news() []T {
	<-time.After(moment)
	return j.now()
}

type logBook struct{ journal[string] }

func (l *logBook) Write(line []byte) (int, error) {
	l.add(string(line))
	return len(line), nil
}

// world is the nodes "serving" and "owner" on a simulated network, in a bubble. The owner runs the real source and sink
// of the steps in and out, and the world is the graph between them.
type world struct {
	*testing.T
	*simnet.Network
	ca             *simnet.Authority
	serving, owner *Node
	table          *application.Table
	sink           connector.BatchSink
	log            logBook

	// entered has the first value of each admitted batch, and settled the end of each offered one.
	entered  journal[int64]
	settled  journal[string]
	payloads journal[connector.Payloads]
	roots    sync.Map
	// prompt completes each batch as it enters.
	prompt atomic.Bool
	held   atomic.Pointer[connector.Held]

	dials atomic.Int32
	// frames has what the serving node has sent and received.
	frames journal[passage]
	// filter decides on the frames of the links that are dialled from now on.
	filter atomic.Pointer[filter]
}

type passage struct {
	*message.ClientFrame
	up bool
	at time.Time
}

// filter reports whether a frame passes. It may change it, wait, or close the stream.
type filter func(s dialled, frame passage) bool

// tap is the stream of the serving node.
type tap struct {
	dialled
	world  *world
	filter *filter
}

func (t *tap) passes(frame *message.ClientFrame, up bool) bool {
	p := passage{frame, up, time.Now()}
	if t.filter != nil && !(*t.filter)(t.dialled, p) {
		return false
	}
	p.ClientFrame = new(*frame) // the line goes on to fill the first piece
	t.world.frames.add(p)
	return true
}

func (t *tap) Send(frame *message.ClientFrame) error {
	if !t.passes(frame, true) {
		return nil
	}
	return t.dialled.Send(frame)
}

func (t *tap) Receive(ctx context.Context) (*message.ClientFrame, error) {
	for {
		if frame, err := t.dialled.Receive(ctx); err != nil || t.passes(frame, false) {
			return frame, err
		}
	}
}

func (w *world) intercept(f filter) { w.filter.Store(&f) }

func is[W message.ClientWord](frame passage) bool {
	_, is := frame.Word.(W)
	return is
}

func simulate(t *testing.T, test func(w *world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{T: t, Network: simnet.NewNetwork(1, simnet.Conditions{Latency: time.Millisecond}), table: application.NewTable()}
		w.ca = simnet.NewAuthority(t, w.Entropy("ca"))
		w.serving, w.owner = w.start("serving"), w.start("owner")
		dial := w.serving.dial
		w.serving.dial = func(ctx context.Context, owner string, op *linkOperation) (dialled, error) {
			w.dials.Add(1)
			filter := w.filter.Load()
			s, err := dial(ctx, owner, op)
			return &tap{s, w, filter}, err
		}
		require.NoError(t, w.serving.config.Hub.Join(interconnect.Target{Node: "owner", Endpoint: "owner:1", Incarnation: 1}))

		w.follow("a")
		source, err := w.table.OpenSource(t.Context(), connector.SourceConfig{Domain: "d", Ingestor: "in"})
		require.NoError(t, err)
		sink, err := w.table.OpenSink(t.Context(), connector.SinkConfig{Domain: "d", Emitter: "out", Notices: connector.NewNotices(nil)})
		require.NoError(t, err)
		w.sink = sink.(connector.BatchSink)
		w.sink.Start()
		go func() { _ = source.Run(t.Context(), w) }()
		defer func() {
			for _, n := range []*Node{w.serving, w.owner} {
				n.Close()
				n.config.Hub.Close()
			}
			w.sink.Withdraw()
			<-time.After(2 * ackTimeout)
		}()
		<-time.After(moment)
		test(w)

		w.serving.Close()
		<-time.After(2 * silenceLimit)
		require.Zero(t, w.reserved(in)+w.reserved(out), "credit is left on the owner")
		for _, n := range []*Node{w.serving, w.owner} {
			require.Zero(t, n.config.Hub.Stats().Memory[operation.BudgetRelay], "frames are left")
		}
	})
}

func (w *world) identity(name string) (interconnect.Identity, interconnect.Bundle) {
	identity := interconnect.Identity{Cluster: "test", Node: name, Endpoint: name + ":1"}
	certificate, key := w.ca.Issue(identity.URI(), name)
	return identity, interconnect.Bundle{CA: w.ca.PEM, Certificate: certificate, Key: key}
}

func (w *world) start(name string) *Node {
	identity, bundle := w.identity(name)
	credentials, err := interconnect.NewCredentials(identity, bundle, nil)
	require.NoError(w, err)
	listener, err := w.Host(name).Listen("1")
	require.NoError(w, err)
	hub, err := interconnect.New(interconnect.Config{Credentials: credentials, Listener: listener, Dial: w.Host(name).Dial, Entropy: w.Entropy(name)})
	require.NoError(w, err)
	log := slog.New(slog.NewTextHandler(&w.log, &slog.HandlerOptions{Level: slog.LevelDebug}))
	n, err := New(Config{Self: name, Hub: hub, Steps: w.table, Reserves: new(handle.Reserves), Logger: log})
	require.NoError(w, err)
	hub.Start()
	return n
}

func (w *world) follow(contract string) {
	w.table.Follow(graph(contract), func(revision.Identity) bool { return true })
}

// reserved returns the credit that the owner has granted in the direction of a step.
func (w *world) reserved(step handle.Step) (bytes uint64) {
	reserves := w.owner.config.Reserves
	free := uint64(0)
	for bit := uint64(protocol.NodeCreditBytes); bit > 0; bit /= 2 {
		if reserves.Take(step, bit) == nil {
			free += bit
		}
	}
	reserves.Return(step, free)
	return protocol.NodeCreditBytes - free
}

// links counts the streams of the relay quota that the owner serves.
func (w *world) links() int {
	<-time.After(moment)
	return w.owner.config.Hub.Stats().Incoming.Admitted[operation.QuotaRelay]
}

func (w *world) Unready(error, time.Duration) {}

// Admit implements connector.Admission.
func (w *world) Admit(_ context.Context, payloads connector.Payloads) (connector.Attempt, error) {
	if held := w.held.Load(); held != nil {
		return nil, held
	}
	first, root := payloads.Record.Column(0).(*array.Int64).Value(0), ack.NewRoot(int(payloads.Record.NumRows()), nil)
	w.roots.Store(first, root)
	w.entered.add(first)
	w.payloads.add(payloads)
	if w.prompt.Load() {
		w.complete(first)
	}
	return root, nil
}

func (w *world) root(batch int64) *ack.Root {
	root, _ := w.roots.Load(batch)
	return root.(*ack.Root)
}

func (w *world) complete(batch int64) { ack.Records(w.root(batch)).Resolve(nil) }

func (w *world) hold() (release func()) {
	released := make(chan struct{})
	w.held.Store(&connector.Held{Released: released})
	return func() {
		w.held.Store(nil)
		close(released)
	}
}

// offer publishes batches whose first letter is their branch.
func (w *world) offer(streams ...string) {
	for _, stream := range streams {
		name := stream[:min(len(stream), 2)]
		described := &connector.Batch{Relay: "r", Branch: []byte(name[:1]), Rows: 3, Time: 77, Settled: func(err error) { w.settled.add(fmt.Sprint(name, " ", err)) }}
		w.sink.Publish(w.Context(), []connector.Message{{Payload: []byte(stream), Batch: described}}, make([]error, 1))
	}
}

// peer is a handle.Client.
type peer struct {
	journal[string]
	outputs journal[*wire.Output]
	credit  handle.Credit
	claim   handle.Claim
	terms   handle.Terms
	// agree may refuse the terms.
	agree  func() error
	handle handle.Handle
}

func (w *world) open(step handle.Step, p *peer) (err error) {
	p.credit = cmp.Or(p.credit, handle.Credit{Batches: 8, Bytes: 4 << 20})
	p.handle, err = w.serving.Open(w.Context(), "owner", step, p)
	return err
}

func (w *world) attach(step handle.Step) *peer {
	w.Helper()
	p := &peer{}
	require.NoError(w, w.open(step, p))
	return p
}

func (p *peer) Opened(terms handle.Terms) (handle.Credit, error) {
	if p.terms = terms; p.agree != nil {
		return p.credit, p.agree()
	}
	return p.credit, nil
}

func (p *peer) Claim() handle.Claim                  { return p.claim }
func (p *peer) Output(output *wire.Output)           { p.outputs.add(output) }
func (p *peer) Ended(reason wire.HandleEnd, _ error) { p.add(reason.String()) }
func (p *peer) Admission(admitting bool) {
	p.add(map[bool]string{true: "open", false: "suspended"}[admitting])
}

func streamOf(name string, values ...int64) []byte {
	builder := array.NewRecordBuilder(memory.DefaultAllocator, arrow.NewSchema([]arrow.Field{{Name: name, Type: arrow.PrimitiveTypes.Int64}}, nil))
	builder.Field(0).(*array.Int64Builder).AppendValues(values, nil)
	stream, _ := arrowipc.Encode(builder.NewRecordBatch())
	return stream
}

// submit sends batches of three rows, and notes their outcomes.
func (p *peer) submit(batches ...int64) {
	for _, batch := range batches {
		p.submitAs(batch, handle.Batch{})
	}
}

func (p *peer) submitAs(batch int64, as handle.Batch) {
	if as.Stream == nil {
		as.Stream = streamOf("n", batch, 0, 0)
	}
	p.handle.(handle.Producer).Submit(as, func(outcome handle.Outcome) {
		text := fmt.Sprint(batch, " ", outcome.Kind)
		if outcome.Err != nil {
			text += " " + string(failure.Project(outcome.Err)[0].Code)
		}
		if outcome.Failed != nil {
			text += fmt.Sprintf(" %b", outcome.Failed)
		}
		p.add(text)
	})
}

// says gives a verdict, and notes its answer.
func (p *peer) says(verdict wire.Verdict, output *wire.Output) {
	p.handle.(handle.Consumer).Settle(output.Attempt, verdict, "unfit", func(s wire.Settlement) { p.add(s.String()) })
}

// gets requires the batches that have come since the last call.
func (w *world) gets(p *peer, names ...string) []*wire.Output {
	w.Helper()
	var got []string
	outputs := p.outputs.news()
	for _, output := range outputs {
		got = append(got, string(output.Arrow[:2]))
	}
	require.Equal(w, names, got)
	return outputs
}

func expect[T any](w *world, j *journal[T], want ...T) {
	w.Helper()
	require.Equal(w, want, j.news())
}

func (w *world) tells(p *peer, want ...string) {
	w.Helper()
	expect(w, &p.journal, want...)
}

// words returns those of the frames since the last call. The ones of the owner are marked.
func (w *world) words() string {
	var words []string
	for _, frame := range slices.DeleteFunc(w.frames.news(), func(p passage) bool { return p.Word == nil }) {
		words = append(words, map[bool]string{false: "<"}[frame.up]+strings.TrimPrefix(fmt.Sprintf("%T", frame.Word), "*message.Handle"))
	}
	return strings.Join(words, " ")
}

// large returns a stream whose pieces all differ.
func large(name string, size int) string {
	return name + string(bytes.Repeat([]byte("1234567"), size/7+1)[:size-len(name)])
}
