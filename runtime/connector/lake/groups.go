package lake

import "nervix/runtime/connector"

// group is the rows of one file.
type group struct {
	key    string
	pieces []piece
	rows   int
}

// piece is some rows of a part, in their order.
type piece struct {
	part *connector.Part
	rows []int32
}

func (p piece) whole() bool { return len(p.rows) == p.part.Rows }

// keyer appends the key of a row. A nil one gives all rows the empty key.
type keyer func(to []byte, row int32) []byte

// groupRows divides the rows by their keys. prepare sees each part first, and may leave rows out.
func groupRows(parts []*connector.Part, prepare func(*connector.Part) keyer) (groups []*group) {
	var key []byte
	var all []int32
	var last *group
	known := map[string]*group{}
	find := func(part *connector.Part) *piece {
		if last == nil || last.key != string(key) {
			if last = known[string(key)]; last == nil {
				last = &group{key: string(key)}
				known[last.key], groups = last, append(groups, last)
			}
		}
		if len(last.pieces) == 0 || last.pieces[len(last.pieces)-1].part != part {
			last.pieces = append(last.pieces, piece{part: part})
		}
		return &last.pieces[len(last.pieces)-1]
	}
	for _, part := range parts {
		keyOf := prepare(part)
		if keyOf == nil && len(part.Left) == 0 {
			for len(all) < part.Rows {
				all = append(all, int32(len(all)))
			}
			find(part).rows = all[:part.Rows]
			last.rows += part.Rows
			continue
		}
		for row := range int32(part.Rows) {
			if part.Left[row] != nil {
				continue
			}
			if keyOf != nil {
				key = keyOf(key[:0], row)
			}
			own := find(part)
			own.rows = append(own.rows, row)
			last.rows++
		}
	}
	return groups
}

// leave fails all rows of a group.
func (g *group) leave(why error) {
	for _, piece := range g.pieces {
		for _, row := range piece.rows {
			piece.part.Leave(row, why)
		}
	}
}
