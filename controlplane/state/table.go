package state

import "github.com/tidwall/btree"

// table is an ordered map of a view, which is copied on write.
//
// Go compiles a generic type again in every package that can reach it, even through a private field. The B-tree
// therefore stands behind an interface, and the importers of View compile only these thin methods.
type table[V any] struct{ tree tree }

type tree interface {
	Get(key string) (any, bool)
	Set(key string, value any) (any, bool)
	Delete(key string) (any, bool)
	Ascend(from string, visit func(key string, value any) bool)
	Len() int
}

// copyTree returns a tree that may be changed while the given one is read. The copy of nil is an empty tree.
func copyTree(t tree) tree {
	if t == nil {
		return new(btree.Map[string, any])
	}
	return t.(*btree.Map[string, any]).Copy()
}

func (t table[V]) Get(key string) (V, bool) {
	found, ok := t.tree.Get(key)
	value, _ := found.(V)
	return value, ok
}

func (t table[V]) Set(key string, value V) { t.tree.Set(key, value) }

func (t table[V]) Delete(key string) { t.tree.Delete(key) }

func (t table[V]) Len() int { return t.tree.Len() }

// Ascend visits the entries from a key on, in order, until visit returns false.
func (t table[V]) Ascend(from string, visit func(key string, value V) bool) {
	t.tree.Ascend(from, func(key string, value any) bool { return visit(key, value.(V)) })
}

// Values lists the values in the order of their keys.
func (t table[V]) Values() []V {
	values := make([]V, 0, t.tree.Len())
	t.Ascend("", func(_ string, value V) bool {
		values = append(values, value)
		return true
	})
	return values
}
