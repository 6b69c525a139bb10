package pause

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// Identity names one pause.
type Identity struct {
	// Node is the cluster node of the coordinator.
	Node string
	// Run is the incarnation of the coordinator. It grows with every start.
	Run uint64
	// Number grows with every pause of the run.
	Number uint64
}

func (id Identity) String() string { return fmt.Sprintf("%s/%d/%d", id.Node, id.Run, id.Number) }

// after reports whether the identity is later than another one of its node.
func (id Identity) after(other Identity) bool {
	return cmp.Or(cmp.Compare(id.Run, other.Run), cmp.Compare(id.Number, other.Number)) > 0
}

// Purpose is the reason for a pause.
type Purpose uint8

const (
	// Alteration pauses for a change of models.
	Alteration Purpose = iota
	// Handoff pauses for a change that gives steps another owner. No source drops or refuses a record because of it.
	Handoff
	// Cut pauses a whole domain for a backup. An emitter that is stuck keeps its rows, and does not hold the drain up.
	Cut
)

// Scope is what a pause engages. Its lists are sets: order and repetition mean nothing.
type Scope struct {
	Domain  string
	Purpose Purpose
	// Whole pauses the intake and the graph of the domain. Otherwise the gates of Relays close.
	Whole  bool
	Relays []string
	// Entities are the affected nodes, each as its kind and name.
	Entities []string
	// Forced names the emitters that do not drain. They keep their rows for a successor.
	Forced []string
	// Limit is how long the pause may last; 0 leaves that to the participant.
	Limit time.Duration
	// Reset names a WASM processor that stands still until it has started fresh guests. Branch is as in revision.Reset.
	Reset  string
	Branch []byte
}

// canonical returns a copy with sorted lists of distinct names.
func (s Scope) canonical() Scope {
	for _, list := range []*[]string{&s.Relays, &s.Entities, &s.Forced} {
		*list = slices.Compact(slices.Sorted(slices.Values(*list)))
	}
	return s
}

// equal compares canonical scopes.
func (s Scope) equal(other Scope) bool {
	return s.Domain == other.Domain && s.Purpose == other.Purpose && s.Whole == other.Whole && s.Reset == other.Reset && slices.Equal(s.Branch, other.Branch) &&
		slices.Equal(s.Relays, other.Relays) && slices.Equal(s.Entities, other.Entities) && slices.Equal(s.Forced, other.Forced)
}

// State is how far a pause has come.
type State uint8

// The states of a pause. Nothing is paused in the last three.
const (
	Unknown  State = iota // never engaged here, or ended long ago
	Draining              // admitted work is still leaving
	Drained               // the change may be installed
	Failed                // the drain did not finish
	Expired               // the lease ran out
	Released              // the coordinator ended it, or the participant closed
)

// Status is what a participant knows of a pause.
type Status struct {
	State State
	// Handovers has an entry for each forced emitter that has been replaced.
	Handovers []Handover
}

// Handover describes the rows that a forced emitter left. It holds no payload values.
type Handover struct {
	Emitter string
	// Rows went to the successor.
	Rows int
	// Unconfirmed rows were sent to the old sink, which may have stored them.
	Unconfirmed int
	// From and To bound the ingestion times of the unconfirmed rows.
	From, To time.Time
	// Dropped rows came from a relay that the successor does not read. They were acknowledged negatively.
	Dropped int
	// Undelivered records counted as published in a NO_ACK sink, but its broker never confirmed them.
	Undelivered uint64
}

// String returns the line for the answer of the command.
func (h Handover) String() string {
	text := fmt.Sprintf("emitter '%s' handed %d record(s) to its successor; ", h.Emitter, h.Rows)
	if h.Unconfirmed == 0 {
		text += "none was sent before"
	} else {
		text += fmt.Sprintf("%d sent without confirmation may arrive twice (ingested from %s to %s)",
			h.Unconfirmed, h.From.UTC().Format(time.RFC3339Nano), h.To.UTC().Format(time.RFC3339Nano))
	}
	if h.Dropped > 0 {
		text += fmt.Sprintf("; %d of relays that it no longer reads were dropped", h.Dropped)
	}
	if h.Undelivered > 0 {
		text += fmt.Sprintf("; %d that its NO_ACK sink had accepted were never confirmed and may be lost", h.Undelivered)
	}
	return text
}
