package dealer

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/message"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/correlate"
	"nervix/runtime/node/dedup"
	"nervix/runtime/node/outbox"
	"nervix/runtime/node/position"
	"nervix/runtime/node/window"
	"nervix/runtime/partition"
	"nervix/runtime/store/nodestate"
)

// Dealer divides the chain of a processor or relay that was split among some of its heirs. Each gets one write with the clocks,
// the positions and the rows of its own keys, and restores from it what it would from the whole chain.
//
// A table that begins with an incarnation is divided by that, and an unknown one goes to every heir.
// It needs no plan, because the chain may have been saved under an earlier one. It keeps the chain in memory, because the keys
// of branches come behind the rows that name them.
type Dealer struct {
	*nodestate.Reader
	branch string
	count  int
	// heirs has for each partition its place among the heirs, or nobody.
	heirs []int32

	section int32
	// owners has the heir of each incarnation, and gone the last section that has ended its rows.
	owners, gone map[int64]int32
	rows         []*dealtRows
	common       []nodestate.Named
	positions    position.Set
	results      *outbox.Restoring
	windows      window.Sieve
	waiting      correlate.Sieve

	// hands has the rows of each heir, once all sections have come.
	hands [][]hand
}

const nobody = -1

// dealtRows are all rows of one table of the chain. Those of small writes are joined: each costs time for every heir.
type dealtRows struct {
	nodestate.Joiner
	name     string
	departed bool
	// sections has that of each row.
	sections []int32
}

// hand is some rows of a table. Those of a result are of no dealtRows.
type hand struct {
	of    *dealtRows
	table nodestate.Named
	rows  []int32
}

// New begins to divide the chain at a place among partitions of a branch, which have one count.
func New(place nodestate.Place, branchName string, heirs []partition.Part) *Dealer {
	d := &Dealer{
		branch: branchName, count: len(heirs), heirs: slices.Repeat([]int32{nobody}, heirs[0].Count),
		owners: map[int64]int32{}, gone: map[int64]int32{}, results: outbox.New().Restore(),
	}
	for i, heir := range heirs {
		d.heirs[heir.Number] = int32(i)
	}
	d.Reader = nodestate.NewReader(place, func(name string, found *arrow.Schema) *arrow.Schema {
		return cmp.Or(position.Shape(name), outbox.Shape(name, found))
	}, d.add)
	return d
}

func (d *Dealer) heirOf(digest []byte) int32 {
	if digest == nil {
		return nobody
	}
	return d.heirs[partition.Of(digest, len(d.heirs))]
}

var errKeyless = errors.New("its rows name no branch")

func (d *Dealer) add(from nodestate.Section) error {
	d.section++
	for _, incarnation := range from.Gone {
		d.gone[int64(incarnation)] = d.section
	}
	for i, table := range []nodestate.Table{from.Rows, from.Departed} {
		if table.Rows() == 0 {
			continue
		}
		if branch.Incarnations(table) == nil && dedup.Digests(table) == nil {
			return errKeyless
		}
		if err := d.keep(nodestate.Named{Table: table}, i > 0); err != nil {
			return err
		}
	}
	for _, table := range from.Named {
		if err := d.addNamed(table); err != nil {
			return err
		}
	}
	return nil
}

func (d *Dealer) addNamed(table nodestate.Named) error {
	switch {
	case position.Shape(table.Name) != nil:
		d.positions.Restore(table)
	case outbox.Shape(table.Name, table.Schema) != nil:
		d.results.Add(table)
	case d.waiting.Takes(table):
	case table.Name == nodestate.BranchesPrefix+d.branch:
		return d.cite(table)
	case strings.HasPrefix(table.Name, nodestate.BranchesPrefix): // a chain of an earlier release has all of its domain
	case branch.Incarnations(table.Table) != nil:
		d.windows.Note(d.section, table)
		return d.keep(table, false)
	case window.Replaces(table.Name):
		d.common = append(slices.DeleteFunc(d.common, func(before nodestate.Named) bool { return before.Name == table.Name }), table)
	default:
		d.common = append(d.common, table)
	}
	return nil
}

// cite finds the heirs of incarnations. Every write repeats their keys, and an heir needs each once.
func (d *Dealer) cite(table nodestate.Named) error {
	digest, fresh := branch.CitedDigests(d.branch, table.Table), []int32{}
	if digest == nil {
		return errKeyless
	}
	for row, incarnation := range branch.Incarnations(table.Table) {
		if _, known := d.owners[incarnation]; !known {
			d.owners[incarnation] = d.heirOf(digest(row))
			fresh = append(fresh, int32(row))
		}
	}
	if len(fresh) == 0 {
		return nil
	}
	table.Columns = columnar.TakeAll(table.Columns, fresh)
	return d.keep(table, false)
}

