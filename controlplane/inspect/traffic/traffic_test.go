package traffic_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/inspect/diagram"
	"nervix/controlplane/inspect/traffic"
	"nervix/generated/document"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/summary"
)

var (
	source = document.Key{Kind: "ingestor", Name: "source"}
	middle = document.Key{Kind: "junction", Name: "middle"}
	sink   = document.Key{Kind: "emitter", Name: "sink"}
	other  = document.Key{Kind: "emitter", Name: "other"}
)

// world is source → a → middle → b → sink and other. The sink is on n2, and all else on n1. The first two steps wait.
type world struct {
	graph                          *document.Graph
	answers                        traffic.Answers
	source, middle, b, sink, other *message.Activity
}

func spending(o message.Occupation, relay string, percent int64) []message.TimeReading {
	return []message.TimeReading{{Total: 1e9, Recent: 100 - percent}, {Occupation: o, Relay: relay, Total: 2e9, Recent: percent}}
}

func newWorld() *world {
	a, b, n1 := diagram.Relay("a"), diagram.Relay("b"), []string{"n1"}
	w := &world{
		graph: &document.Graph{Parts: []document.Part{
			{Key: a, Owners: n1, Capacity: 4},
			{Key: b, Owners: n1, Capacity: 4},
			{Key: source, Owners: n1},
			{Key: middle, Owners: n1},
			{Key: other, Owners: n1},
			{Key: sink, Owners: []string{"n2"}},
		}},
		source: &message.Activity{Times: spending(message.OccupationRelay, "a", 90)},
		middle: &message.Activity{Times: spending(message.OccupationRelay, "b", 80), Queues: []message.QueueReading{{Relay: "a", Batches: 4}}},
		b:      &message.Activity{},
		sink:   &message.Activity{Times: spending(message.OccupationSink, "", 5), Queues: []message.QueueReading{{Relay: "b"}}},
		other:  &message.Activity{Times: spending(message.OccupationSink, "", 5), Queues: []message.QueueReading{{Relay: "b"}}},
	}
	for _, ends := range [][2]document.Key{{source, a}, {a, middle}, {middle, b}, {b, other}, {b, sink}} {
		w.graph.Edges = append(w.graph.Edges, document.Edge{From: ends[0], To: ends[1], Kind: document.EdgeKindRows})
	}
	reading := func(kind revision.NodeKind, name string, a *message.Activity) message.NodeReading {
		return message.NodeReading{Kind: uint8(kind), Name: name, Activity: a}
	}
	w.answers = traffic.Answers{
		"n1": {Topic: message.TopicTraffic, Nodes: []message.NodeReading{
			reading(revision.NodeKindIngestor, "source", w.source), reading(revision.NodeKindJunction, "middle", w.middle),
			reading(revision.NodeKindRelay, "b", w.b), reading(revision.NodeKindEmitter, "other", w.other),
		}},
		"n2": {Topic: message.TopicTraffic, Nodes: []message.NodeReading{reading(revision.NodeKindEmitter, "sink", w.sink)}},
	}
	return w
}

func (w *world) traffic() *document.Traffic { return traffic.Of(w.graph, w.answers, time.Now()) }

func full(a *message.Activity, o message.Occupation) {
	a.Times, a.Queues[0].Batches = spending(o, "", 70), 4
}

func TestTheCauseIsWhereTheWaitingEnds(t *testing.T) {
	for name, c := range map[string]struct {
		arrange func(*world)
		part    document.Key
		node    string
		reason  document.Reason
	}{
		"work":   {func(w *world) { full(w.sink, message.OccupationWorking) }, sink, "n2", document.ReasonWorking},
		"a sink": {func(w *world) { full(w.sink, message.OccupationSink) }, sink, "n2", document.ReasonSlowSink},
		"a gate": {func(w *world) { full(w.sink, message.OccupationGate) }, sink, "n2", document.ReasonPause},
		"a copy": {func(w *world) { full(w.sink, message.OccupationState) }, sink, "n2", document.ReasonMissingState},
		"the fuller of two": {func(w *world) {
			full(w.sink, message.OccupationSink)
			full(w.other, message.OccupationSink)
			w.other.Queues[0].Batches = 3
		}, sink, "n2", document.ReasonSlowSink},
		"a queue that has just given a batch": {func(w *world) { w.sink.Times = spending(message.OccupationSink, "", 70) }, sink, "n2", document.ReasonSlowSink},
		"rows that wait for state": {func(w *world) {
			w.sink.Lacks, w.other.Times, w.other.Queues[0].Batches = []string{"m"}, spending(message.OccupationSink, "", 70), 2
		}, sink, "n2", document.ReasonMissingState},
		"a subscription": {func(w *world) { w.b.Subscribed = 4 }, diagram.Relay("b"), "n1", document.ReasonSubscriber},
		"idle consumers": {func(*world) {}, diagram.Relay("b"), "n1", document.ReasonNetwork},
		"a silent node beside a busy consumer that keeps up": {func(w *world) {
			w.answers["n2"], w.other.Times, w.other.Queues[0].Batches = nil, spending(message.OccupationSink, "", 70), 1
		}, sink, "n2", document.ReasonUnknown},
		"an older node": {func(w *world) { w.answers["n2"] = &message.Readings{} }, sink, "n2", document.ReasonUnknown},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld()
			c.arrange(w)
			causes := w.traffic().Causes
			require.Len(t, causes, 1)
			require.Contains(t, causes[0].Text, c.part.Name+" slows 2 parts: ")
			require.Equal(t, document.Cause{Part: c.part, Node: c.node, Reason: c.reason, Text: causes[0].Text, Slows: []document.Key{source, middle}}, causes[0])
		})
	}
}

