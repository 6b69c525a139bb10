package table

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/store/nodestate"
)

func TestTableAgreesWithAMap(t *testing.T) {
	for _, mode := range []mode{{}, {dated: true}, {dated: true, versions: true}} {
		for seed := range uint64(12) {
			t.Run(fmt.Sprintf("%+v/seed %d", mode, seed), func(t *testing.T) {
				s := newSubject(t, mode, seed)
				s.keys = 1 << (seed % 6) // few keys make deep trees
				s.run(150)
			})
		}
		// Only many rows fill several pages of cells, and leave enough free places for a compaction.
		t.Run(fmt.Sprintf("%+v/compacted", mode), func(t *testing.T) {
			s := newSubject(t, mode, 0)
			s.keys = 2 * keptFree
			s.put(2 * keptFree)
			s.save(true)
			s.put(500)
			s.check()
			s.expire(s.now + timeSpread*9/10)
			require.NotNil(t, s.table.Compact())
			require.EqualValues(t, s.table.Len(), s.table.last)
			s.check()
			s.endDeletions()
			s.check()
			s.restore()
			s.run(10)
		})
	}
}

type mode struct{ dated, versions bool }

type key struct{ tenant, id int64 }

// plainRow is a row as the map has it. A row without a position has the offset 0.
type plainRow struct {
	key
	serial, time, arrival, offset int64
	text                          string
	deleted                       bool
}

// subject makes each change to both a table and a map, which has the rows of each key in order of time.
type subject struct {
	*testing.T
	mode
	random    *rand.Rand
	keys, now int64
	log       ack.Log
	branches  *branch.Registry
	table     *Table
	chain     []nodestate.Section
	want      map[key][]plainRow
}

// timeSpread is how far times and offsets are out of order.
const timeSpread = 60

var (
	number     = revision.Field{Name: "id", Type: datatype.Type{Kind: datatype.KindI64}}
	testLayout = NewLayout(&revision.Schema{Fields: []revision.Field{
		number, {Name: "tenant", Type: number.Type}, {Name: "text", Type: datatype.Type{Kind: datatype.KindString}},
	}}, []KeyPart{{Type: number.Type}})
)

func newSubject(t *testing.T, m mode, seed uint64) *subject {
	s := &subject{T: t, mode: m, random: rand.New(rand.NewPCG(seed, 0)), want: map[key][]plainRow{}}
	s.log.ID = 7
	s.open()
	return s
}

func (s *subject) open() {
	s.branches = branch.NewRegistry(&revision.Branch{Name: "by_tenant"}, &revision.Schema{Fields: []revision.Field{number}})
	s.table, s.chain = NewTable(&Shared{}, testLayout, s.versions), nil
	s.table.Dated = s.dated
}

// run makes random changes, and then empties the table.
func (s *subject) run(changes int) {
	for range changes {
		s.now++
		switch s.random.IntN(12) {
		case 0:
			s.expire(s.now - s.random.Int64N(timeSpread))
		case 1, 2:
			s.endDeletions()
		case 3, 4:
			s.save(s.random.IntN(4) == 0)
		case 5:
			s.restore()
		case 6:
			s.removeSome()
		default:
			s.put(1 + s.random.IntN(12))
		}
		s.check()
	}
	for id := range s.table.All {
		s.table.Remove(id)
	}
	clear(s.want)
	s.check()
	require.Zero(s, s.table.Bytes())
}

func (s *subject) draw() plainRow {
	row := plainRow{
		key: key{s.random.Int64N(2), s.random.Int64N(s.keys)}, time: s.now + s.random.Int64N(timeSpread), arrival: s.now,
		text: fmt.Sprint(s.random.Uint64() >> s.random.IntN(64)), deleted: s.random.IntN(8) == 0,
	}
	if s.random.IntN(2) == 0 {
		row.offset = 1 + s.now + s.random.Int64N(timeSpread)
	}
	if s.random.IntN(30) == 0 { // on either side of the largest cell that shares a page
		row.text += strings.Repeat("x", mostUnits*unitBytes-s.random.IntN(64))
	}
	return row
}

