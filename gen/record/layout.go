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

// slot is where a member lies: behind a pointer, or in the data section from a bit on.
type slot struct {
	pointer bool
	// at is the number of the pointer or of the bit.
	at int
}

// reach is how far a struct must reach to hold the member.
func (s slot) reach() extent {
	if s.pointer {
		return extent{pointers: s.at + 1}
	}
	return extent{words: s.at/64 + 1}
}

// pointer places a member behind a pointer.
func (l *layout) pointer() slot {
	l.size.pointers++
	return slot{pointer: true, at: l.size.pointers - 1}
}

// data places a scalar of 1<<width bits.
func (l *layout) data(width int) slot {
	at, found := l.hole(width)
	if !found {
		at = l.size.words << (6 - width)
		l.size.words++
		for next, w := at+1, width; w < len(l.holes); next, w = (next+1)/2, w+1 {
			l.holes[w] = next
		}
	}
	return slot{at: at << width}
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

// place gives a field its slots.
func (l *layout) place(f *fieldDef) {
	if f.flagged() {
		f.flag = l.data(bits["bool"])
	}
	ref := f.resolved
	width, inData := bits[ref.name]
	switch {
	case ref.shape == enumShape && !ref.list:
		f.slot = l.data(enumBits)
	case inData && !ref.list:
		f.slot = l.data(width)
	default:
		f.slot = l.pointer()
	}
}

// layOut places the fields of all structs of the package.
func (p *pkg) layOut() {
	for _, def := range p.structs {
		var placed layout
		for _, field := range def.fields {
			placed.place(field)
		}
	}
}

// extentOf is how far a struct must reach to hold the fields.
func extentOf(fields ...*fieldDef) extent {
	var size extent
	for _, field := range fields {
		size = size.larger(field.slot.reach())
		if field.flagged() {
			size = size.larger(field.flag.reach())
		}
	}
	return size
}
