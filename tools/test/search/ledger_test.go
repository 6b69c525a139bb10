package search

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"
)

// fate is what a sink did with a record. The better one counts.
type fate int

const (
	missing fate = iota
	refused
	delivered
)

// entry is one record for one ingestor.
type entry struct {
	number   int
	ingestor *node
	record   record
	// accepted is when the source took the record; zero when it promised nothing.
	accepted               time.Time
	admitted, acknowledged bool
	// doneBy is the source that has no reason to deliver the record again.
	doneBy  *tap
	fates   map[*node]fate   // by emitter
	windows map[*node]string // the result that had the record, by emitter
}

// row is one delivery of an entry to its ingestor.
type row struct {
	number int
	entry  *entry
	// retained tells that its source ended in a pause, when no row is on its way.
	retained bool
	sinks    []*node
}

func (r *row) payload() []byte {
	return fmt.Appendf(nil, `{"tenant":"t%d","entry":%d,"low":%d,"high":%[3]d,"total":%[3]d,"members":1,"closed":"1970-01-01T00:00:00Z"}`,
		r.entry.record.tenant(), r.entry.number, r.number)
}

// result is what a sink gets. A window has at most three rows, so that the least, the greatest and the sum of their
// numbers name them all. A generated row has no members.
type result struct {
	Low, High, Total, Members int
}

func (r result) rows() []int { return []int{r.Low, r.High, r.Total - r.Low - r.High}[:r.Members] }

// ledger follows every record from its producer to the sinks.
type ledger struct {
	*journal
	// paths lead from the sources to the sinks.
	paths []path

	mu        sync.Mutex
	entries   map[*node][]*entry // by ingestor
	index     map[entryKey]*entry
	rows      []*row
	listening map[*node]bool
	generated map[*node]time.Time // the last arrival, by emitter
	moved     time.Time           // the last arrival of a record
}

type entryKey struct {
	ingestor *node
	record   record
}

func (p path) sink() *node { return p[len(p)-1] }

// stored reports whether state on the path may take rows over. It then acknowledges them, and repeats its results.
func (p path) stored() bool {
	return p.has(window) || p.has(correlator) || p.has(reorderer) || slices.ContainsFunc(p, func(n *node) bool { return n.feedsState })
}

func newLedger(j *journal, g *graph) *ledger {
	l := &ledger{
		journal: j, entries: map[*node][]*entry{}, index: map[entryKey]*entry{},
		listening: map[*node]bool{}, generated: map[*node]time.Time{},
	}
	for _, n := range g.all(emitter) {
		l.paths = append(l.paths, n.paths...)
	}
	for _, p := range l.paths {
		for i, n := range p {
			n.feedsState = n.feedsState || n.kind == deduplicator && p[i+1:].stored()
			n.feedsWindow = n.feedsWindow || p[i+1:].has(window)
		}
	}
	return l
}

func (l *ledger) entry(ingestor *node, r record) *entry {
	key := entryKey{ingestor, r}
	if l.index[key] == nil {
		l.index[key] = &entry{number: len(l.index) + 1, ingestor: ingestor, record: r, fates: map[*node]fate{}, windows: map[*node]string{}}
		l.entries[ingestor] = append(l.entries[ingestor], l.index[key])
	}
	return l.index[key]
}

// accept enters records that a feed has taken. NATS keeps nothing for a source that does not listen.
func (l *ledger) accept(f *feed, group []record) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, n := range f.ingestors {
		for _, r := range group {
			if f.system != overNATS || l.listening[n] {
				l.entry(n, r).accepted = time.Now()
			}
		}
	}
}

// listen tells that a source begins or ends. What NATS got in the instant of the end may not have reached it.
func (l *ledger) listen(ingestor *node, listens bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.listening[ingestor] = listens; listens || ingestor.feed.system != overNATS {
		return
	}
	for _, e := range l.entries[ingestor] {
		if e.accepted.Equal(time.Now()) {
			e.accepted = time.Time{}
		}
	}
}

// offer makes the row for a delivery.
func (l *ledger) offer(by *tap, r record) *row {
	l.mu.Lock()
	defer l.mu.Unlock()
	e := l.entry(by.node, r)
	if e.doneBy == by || e.admitted && !by.node.acknowledges() {
		l.fail("repetition: %s delivers record %d again, which succeeded", by.node.name, r)
	}
	l.rows = append(l.rows, &row{number: len(l.rows), entry: e})
	return l.rows[len(l.rows)-1]
}

func (l *ledger) admit(by *tap, rows []*row) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, r := range rows {
		r.entry.admitted = true
	}
	if by.node.feed != by.graph.states {
		l.moved = time.Now()
	}
}

// conclude enters the outcomes of an attempt. What follows a failure is not committed, and may come again.
func (l *ledger) conclude(by *tap, rows []*row, outcome func(int) error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	failed := false
	for i, r := range rows {
		if outcome(i) != nil {
			failed, r.retained = true, by.paused.Load() && errors.Is(outcome(i), context.Canceled)
			l.reach("record given up")
			continue
		}
		if r.entry.acknowledged = true; !failed {
			r.entry.doneBy = by
		}
		for _, p := range l.paths {
			if p[0] == by.node && p.awaited() && !p.stored() && r.entry.fates[p.sink()] != delivered {
				l.fail("acknowledgement: record %d of %s succeeded before %s delivered it", r.entry.record, by.node.name, p.sink().name)
			}
		}
	}
}

// arrive enters a result that a sink has decided on.
func (l *ledger) arrive(sink string, payload []byte, f fate) {
	if sink == visitor {
		return
	}
	var got result
	if err := json.Unmarshal(payload, &got); err != nil {
		l.fail("once: %s got %s: %v", sink, payload, err)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if got.Members == 0 {
		l.generated[l.path(sink, func(n *node) bool { return n.kind == generator }).sink()] = time.Now()
	}
	for _, number := range got.rows() {
		r := l.rows[number]
		e := r.entry
		p := l.path(sink, func(n *node) bool { return n == e.ingestor })
		if slices.Contains(r.sinks, p.sink()) && !p.stored() {
			l.fail("once: %s got one delivery of record %d of %s twice", sink, e.record, e.ingestor.name)
		}
		if first, known := e.windows[p.sink()]; p.has(window) && known && first != string(payload) && (p.awaited() || !p[0].acknowledges()) {
			l.fail("once: record %d of %s counts in two windows, %s and %s", e.record, e.ingestor.name, first, payload)
		}
		e.windows[p.sink()] = string(payload)
		if r.retained && p.awaited() && !p.stored() {
			l.fail("abandoned: %s got record %d, which %s gave up in a pause", sink, e.record, e.ingestor.name)
		}
		r.sinks, e.fates[p.sink()], l.moved = append(r.sinks, p.sink()), max(e.fates[p.sink()], f), time.Now()
	}
}

// path finds the way on which a row came to a sink.
func (l *ledger) path(sink string, source func(*node) bool) path {
	i := slices.IndexFunc(l.paths, func(p path) bool { return p.sink().name == sink && source(p[0]) })
	if i < 0 {
		l.fail("once: %s got a row from a source that does not lead to it", sink)
	}
	return l.paths[i]
}
