package search

import (
	"fmt"
	"strings"
)

// preamble declares what all graphs share. The type result explains the fields.
const preamble = `CREATE SCHEMA item (tenant STRING, entry I64, low I64, high I64, total I64, members I64, closed DATETIME);
CREATE SCHEMA tenant (tenant STRING);
CREATE WIRE JSON SCHEMA item_wire MODE STRICT (tenant STRING, entry INTEGER, low INTEGER, high INTEGER, total INTEGER, members INTEGER, closed STRING);
CREATE CODEC item_json FROM WIRE JSON SCHEMA item_wire TO SCHEMA item ENCODE closed AS RFC3339;
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '127.0.0.1:9092', 'auto.offset.reset' = 'earliest'};
CREATE CLIENT bus TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:4222'};
CREATE VHOST local localhost;`

const retry = "RETRY POLICY BACKOFF 10ms MAX 100ms"

// script creates the graph.
func (g *graph) script() string {
	life := "100000h"
	if g.expiring {
		life = pick(g.dice, "600ms", "2s", fmt.Sprintf("1m MAX INSTANCES %d EVICT LRU", tenants))
	}
	lines := []string{preamble, "CREATE BRANCH by_tenant SCHEMA tenant TTL " + life + ";"}
	for _, f := range append([]*feed{g.states}, g.feeds...) {
		if f.system == overHTTP {
			lines = append(lines, fmt.Sprintf("CREATE ENDPOINT %s ON local PATH '/%[1]s' TYPE HTTP;", f.name))
		}
	}
	for _, r := range g.relays {
		lines = append(lines, fmt.Sprintf("CREATE RELAY %s SCHEMA item %s %s%s;",
			r.name, r.branching(), g.capacity(), when(r.materialized, " WITH MATERIALIZED STATE LAST BY TIMESTAMP")))
	}
	for _, n := range g.nodes {
		lines = append(lines, g.create(n))
	}
	return strings.Join(lines, "\n")
}