func TestAGraphThatKeepsUpHasNoCause(t *testing.T) {
	w := newWorld()
	w.source.Times, w.middle.Times = spending(message.OccupationRelay, "a", 50), spending(message.OccupationWorking, "", 80)
	w.source.Connection = &message.ConnectionReading{Fault: &message.Fault{Message: "refused"}}
	w.sink.Times = spending(message.OccupationSink, "", 80)
	require.Empty(t, w.traffic().Causes)
	w.sink.Times = spending(message.OccupationSink, "", 96)
	require.Equal(t, "sink holds rows up: it waits for its sink 96 % of the time", w.traffic().Causes[0].Text)
}

func TestWaitsInACycleEnd(t *testing.T) {
	w := newWorld()
	w.middle.Times = spending(message.OccupationRelay, "a", 100)
	require.Equal(t, document.ReasonUnknown, w.traffic().Causes[0].Reason)
}

func TestWhatANodeHasNotToldIsNotZero(t *testing.T) {
	w := newWorld()
	w.answers["n2"] = nil
	shown := w.traffic()
	require.Equal(t, document.List[string]{"n2"}, shown.Silent)
	require.Equal(t, document.PartTraffic{Key: sink, Silent: []string{"n2"}}, shown.Parts[5])
	require.Len(t, shown.Edges, 4)

	var flow summary.Flow
	flow.Count(7, 1<<60+1, 1)
	saved, err := flow.Save().Encode()
	require.NoError(t, err)
	w.answers["n2"] = &message.Readings{Nodes: []message.NodeReading{{
		Kind: uint8(revision.NodeKindEmitter), Name: "sink", Edges: []message.EdgeReading{{Relay: "b", Flow: saved}},
	}}}
	shown = w.traffic()
	require.Equal(t, document.PartTraffic{Key: sink, Figures: &document.Figures{RowsIn: 7, BytesIn: 1<<60 + 1}}, shown.Parts[5])
	require.Equal(t, document.EdgeTraffic{From: diagram.Relay("b"), To: sink, Rows: 7, Bytes: 1<<60 + 1}, shown.Edges[4])
	require.Equal(t, document.List[string]{"n2"}, traffic.Errors("d", traffic.Answers{"n1": {Topic: message.TopicErrors}, "n2": {}}).Silent)
}

func TestAJoinIsTheCauseOfThePausesThatItMakes(t *testing.T) {
	w, join := newWorld(), document.Key{Kind: "join", Name: "j"}
	w.graph.Parts = append(w.graph.Parts, document.Part{Key: join, Owners: []string{"n1", "n2"}})
	w.source.Times, w.middle.Times = nil, nil
	w.source.Holds, w.source.PausedBy = []string{"join"}, []string{"j"}
	for node, slowest := range map[string]string{"n1": "rates", "n2": "fees"} {
		standing := &message.JoinReading{Missing: 1, Late: 2, BufferRows: 3, BufferBytes: 40, WaitsFor: []string{slowest}}
		w.answers[node].Nodes = append(w.answers[node].Nodes, message.NodeReading{Kind: uint8(revision.NodeKindJoin), Name: "j", Join: standing})
	}
	shown := w.traffic()
	require.Equal(t, &document.JoinTraffic{MissingRows: 2, LateRows: 4, BufferRows: 6, BufferBytes: 80, WaitsFor: []string{"fees", "rates"}}, shown.Parts[6].Join)
	require.EqualValues(t, []string{"j"}, shown.Parts[2].PausedBy)
	require.Len(t, shown.Causes, 1)
	require.Equal(t, "j slows 1 part: its buffer is full, so it pauses the sources that are ahead", shown.Causes[0].Text)
}

func TestAWindowIsAsFarAsItsSlowestNode(t *testing.T) {
	const second = int64(time.Second)
	graph := &document.Graph{Parts: []document.Part{{Key: document.Key{Kind: "window processor", Name: "w"}, Owners: []string{"n1", "n2", "n3"}}}}
	told := func(r message.WindowReading) *message.Readings {
		return &message.Readings{Topic: message.TopicTraffic, Nodes: []message.NodeReading{{Kind: uint8(revision.NodeKindWindowProcessor), Name: "w", Window: &r}}}
	}
	shown := traffic.Of(graph, traffic.Answers{
		"n1": told(message.WindowReading{Late: 1, Watermark: new(50 * second), Closes: new(60 * second), Now: 100 * second}),
		"n2": told(message.WindowReading{Late: 2, Watermark: new(40 * second), Closes: new(120 * second), Now: 101 * second}),
		"n3": told(message.WindowReading{Now: 102 * second}),
	}, time.Now())
	require.Equal(t, &document.WindowTraffic{LateRows: 3, WatermarkUnixMillis: new(int64(40_000)), LagSeconds: new(61.0), ClosesUnixMillis: new(int64(60_000))}, shown.Parts[0].Window)
}
