package ack

// Items returns the shares of rows that are made from the elements of lists. Row i comes from the row parents[i] of
// the set, and is the element numbers[i] of its list. The receiver keeps its own shares, so that a record stays open
// while further elements are made.
func (s Set) Items(parents []int32, numbers []uint32) Set {
	if !s.Tracked() || len(parents) == 0 {
		return Set{}
	}
	opened := s.Copy(parents)
	opened.Fork(1)
	if opened.Unobserved() {
		return opened
	}
	items := Intercept(opened, len(parents), func(_ int, err error, share Share) { share.Resolve(err) })
	items.shares[0].root.items = numbers
	return items
}

// itemOf returns the Position.Item of an element in a list of a row with the given one. The elements of one list
// have neighbouring values, which state stores as bits. Lists inside of lists are spread over the 64 bits.
func itemOf(above uint64, number uint32) uint64 {
	above = (above ^ above>>32) * 0x9e3779b97f4a7c15
	above = (above ^ above>>29) * 0xbf58476d1ce4e5b9
	return (above ^ above>>32) + uint64(number) + 1
}
