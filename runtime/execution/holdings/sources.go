package holdings

import (
	"context"
	"sync/atomic"

	"nervix/generated/checkpoint"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/store/nodestate"
)

// offsets are the positions of a source whose domain owns them. The source decides when they are written, so they need
// no checkpointer.
type offsets struct {
	inMemory
	store *nodestate.Store
	place nodestate.Place
	reign *reign
	last  atomic.Pointer[checkpoint.Offsets] // stands in for a reign that is nil
}

// Load returns what was saved last, once that is confirmed: state downstream takes the start of a source for final.
func (e *offsets) Load(ctx context.Context) (*checkpoint.Offsets, error) {
	if e.reign == nil {
		return e.last.Load(), nil
	}
	if err := e.reign.Confirmed(ctx); err != nil {
		return nil, err
	}
	return e.store.LoadOffsets(e.place)
}

// Save replaces it.
func (e *offsets) Save(ctx context.Context, next *checkpoint.Offsets) error {
	if e.reign == nil {
		e.last.Store(nodestate.FollowOffsets(e.last.Load(), next))
		return nil
	}
	w, err := nodestate.OffsetsWrite(next)
	if err != nil {
		return err
	}
	return e.reign.Write(ctx, w)
}

// Offsets returns what keeps the positions of the ingestors that run here, where the domain owns them.
func (h *Holdings) Offsets(desired *revision.ExecutionRevision, runs Runs) map[revision.Identity]connector.OffsetStore {
	stores := map[revision.Identity]connector.OffsetStore{}
	for i := range desired.Nodes {
		step := &desired.Nodes[i]
		if step.Identity.Kind != revision.NodeKindIngestor || !runs(step.Identity) || !hasState(desired, step) {
			continue
		}
		place := PlaceOf(h.config.Domain, step.Identity)
		h.await(desired, step.Identity)
		if held, exists := h.entries[place].(*offsets); !exists || held.reign != h.reigns[place] {
			h.entries[place] = &offsets{store: h.config.Store, place: place, reign: h.reigns[place]}
		}
		stores[step.Identity] = h.entries[place].(*offsets)
	}
	return stores
}

// sessions are written when a source changes them, so they need no checkpointer either.
type sessions struct {
	inMemory
	*connector.Sessions
}

// Sessions returns what the sources of the domain have left at their systems, and tells it the ingestors of a revision.
func (h *Holdings) Sessions(desired *revision.ExecutionRevision) *connector.Sessions {
	place, store := h.place(kindSessions, "all"), h.config.Store
	if h.entries[place] == nil {
		held := &connector.Sessions{}
		if store != nil {
			saved, err := store.LoadSessions(place)
			h.report(err) // sources work without them
			held = connector.NewSessions(saved, func(next *checkpoint.Sessions) error { return store.SaveSessions(place, next) })
		}
		h.entries[place] = sessions{Sessions: held}
	}
	var ingestors []string
	for i := range desired.Nodes {
		if step := desired.Nodes[i].Identity; step.Kind == revision.NodeKindIngestor {
			ingestors = append(ingestors, step.Name)
		}
	}
	held := h.entries[place].(sessions).Sessions
	held.Declare(ingestors)
	return held
}
