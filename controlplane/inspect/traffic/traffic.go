package traffic

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/inspect/diagram"
	"nervix/generated/checkpoint"
	"nervix/generated/document"
	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/runtime/partition"
	"nervix/runtime/summary"
)

// Answers has what each member of the cluster has told of a domain; nil for one that has not answered.
type Answers map[string]*message.Readings

func (a Answers) nodes() []string { return slices.Sorted(maps.Keys(a)) }

// part is what is known of one part.
type part struct {
	*document.Part
	shown   document.PartTraffic
	figures document.Figures
	// edges has the totals by relay, of received and of sent rows.
	edges [2]map[string]totals
	// activities has those of the nodes that run it, and busiest names the one that was idle least.
	activities map[string]*message.Activity
	busiest    string
	// older tells that an owner runs a release which measures no activity.
	older bool
	// inputs are the relays that a step takes rows from, and consumers the steps that take those of a relay.
	inputs, consumers []*part
}

type totals struct{ rows, bytes uint64 }

type parts map[document.Key]*part

// Of returns the traffic of a graph, as the nodes told it at one time.
func Of(graph *document.Graph, answers Answers, at time.Time) *document.Traffic {
	t := &document.Traffic{Domain: graph.Domain, Revision: graph.Revision, Status: graph.Status, UnixMillis: at.UnixMilli()}
	all, live := partsOf(graph), map[string]uint64{}
	for _, node := range answers.nodes() {
		answer := answers[node]
		if answer == nil {
			t.Silent = append(t.Silent, node)
			continue
		}
		if answer.Absent != "" {
			t.Absent = append(t.Absent, document.Absence{Node: node, Text: answer.Absent})
		}
		for i := range answer.Nodes {
			// A node may still run the graph before this one.
			if p := all[keyOf(answer.Nodes[i].Kind, answer.Nodes[i].Name)]; p != nil {
				p.add(node, &answer.Nodes[i])
			}
		}
		for _, branch := range answer.Branches {
			live[branch.Name] = max(live[branch.Name], branch.Live)
		}
	}
	for _, p := range all {
		p.conclude(answers)
	}
	t.Edges = all.count(graph.Edges)
	for i := range graph.Parts {
		p := all[graph.Parts[i].Key]
		p.shown.Queue = p.queue()
		t.Parts = append(t.Parts, p.shown)
	}
	for _, branch := range graph.Branches {
		if count, known := live[branch.Name]; known {
			t.Branches = append(t.Branches, document.BranchTraffic{Name: branch.Name, Live: count})
		}
	}
	t.Causes = all.causes(graph)
	t.Dropped = answers.dropped()
	return t
}

func keyOf(kind uint8, name string) document.Key {
	of, is := model.ParseKind(revision.NodeKind(kind).String())
	if !is {
		of = model.KindHashMap // the one kind that revisions name otherwise
	}
	return diagram.Key(model.Key{Kind: of, Name: partition.Declared(name)})
}

func partsOf(graph *document.Graph) parts {
	all := parts{}
	for i := range graph.Parts {
		p := &part{Part: &graph.Parts[i], edges: [2]map[string]totals{{}, {}}, activities: map[string]*message.Activity{}}
		p.shown.Key, all[p.Key] = p.Key, p
	}
	for _, edge := range graph.Edges {
		if from, to := all[edge.From], all[edge.To]; from.isRelay() && edge.Kind != document.EdgeKindState {
			from.consumers, to.inputs = append(from.consumers, to), append(to.inputs, from)
		}
	}
	return all
}

func (p *part) isRelay() bool { return p.Key == diagram.Relay(p.Name) }