func (s *subject) add(to *Rows, rows ...plainRow) []ID {
	var numbers []int64
	var texts []byte
	ends := []int32{0}
	for _, row := range rows {
		numbers, texts = append(numbers, row.id, row.tenant), append(texts, row.text...)
		ends = append(ends, int32(len(texts)))
	}
	columns := append(nodestate.IntegerColumns(2, numbers), columnar.Strings(len(rows), nil, ends, texts))
	arrivals := Arrivals{Columns: columns, Key: columns[:1]}
	arrivals.Branches.Table, arrivals.Branches.Row, _ = s.branches.Assign([]arrow.Array{columns[1]}, len(rows), 0)
	return to.Add(arrivals)
}

func (s *subject) put(count int) {
	rows := make([]plainRow, count)
	for i := range rows {
		rows[i] = s.draw()
		rows[i].serial = s.table.Serial() + int64(i) + 1
	}
	for i, id := range s.add(s.table.Rows, rows...) {
		row, stored := rows[i], s.table.At(id)
		stored.Time, stored.Arrival = row.time, row.arrival
		if row.deleted {
			stored.Flags |= Deleted
		}
		if row.offset != 0 {
			s.table.Locate(stored, ack.Position{Log: &s.log, Offset: row.offset})
		}
		loser := s.table.Put(id)
		require.Equal(s, s.putPlain(row), s.serial(loser), "the loser against %v", row)
		if loser != 0 {
			s.table.Remove(loser)
		}
	}
}

// putPlain returns the serial of the row that loses; 0 if the new row has no rival.
func (s *subject) putPlain(row plainRow) int64 {
	rows := s.want[row.key]
	for i, rival := range rows {
		if s.versions && rival.time != row.time {
			continue
		}
		stays := row.offset != 0 && rival.offset > row.offset
		if s.dated && rival.time != row.time {
			stays = rival.time > row.time
		}
		if stays {
			return row.serial
		}
		rows[i] = row
		return rival.serial
	}
	s.want[row.key] = append(rows, row)
	slices.SortFunc(s.want[row.key], byTime)
	return 0
}

func byTime(a, b plainRow) int { return cmp.Compare(a.time, b.time) }

func (s *subject) removePlain(ends func(plainRow) bool) {
	for key, rows := range s.want {
		s.want[key] = slices.DeleteFunc(slices.Clone(rows), ends)
	}
	maps.DeleteFunc(s.want, func(_ key, rows []plainRow) bool { return len(rows) == 0 })
}

// removeSome takes rows out of the middle of their trees too, which expiry and pruning seldom do.
func (s *subject) removeSome() {
	rest := s.random.Int64N(7)
	for id, row := range s.table.All {
		if row.Serial%7 == rest {
			s.table.Remove(id)
		}
	}
	s.removePlain(func(row plainRow) bool { return row.serial%7 == rest })
}

func (s *subject) expire(until int64) {
	const ttl = 16
	s.table.Expire(until+ttl, ttl)
	s.removePlain(func(row plainRow) bool { return !row.deleted && row.time <= until })
}

// endDeletions prunes a table with versions, and lets any other table forget.
func (s *subject) endDeletions() {
	horizon := s.now + s.random.Int64N(timeSpread/2)
	if s.versions {
		s.table.Prune(horizon)
		s.removePlain(func(row plainRow) bool {
			replaced := slices.ContainsFunc(s.want[row.key], func(next plainRow) bool { return row.time < next.time && next.time < horizon })
			return replaced || row.deleted && row.time < horizon
		})
		return
	}
	arrived := s.now - 10
	s.table.Locate(&Row{}, ack.Position{Log: &s.log}) // a restored table learns of a log only from its next row
	s.log.Committed.Store(horizon)
	s.table.Forget(arrived)
	s.removePlain(func(row plainRow) bool {
		return row.deleted && (row.arrival <= arrived || !s.dated && row.offset != 0 && row.offset < horizon)
	})
}

