package inspect

import (
	"fmt"
	"time"

	"nervix/controlplane/planner"
	"nervix/generated/model"
	"nervix/runtime/node/wasm"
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

// guestState writes what the owner of a running processor knows. That has no save and no key.
func (d *description) guestState() {
	if d.subject.Snapshot == nil {
		return
	}
	state := d.subject.Snapshot.InspectGuest(planner.Identity(d.key))
	if state == nil {
		return
	}
	if state.Identifier != "" {
		d.line("ABI serialization", "FlatBuffers "+state.Identifier)
	}
	d.line("reusable", state.Reusable)
	d.line("instances", state.Instances)
	d.line("most fuel", state.MostFuel)
	if state.Stale > 0 {
		d.line("stale rows", state.Stale)
	}
	if last := state.LastReset; last.At != 0 {
		d.line("last reset", time.Unix(0, last.At).UTC().Format(time.RFC3339)+" by "+resetCauses[last.Cause])
	}
	d.line("branches", state.Branches)
	for i, b := range state.Largest {
		text := fmt.Sprintf("generation=%d bytes=%d", b.Generation, b.Bytes)
		if b.Digest != [16]byte{} {
			text = fmt.Sprintf("branch=%x %s", b.Digest[:8], text)
		}
		d.line(fmt.Sprintf("state %d", i), text)
	}
}
