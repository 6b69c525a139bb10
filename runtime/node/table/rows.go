package table

import (
	"slices"
	"unsafe"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/zeebo/xxh3"

	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/dedup"
)

// ID names a row from Add until Remove or Compact. 0 is none.
type ID int32

// Flags are facts about a row. The first three are saved.
type Flags uint8

// The flags.
const (
	// Deleted marks a row that deletes its key.
	Deleted Flags = 1 << iota
	// Matched marks a left row that has had a partner; see Shared.Match.
	Matched
	// Late marks a row that came behind the horizon.
	Late
	// Keyless marks a row with a null in its key. It must not be linked.
	Keyless
	linked
)

// Row is what a row has beside its columns. It fills one cache line. Its owner sets the exported fields after Add, and
// changes none that is saved after that change.
type Row struct {
	Time, Arrival int64
	// Serial is set by Add. It is 0 for an ID without a row.
	Serial int64
	// Detail is the offset of a row that has a position; see Shared.Locate. The owner may use it in other rows.
	Detail int64

	hash, log, place uint32
	branch           int32
	// earlier and later are its children in the tree of its key, and next follows it there. Free rows are a chain of next.
	earlier, later, next ID
	class                uint16
	Flags                Flags
}

func (row *Row) address() address { return address{row.place, row.class} }

const (
	pageRows = 512
	rowBytes = int64(unsafe.Sizeof(Row{}))
)

// Rows are those of one layout, in all branches.
type Rows struct {
	*Shared
	name   string
	layout *Layout

	pages     []*[pageRows]Row
	last      ID // the greatest that was given out
	freed     ID
	live      int
	cells     cells
	unsaved   Queue
	index     dedup.Index // of the roots of the keys
	keys      int
	touched   uint32 // means nothing; see Expect
	scratch   chunk
	added     []ID
	ascending []int32
}

// NewRows returns an empty set, which is saved under a name.
func NewRows(shared *Shared, name string, layout *Layout) *Rows {
	return &Rows{Shared: shared, name: name, layout: layout, index: dedup.NewIndex(0)}
}

// At returns a row. The pointer is valid as long as the ID.
func (r *Rows) At(id ID) *Row { return &r.pages[uint32(id)/pageRows][uint32(id)%pageRows] }

// Len returns the number of rows.
func (r *Rows) Len() int { return r.live }

// Keys returns the number of keys that have linked rows.
func (r *Rows) Keys() int { return r.keys }

// Bytes returns the memory of the rows themselves.
func (r *Rows) Bytes() int64 { return int64(r.live)*rowBytes + r.cells.bytes }

// Memory is Bytes with the index and the free places.
func (r *Rows) Memory() int64 { return int64(r.last)*rowBytes + r.cells.bytes + r.index.Bytes() }

// Size bounds the bytes that a row adds to a batch, with its branch key. The row may be 0.
func (r *Rows) Size(id ID) int {
	if id == 0 {
		return r.layout.nullBytes
	}
	row := r.At(id)
	return r.layout.nullBytes + len(r.cells.at(row.address())) + len(r.branches[row.branch].key.String())
}

// All yields the rows in no particular order. They may be removed meanwhile.
func (r *Rows) All(yield func(ID, *Row) bool) {
	for id := ID(1); id <= r.last; id++ {
		if row := r.At(id); row.Serial != 0 && !yield(id, row) {
			return
		}
	}
}

func (r *Rows) packed(row *Row) []byte { return r.cells.at(row.address())[idBytes:] }

// Arrivals are rows of a batch.
type Arrivals struct {
	Columns  []arrow.Array
	Branches batch.Keys
	// Selection lists the rows; nil is all. Key has the values of their keys, for the selected rows alone.
	Selection []int32
	Key       []arrow.Array
}

// Add stores rows, which are not linked yet. It returns them in their order, in a list that the next Add reuses.
func (r *Rows) Add(a Arrivals) []ID {
	numbers := []int32{}
	for _, key := range a.Branches.Table {
		numbers = append(numbers, r.enter(key))
	}
	if len(numbers) == 0 {
		numbers = append(numbers, r.enter(nil))
	}
	keyRows, sources := r.firstRows(a.Key[0].Len()), r.layout.sources(slices.Concat(a.Key, a.Columns))
	rows := a.Selection
	if r.added = r.added[:0]; rows == nil {
		rows = keyRows
	}
	for from := 0; from < len(rows); from += chunkRows {
		to, begin := min(from+chunkRows, len(rows)), 0
		r.layout.pack(&r.scratch, sources, keyRows[from:to], rows[from:to])
		for i, end := range r.scratch.places {
			number := numbers[0]
			if a.Branches.Row != nil {
				number = numbers[a.Branches.Row[rows[from+i]]]
			}
			r.added, begin = append(r.added, r.add(r.scratch.packed[begin:end], number)), end
		}
		r.scratch.reset()
	}
	for _, part := range sources[:r.layout.keys] {
		for i := 0; part.validity != nil && i < len(r.added); i++ {
			if !part.has(int32(i)) {
				r.At(r.added[i]).Flags |= Keyless
			}
		}
	}
	return r.added
}

