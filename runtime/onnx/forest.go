package onnx

import (
	"math"
	"math/bits"
)

// forest is an ensemble of trees in a form that rows walk side by side, without a branch that the processor could miss.
//
// A feature becomes a key: an integer in the order of the floats, with 0 for NaN. Every comparison, with its rule for
// missing values, then asks whether a key lies in a range that may wrap around.
type forest struct {
	nodes []treeNode
	trees []tree
	votes []vote
	// features are the columns of the input that some node reads, and width is one more than the last of them.
	features []int
	width    int
	targets  int
	// aggregate is add, mean, least or greatest.
	aggregate operation
	base      []float64
	// depths is the sum over all trees.
	depths int
}

// treeNode leads to next if the key is at most span above low, and otherwise to the node behind that. A leaf holds every
// key and leads to itself; its low has the beginning and the end of its votes.
type treeNode struct {
	low, span uint64
	// keys is where those of the feature begin.
	keys, next uint32
}

type tree struct {
	root  uint32
	depth int
}

type vote struct {
	target int
	weight float64
}

// lanes is the number of rows that walk a tree together.
const lanes = 32

// ordered returns the key of a value.
func ordered(x float64) uint64 {
	if math.IsNaN(x) {
		return 0
	}
	key := math.Float64bits(x + 0) // the sum makes one key of both zeros
	return key ^ (uint64(int64(key)>>63) | 1<<63)
}

// scores returns a matrix of F64. The sums have the precision of the input, as in ONNX Runtime: it decides ties of votes.
func (f *forest) scores(s *Session, x *tensor) *tensor {
	if x.element() == F64 {
		return predict[float64](f, s, x)
	}
	return s.cast(predict[float32](f, s, s.numeric(x, F32)), F64)
}

func predict[T float](f *forest, s *Session, x *tensor) *tensor {
	rows, width := features(x)
	demand(width >= f.width, "the input has fewer features than the trees read")
	s.expect(rows * f.depths * 2)
	out, scores := fresh[T](s, rows, f.targets)
	s.hold(8 * lanes * len(f.features))
	if len(s.keys) < lanes*(len(f.features)+1) { // a leaf reads the first ones, also in a forest without features
		s.keys = make([]uint64, lanes*(len(f.features)+1))
	}
	from, sums := valuesOf[T](x), f.aggregate == add || f.aggregate == mean
	for i := 0; i < len(scores) && !sums; i++ {
		scores[i] = T(math.NaN()) // no vote yet
	}
	var places [lanes]uint32
	for first := 0; first < rows; first += lanes {
		at, block := places[:min(lanes, rows-first)], scores[first*f.targets:]
		s.spend(len(at) * (f.depths + len(f.features)) * 2)
		for lane := range at {
			row := from[(first+lane)*width:][:width]
			for i, feature := range f.features {
				s.keys[i*lanes+lane] = ordered(float64(row[feature]))
			}
		}
		for _, t := range f.trees {
			walk(f.nodes, s.keys, t, at)
			if sums {
				addVotes(f, at, block)
			} else {
				chooseVotes(f, at, block)
			}
		}
	}
	for i, score := range scores {
		if f.aggregate == mean {
			score /= T(len(f.trees))
		} else if !sums && math.IsNaN(float64(score)) {
			score = 0
		}
		if scores[i] = score; len(f.base) > 0 {
			scores[i] += T(f.base[i%f.targets])
		}
	}
	return out
}

// walk finds the leaf of each lane.
func walk(nodes []treeNode, keys []uint64, t tree, at []uint32) {
	root := nodes[t.root]
	for lane, key := range keys[root.keys:][:len(at)] {
		_, outside := bits.Sub64(root.span, key-root.low, 0)
		at[lane] = root.next + uint32(outside)
	}
	for depth, moved := 1, uint32(1); depth < t.depth && moved != 0; depth++ {
		moved = 0
		for lane, place := range at {
			n := &nodes[place]
			_, outside := bits.Sub64(n.span, keys[int(n.keys)+lane]-n.low, 0)
			next := n.next + uint32(outside)
			at[lane], moved = next, moved|(next^place)
		}
	}
}

func addVotes[T float](f *forest, leaves []uint32, scores []T) {
	nodes, votes, targets := f.nodes, f.votes, f.targets
	for lane, leaf := range leaves {
		for i, end := nodes[leaf].low>>32, nodes[leaf].low&math.MaxUint32; i < end; i++ {
			scores[lane*targets+votes[i].target] += T(votes[i].weight)
		}
	}
}

