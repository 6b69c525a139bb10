package onnx

import (
	"math"
	"slices"

	"nervix/generated/operator"
)

const unevenLists = "its lists of nodes or leaves differ in length"

// splitBytes is what a node of a tree takes while it is loaded.
const splitBytes = 48

func sameLength(length int, others ...int) {
	demand(!slices.ContainsFunc(others, func(other int) bool { return other != length }), unevenLists)
}

// splits reads the trees of the older operators, which name a node by two numbers. A tree begins with its root.
func (b builder) splits(a *operator.TreeEnsembleRegressor) (splits []split, roots []int) {
	thresholds, weights := b.reals(a.NodesValues, a.NodesValuesAsTensor), b.reals(a.TargetWeights, a.TargetWeightsAsTensor)
	count, missing := len(a.NodesTreeids), a.NodesMissingValueTracksTrue
	sameLength(count, len(a.NodesNodeids), len(a.NodesModes), len(a.NodesFeatureids), len(thresholds), len(a.NodesTruenodeids), len(a.NodesFalsenodeids))
	sameLength(len(weights), len(a.TargetTreeids), len(a.TargetNodeids), len(a.TargetIds))
	demand(len(missing) == 0 || len(missing) == count, unevenLists)
	b.compiler.session.hold(splitBytes * count)
	numbers, trees := make(map[[2]int64]int, count), map[int64]bool{} // counted from 1
	for i, tree := range a.NodesTreeids {
		if numbers[[2]int64{tree, a.NodesNodeids[i]}] = i + 1; !trees[tree] {
			trees[tree], roots = true, append(roots, i)
		}
	}
	demand(len(numbers) == count, "two nodes of a tree have one number")
	splits = make([]split, count)
	for i, tree := range a.NodesTreeids {
		splits[i] = split{
			mode:    choice("nodes_modes", a.NodesModes[i], "BRANCH_LEQ", "BRANCH_LT", "BRANCH_GTE", "BRANCH_GT", "BRANCH_EQ", "BRANCH_NEQ", "LEAF"),
			feature: a.NodesFeatureids[i], threshold: thresholds[i], missing: len(missing) > 0 && missing[i] != 0,
			yes: numbers[[2]int64{tree, a.NodesTruenodeids[i]}] - 1, no: numbers[[2]int64{tree, a.NodesFalsenodeids[i]}] - 1,
		}
		if splits[i].mode == memberOf {
			splits[i].mode = isLeaf
		}
	}
	for i, weight := range weights {
		leaf := numbers[[2]int64{a.TargetTreeids[i], a.TargetNodeids[i]}] - 1
		demand(leaf >= 0, "a weight belongs to no node")
		splits[leaf].votes = append(splits[leaf].votes, vote{int(a.TargetIds[i]), weight})
	}
	return splits, roots
}

// aggregates are in the order of their numbers in TreeEnsemble.
var aggregates = [...]operation{mean, add, least, greatest}

func (b builder) TreeEnsembleRegressor(a operator.TreeEnsembleRegressor) kernel {
	post, aggregate := transformOf(a.PostTransform), aggregates[choice("aggregate_function", a.AggregateFunction, "AVERAGE", "SUM", "MIN", "MAX")]
	splits, roots := b.splits(&a)
	f := (&forest{targets: int(a.NTargets), aggregate: aggregate, base: b.reals(a.BaseValues, a.BaseValuesAsTensor)}).plant(b.compiler.session, splits, roots)
	return func(s *Session, in []*tensor) *tensor { return post.apply(s, f.scores(s, in[0]), F32) }
}

