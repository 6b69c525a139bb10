package holdings

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"sync"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/partition"
	"nervix/runtime/relay"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/summary"
)

// Traffic is one edge of a step.
type Traffic struct {
	// Relay is metric.None for the edge of an external system.
	Relay string
	Sent  bool
	Flow  *summary.Flow
	// Host is the node of the edge.
	Host string
}

// series names one summary: an edge of a step, or the queues of a relay, which have no other relay.
type series struct {
	node  revision.Identity
	relay string
	sent  bool
}

// Summaries are what DESCRIBE sums up of a domain on this node. Like the totals that they hold they
// outlive executions, changes of their step and, through the store, the process; they end with the
// step, or with the relay at the other end.
type Summaries struct {
	inMemory
	mu     sync.Mutex
	flows  map[series]*summary.Flow
	depths map[string]*summary.Distribution // of the queues of a relay
	// single are the depths of the branches of a relay. They end with the process, like the keys that
	// tell the branches apart.
	single map[string]*relay.Depths

	// saved is how much of each was captured; gone has captured ones that ended since.
	saved map[series]uint64
	gone  []series
	drops savedDrops
}

func newSummaries() *Summaries {
	return &Summaries{
		flows: map[series]*summary.Flow{}, depths: map[string]*summary.Distribution{}, single: map[string]*relay.Depths{}, saved: map[series]uint64{},
		drops: savedDrops{saved: map[revision.Identity]checkpoint.DroppedRows{}},
	}
}

// Flow returns the summary of an edge.
func (s *Summaries) Flow(node revision.Identity, relay string, sent bool) *summary.Flow {
	s.mu.Lock()
	defer s.mu.Unlock()
	of := series{node, relay, sent}
	if s.flows[of] == nil {
		s.flows[of] = &summary.Flow{}
	}
	return s.flows[of]
}

// Depth returns the summary of the queues of a relay.
func (s *Summaries) Depth(relay string) *summary.Distribution {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.depths[relay] == nil {
		s.depths[relay] = &summary.Distribution{}
	}
	return s.depths[relay]
}

// Branches returns the depths of the branches of a relay.
func (s *Summaries) Branches(name string) *relay.Depths {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.single[name] == nil {
		s.single[name] = &relay.Depths{}
	}
	return s.single[name]
}

// Traffic lists the edges of a step where something has passed.
func (s *Summaries) Traffic(node revision.Identity, host string) []Traffic {
	s.mu.Lock()
	defer s.mu.Unlock()
	var list []Traffic
	for of, flow := range s.flows {
		if of.node == node && flow.Messages() > 0 {
			list = append(list, Traffic{of.relay, of.sent, flow, host})
		}
	}
	slices.SortFunc(list, func(a, b Traffic) int {
		if a.Sent != b.Sent {
			return map[bool]int{false: -1, true: 1}[a.Sent]
		}
		return cmp.Compare(a.Relay, b.Relay)
	})
	return list
}

// Totals returns the rows and bytes of all edges where something has passed, by step.
func (s *Summaries) Totals() map[revision.Identity][]message.EdgeReading {
	s.mu.Lock()
	defer s.mu.Unlock()
	edges := map[revision.Identity][]message.EdgeReading{}
	for of, flow := range s.flows {
		if rows, bytes := flow.Totals(); rows > 0 {
			edges[of.node] = append(edges[of.node], message.EdgeReading{Relay: of.relay, Sent: of.sent, Rows: rows, Bytes: bytes})
		}
	}
	return edges
}