func (d *Dealer) keep(table nodestate.Named, departed bool) error {
	at := slices.IndexFunc(d.rows, func(r *dealtRows) bool { return r.name == table.Name && r.departed == departed })
	if at < 0 {
		at = len(d.rows)
		d.rows = append(d.rows, &dealtRows{name: table.Name, departed: departed})
	}
	rows := d.rows[at]
	for range table.Rows() {
		rows.sections = append(rows.sections, d.section)
	}
	return rows.Add(table.Table)
}

// deal gives each row that still counts to its heir.
func (d *Dealer) deal() error {
	d.hands = make([][]hand, d.count)
	// The entries come first, as in a write.
	slices.SortStableFunc(d.rows, func(a, b *dealtRows) int { return cmp.Compare(a.name, b.name) })
	for _, rows := range d.rows {
		tables, err := rows.Tables()
		if err != nil {
			return err
		}
		for _, table := range tables {
			named := nodestate.Named{Name: rows.name, Table: table}
			d.give(rows, named, d.heirsOf(named, rows.sections))
			rows.sections = rows.sections[table.Rows():]
		}
	}
	for origin, result := range d.results.Left(d.branch) {
		digest := outbox.ResultDigests(origin, result)
		d.give(nil, result, func(row int) int32 { return d.heirOf(digest(row)) })
	}
	var changes nodestate.Changes
	d.positions.Capture(&changes, true)
	for _, captured := range changes.Named {
		table, err := captured()
		if err != nil {
			return err
		}
		d.common = append(d.common, table)
	}
	d.common = append(d.common, d.results.Head(d.branch)...)
	return nil
}

// heirsOf returns what gives the heir of each row of a table.
func (d *Dealer) heirsOf(table nodestate.Named, sections []int32) func(row int) int32 {
	incarnations := branch.Incarnations(table.Table)
	if incarnations == nil {
		digest := dedup.Digests(table.Table)
		return func(row int) int32 { return d.heirOf(digest(row)) }
	}
	cites := strings.HasPrefix(table.Name, nodestate.BranchesPrefix)
	return func(row int) int32 {
		heir, known := d.owners[incarnations[row]]
		if !known || heir == nobody {
			return nobody
		}
		if !cites && (sections[row] < d.gone[incarnations[row]] || d.windows.Ended(sections[row], table, row) || d.waiting.Ended(table, row)) {
			return nobody
		}
		return heir
	}
}

func (d *Dealer) give(of *dealtRows, table nodestate.Named, heirOf func(row int) int32) {
	taken := make([][]int32, d.count)
	for row := range table.Rows() {
		if heir := heirOf(row); heir != nobody {
			taken[heir] = append(taken[heir], int32(row))
		}
	}
	for heir, rows := range taken {
		if rows != nil {
			d.hands[heir] = append(d.hands[heir], hand{of, table, rows})
		}
	}
}

// Share returns the sections of an heir, once. All sections of the chain have been added.
func (d *Dealer) Share(heir int) ([]message.Chunk, error) {
	if d.hands == nil {
		if err := d.deal(); err != nil {
			return nil, err
		}
	}
	var sections []nodestate.Section
	var joined nodestate.Joiner
	last := nodestate.Section{Named: slices.Clone(d.common)}
	hands := d.hands[heir]
	d.hands[heir] = nil
	for i, h := range hands {
		if h.of == nil {
			last.Named = append(last.Named, outbox.PartOfResult(h.table, h.rows))
			continue
		}
		if err := joined.Add(nodestate.Table{Schema: h.table.Schema, Columns: columnar.TakeAll(h.table.Columns, h.rows)}); err != nil {
			return nil, err
		}
		if i+1 < len(hands) && hands[i+1].of == h.of {
			continue
		}
		tables, err := joined.Tables()
		if err != nil {
			return nil, err
		}
		for _, table := range tables {
			sections = append(sections, h.of.section(table))
		}
	}
	return nodestate.Encode(append(sections, last)...)
}

func (r *dealtRows) section(table nodestate.Table) nodestate.Section {
	switch {
	case r.departed:
		return nodestate.Section{Departed: table}
	case r.name == "":
		return nodestate.Section{Rows: table}
	}
	return nodestate.Section{Named: []nodestate.Named{{Name: r.name, Table: table}}}
}
