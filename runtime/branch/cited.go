package branch

import (
	"strings"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/runtime/partition"
	"nervix/runtime/store/nodestate"
)

// Saved rows name their branch by its incarnation, which only one registry knows. So each write has the keys of the
// incarnations that it names, and its chain means the same on every node.

// Cite adds those keys to a write, and keeps the slice. Unbranched rows need none.
func Cite(changes *nodestate.Changes, keys []*Key) {
	if len(keys) > 0 && keys[0] != nil {
		changes.Named = append(changes.Named, func() (nodestate.Named, error) {
			return nodestate.Named{Name: nodestate.BranchesPrefix + keys[0].Branch, Table: tableOf(keys)}, nil
		})
	}
}

// Incarnations returns those that the rows of a saved table name; nil for a table without them.
func Incarnations(table nodestate.Table) []int64 {
	if table.Schema.Field(savedIncarnation).Name != "incarnation" {
		return nil
	}
	return table.Numbers(savedIncarnation)
}

// CitedDigests is Digests for a table that Cite has added; nil for any other.
func CitedDigests(branch string, table nodestate.Table) func(row int) []byte {
	if Incarnations(table) == nil || len(table.Columns) < savedKey {
		return nil
	}
	var names []string
	for _, field := range table.Schema.Fields()[savedKey:] {
		names = append(names, field.Name)
	}
	return Digests(branch, names, table.Columns[savedKey:])
}

// Cited collects the keys of a chain that is being loaded.
type Cited struct {
	registry *Registry
	now      int64
	part     partition.Part
	tables   [][]arrow.Array
	cited    map[uint64]citation
}

// citation is where the values of a key stand. key is nil until it is asked for.
type citation struct {
	table, row int32
	key        *Key
}

// NewCited collects keys for a registry, which is nil for unbranched rows. A branch that is new to it counts as ingested
// at the domain time now, so it may expire late, and never early.
func NewCited(into *Registry, now int64) *Cited {
	return &Cited{registry: into, now: now, part: partition.Whole, cited: map[uint64]citation{}}
}

// Only leaves out the keys of other partitions, which a chain has after a split by release 3.
func (c *Cited) Only(part partition.Part) *Cited {
	c.part = part
	return c
}

func (c *Cited) owns(table string) bool {
	return c.registry != nil && table == nodestate.BranchesPrefix+c.registry.name
}

// Shape returns the columns of a table of keys; nil for any other table. A chain of an earlier release has the tables of
// all branches of its domain.
func (c *Cited) Shape(table string, found *arrow.Schema) *arrow.Schema {
	switch {
	case c.owns(table):
		return c.registry.shape
	case strings.HasPrefix(table, nodestate.BranchesPrefix):
		return found
	}
	return nil
}

// Add applies one section.
func (c *Cited) Add(from nodestate.Section) {
	for _, table := range from.Named {
		if !c.owns(table.Name) {
			continue
		}
		for row, incarnation := range table.Columns[savedIncarnation].(*array.Uint64).Uint64Values() {
			c.cited[incarnation] = citation{table: int32(len(c.tables)), row: int32(row)}
		}
		c.tables = append(c.tables, table.Columns[savedKey:])
	}
}

// Key returns the living branch that a saved incarnation stands for. It is asked only for those that still have state,
// because it brings the branch to life.
func (c *Cited) Key(incarnation uint64) (_ *Key, known bool) {
	if c.registry == nil {
		return nil, incarnation == 0
	}
	found, known := c.cited[incarnation]
	if known && found.key == nil {
		if c.part != partition.Whole && !c.part.Has(c.registry.read(c.tables[found.table], int(found.row)).Digest[:]) {
			delete(c.cited, incarnation)
			return nil, false
		}
		found.key = c.registry.revive(c.tables[found.table], int(found.row), c.now)
		c.cited[incarnation] = found
	}
	return found.key, known
}

// revive interns one key without touching a living one. The next Assign makes room.
func (r *Registry) revive(columns []arrow.Array, row int, now int64) *Key {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.keys.Read(columns)
	r.scratch = r.keys.Append(r.scratch[:0], row)
	found := r.entries[string(r.scratch)]
	if found == nil {
		r.batch++
		found = r.create(columns, row)
		found.batch = r.batch
		found.key.last.Store(now)
	}
	return found.key
}
