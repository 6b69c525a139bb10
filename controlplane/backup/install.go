package backup

import (
	"context"
	"errors"
	"slices"
	"time"

	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/runtime/clock"
	"nervix/runtime/execution/holdings"
	"nervix/runtime/store/nodestate"
)

const (
	// installPatience is how long after its first failure the state of a domain is still written anew.
	installPatience = 2 * time.Minute
	// installPause lies between two attempts.
	installPause = 250 * time.Millisecond
)

// errMoved tells that a state has got other nodes since it was written.
var errMoved = &failure.InputsChanging{Attempts: proposals}

func (r *restore) awaitChange(ctx context.Context) error {
	clock.Sleep(ctx, installPause)
	return ctx.Err()
}

// install writes the states of a domain and completes it. Each attempt has a reign of its own.
func (r *restore) install(ctx context.Context, d *domainPlan) error {
	for first := (time.Time{}); ; {
		again, err := r.attempt(ctx, d)
		if !again || r.leader.Undecided(ctx, err) {
			return err
		}
		if first.IsZero() {
			first = time.Now()
			r.config.Logger.Warn("the state of a restored domain is written again", "domain", d.record.Name, "error", err)
		}
		if time.Since(first) > installPatience {
			return err
		}
		if err := r.awaitChange(ctx); err != nil {
			return err
		}
	}
}

// attempt reports whether another may get past its error.
func (r *restore) attempt(ctx context.Context, d *domainPlan) (again bool, _ error) {
	// Every node has removed what a dropped namesake has left, and lost nodes have failed over.
	if err := r.leader.Await(ctx, d.record.Name); err != nil {
		return false, err
	}
	if _, err := r.propose(ctx, &record.StateImport{Domain: d.record.Name}); err != nil {
		return false, err
	}
	view := r.view()
	current, err := view.Restored(r.execution.Reference, d.record.Name)
	if err != nil {
		return false, err
	}
	var written []record.Copies
	for _, p := range placesOf(current) {
		if number, archived := d.states[p.Key]; archived {
			copies, _ := view.Copies(p.Domain, p.Key)
			copies = copies.Clone()
			copies.Holders = slices.Sorted(slices.Values(append([]string{p.Primary}, p.Replicas...)))
			if err := r.write(ctx, d, p, number, copies); err != nil {
				return !errors.Is(err, failure.CodeStoreRead), err
			}
			written = append(written, *copies)
			r.config.Reached(ctx, BetweenPlaces)
		}
	}
	r.config.Reached(ctx, Written)
	err = r.advance(ctx, func(view *state.View) (record.RestoreChange, error) { return r.completion(view, d, written) })
	return errors.Is(err, failure.CodeInputsChanging), err
}

// write sends a chain as one whole write to all its holders.
func (r *restore) write(ctx context.Context, d *domainPlan, p place, number int, copies *record.Copies) error {
	archived := &d.from.Places[number]
	meaning, _ := holdings.Renamed(p.Place, archived.Meaning, d.record.StartVersion, 0, 0, p.strandings())
	piece := &nodestate.Piece{Fingerprint: meaning, At: nodestate.Position{Reign: copies.Reign, Write: 1}, Rewound: archived.Rewound, Restored: true, More: true}
	bytes := 0
	send := func() error {
		for _, node := range copies.Holders {
			if err := r.config.Replicas.Install(ctx, node, p.Place, copies.Changed, piece); err != nil {
				return err
			}
		}
		piece.Offset, piece.Sections, bytes = piece.Offset+uint64(len(piece.Sections)), nil, 0
		return ctx.Err()
	}
	err := r.archive.Sections(r.file, d.from, number, func(section []byte) error {
		if nodestate.Full(len(piece.Sections), bytes, len(section)) {
			if err := send(); err != nil {
				return err
			}
			r.config.Reached(ctx, BetweenPieces)
		}
		piece.Sections, bytes = append(piece.Sections, message.Chunk{Bytes: section}), bytes+len(section)
		return nil
	})
	if piece.More = false; err == nil {
		err = send()
	}
	return err
}

// completion fails with errMoved unless every state is still where it was written to.
func (r *restore) completion(view *state.View, d *domainPlan, written []record.Copies) (record.RestoreChange, error) {
	current, err := view.Restored(r.execution.Reference, d.record.Name)
	if err != nil {
		return nil, err
	}
	placed, err := d.place(r.leader.Inputs(), current.Schedule, d.graph, d.resumes)
	if err != nil {
		return nil, err
	}
	for _, c := range written {
		if now, _ := view.Copies(c.Domain, c.Key); now.Changed != c.Changed || scheduler.Find(placed, c.Key).Primary != scheduler.Find(current.Schedule, c.Key).Primary {
			return nil, errMoved
		}
	}
	for _, reset := range d.from.Resets {
		entry := scheduler.Find(placed, model.Key{Kind: model.KindWasmProcessor, Name: reset.Processor})
		if entry != nil && r.statement.Without != statement.RestoreOmissionState {
			entry.Resets = append(entry.Resets, record.Reset{Number: reset.Number, Branch: reset.Branch, StartVersion: reset.StartVersion})
		}
	}
	for _, rewind := range d.from.Rewinds {
		// Without its offsets, a source would take the rewind for one that is still due.
		entry := scheduler.Find(placed, model.Key{Kind: model.KindIngestor, Name: rewind.Ingestor})
		if entry != nil && r.statement.Without == statement.RestoreOmissionNone {
			entry.Rewind = &record.SourceRewind{Number: rewind.Number, At: rewind.At, StartVersion: rewind.StartVersion}
		}
	}
	change := &record.DomainCompletion{Domain: d.record.Name, Copies: written, Resume: d.resumes, Base: current.Record.Revision, Nodes: placed.Nodes}
	if d.resumes {
		change.Clock = (*record.DomainClock)(d.from.Clock)
	}
	change.Rewinds = d.rewinds
	return change, nil
}
