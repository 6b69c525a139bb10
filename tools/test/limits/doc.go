// Package limits drives the engine to its limits, without control plane or listeners: how much memory
// a concrete branch needs, whether what a branch held goes with it, whether more than a sink takes
// stays within the memory budget, whether a log's offsets tell the truth whatever happens meanwhile, and
// whether a graph runs with the smallest and the largest numbers that can be written. With the real programs it shows
// that a large state is split within the memory limit, that a node with many partitions stops soon, and that totals do not
// grow with their rows.
//
// The tests run small in the whole suite. LIMIT_BRANCHES and LIMIT_OVERLOAD set the number of branches
// and the time of the overload, LIMIT_SEEDS and LIMIT_CHAOS how often and how long consumers are disturbed:
//
//	LIMIT_BRANCHES=100000 go test -v -run Branches ./tools/test/limits
//	LIMIT_OVERLOAD=10m go test -v -timeout 20m -run Overload ./tools/test/limits
//	LIMIT_SEEDS=50 LIMIT_CHAOS=10s go test -v -timeout 20m -run Committed ./tools/test/limits
//
// Every test takes its graph from NSPL text through the grammar, the registry and the planner, so that
// what is measured is what the server runs. The package owns no part of the product and is imported by
// nothing.
package limits
