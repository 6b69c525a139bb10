package holdings

import (
	"nervix/generated/revision"
	"nervix/runtime/hashmap"
	"nervix/runtime/node/operator"
)

// table is the content of a hash map, which is read again only when what it binds changes.
type table struct {
	inMemory
	*hashmap.Table
}

// Table returns the content of a hash map.
func (h *Holdings) Table(env *operator.Environment, plan *revision.HashMap) (*hashmap.Table, error) {
	place := h.place(kindTable, plan.Name)
	identity, err := hashmap.Identity(env.Revision, plan)
	if err != nil {
		return nil, err
	}
	if held, exists := h.entries[place].(table); exists && held.Identity() == identity {
		return held.Table, nil
	}
	loaded, err := hashmap.Load(env.Revision, plan, env.Content)
	if err != nil {
		return nil, err
	}
	h.discard(place)
	h.entries[place] = table{h.count(revision.NodeKindLookup.String(), plan.Name, loaded.Bytes()), loaded}
	return loaded, nil
}
