package holdings

import (
	"strings"
	"sync/atomic"
	"time"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/clock"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/replica"
	"nervix/runtime/report"
	"nervix/runtime/store/nodestate"
)

// Config is what the holdings of a domain work with.
type Config struct {
	Domain, Node string
	// Store is nil where state lives in memory alone.
	Store *nodestate.Store
	// Replicas has the copies of that store.
	Replicas     *replica.Node
	SaveInterval time.Duration
	Budget       *budget.Budget
	Metrics      *metric.Families
	Reporter     report.Reporter
	Drops        *report.Drops
}

// Runs reports whether a step runs on this node.
type Runs func(step revision.Identity) bool

// Holdings are the state of one domain on this node.
type Holdings struct {
	config        Config
	entries       map[nodestate.Place]entry
	checkpointers map[nodestate.Place]*nodestate.Checkpointer
	reigns        map[nodestate.Place]*reign
	arrivals      chan struct{}           // has a value when the standing of a reign has changed
	subscriptions map[string]subscription // of the ingestors of the last revision
	failovers     failovers
	emptied       Emptied
	claimed       atomic.Pointer[bool]
	clock         *clock.Paced // of the current START; nil unless the domain is paced
}

// entry is one state in memory. It is restored when it is first asked for.
type entry interface {
	// part returns what captures the state for the disk; nil while there is nothing to write.
	part() nodestate.Part
	// size returns its bytes, and the rows that a step retains in it.
	size() operator.Size
	// discard ends it, and reports the rows that are lost with it.
	discard()
}

// inMemory is an entry that is never captured. The others embed it too.
type inMemory struct{ account *budget.Account }

func (inMemory) part() nodestate.Part  { return nil }
func (e inMemory) size() operator.Size { return operator.Size{Bytes: e.account.Bytes()} }
func (e inMemory) discard()            { e.account.Close() }

// New returns holdings with nothing in memory.
func New(config Config) *Holdings {
	return &Holdings{
		config: config, entries: map[nodestate.Place]entry{}, checkpointers: map[nodestate.Place]*nodestate.Checkpointer{},
		reigns: map[nodestate.Place]*reign{}, arrivals: make(chan struct{}, 1),
	}
}

// Kinds of places beside those of steps. Only the first four are ever on disk.
const (
	kindBranch    = nodestate.KindBranch
	kindRelay     = "relay"
	kindSummaries = "summaries"
	kindSessions  = nodestate.KindSessions
	kindTable     = "hash map"
	kindBacklog   = "backlog"
	kindRows      = "rows of " // and the kind of their step
)

func (h *Holdings) place(kind, name string) nodestate.Place {
	return nodestate.Place{Domain: h.config.Domain, Kind: kind, Name: name}
}

// PlaceOf returns the place of the state or the offsets of a step.
func PlaceOf(domain string, step revision.Identity) nodestate.Place {
	return nodestate.Place{Domain: domain, Kind: strings.ToLower(strings.ReplaceAll(step.Kind.String(), "_", " ")), Name: step.Name}
}

// count opens the account of an entry.
func (h *Holdings) count(kind, name string, bytes int64) inMemory {
	account := h.config.Budget.Open(metric.HoldingState, h.config.Domain, kind+" "+partition.Declared(name))
	account.Set(bytes)
	return inMemory{account}
}

// discard ends the entry at a place, if there is one.
func (h *Holdings) discard(place nodestate.Place) {
	if e := h.entries[place]; e != nil {
		e.discard()
		delete(h.entries, place)
	}
}

// planned is what a revision wants at a place.
type planned struct {
	onDisk      bool
	fingerprint nodestate.Fingerprint
}

// plan lists the places of a revision.
func (h *Holdings) plan(desired *revision.ExecutionRevision, runs Runs) map[nodestate.Place]planned {
	places := map[nodestate.Place]planned{h.summariesPlace(): {onDisk: true, fingerprint: summariesFingerprint}}
	places[h.place(kindSessions, "all")] = planned{onDisk: true}
	for i := range desired.Nodes {
		step := &desired.Nodes[i]
		onDisk := (runs(step.Identity) || h.hasOwned(step)) && hasState(desired, step)
		places[PlaceOf(h.config.Domain, step.Identity)] = planned{onDisk, fingerprintOf(step.State)}
	}
	for i := range desired.Relays {
		plan, place := &desired.Relays[i], h.place(kindRelay, desired.Relays[i].Name)
		places[place] = planned{plan.Materialized && runs(relayIdentity(plan)), relayFingerprint(desired, plan)} // a reader fetches its copy anew
	}
	for _, plan := range desired.Branches {
		places[h.place(kindBranch, plan.Name)] = planned{onDisk: true, fingerprint: fingerprintOf(plan.State)}
	}
	for _, plan := range desired.HashMaps {
		places[h.place(kindTable, plan.Name)] = planned{}
	}
	for _, ingestor := range backlogged(desired, runs) {
		places[h.place(kindBacklog, ingestor.Name)] = planned{}
	}
	return places
}

// Prune discards what a revision has no place for. The tasks that left it have ended.
func (h *Holdings) Prune(desired *revision.ExecutionRevision, runs Runs) {
	places := h.plan(desired, runs)
	for place := range h.entries {
		if _, stays := places[place]; !stays {
			h.discard(place)
		}
	}
	h.Summaries().prune(desired)
}

// Rows returns the number of rows that steps retain at each place.
func (h *Holdings) Rows() map[nodestate.Place]int {
	rows := map[nodestate.Place]int{}
	for place, e := range h.entries {
		rows[place] = e.size().Rows
	}
	return rows
}

// Close empties the memory. What is on disk stays, so the state of steps is not reported as lost.
func (h *Holdings) Close() {
	for place := range h.reigns {
		h.endReign(place)
	}
	for place := range h.entries {
		h.take(place)
		h.discard(place)
	}
	h.failovers, h.emptied, h.clock, h.subscriptions = failovers{}, Emptied{}, nil, nil
}

// Clock returns the clock of a paced domain, and the same one for as long as its mapping stands. Others run on the wall.
func (h *Holdings) Clock(mapping *revision.Clock, wall clock.Wall) clock.Clock {
	if mapping == nil {
		h.clock = nil
		return wall
	}
	if h.clock == nil || !h.clock.Mapping().Equal(mapping) {
		h.clock = clock.NewPaced(mapping)
	}
	return h.clock
}
