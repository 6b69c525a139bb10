package inspect

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"time"

	"nervix/controlplane/planner"
	"nervix/generated/model"
	"nervix/runtime/columnar"
	"nervix/runtime/node/wasm"
	"nervix/runtime/node/wasmprocessor"
)

var resetCauses = map[wasm.Cause]string{wasm.ByStatement: "statement", wasm.ByGuest: "guest", wasm.ByRejection: "rejected state"}

func (d *description) guest(m *model.WASMProcessor) {
	d.head("wasm processor")
	d.placement()
	d.line("from", from(m.Inputs))
	d.line("mode", attachment(m.Detached))
	d.line("resource", m.Resource.Resource)
	d.line("resource version", m.Resource.Version)
	d.line("file", m.File)
	d.line("max fuel", m.MaxFuel)
	d.lines = append(d.lines, "max memory: "+bytes(m.MaxMemory))
	d.line("filter-where", presence(m.Filter != nil))
	d.line("flush", "guest-controlled")
	d.line("branch-local", true)
	d.durability(true)
	d.retained()
	d.line("outputs", len(m.Routes))
	for i, route := range m.Routes {
		d.output(i, route.Relay, presence(len(route.Set) > 0 || route.Where != nil), routeBranch(m.Branching), nil)
	}
	d.guestState()
	d.localMetrics()
}

// guestState is the typed form of what the owner of a running processor knows. That has no save and no key.
type guestState struct {
	Identifier string        `json:"identifier,omitempty"`
	Reusable   bool          `json:"reusable"`
	Instances  int64         `json:"instances"`
	MostFuel   int64         `json:"most_fuel"`
	StaleRows  int64         `json:"stale_rows"`
	LastReset  *lastReset    `json:"last_reset,omitempty"`
	Branches   int           `json:"branches"`
	Largest    []branchState `json:"largest"`
}

type lastReset struct {
	At string `json:"at"`
	By string `json:"by"`
}

type branchState struct {
	Branch     string `json:"branch,omitempty"`
	Generation uint64 `json:"generation"`
	Bytes      int    `json:"bytes"`
}

func guestStateOf(shown *wasmprocessor.Inspection) *guestState {
	state := &guestState{
		Identifier: shown.Identifier, Reusable: shown.Reusable, Instances: shown.Instances, MostFuel: shown.MostFuel, StaleRows: shown.Stale,
		Branches: shown.Branches, Largest: make([]branchState, len(shown.Largest)),
	}
	if last := shown.LastReset; last.At != 0 {
		state.LastReset = &lastReset{time.Unix(0, last.At).UTC().Format(time.RFC3339), resetCauses[last.Cause]}
	}
	for i, b := range shown.Largest {
		if state.Largest[i] = (branchState{Generation: b.Generation, Bytes: b.Bytes}); b.Digest != [16]byte{} {
			state.Largest[i].Branch = hex.EncodeToString(b.Digest[:8])
		} else if b.Masked {
			state.Largest[i].Branch = columnar.Masked
		}
	}
	return state
}

func (d *description) guestState() {
	if d.subject.Snapshot == nil {
		return
	}
	shown := d.subject.Snapshot.InspectGuest(planner.Identity(d.key))
	if shown == nil {
		return
	}
	state := guestStateOf(shown)
	d.state, _ = json.Marshal(state) // it has only texts and integers
	if state.Identifier != "" {
		d.line("ABI serialization", "FlatBuffers "+state.Identifier)
	}
	d.line("reusable", state.Reusable)
	d.line("instances", state.Instances)
	d.line("most fuel", state.MostFuel)
	if state.StaleRows > 0 {
		d.line("stale rows", state.StaleRows)
	}
	if last := state.LastReset; last != nil {
		d.line("last reset", last.At+" by "+last.By)
	}
	d.line("branches", state.Branches)
	for i, b := range state.Largest {
		text := fmt.Sprintf("generation=%d bytes=%d", b.Generation, b.Bytes)
		if b.Branch != "" {
			text = "branch=" + b.Branch + " " + text
		}
		d.line(fmt.Sprintf("state %d", i), text)
	}
}
