package topology

// pack returns operations as a node or edge stores them: a list of numbers, or the first number and a bitmap
// where that is shorter. In a paused chain every operation reaches everything downstream. As lists, the
// operations of 1,000 statements are more than one entry of the log holds.
func (s *Step) pack(by operations) (list []uint32, bitmap []byte) {
	count := by.count()
	for i := range by.all() {
		number := s.Operations[i].Number
		if list == nil && count > max(shortList, len(s.Operations)/32) {
			list, bitmap = []uint32{number}, make([]byte, (s.Operations[len(s.Operations)-1].Number-number)/8+1)
		}
		if bitmap == nil {
			list = append(list, number)
		} else {
			bitmap[(number-list[0])/8] |= 1 << ((number - list[0]) % 8)
		}
	}
	return list, bitmap
}

// shortList is the length up to which a bitmap saves nothing worth having.
const shortList = 16

// Numbers returns the operations of a node or an edge, in order.
func Numbers(list []uint32, bitmap []byte) []uint32 {
	if len(bitmap) == 0 || len(list) == 0 {
		return list
	}
	var numbers []uint32
	for bit := range uint32(8 * len(bitmap)) {
		if bitmap[bit/8]&(1<<(bit%8)) != 0 {
			numbers = append(numbers, list[0]+bit)
		}
	}
	return numbers
}
