package search

import (
	"fmt"
	"slices"
)

// Kinds of nodes and systems of sources, as NSPL names them.
const (
	ingestor     = "INGESTOR"
	junction     = "JUNCTION"
	deduplicator = "DEDUPLICATOR"
	reorderer    = "REORDERER"
	reingestor   = "REINGESTOR"
	window       = "WINDOW PROCESSOR"
	correlator   = "CORRELATOR"
	generator    = "GENERATOR"
	emitter      = "EMITTER"

	overHTTP  = "ENDPOINT"
	overNATS  = "NATS"
	overKafka = "KAFKA"
)

// tenants is the number of branches that records belong to.
const tenants = 3

// graph is a random graph in which every node passes every record on. At most one path leads from a source to a
// sink, so that the ledger knows what each sink must get.
type graph struct {
	dice
	// expiring tells that branches end, by their TTL or by their number.
	expiring bool
	paced    bool
	feeds    []*feed
	// states feeds the materialized relay that generators read and junctions wait for.
	states *feed
	relays []*relay
	// open are the relays that any node may read.
	open  []*relay
	nodes []*node
	names int
}

// feed is an endpoint, a subject or a topic.
type feed struct {
	system, name string
	ingestors    []*node
}

type relay struct {
	name                   string
	branched, materialized bool
	paths                  []path
}

// path lists the nodes that a row passes, from its ingestor or generator on.
type path []*node

func (p path) has(kind string) bool {
	return slices.ContainsFunc(p, func(n *node) bool { return n.kind == kind })
}

// awaited reports whether the source waits for its rows up to the end of the path.
func (p path) awaited() bool {
	return p[0].acknowledges() && !slices.ContainsFunc(p, func(n *node) bool { return n.detached })
}

func (r *relay) behind(kind string) bool {
	return slices.ContainsFunc(r.paths, func(p path) bool { return p.has(kind) })
}

// meets reports whether two relays have a source in common.
func (r *relay) meets(other *relay) bool {
	return slices.ContainsFunc(r.paths, func(p path) bool {
		return slices.ContainsFunc(other.paths, func(q path) bool { return p[0] == q[0] })
	})
}

// node holds what no change alters. Everything else is drawn when a statement is written.
type node struct {
	feedsState  bool // a deduplicator in front of state that takes rows over
	feedsWindow bool // some path leads from it to a window
	errorRoutes map[*relay]bool
	kind, name  string
	from, to    []*relay
	feed        *feed
	detached    bool
	waits       bool // for the state of its branch
	totals      bool // a window with EMIT EACH, in which each row is a group
	// fixed is the clause whose change would purge state or offsets.
	fixed string
	paths []path // that end with the node
}

func (n *node) acknowledges() bool { return n.feed != nil && n.feed.system == overKafka }

func drawGraph(d dice) *graph {
	g := &graph{dice: d, expiring: d.oneIn(3), paced: d.oneIn(5), states: &feed{system: overHTTP, name: "states"}}
	latest := g.addIngestor(g.states, true)
	latest.name, latest.materialized = "latest", true
	for range 1 + g.IntN(3) {
		f := &feed{system: pick(d, overHTTP, overNATS, overKafka), name: g.name("feed")}
		g.feeds = append(g.feeds, f)
		for range pick(d, 1, 1, 2) {
			g.open = append(g.open, g.addIngestor(f, !g.oneIn(4)))
		}
	}
	if g.oneIn(2) {
		g.open = append(g.open, g.output(g.add(generator), true))
	}
	for range 1 + g.IntN(7) {
		g.addProcessor()
	}
	for _, r := range g.open {
		if !slices.ContainsFunc(g.nodes, func(n *node) bool { return slices.Contains(n.from, r) }) || g.oneIn(4) {
			g.add(emitter, g.inputs(r)...)
		}
	}
	return g
}

func (g *graph) name(prefix string) string {
	g.names++
	return fmt.Sprint(prefix, "_", g.names)
}

func (g *graph) add(kind string, from ...*relay) *node {
	n := &node{kind: kind, name: g.name("node"), from: from, detached: len(from) > 0 && g.oneIn(8)}
	for _, r := range from {
		for _, p := range r.paths {
			n.paths = append(n.paths, append(slices.Clone(p), n))
		}
	}
	if len(from) == 0 {
		n.paths = []path{{n}}
	}
	g.nodes = append(g.nodes, n)
	return n
}

func (g *graph) output(n *node, branched bool) *relay {
	r := &relay{name: g.name("relay"), branched: branched, paths: n.paths}
	n.to, g.relays = append(n.to, r), append(g.relays, r)
	return r
}

func (g *graph) addIngestor(f *feed, branched bool) *relay {
	n := g.add(ingestor)
	n.feed, f.ingestors = f, append(f.ingestors, n)
	n.fixed = pick(g.dice, "DOMAIN INSTANCES 1", "DOMAIN INSTANCES 2", "CONSUMER GROUP "+n.name+" INSTANCES 1")
	return g.output(n, branched)
}

// inputs may add a second input to a relay.
func (g *graph) inputs(r *relay) []*relay {
	if other := pick(g.dice, g.open...); other.branched == r.branched && !r.meets(other) && g.oneIn(2) {
		return []*relay{r, other}
	}
	return []*relay{r}
}

func (g *graph) addProcessor() {
	from := g.inputs(pick(g.dice, g.open...))
	behind := func(kind string) bool {
		return slices.ContainsFunc(from, func(r *relay) bool { return r.behind(kind) })
	}
	kinds, branched := []string{junction, junction, reorderer, reingestor}, from[0].branched
	if !behind(generator) { // generated rows are all alike
		kinds = append(kinds, deduplicator, correlator)
		if !behind(window) {
			kinds = append(kinds, window, window)
		}
	}
	kind := pick(g.dice, kinds...)
	if kind == correlator {
		g.addCorrelator(from)
		return
	}
	n := g.add(kind, from...)
	switch kind {
	case junction:
		n.waits = branched && g.oneIn(2)
	case reingestor:
		branched = g.oneIn(2)
	case window:
		bound := fmt.Sprintf("%d MESSAGES %dms DURATION", pick(g.dice, 2, 3), pick(g.dice, 20, 300, 1500, 1500)) // some outlast a drain
		n.fixed = "WIDTH " + bound + " STEP " + bound
		if n.totals = g.oneIn(3); n.totals {
			n.fixed = fmt.Sprintf("WIDTH ALL GROUP BY low EMIT EACH %dms%s", pick(g.dice, 20, 300, 1500), pick(g.dice, "", " TTL 100ms"))
		}
	}
	for range pick(g.dice, 1, 1, 1, 2) {
		g.open = append(g.open, g.output(n, branched))
	}
}

// addCorrelator pairs rows with themselves. A left row leaves once, as a pair or by its timeout.
func (g *graph) addCorrelator(from []*relay) {
	split := g.add(junction, from...)
	left, right := g.output(split, from[0].branched), g.output(split, from[0].branched)
	right.paths = nil
	g.open = append(g.open, g.output(g.add(correlator, left, right), left.branched))
}

func (g *graph) all(kind string) []*node {
	return slices.DeleteFunc(slices.Clone(g.nodes), func(n *node) bool { return n.kind != kind })
}

// find returns nil for a node that the first graph did not have.
func (g *graph) find(name string) *node {
	if i := slices.IndexFunc(g.nodes, func(n *node) bool { return n.name == name }); i >= 0 {
		return g.nodes[i]
	}
	return nil
}