func chooseVotes[T float](f *forest, leaves []uint32, scores []T) {
	for lane, leaf := range leaves {
		for _, v := range f.votes[f.nodes[leaf].low>>32 : uint32(f.nodes[leaf].low)] {
			score := &scores[lane*f.targets+v.target]
			if math.IsNaN(float64(*score)) || (f.aggregate == least) == (T(v.weight) < *score) {
				*score = T(v.weight)
			}
		}
	}
}

// The comparisons, by their numbers in TreeEnsemble. The older operators have no member, and that one no leaf.
const (
	atMost = iota
	below
	atLeast
	above
	exactly
	otherThan
	memberOf
	isLeaf
)

// split is a node of a tree as a file has it. A leaf has only votes.
type split struct {
	mode      int
	feature   int64
	threshold float64
	members   []float64
	// missing tells that NaN goes to yes.
	missing bool
	yes, no int
	votes   []vote
}

const maximumDepth = 4096

// planter makes a forest. Nodes may share a child, as the splits of LightGBM on categories do.
type planter struct {
	*forest
	session *Session
	splits  []split
	planted []subtree
	slots   map[int64]uint32
}

// subtree has a root that is not placed yet. A copy of a node leads to the same children.
type subtree struct {
	root treeNode
	// cost is the longest way down, counted from 1, and votes the most that a leaf has.
	cost, votes int
}

func (f *forest) plant(s *Session, splits []split, roots []int) *forest {
	demand(f.targets > 0 && f.targets <= maximumElements, "it has no targets")
	demand(len(f.base) == 0 || len(f.base) == f.targets, "it has not one base value for each target")
	p := &planter{forest: f, session: s, splits: splits, planted: make([]subtree, len(splits)), slots: map[int64]uint32{}}
	for _, root := range roots {
		whole := p.subtree(root, 0)
		f.trees, f.depths = append(f.trees, tree{p.place(whole), whole.cost - 1}), f.depths+whole.cost+whole.votes
		demand(f.depths <= maximumSteps, tooLong)
	}
	return f
}

// place appends nodes, and returns the first.
func (p *planter) place(list ...subtree) uint32 {
	p.session.hold(24 * len(list))
	for _, each := range list {
		if each.cost == 1 {
			each.root.next = uint32(len(p.nodes))
		}
		p.nodes = append(p.nodes, each.root)
	}
	return uint32(len(p.nodes) - len(list))
}

func (p *planter) subtree(index, depth int) subtree {
	demand(index >= 0 && index < len(p.splits), "a node of a tree leads nowhere")
	demand(depth <= maximumDepth, "a tree has a cycle, or is more than 4,096 comparisons deep")
	if p.planted[index].cost == 0 {
		if n := &p.splits[index]; n.mode == isLeaf {
			p.planted[index] = p.leaf(n.votes)
		} else {
			p.planted[index] = p.branch(n, p.subtree(n.yes, depth+1), p.subtree(n.no, depth+1))
		}
	}
	return p.planted[index]
}

func (p *planter) leaf(votes []vote) subtree {
	first := len(p.votes)
	for _, v := range votes {
		demand(v.target >= 0 && v.target < p.targets, "a leaf votes for a target that does not exist")
		if v.weight != 0 || p.aggregate == least || p.aggregate == greatest || len(votes) == 1 {
			p.votes = append(p.votes, v)
		}
	}
	return subtree{treeNode{low: uint64(first)<<32 | uint64(len(p.votes)), span: math.MaxUint64}, 1, len(p.votes) - first}
}

func (p *planter) branch(n *split, yes, no subtree) subtree {
	demand(n.feature >= 0 && n.feature < maximumElements/lanes && !math.IsNaN(n.threshold), "a node of a tree is not valid")
	keys, known := p.slots[n.feature]
	if !known {
		keys, p.features, p.width = uint32(len(p.features)*lanes), append(p.features, int(n.feature)), max(p.width, int(n.feature)+1)
		p.slots[n.feature] = keys
	}
	within := func(low, high uint64, inside, outside subtree) subtree {
		return subtree{treeNode{low, high - low, keys, p.place(inside, outside)}, max(inside.cost, outside.cost) + 1, max(inside.votes, outside.votes)}
	}
	key, lowest, highest := ordered(n.threshold), uint64(1), uint64(math.MaxUint64)
	if n.missing { // the key of NaN lies next to both ends
		lowest, highest = 0, 0
	}
	members := n.members
	switch n.mode {
	case atMost:
		return within(lowest, key, yes, no)
	case below:
		return within(lowest, key-1, yes, no)
	case atLeast:
		return within(key, highest, yes, no)
	case above:
		return within(key+1, highest, yes, no)
	case otherThan:
		return within(key, key, no, yes)
	case exactly:
		members = []float64{n.threshold}
	}
	if n.missing {
		no = within(0, 0, yes, no)
	}
	for _, member := range members {
		no = within(ordered(member), ordered(member), yes, no)
	}
	return no
}