func (s *subject) save(whole bool) {
	if whole {
		s.chain = nil
	}
	var section nodestate.Section
	for _, build := range s.table.Capture(s.chain == nil, s.table.Rows).Named {
		named, err := build()
		require.NoError(s, err)
		section.Named = append(section.Named, named)
	}
	s.chain = append(s.chain, section)
}

// restore goes on with a new table and new branches, which have nothing but the saved chain.
func (s *subject) restore() {
	s.save(false)
	chain := s.chain
	s.open()
	restoring, cited := NewRestoring(s.table.Rows), branch.NewCited(s.branches, 0)
	for _, section := range chain {
		restoring.Add(section)
		cited.Add(section)
	}
	s.table.Restore(restoring, cited)
}

func (s *subject) serial(id ID) int64 {
	if id == 0 {
		return 0
	}
	return s.table.At(id).Serial
}

func (s *subject) check() {
	s.checkSearches()
	ids := slices.Sorted(maps.Keys(maps.Collect(s.table.All)))
	columns, got, tenants := s.table.Take(ids), map[key][]plainRow{}, map[int64]bool{}
	for i, id := range ids {
		row, of := s.table.At(id), key{id: columns[0].(*array.Int64).Value(i), tenant: columns[1].(*array.Int64).Value(i)}
		got[of] = append(got[of], plainRow{of, row.Serial, row.Time, row.Arrival, row.Detail, columns[2].(*array.String).Value(i), row.Flags&Deleted != 0})
		tenants[of.tenant] = true
	}
	for key, rows := range got {
		slices.SortFunc(rows, byTime)
		if !slices.Equal(s.want[key], rows) {
			require.Equal(s, s.want[key], rows)
		}
	}
	require.Equal(s, len(s.want), len(got))
	require.Equal(s, len(s.want), s.table.Keys())
	require.Equal(s, len(ids), s.table.Len())
	s.table.Settle()
	require.Equal(s, len(tenants), s.table.Pinned())
	s.checkMemory()
}

// checkSearches asks for the row as of a time, and for the range behind that time, as the left side of a join does.
func (s *subject) checkSearches() {
	left, probes := NewRows(s.table.Shared, "left", testLayout), make([]plainRow, 4+s.keys/16)
	for i := range probes {
		probes[i] = s.draw()
	}
	for i, id := range s.add(left, probes...) {
		var counts int64
		var want, got []int64
		probe := probes[i]
		for _, row := range s.want[probe.key] {
			if row.time > probe.time {
				want = append(want, row.serial)
			}
			switch {
			case s.versions && row.time > probe.time:
			case row.deleted:
				counts = 0
			default:
				counts = row.serial
			}
		}
		require.Equal(s, counts, s.serial(s.table.Find(left, id, probe.time)), "%v as of %d", probe.key, probe.time)
		for _, next := s.table.Around(left, id, probe.time, math.MaxInt64); next != 0 && len(got) <= len(want); next = s.table.At(next).Next() {
			got = append(got, s.serial(next))
		}
		require.Equal(s, want, got, "%v behind %d", probe.key, probe.time)
		left.Remove(id)
	}
}

// checkMemory requires that the counted bytes are those of the rows, and that no ID, cell or page has leaked.
func (s *subject) checkMemory() {
	bytes, used := int64(0), map[int]uint32{}
	for _, row := range s.table.All {
		bytes += rowBytes + int64(len(s.table.cells.at(row.address())))
		used[int(row.class)]++
	}
	require.Equal(s, bytes, s.table.Bytes())
	for units, class := range s.table.cells.classes {
		pages := int(class.count)
		if units > 0 {
			pages = pages/(pageUnits/units) + 1
		}
		if class.count != used[units] || len(class.pages) > pages {
			s.Fatalf("%d rows of %d units have %d cells in %d pages", used[units], units, class.count, len(class.pages))
		}
	}
	free := 0
	for id := s.table.freed; id != 0; id = s.table.At(id).next {
		free++
	}
	require.Equal(s, int(s.table.last)-s.table.Len(), free)
}