func (p *part) add(node string, r *message.NodeReading) {
	f := &p.figures
	f.MessageErrors, f.GeneralErrors, f.RetainedRows = f.MessageErrors+r.MessageErrors, f.GeneralErrors+r.GeneralErrors, f.RetainedRows+r.Retained
	if f.WaitingRows == nil {
		f.WaitingRows = new(uint64)
	}
	*f.WaitingRows += r.Waiting
	f.SkippedRows += r.Skipped
	if r.Join != nil {
		j := cmp.Or(p.shown.Join, &document.JoinTraffic{})
		j.MissingRows += r.Join.Missing
		j.LateRows += r.Join.Late
		j.BufferRows += r.Join.BufferRows
		j.BufferBytes += r.Join.BufferBytes
		j.WaitsFor = union(j.WaitsFor, r.Join.WaitsFor)
		j.WaitingRows += r.Join.Waiting
		j.TableKeys += r.Join.Keys
		if r.Join.Lookup != nil {
			j.TableKeys += r.Join.Lookup.CacheKeys
		}
		j.LeftUnixMillis = earlier(j.LeftUnixMillis, r.Join.LeftTime)
		j.RightUnixMillis = earlier(j.RightUnixMillis, r.Join.RightTime)
		p.shown.Join = j
	}
	if r.Window != nil {
		p.addWindow(r.Window)
	}
	p.addSource(r)
	for _, edge := range r.Edges {
		way, rows, bytes := 0, &f.RowsIn, &f.BytesIn
		if edge.Sent {
			way, rows, bytes = 1, &f.RowsOut, &f.BytesOut
		}
		passed, before := totalsOf(edge), p.edges[way][edge.Relay]
		*rows, *bytes = *rows+passed.rows, *bytes+passed.bytes
		p.edges[way][edge.Relay] = totals{before.rows + passed.rows, before.bytes + passed.bytes}
	}
	if r.Activity != nil {
		p.activities[node] = r.Activity
	} else if r.Pressed {
		p.activities[node] = &message.Activity{Holds: []string{metric.HoldMemoryPressure}}
	}
}

// addSource keeps the highest lag, because each node with an instance measures the whole ingestor.
func (p *part) addSource(r *message.NodeReading) {
	if r.Lag != nil && (p.shown.Lag == nil || r.Lag.Amount > p.shown.Lag.Amount) {
		p.shown.Lag = &document.Lag{Amount: r.Lag.Amount, Unit: document.LagUnit(strings.ToLower(r.Lag.Unit.String()))}
	}
	if p.shown.Facts == nil {
		for _, fact := range r.Facts {
			p.shown.Facts = append(p.shown.Facts, document.SourceFact{Name: fact.Subject, Text: fact.Text})
		}
	}
}

func (p *part) addWindow(r *message.WindowReading) {
	w := cmp.Or(p.shown.Window, &document.WindowTraffic{})
	w.LateRows += r.Late
	w.ClosesUnixMillis = earlier(w.ClosesUnixMillis, r.Closes)
	if mark := earlier(w.WatermarkUnixMillis, r.Watermark); mark != w.WatermarkUnixMillis {
		w.WatermarkUnixMillis = mark
		w.LagSeconds = new(float64(max(0, time.Unix(0, r.Now).UnixMilli()-*mark)) / 1000)
	}
	p.shown.Window = w
}