// TreeEnsembleClassifier has a rule that ONNX does not state and all exporters rely on. If the leaves of a model with two
// classes vote for only one, the sum belongs to the second: as its probability if nothing is negative or transformed,
// and otherwise as a margin.
func (b builder) TreeEnsembleClassifier(a operator.TreeEnsembleClassifier) kernel {
	labels, post := oneOf("labels", vector(a.ClasslabelsInt64s), vector(a.ClasslabelsStrings)), transformOf(a.PostTransform)
	f, total := &forest{targets: labels.size(), aggregate: add, base: b.reals(a.BaseValues, a.BaseValuesAsTensor)}, 0.0
	if labels.size() == 2 && len(a.ClassIds) > 0 && slices.Min(a.ClassIds) == slices.Max(a.ClassIds) {
		f.targets, f.base, a.ClassIds = 1, f.base[:min(len(f.base), 1)], make([]int64, len(a.ClassIds))
	}
	splits, roots := b.splits(&operator.TreeEnsembleRegressor{
		NodesTreeids: a.NodesTreeids, NodesNodeids: a.NodesNodeids, NodesModes: a.NodesModes, NodesFeatureids: a.NodesFeatureids,
		NodesValues: a.NodesValues, NodesValuesAsTensor: a.NodesValuesAsTensor, NodesMissingValueTracksTrue: a.NodesMissingValueTracksTrue,
		NodesTruenodeids: a.NodesTruenodeids, NodesFalsenodeids: a.NodesFalsenodeids, TargetTreeids: a.ClassTreeids, TargetNodeids: a.ClassNodeids,
		TargetIds: a.ClassIds, TargetWeights: a.ClassWeights, TargetWeightsAsTensor: a.ClassWeightsAsTensor,
	})
	f.plant(b.compiler.session, splits, roots)
	if post == untransformed && !slices.ContainsFunc(f.votes, func(v vote) bool { return v.weight < 0 }) {
		total = 1
	}
	return func(s *Session, in []*tensor) *tensor {
		scores := f.scores(s, in[0])
		if f.targets != labels.size() {
			scores = s.bothClasses(scores, total)
		}
		return s.classify(labels, scores, post)
	}
}

func (b builder) TreeEnsemble(a operator.TreeEnsemble) kernel {
	demand(a.NodesModes != nil && a.AggregateFunction >= 0 && a.AggregateFunction < 4 && a.PostTransform >= 0 && a.PostTransform < 5, "an attribute is not valid")
	s := b.compiler.session
	modes := valuesOf[uint8](b.compiler.tensor(s, a.NodesModes, true))
	thresholds, weights, members, missing := b.reals(nil, a.NodesSplits), b.reals(nil, a.LeafWeights), b.reals(nil, a.MembershipValues), a.NodesMissingValueTracksTrue
	count := len(modes)
	sameLength(count, len(thresholds), len(a.NodesFeatureids), len(a.NodesTruenodeids), len(a.NodesTrueleafs), len(a.NodesFalsenodeids), len(a.NodesFalseleafs))
	demand(len(weights) == len(a.LeafTargetids) && (len(missing) == 0 || len(missing) == count), unevenLists)
	s.hold(splitBytes * (count + len(weights)))
	// The leaves stand behind the other nodes.
	child := func(id, leaf int64) int {
		demand(id >= 0 && (leaf != 0 || id < int64(count)), "a node of a tree leads nowhere")
		return int(id) + int(truth(leaf != 0))*count
	}
	splits := make([]split, count, count+len(weights))
	for i, mode := range modes {
		demand(mode <= memberOf, "a node of a tree is not valid")
		splits[i] = split{
			mode: int(mode), feature: a.NodesFeatureids[i], threshold: thresholds[i], missing: len(missing) > 0 && missing[i] != 0,
			yes: child(a.NodesTruenodeids[i], a.NodesTrueleafs[i]), no: child(a.NodesFalsenodeids[i], a.NodesFalseleafs[i]),
		}
		if mode == memberOf {
			end := slices.IndexFunc(members, math.IsNaN)
			demand(end > 0, "a node of a tree has no members")
			splits[i].threshold, splits[i].members, members = 0, members[:end], members[end+1:]
		}
	}
	for i, weight := range weights {
		splits = append(splits, split{mode: isLeaf, votes: []vote{{int(a.LeafTargetids[i]), weight}}})
	}
	roots := make([]int, len(a.TreeRoots))
	for i, root := range a.TreeRoots {
		roots[i] = child(root, 0)
	}
	f := (&forest{targets: int(a.NTargets), aggregate: aggregates[a.AggregateFunction]}).plant(s, splits, roots)
	return func(s *Session, in []*tensor) *tensor {
		return transform(a.PostTransform).apply(s, f.scores(s, in[0]), in[0].element())
	}
}
