package table

import "encoding/binary"

// cells holds packed rows, each behind its ID, in pages of cells of one size. The last cell of a size moves into one that
// becomes free, so no page has a gap.
type cells struct {
	// classes are numbered by the units of their cells. Those of class 0 are large, and each is a page.
	classes []class
	bytes   int64
}

type class struct {
	pages [][]byte
	count uint32
}

// address is where a cell lies. Its place is the number of the page, then that of the unit.
type address struct {
	place uint32
	class uint16
}

const (
	unitBytes = 8
	pageBits  = 12
	pageUnits = 1 << pageBits
	mostUnits = pageUnits / 8
	idBytes   = 4
)

// addressOf returns that of a numbered cell.
func addressOf(units uint16, number uint32) address {
	if units == 0 {
		return address{place: number}
	}
	fit := pageUnits / uint32(units)
	return address{number/fit<<pageBits | number%fit*uint32(units), units}
}

func (a address) page() int {
	if a.class == 0 {
		return int(a.place)
	}
	return int(a.place >> pageBits)
}

func (c *cells) at(a address) []byte {
	page := c.classes[a.class].pages[a.page()]
	if a.class == 0 {
		return page
	}
	return page[a.place%pageUnits*unitBytes:][:int(a.class)*unitBytes]
}

func (c *cells) add(id ID, row []byte) address {
	units := (idBytes + len(row) + unitBytes - 1) / unitBytes
	if units > mostUnits {
		units = 0
	}
	for len(c.classes) <= units {
		c.classes = append(c.classes, class{})
	}
	k := &c.classes[units]
	a := addressOf(uint16(units), k.count)
	k.count++
	switch end := (int(a.place%pageUnits) + units) * unitBytes; {
	case units == 0:
		k.pages = append(k.pages, make([]byte, idBytes+len(row)))
	case len(k.pages) == 0:
		k.pages = [][]byte{make([]byte, end)} // texts of many lengths would fill the memory with empty pages
	case a.page() == len(k.pages):
		k.pages = append(k.pages, make([]byte, pageUnits*unitBytes))
	case end > len(k.pages[a.page()]):
		k.pages[0] = append(make([]byte, 0, min(2*end, pageUnits*unitBytes)), k.pages[0]...)
		k.pages[0] = k.pages[0][:cap(k.pages[0])]
	}
	cell := c.at(a)
	setID(cell, id)
	copy(cell[idBytes:], row)
	c.bytes += int64(len(cell))
	return a
}

func setID(cell []byte, id ID) { binary.NativeEndian.PutUint32(cell, uint32(id)) }

// remove frees a cell, and returns the row that has its address now; 0 for none.
func (c *cells) remove(a address) (moved ID) {
	k := &c.classes[a.class]
	k.count--
	last, cell := addressOf(a.class, k.count), c.at(a)
	c.bytes -= int64(len(cell))
	if last != a {
		if a.class == 0 {
			k.pages[a.place] = c.at(last)
		} else {
			copy(cell, c.at(last))
		}
		moved = ID(binary.NativeEndian.Uint32(c.at(last)))
	}
	// The page of a small cell stays for the next one.
	if kept := last.page() + min(int(a.class), 1); kept < len(k.pages) {
		k.pages[kept], k.pages = nil, k.pages[:kept]
	}
	return moved
}