// earlier returns the earlier of two times in milliseconds, and passes over one that is nil.
func earlier(millis, nanos *int64) *int64 {
	if nanos == nil {
		return millis
	}
	if other := time.Unix(0, *nanos).UnixMilli(); millis == nil || other < *millis {
		return &other
	}
	return millis
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// totalsOf reads an edge. A node of release 2 sends its whole flow.
func totalsOf(edge message.EdgeReading) totals {
	if len(edge.Flow) > 0 {
		if saved, err := checkpoint.DecodeFlow(edge.Flow); err == nil {
			if flow, err := summary.RestoreFlow(saved); err == nil {
				edge.Rows, edge.Bytes = flow.Totals()
			}
		}
	}
	return totals{edge.Rows, edge.Bytes}
}

// conclude fills in what is shown, once all readings are added.
func (p *part) conclude(answers Answers) {
	for _, owner := range p.Owners {
		if answer := answers[owner]; answer == nil {
			p.shown.Silent = append(p.shown.Silent, owner)
		} else if answer.Topic != message.TopicTraffic {
			p.older = true
		}
	}
	if len(p.Owners) == 0 || len(p.shown.Silent) < len(p.Owners) {
		p.shown.Figures = &p.figures
	}
	if p.figures.WaitingRows = cmp.Or(p.figures.WaitingRows, new(uint64)); p.older {
		p.figures.WaitingRows = nil
	}
	var total []message.TimeReading
	for _, node := range slices.Sorted(maps.Keys(p.activities)) {
		a := p.activities[node]
		p.shown.Held, p.shown.Awaiting = union(p.shown.Held, a.Holds), max(p.shown.Awaiting, float64(a.Awaiting)/100)
		p.shown.PausedBy = union(p.shown.PausedBy, a.PausedBy)
		if a.Connection != nil && (p.shown.Connection == nil || p.shown.Connection.Ready) {
			p.shown.Connection = connectionOf(a.Connection)
		}
		if len(a.Times) == 0 {
			continue
		}
		total = append(total, a.Times...)
		if recent := shares(a.Times); p.shown.Recent == nil || recent.Idle < p.shown.Recent.Idle {
			p.shown.Recent, p.busiest = recent, node
		}
	}
	if total != nil {
		p.shown.Times = timesOf(total, func(r message.TimeReading) float64 { return time.Duration(r.Total).Seconds() })
	}
}

func connectionOf(r *message.ConnectionReading) *document.Connection {
	if r.Fault == nil {
		return &document.Connection{Ready: true}
	}
	c := &document.Connection{Code: r.Fault.Code, Error: r.Fault.Message, Hint: r.Fault.Hint}
	if r.NextTry != nil {
		c.NextTrySeconds = new(time.Duration(*r.NextTry).Seconds())
	}
	return c
}

func shares(list []message.TimeReading) *document.Times {
	var whole int64
	for _, r := range list {
		whole += r.Recent
	}
	if whole == 0 {
		return &document.Times{Idle: 1}
	}
	return timesOf(list, func(r message.TimeReading) float64 { return float64(r.Recent) / float64(whole) })
}

func timesOf(list []message.TimeReading, amount func(message.TimeReading) float64) *document.Times {
	t, relays := &document.Times{}, map[string]float64{}
	into := map[message.Occupation]*float64{
		message.OccupationIdle: &t.Idle, message.OccupationWorking: &t.Working, message.OccupationRelay: &t.Relay,
		message.OccupationSink: &t.Sink, message.OccupationGate: &t.Gate, message.OccupationState: &t.State,
	}
	for _, r := range list {
		if *into[r.Occupation] += amount(r); r.Relay != "" {
			relays[r.Relay] += amount(r)
		}
	}
	for _, relay := range slices.Sorted(maps.Keys(relays)) {
		t.Relays = append(t.Relays, document.RelayTime{Relay: relay, Time: relays[relay]})
	}
	return t
}

// count returns the totals of the edges, and gives each relay the sum of those that lead into it.
func (all parts) count(edges []document.Edge) (list []document.EdgeTraffic) {
	counted := map[[2]document.Key]bool{}
	for _, edge := range edges {
		step, relay, way := all[edge.From], all[edge.To], 1
		if step.isRelay() {
			step, relay, way = relay, step, 0
		}
		ends := [2]document.Key{edge.From, edge.To}
		if edge.Kind == document.EdgeKindState || step.shown.Figures == nil || counted[ends] {
			continue
		}
		counted[ends] = true
		passed := step.edges[way][relay.Name]
		list = append(list, document.EdgeTraffic{From: edge.From, To: edge.To, Rows: passed.rows, Bytes: passed.bytes})
		if f := &relay.figures; way == 1 {
			f.RowsIn, f.BytesIn = f.RowsIn+passed.rows, f.BytesIn+passed.bytes
			f.RowsOut, f.BytesOut = f.RowsIn, f.BytesIn
		}
	}
	return list
}

// queued returns the fullest queue that a step has on a relay; nil when no node has told.
func (p *part) queued(relay *part) (fullest *document.Queue) {
	for _, a := range p.activities {
		for _, q := range a.Queues {
			if q.Relay == relay.Name {
				fullest = fuller(fullest, &document.Queue{Relay: q.Relay, Batches: q.Batches, Capacity: relay.Capacity})
			}
		}
	}
	return fullest
}

func (p *part) queue() (fullest *document.Queue) {
	for _, relay := range p.inputs {
		fullest = fuller(fullest, p.queued(relay))
	}
	for _, step := range p.consumers {
		fullest = fuller(fullest, step.queued(p))
	}
	if batches, _ := p.subscribed(); batches > 0 {
		fullest = fuller(fullest, &document.Queue{Relay: p.Name, Batches: batches, Capacity: p.Capacity})
	}
	return fullest
}

// subscribed returns the fullest queue of the subscriptions of a relay, and its node.
func (p *part) subscribed() (batches uint64, node string) {
	for _, on := range slices.Sorted(maps.Keys(p.activities)) {
		if queued := p.activities[on].Subscribed; queued > batches {
			batches, node = queued, on
		}
	}
	return batches, node
}

func fuller(a, b *document.Queue) *document.Queue {
	if a == nil || b != nil && fill(b) > fill(a) {
		return b
	}
	return a
}

func fill(q *document.Queue) float64 {
	if q == nil {
		return 0
	}
	return float64(q.Batches) / float64(max(q.Capacity, 1))
}