func when(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

func (r *relay) branching() string {
	if r.branched {
		return "BRANCHED BY by_tenant"
	}
	return "UNBRANCHED"
}

func (g *graph) capacity() string { return fmt.Sprint("CAPACITY ", pick(g.dice, 1, 2, 16)) }

func (g *graph) flush() string {
	return pick(g.dice, "FLUSH IMMEDIATE", "FLUSH EACH 3ms MAX BATCH SIZE 64KiB", "FLUSH EACH 40ms MAX BATCH SIZE 1KiB")
}

// always is a condition that every row meets.
func (g *graph) always() string { return fmt.Sprint("WHERE input.members < ", 10+g.IntN(1000)) }

// create writes a node with settings that are drawn anew.
func (g *graph) create(n *node) string {
	text := fmt.Sprintf("CREATE %s%s %s %s", when(n.detached, "DETACHED "), n.kind, n.name, g.head(n))
	for _, r := range n.to {
		text += " " + g.route(n, r)
	}
	return text + when(n.kind == ingestor || n.kind == emitter, " ON GENERAL ERROR LOG") + ";"
}

// head is what stands between the name of a node and its routes.
func (g *graph) head(n *node) string {
	switch n.kind {
	case ingestor:
		return g.source(n) + " DECODE USING item_json" + when(g.paced, " TIMESTAMP NOW")
	case generator:
		return fmt.Sprintf("USING MATERIALIZED STATE latest EACH %dms BRANCHED BY by_tenant", pick(g.dice, 50, 120))
	case correlator:
		return fmt.Sprintf("LEFT FROM %s RIGHT FROM %s WHERE right.low %% 4 > 0 CORRELATE WHERE left.low = right.low MATCH EARLIEST MAX TIME %dms ON CORRELATION TIMEOUT SEND TO %s, DROP %s",
			n.from[0].name, n.from[1].name, pick(g.dice, 30, 200), n.to[0].name, n.from[0].branching())
	}
	var names []string
	for _, r := range n.from {
		names = append(names, r.name)
	}
	from, branching := "FROM "+strings.Join(names, ", ")+when(g.oneIn(5), " COLLECT FOR 10ms"), n.from[0].branching()
	switch n.kind {
	case emitter:
		return fmt.Sprintf("%s %s ENCODE USING item_json INHERIT ALL %s ON MESSAGE ERROR LOG", from, g.target(), g.flush())
	case reingestor:
		return from
	case deduplicator:
		return fmt.Sprintf("%s DEDUPLICATE ON input.entry MAX TIME %s %s", from, pick(g.dice, "100ms", "1m"), branching)
	case reorderer:
		return fmt.Sprintf("%s BY input.%s MAX TIME 30ms %s", from, pick(g.dice, "low", "entry"), branching)
	case window:
		return from + " " + n.fixed + " " + branching
	}
	return from + " " + branching + when(n.waits, " USING MATERIALIZED STATE latest REQUIRED WAIT")
}

func (g *graph) source(n *node) string {
	buffer := fmt.Sprintf("BUFFER MAX SIZE %dKiB", 1024+g.IntN(1024))
	switch n.feed.system {
	case overKafka:
		return fmt.Sprintf("FROM KAFKA log TOPIC %s OFFSET BY %s MODE ACK PARALLEL MAX %d BATCH TIMEOUT 10ms ACK TIMEOUT %s %s ON QUIESCE SUSPEND",
			n.feed.name, n.fixed, 32+g.IntN(200), pick(g.dice, "500ms", "30s"), retry)
	case overNATS:
		return fmt.Sprintf("FROM NATS bus SUBJECT '%s' QUEUE GROUP %s INSTANCES %d MODE NO_ACK SEQUENTIAL ON QUIESCE %s ON OVERFLOW DROP OLDEST",
			n.feed.name, n.name, 1+g.IntN(2), buffer)
	}
	return fmt.Sprintf("FROM ENDPOINT %s MODE NO_ACK SEQUENTIAL ON QUIESCE %s", n.feed.name, pick(g.dice, buffer, buffer, "REJECT RETRY AFTER 1s"))
}

func (g *graph) target() string {
	return fmt.Sprintf("TO KAFKA log TOPIC results MODE ACK PARALLEL MAX %d ACK TIMEOUT 10s %s", 1+g.IntN(1000), retry)
}

func (g *graph) route(n *node, to *relay) string {
	body, onError := "INHERIT ALL", "LOG"
	switch n.kind {
	case junction, deduplicator:
		if n.hasErrorRoute(to, g.oneIn(4)) { // every fifth record takes it, to the same relay
			body, onError = body+" WHERE 1 / (output.entry % 5) <= 1", "SEND TO "+to.name+" "+copyOf("input")
		}
	case ingestor, reingestor:
		body += " " + to.branching() + when(to.branched && (n.kind == ingestor || !n.from[0].branched), " SET tenant = message.tenant")
	case generator:
		body = "SET tenant = branch.tenant, entry = 0, low = 0, high = 0, total = 0, members = 0, closed = now()"
	case correlator:
		body = copyOf("left")
	case window:
		body = "SET tenant = FIRST(input.tenant), entry = 0 - MIN(input.low), high = MAX(input.low), total = SUM(input.low), members = COUNT(input.low), " +
			when(!n.totals, "low = MIN(input.low), closed = now()") +
			when(n.totals, "closed = MAX(input.closed)") // a change emits every group again
	}
	return fmt.Sprintf("TO %s %s%s ON MESSAGE ERROR %s", to.name, body, when(n.kind != window, " "+g.flush()), onError)
}

// hasErrorRoute returns what was drawn, or in front of a window what was drawn first. State knows a record by the routes
// on which it came, so one that a change has given other routes counts again, as the manual says.
func (n *node) hasErrorRoute(to *relay, drawn bool) bool {
	if n.errorRoutes == nil {
		n.errorRoutes = map[*relay]bool{}
	}
	if _, known := n.errorRoutes[to]; !known || !n.feedsWindow {
		n.errorRoutes[to] = drawn
	}
	return n.errorRoutes[to]
}

func copyOf(row string) string {
	return strings.ReplaceAll("SET tenant = ?.tenant, entry = ?.entry, low = ?.low, high = ?.high, total = ?.total, members = ?.members, closed = ?.closed", "?", row)
}

// visitor is an emitter that comes and goes. The ledger expects nothing of it.
const visitor = "visitor"

// editor draws changes that leave the paths of a graph as they are.
type editor struct {
	*graph
	visited bool // the visitor exists
	loose   bool // the mode of the wire schema
}

// transaction draws statements, and lists the nodes that they name.
func (e *editor) transaction() (text string, named []string) {
	var statements []string
	for range pick(e.dice, 1, 1, 2, 4) {
		statement, name := e.statement()
		statements, named = append(statements, statement), append(named, name)
	}
	return strings.Join(statements, " "), named
}

func (e *editor) statement() (text, name string) {
	switch e.IntN(14) {
	case 0:
		e.loose = !e.loose
		return "ALTER WIRE JSON SCHEMA item_wire MODE " + when(e.loose, "LOOSE;") + when(!e.loose, "STRICT;"), ""
	case 1:
		return fmt.Sprintf("ALTER RELAY %s SET %s;", pick(e.dice, e.relays...).name, e.capacity()), ""
	case 2:
		text = e.create(&node{kind: emitter, name: visitor, from: []*relay{pick(e.dice, e.open...)}, detached: e.oneIn(2)})
		if e.visited = !e.visited; !e.visited {
			text = "DROP EMITTER " + visitor + ";"
		}
		return text, visitor
	}
	n := pick(e.dice, e.nodes...)
	if n.kind == window || n.kind == correlator || e.oneIn(4) {
		return fmt.Sprintf("DROP %s %s; %s", n.kind, n.name, e.create(n)), n.name
	}
	return fmt.Sprintf("ALTER %s %s %s;", n.kind, n.name, pick(e.dice, e.operations(n)...)), n.name
}

func (e *editor) operations(n *node) []string {
	if n.kind == emitter {
		return []string{"SET " + e.flush(), "SET " + e.target(), "SET " + e.target() + " FORCE"}
	}
	route := "REPLACE ROUTE " + e.route(n, pick(e.dice, n.to...))
	switch n.kind {
	case ingestor:
		return []string{route, "SET " + strings.Replace(e.source(n), " ON QUIESCE", ", SET QUIESCE", 1)}
	case generator:
		return []string{route, fmt.Sprintf("SET EACH %dms", 50+e.IntN(100))}
	}
	list := []string{
		route, "SET FILTER " + e.always(), fmt.Sprintf("ALTER FROM %s SET %s", n.from[0].name, e.always()),
		fmt.Sprintf("SET COLLECT FOR %dms", 1+e.IntN(20)),
	}
	if n.kind == deduplicator || n.kind == reorderer {
		list = append(list, fmt.Sprintf("SET MAX TIME %dms", 10+e.IntN(500)))
	}
	return list
}
