package transaction

import (
	"encoding/json"

	"nervix/controlplane/transaction/topology"
	"nervix/generated/document"
	"nervix/generated/model"
	"nervix/generated/record"
)

// JSON returns the same report as one document: the status, the selected operation or null, and the
// whole report.
func (r *Inspection) JSON() (string, error) {
	whole := document.Transaction{
		Status: document.TransactionStatus{
			Transaction: r.Transaction, Owner: r.Owner, Domain: r.Domain, State: r.State.String(), AgeSeconds: int64(r.Age.Seconds()),
			IdleSeconds: int64(r.Idle.Seconds()), Operations: r.Position, Applied: r.Applied, Steps: uint64(len(r.Steps)),
		},
		Report: document.Report{
			Complete: r.Complete, Reason: r.Reason, Basis: document.Basis{Position: r.Position, Digest: r.Basis}, Level: r.Planned.String(),
			Executed: levelPointer(r.Executed), Pauses: impactOf(r.pauses()), Output: r.Output,
		},
	}
	for _, o := range r.Operations {
		whole.Report.Operations = append(whole.Report.Operations, document.Operation{Number: o.Number, Summary: o.Summary, Step: o.Step, Impact: impactOf(o.Impact)})
	}
	for _, s := range r.Steps {
		whole.Report.Steps = append(whole.Report.Steps, document.Step{
			Number: s.Number, Kind: s.Impact.Kind.Text(), Subject: s.Impact.Subject, First: s.First, Last: s.Last, Outcome: s.State.String(),
			Level: s.Level.String(), Executed: levelPointer(s.Actual), Impact: impactOf(s.Impact),
			Before: sideOf(s.Before), After: sideOf(s.After), Engagements: engagementsOf(s.Engagements),
		})
	}
	for _, key := range r.Ended {
		whole.Report.Ended = append(whole.Report.Ended, keyOf(key))
	}
	for _, key := range r.EmptyTables {
		whole.Report.EmptyTables = append(whole.Report.EmptyTables, keyOf(key))
	}
	for _, d := range r.Discards {
		whole.Report.Discards = append(whole.Report.Discards, document.RetainedRows{Node: keyOf(d.Node), Rows: d.Rows})
	}
	for _, d := range r.Incomplete {
		whole.Report.Incomplete = append(whole.Report.Incomplete, document.RetainedRows{Node: keyOf(d.Node), Rows: d.Rows})
	}
	for _, d := range r.Partial {
		whole.Report.Partial = append(whole.Report.Partial, document.RetainedRows{Node: keyOf(d.Node), Rows: d.Rows})
	}
	for _, f := range r.Faults {
		whole.Report.Errors = append(whole.Report.Errors, errorOf(f))
	}
	if r.Selected > 0 {
		whole.Selected = &whole.Report.Operations[r.Selected-1]
	}
	encoded, err := json.Marshal(whole)
	return string(encoded), err
}

func impactOf(i record.Impact) document.Impact {
	changed := make([]document.Aspect, len(i.Changed))
	for at, c := range i.Changed {
		changed[at] = document.Aspect{Key: keyOf(c.Key), Path: c.Path, Aspect: c.Aspect, Level: c.Level.String()}
	}
	return document.Impact{
		Created: keysOf(i.Created), Dropped: keysOf(i.Dropped), Changed: changed, Moved: keysOf(i.Moved), Gates: gatesOf(i.Gates),
		Ingestors: i.Ingestors, Paused: keysOf(i.Paused), Flushed: keysOf(i.Flushed), Activated: keysOf(i.Activated),
		Rebuilt: keysOf(i.Rebuilt), Purged: keysOf(i.Purged), Refreshed: keysOf(i.Refreshed), Forced: keysOf(i.Forced),
		Recounted: keysOf(i.Recounted),
	}
}

func gatesOf(list []record.Gate) []document.Gate {
	gates := make([]document.Gate, len(list))
	for i, g := range list {
		gates[i] = document.Gate{Relay: g.Relay, Owner: g.Owner}
		if g.Branch != "" {
			gates[i].Branch = &g.Branch
		}
	}
	return gates
}

func engagementsOf(list []*record.Engagement) []document.Engagement {
	engagements := make([]document.Engagement, len(list))
	for i, e := range list {
		engagements[i] = document.Engagement{
			Number: e.Number, Level: e.Level.String(), Recovery: e.Recovery, States: statesOf(e), Gates: gatesOf(e.Gates),
			Ingestors: e.Ingestors, Paused: keysOf(e.Nodes), Rebuilt: keysOf(e.Rebuilt), Attempts: e.Attempts,
		}
	}
	return engagements
}

func sideOf(t *record.Topology) document.Topology {
	side := document.Topology{Nodes: make([]document.TopologyNode, len(t.Nodes)), Edges: make([]document.TopologyEdge, len(t.Edges))}
	for i, n := range t.Nodes {
		side.Nodes[i] = document.TopologyNode{Key: keyOf(n.Key), Operations: topology.Numbers(n.Operations, n.Bitmap)}
	}
	for i, e := range t.Edges {
		side.Edges[i] = document.TopologyEdge{From: keyOf(e.From), To: keyOf(e.To), Kind: e.Kind.Text(), Path: e.Path, Operations: topology.Numbers(e.Operations, e.Bitmap)}
	}
	return side
}

func keyOf(k model.Key) document.Key { return document.Key{Kind: k.Kind.Text(), Name: k.Name} }

func keysOf(list []model.Key) []document.Key {
	documents := make([]document.Key, len(list))
	for i, k := range list {
		documents[i] = keyOf(k)
	}
	return documents
}

func errorOf(f record.Fault) document.Fault {
	fault := document.Fault{Code: f.Code, Class: f.Class, Message: f.Message}
	for _, cause := range f.Causes {
		fault.Causes = append(fault.Causes, errorOf(cause))
	}
	return fault
}

func levelPointer(level *model.Level) *string {
	if level == nil {
		return nil
	}
	text := level.String()
	return &text
}
