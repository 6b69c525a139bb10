package search

import (
	"fmt"
	"time"
)

// allowance tells how many records may be missing at the end of a path that no source awaits.
type allowance func(path) int

func nothing(path) int { return 0 }

// unsettled names an invariant that does not hold yet in a graph that was repaired at a moment; empty when all hold.
func (l *ledger) unsettled(repaired time.Time, lost allowance) string {
	if open := l.unbalanced(lost); open != "" {
		return open
	}
	complete := l.unbalanced(nothing) == ""
	l.mu.Lock()
	defer l.mu.Unlock()
	if !complete && min(time.Since(l.moved), time.Since(repaired)) < quiet {
		return "flow: records keep arriving"
	}
	for _, p := range l.paths {
		if p.has(generator) && l.generated[p.sink()].Sub(repaired) < time.Second { // earlier rows may be a backlog
			return fmt.Sprintf("flow: %s gets nothing from the generator %s", p.sink().name, p[0].name)
		}
	}
	return ""
}

// unbalanced names records that are not accounted for; empty when there are none.
func (l *ledger) unbalanced(lost allowance) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, p := range l.paths {
		var outside, absent []record
		for _, e := range l.entries[p[0]] {
			switch {
			case p[0].acknowledges() && !e.acknowledged:
				return fmt.Sprintf("flow: record %d of %s is not acknowledged", e.record, p[0].name)
			case !e.admitted && !e.accepted.IsZero():
				outside = append(outside, e.record)
			case e.admitted && e.fates[p.sink()] == missing:
				absent = append(absent, e.record)
			}
		}
		if len(outside) > 0 && (p[0].feed.system != overNATS || len(outside) > lost(p[:1])) {
			return fmt.Sprintf("intake: %d accepted record(s) never entered %s over %s, first %d at %v",
				len(outside), p[0].name, p[0].feed.system, outside[0], l.entry(p[0], outside[0]).accepted.Sub(l.began))
		}
		if len(absent) > lost(p) {
			return fmt.Sprintf("balance: %s misses %d record(s) of %s, first %d at %v; counted losses explain %d",
				p.sink().name, len(absent), p[0].name, absent[0], l.entry(p[0], absent[0]).accepted.Sub(l.began), lost(p))
		}
	}
	return ""
}

// reachPaths names the kinds of nodes and sources whose rows have reached a sink.
func (l *ledger) reachPaths() {
	for _, p := range l.paths {
		arrived := p.has(generator)
		for _, e := range l.entries[p[0]] {
			arrived = arrived || e.fates[p.sink()] == delivered
		}
		for _, n := range p {
			switch {
			case !arrived:
			case n.waits:
				l.reach("wait for state")
			case n.totals:
				l.reach("EMIT EACH")
			case n.feed == nil:
				l.reach(n.kind)
			case n.feed.system == overHTTP && len(n.feed.ingestors) > 1:
				l.reach("shared endpoint")
			default:
				l.reach(n.feed.system)
			}
		}
	}
}