// prune forgets what a revision does not hold.
func (s *Summaries) prune(desired *revision.ExecutionRevision) {
	nodes, relays := map[revision.Identity]bool{}, map[string]bool{metric.None: true}
	for i := range desired.Nodes {
		nodes[partition.Step(desired.Nodes[i].Identity)] = true
	}
	for i := range desired.HashMaps {
		nodes[revision.Identity{Kind: revision.NodeKindLookup, Name: desired.HashMaps[i].Name}] = true
	}
	for i := range desired.Relays {
		relays[desired.Relays[i].Name] = true
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for of := range s.flows {
		if !nodes[of.node] || !relays[of.relay] {
			delete(s.flows, of)
			s.end(of)
		}
	}
	for name := range s.depths {
		if !relays[name] {
			delete(s.depths, name)
			delete(s.single, name)
			s.end(queues(name))
		}
	}
}

// end notes that a captured summary is not to be restored.
func (s *Summaries) end(of series) {
	if _, captured := s.saved[of]; captured {
		delete(s.saved, of)
		s.gone = append(s.gone, of)
	}
}

func queues(relay string) series {
	return series{node: revision.Identity{Kind: revision.NodeKindRelay, Name: relay}}
}

func (s *Summaries) part() nodestate.Part { return s }

// Urgent never delivers: what a crash loses is at most as old as the interval.
func (s *Summaries) Urgent() <-chan struct{} { return nil }

// Kept has nothing to begin: the first capture is complete.
func (s *Summaries) Kept() {}

// Released has nothing to end.
func (s *Summaries) Released(error) {}

// Capture returns the summaries that changed since the previous call.
func (s *Summaries) Capture(_ context.Context, whole bool) (nodestate.Changes, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var list []checkpoint.Series
	for of, flow := range s.flows {
		if messages := flow.Messages(); messages > 0 && (whole || messages != s.saved[of]) {
			s.saved[of] = messages
			list = append(list, of.stored())
			list[len(list)-1].Flow = flow.Save()
		}
	}
	for name, depth := range s.depths {
		of := queues(name)
		if count := depth.Count(); count > 0 && (whole || count != s.saved[of]) {
			s.saved[of] = count
			list = append(list, of.stored())
			list[len(list)-1].Depth = depth.Save()
		}
	}
	if !whole {
		for _, of := range s.gone {
			list = append(list, of.stored())
		}
	}
	s.gone = nil
	list = s.drops.capture(list, whole)
	changes := nodestate.Changes{Live: len(s.saved) + len(s.drops.saved)}
	if len(list) > 0 {
		changes.Tables = func() (rows, departed nodestate.Table, err error) {
			rows, err = seriesTable(list)
			return rows, departed, err
		}
	}
	return changes, nil
}

func (of series) stored() checkpoint.Series {
	return checkpoint.Series{Kind: of.node.Kind.String(), Name: of.node.Name, Relay: of.relay, Sent: of.sent}
}

// summariesFingerprint stands for the fingerprint of stored summaries; what they look like is known to the
// store.
var summariesFingerprint = nodestate.Fingerprint{Text: "summaries 1"}

// summariesShape has one column, of encoded series. A later row of a series replaces an earlier one.
var summariesShape = nodestate.Shape{Rows: arrow.NewSchema([]arrow.Field{{Name: "series", Type: arrow.ListOfNonNullable(arrow.PrimitiveTypes.Uint8)}}, nil)}

func seriesTable(list []checkpoint.Series) (nodestate.Table, error) {
	rows := array.NewListBuilderWithField(memory.DefaultAllocator, summariesShape.Rows.Field(0).Type.(*arrow.ListType).ElemField())
	bytes := rows.ValueBuilder().(*array.Uint8Builder)
	for i := range list {
		encoded, err := list[i].Encode()
		if err != nil {
			return nodestate.Table{}, err
		}
		rows.Append(true)
		bytes.AppendValues(encoded, nil)
	}
	return nodestate.Table{Schema: summariesShape.Rows, Columns: []arrow.Array{rows.NewArray()}}, nil
}

func (h *Holdings) summariesPlace() nodestate.Place { return h.place(kindSummaries, "all") }

// Summaries returns those of the domain.
func (h *Holdings) Summaries() *Summaries {
	place := h.summariesPlace()
	if h.entries[place] == nil {
		made := newSummaries()
		if !h.load(place, summariesFingerprint, summariesShape, h.restoreSummaries(made)) {
			made = newSummaries()
		}
		made.drops.resume(h.config.Drops, h.config.Domain)
		h.entries[place] = made
	}
	return h.entries[place].(*Summaries)
}

// restoreSummaries takes over sections of stored summaries. An entry that cannot be read is reported and left
// out.
func (h *Holdings) restoreSummaries(into *Summaries) func(nodestate.Section) error {
	entry := 0
	return func(section nodestate.Section) error {
		if section.Rows.Rows() == 0 {
			return nil
		}
		rows := section.Rows.Columns[0].(*array.List)
		bytes := rows.ListValues().(*array.Uint8).Uint8Values()
		for row := range rows.Len() {
			entry++
			from, to := rows.ValueOffsets(row)
			if err := into.restore(bytes[from:to]); err != nil {
				h.report(new(failure.CorruptRecord{Record: h.summariesPlace().String(), Reason: "entry " + strconv.Itoa(entry)}).WithCause(err))
			}
		}
		return nil
	}
}

// restore takes over one stored entry.
func (s *Summaries) restore(encoded []byte) error {
	stored, err := checkpoint.DecodeSeries(encoded)
	if err != nil {
		return err
	}
	kind, known := revision.ParseNodeKind(stored.Kind)
	if !known {
		return &failure.CorruptRecord{Record: "a summary", Reason: "nodes of kind " + strconv.Quote(stored.Kind) + " do not exist"}
	}
	of := series{revision.Identity{Kind: kind, Name: stored.Name}, stored.Relay, stored.Sent}
	switch {
	case stored.Dropped != nil:
		s.drops.saved[of.node] = *stored.Dropped
	case stored.Flow != nil:
		flow, err := summary.RestoreFlow(stored.Flow)
		if err != nil {
			return err
		}
		s.flows[of] = flow
	case stored.Depth != nil:
		depth, err := summary.RestoreDistribution(stored.Depth)
		if err != nil {
			return err
		}
		s.depths[of.node.Name] = depth
	case of == queues(of.node.Name):
		delete(s.depths, of.node.Name)
	default:
		delete(s.flows, of)
	}
	return nil
}
