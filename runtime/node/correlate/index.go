package correlate

const smallestIndex = 64

// hashIndex is an open-addressing table of the hashes of waiting rows. The rows of one hash are a chain
// in the order of their arrival. Ended rows are removed lazily, during lookups.
type hashIndex struct {
	slots []hashSlot // a power of two
	used  int
}

// hashSlot has the first and the last row of a chain, counted from 1. A free slot has zeros, and that of
// a chain without rows a negative first.
type hashSlot struct {
	hash        uint64
	first, last int32
}

// find returns the slot of a hash, or the free one where it belongs. Some slot is always free.
func (x *hashIndex) find(hash uint64) *hashSlot {
	mask := uint64(len(x.slots) - 1)
	for place := hash & mask; ; place = (place + 1) & mask {
		if slot := &x.slots[place]; slot.first == 0 || slot.hash == hash {
			return slot
		}
	}
}

// add puts the last of the rows into the index.
func (x *hashIndex) add(rows []waitingRow, row int) {
	if (x.used+1)*4 > len(x.slots)*3 {
		x.rebuild(rows)
		return
	}
	x.link(rows, row)
}

func (x *hashIndex) link(rows []waitingRow, row int) {
	place := int32(row) + 1
	rows[row].next = 0
	slot := x.find(rows[row].hash)
	switch {
	case slot.first > 0:
		rows[slot.last-1].next = place
	case slot.first == 0:
		x.used++
		fallthrough
	default:
		slot.hash, slot.first = rows[row].hash, place
	}
	slot.last = place
}

// rebuild indexes the rows that wait, with room for as many again.
func (x *hashIndex) rebuild(rows []waitingRow) {
	live := 0
	for i := range rows {
		if !rows[i].ended {
			live++
		}
	}
	size := smallestIndex
	for size*3 < live*8 {
		size *= 2
	}
	*x = hashIndex{slots: make([]hashSlot, size)}
	for i := range rows {
		if !rows[i].ended {
			x.link(rows, i)
		}
	}
}

// appendRows appends the rows of a hash that wait, in the order of their arrival.
func (x *hashIndex) appendRows(list []int32, rows []waitingRow, hash uint64) []int32 {
	if len(x.slots) == 0 {
		return list
	}
	slot := x.find(hash)
	before := int32(0)
	for place := max(slot.first, 0); place > 0; place = rows[place-1].next {
		next := rows[place-1].next
		switch {
		case !rows[place-1].ended:
			list, before = append(list, place-1), place
			continue
		case before > 0:
			rows[before-1].next = next
		case next > 0:
			slot.first = next
		default:
			slot.first = -1
		}
		if next == 0 {
			slot.last = before
		}
	}
	return list
}
