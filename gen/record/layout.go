package record

// extent is how far the wire form of a struct reaches: words of data and pointers.
type extent struct{ words, pointers int }

func (e extent) larger(other extent) extent {
	return extent{max(e.words, other.words), max(e.pointers, other.pointers)}
}

// bits are the widths of the scalars that lie in the data section, as powers of two.
var bits = map[string]int{"bool": 0, "u8": 3, "u16": 4, "u32": 5, "i32": 5, "u64": 6, "i64": 6, "f64": 6}

// enumBits is the width of an enum value, as a power of two.
const enumBits = 4

// layout places members as Cap'n Proto does: in the order of their ordinals, each in the smallest
// hole that fits. A later member therefore never moves an earlier one.
type layout struct {
	size extent
	// holes are the free places by width, counted in units of that width. There is at most one of
	// each, and none at 0, where the first member lies.
	holes [6]int
}

// pointer places a member behind a pointer.
func (l *layout) pointer() extent {
	l.size.pointers++
	return extent{pointers: l.size.pointers}
}

// data places a scalar of 1<<width bits.
func (l *layout) data(width int) extent {
	at, found := l.hole(width)
	if !found {
		at = l.size.words << (6 - width)
		l.size.words++
		for next, w := at+1, width; w < len(l.holes); next, w = (next+1)/2, w+1 {
			l.holes[w] = next
		}
	}
	return extent{words: at<<width/64 + 1}
}

// hole takes a free place, from a wider one if need be.
func (l *layout) hole(width int) (at int, found bool) {
	if width >= len(l.holes) {
		return 0, false
	}
	if at = l.holes[width]; at != 0 {
		l.holes[width] = 0
		return at, true
	}
	if at, found = l.hole(width + 1); found {
		at *= 2
		l.holes[width] = at + 1
	}
	return at, found
}

// place returns how far the struct must reach to hold a field.
func (l *layout) place(f *fieldDef) extent {
	var flag extent
	if f.flagged() {
		flag = l.data(bits["bool"])
	}
	width, inData := bits[f.resolved.name]
	switch {
	case f.resolved.list || f.resolved.home != nil && f.resolved.shape != enumShape:
		return l.pointer()
	case f.resolved.shape == enumShape:
		return flag.larger(l.data(enumBits))
	case inData:
		return flag.larger(l.data(width))
	}
	return flag.larger(l.pointer())
}
