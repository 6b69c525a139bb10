package report

import (
	"slices"
	"sync"
	"time"

	"nervix/generated/revision"
)

const (
	// lull is the time without an equal failure that ends a burst, longestBurst the time that ends it anyway.
	lull         = 250 * time.Millisecond
	longestBurst = 5 * time.Second
	// spacing is the least time between two reports of equal failures.
	spacing = 5 * time.Second
	// variety bounds the failures of one node that are told apart by their text. Further ones are told
	// apart by their code, because a text may name a field that the sender chose.
	variety = 32
)

// Tally reports a burst of equal failures once: the first of them, with their number. Failures are equal
// when their texts differ in numbers alone, such as lines and offsets. Other events pass at once.
type Tally struct {
	to Reporter

	mu     sync.Mutex
	bursts map[revision.Identity][]*burst
	// text is the buffer for the pattern of an event.
	text []byte
}

// burst gathers equal failures. It stays for the spacing after its report, and gathers the next ones.
type burst struct {
	pattern string
	// event has a Count of 0 while nothing waits.
	event       Event
	first, last time.Time
	timer       *time.Timer
}

// NewTally returns a tally for the events of one domain. Its owner ends it with Flush.
func NewTally(to Reporter) *Tally {
	return &Tally{to: to, bursts: map[revision.Identity][]*burst{}}
}

// Report implements Reporter.
func (t *Tally) Report(event Event) {
	recurs := event.Kind == Drop || event.Kind == StateLoss && event.Code != "" // as evictions do; a change has no code
	if event.Rows == 0 || !recurs && event.Kind != MessageError && event.Kind != GeneralError && event.Kind != InternalError {
		t.to.Report(event)
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.text = appendPattern(t.text[:0], event.Message)
	b := t.burstOf(&event, t.text)
	b.last = time.Now()
	if b.event.Count == 0 {
		b.event, b.first = event, b.last
	} else {
		b.event.Rows += event.Rows
	}
	b.event.Count++
}

// burstOf returns the burst that an event belongs to, which may be a new one.
func (t *Tally) burstOf(event *Event, pattern []byte) *burst {
	known := t.bursts[event.Node]
	for _, b := range known {
		if b.pattern == string(pattern) && b.event.Kind == event.Kind && b.event.Code == event.Code && b.event.Relay == event.Relay {
			return b
		}
	}
	if len(known) >= variety && len(pattern) > 0 {
		return t.burstOf(event, nil)
	}
	b := &burst{pattern: string(pattern)}
	b.timer = time.AfterFunc(lull, func() { t.review(b) })
	t.bursts[event.Node] = append(known, b)
	return b
}

// review reports a burst that is over, and forgets one that nothing followed.
func (t *Tally) review(b *burst) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch wait := min(lull-time.Since(b.last), longestBurst-time.Since(b.first)); {
	case b.event.Count == 0:
		node := b.event.Node
		if t.bursts[node] = slices.DeleteFunc(t.bursts[node], func(other *burst) bool { return other == b }); len(t.bursts[node]) == 0 {
			delete(t.bursts, node)
		}
	case wait > 0:
		b.timer.Reset(wait)
	default:
		t.pass(b)
		b.timer.Reset(spacing)
	}
}

func (t *Tally) pass(b *burst) {
	if b.event.Count > 0 {
		b.event.Last = b.last
		t.to.Report(b.event)
		b.event.Count = 0
	}
}

// Flush reports what waits and stops the timers.
func (t *Tally) Flush() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, bursts := range t.bursts {
		for _, b := range bursts {
			b.timer.Stop()
			t.pass(b)
		}
	}
	clear(t.bursts)
}

// appendPattern appends a text without its numbers. Digits of a name, as in I64, stay.
func appendPattern(pattern []byte, text string) []byte {
	number := true
	for i := range len(text) {
		c := text[i]
		if number && '0' <= c && c <= '9' {
			continue
		}
		number = c == ' ' || c == '['
		pattern = append(pattern, c)
	}
	return pattern
}