func (r *Rows) firstRows(count int) []int32 {
	for len(r.ascending) < count {
		r.ascending = append(r.ascending, int32(len(r.ascending)))
	}
	return r.ascending[:count]
}

func (r *Rows) add(packed []byte, branch int32) ID {
	id := r.freed
	if id != 0 {
		r.freed = r.At(id).next
	} else if r.last++; int(r.last) < len(r.pages)*pageRows {
		id = r.last
	} else {
		id, r.pages = r.last, append(r.pages, new([pageRows]Row))
	}
	r.serial++
	r.live++
	r.branches[branch].rows++
	at := r.cells.add(id, packed)
	*r.At(id) = Row{Serial: r.serial, hash: uint32(xxh3.Hash(keyOf(packed))) + uint32(branch)*0x9e3779b1, place: at.place, class: at.class, branch: branch}
	if r.captured {
		r.unsaved.Push(r, r.serial, id)
	}
	return id
}

// Remove ends a row.
func (r *Rows) Remove(id ID) {
	row := r.At(id)
	if row.Flags&linked != 0 {
		r.unlink(r.rootOf(r, id), id)
	}
	if row.Serial <= r.saved {
		r.ended = append(r.ended, row.Serial)
	}
	if r.branches[row.branch].rows--; r.branches[row.branch].rows == 0 {
		r.emptied = append(r.emptied, row.branch)
	}
	if moved := r.cells.remove(row.address()); moved != 0 {
		r.At(moved).place = row.place
	}
	*row, r.freed = Row{next: r.freed}, id
	r.live--
}

// Take gathers the columns of rows. All values of the row 0 are null.
func (r *Rows) Take(ids []ID) []arrow.Array { return r.TakeRead(ids, nil) }

// TakeRead is Take for a caller that does not read some columns. It may find nulls in those.
func (r *Rows) TakeRead(ids []ID, unread []bool) []arrow.Array {
	return r.take(ids, unread...)[r.layout.keys:]
}

func (r *Rows) take(ids []ID, unread ...bool) []arrow.Array {
	defer r.scratch.reset()
	for _, id := range ids {
		if id == 0 {
			r.scratch.places = append(r.scratch.places, absent)
		} else {
			r.scratch.add(r.packed(r.At(id)))
		}
	}
	return r.layout.unpack(&r.scratch, unread)
}

// inChunks passes all rows to a function, some at a time.
func (r *Rows) inChunks(visit func(ids []ID)) {
	var ids []ID
	bytes := 0
	for id := range r.All {
		if ids, bytes = append(ids, id), bytes+r.Size(id); len(ids) == chunkRows || bytes >= chunkBytes {
			visit(ids)
			ids, bytes = ids[:0], 0
		}
	}
	if len(ids) > 0 {
		visit(ids)
	}
}

// Fits reports whether the rows can take another layout: the key has the same types, and each column is there or optional.
func (r *Rows) Fits(to *Layout) bool {
	_, fit := columnar.ByName(r.take(nil), 0, r.layout.fields, to.fields)
	return fit && slices.EqualFunc(r.layout.fields[:r.layout.keys], to.fields[:to.keys], arrow.Field.Equal)
}

// Reshape gives the rows a layout that Fits.
func (r *Rows) Reshape(to *Layout) {
	if !r.layout.equal(to) {
		r.inChunks(func(ids []ID) {
			columns, _ := columnar.ByName(r.take(ids), len(ids), r.layout.fields, to.fields)
			to.pack(&r.scratch, to.sources(columns), r.firstRows(len(ids)), r.firstRows(len(ids)))
			begin := 0
			for i, end := range r.scratch.places {
				row := r.At(ids[i])
				if moved := r.cells.remove(row.address()); moved != 0 {
					r.At(moved).place = row.place
				}
				at := r.cells.add(ids[i], r.scratch.packed[begin:end])
				row.place, row.class, begin = at.place, at.class, end
			}
			r.scratch.reset()
		})
	}
	r.layout = to
}

// keptFree is the number of free places that are not worth giving back.
const keptFree = 1 << 13

// Compact gives memory back if there is more than one free place for so many rows. The rows then have other IDs: it returns
// the new one for each old one, and otherwise nil.
func (r *Rows) Compact(rowsPerFree int) (renamed []ID) {
	if int(r.last)-r.live <= r.live/rowsPerFree+keptFree {
		return nil
	}
	renamed = make([]ID, r.last+1)
	last := ID(0)
	for id := range r.All {
		last++
		renamed[id] = last
	}
	for id, row := range r.All {
		row.earlier, row.later, row.next = renamed[row.earlier], renamed[row.later], renamed[row.next]
		setID(r.cells.at(row.address()), renamed[id])
		*r.At(renamed[id]) = *row
	}
	r.pages, r.last, r.freed = slices.Clone(r.pages[:last/pageRows+1]), last, 0
	for root := range r.index.All {
		*root = uint32(renamed[*root])
	}
	r.rehash()
	r.unsaved.Rename(r, renamed)
	return renamed
}
