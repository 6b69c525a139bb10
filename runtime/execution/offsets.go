package execution

import (
	"sync"

	"nervix/generated/checkpoint"
	"nervix/generated/driver"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/store/nodestate"
)

// savedOffsets keeps the positions of one source in the store.
type savedOffsets struct {
	store *nodestate.Store
	place nodestate.Place
}

func (o savedOffsets) Load() (*checkpoint.Offsets, error) { return o.store.LoadOffsets(o.place) }

func (o savedOffsets) Save(offsets *checkpoint.Offsets) error {
	return o.store.SaveOffsets(o.place, offsets)
}

// keptOffsets keeps them in memory, where a host has no store.
type keptOffsets struct {
	mu      sync.Mutex
	offsets *checkpoint.Offsets
}

// Load returns what was saved last.
func (o *keptOffsets) Load() (*checkpoint.Offsets, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.offsets, nil
}

// Save replaces it.
func (o *keptOffsets) Save(offsets *checkpoint.Offsets) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.offsets = offsets
	return nil
}

// offsetsOf returns what keeps the positions of an ingestor.
func (k *keptState) offsetsOf(identity revision.Identity) connector.OffsetStore {
	if store := k.saved.config.Store; store != nil {
		return savedOffsets{store, nodePlace(k.saved.domain, identity)}
	}
	if k.offsets[identity] == nil {
		k.offsets[identity] = &keptOffsets{}
	}
	return k.offsets[identity]
}

// ownsOffsets reports whether the domain keeps the positions of a node.
func ownsOffsets(plan revision.Plan) bool {
	ingestor, is := plan.(*revision.Ingestor)
	return is && driver.UseSource(ingestor.Source).OwnsOffsets
}
