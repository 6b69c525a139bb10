package ingest

import (
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/codec"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
)

// decoded is a group of decoded rows.
type decoded struct {
	decoder codec.Decoder
	// bad are the records of the payloads in decoding that failed, in order.
	bad []connector.Refusal
	// note adds to them; it is made once.
	note    func(record int, err error)
	columns []arrow.Array
	rows    int
	arrived []int64
	acks    []ack.Set
	counts  []int
	bytes   int64 // of the payloads, as they are accounted
	// positions are those of the rows; empty unless a program reads them, or the rows have event times.
	positions []connector.Position
	// origins are known only in a replay.
	origins batch.Origins
	// run is where the rows lie in the log of a source of files; the zero value for other sources.
	run run
	// headers are those of the rows; nil unless a program reads them.
	headers *header.Rows
	// originals are those of the rows; empty unless a refusal for the event time would need them.
	originals []original
	refused   []refusedRecord
	verdict   *timeVerdict // nil unless a sender waits for it
}

// run is consecutive records of a log.
type run struct {
	first, last int64
	unordered   bool
}

// size returns the number of records that wait for the task.
func (d *decoded) size() int { return d.rows + len(d.refused) }

// giveVerdict lets a waiting sender go on.
func (d *decoded) giveVerdict() {
	if d.verdict != nil {
		close(d.verdict.given)
		d.verdict = nil
	}
}

// addHeaders gives the last rows the headers of a list.
func (d *decoded) addHeaders(list []connector.Header, rows int) {
	if d.headers == nil {
		d.headers = &header.Rows{}
	}
	for range rows {
		d.headers.Row = append(d.headers.Row, int32(len(d.headers.Lists)))
	}
	d.headers.Lists = append(d.headers.Lists, list)
}

func (d *decoded) add(set ack.Set, count int, arrived int64) {
	d.arrived = slices.Grow(d.arrived, count)
	for range count {
		d.arrived = append(d.arrived, arrived)
	}
	d.acks = append(d.acks, set)
	d.counts = append(d.counts, count)
	d.rows += count
}

// charge counts a part of the payloads as held by a group; discharge does not any more. The payloads count with their
// first part, and each part with what it swelled to if that is more.
func (n *ingestor) charge(group *decoded, a *arrivals, first bool, oversized int) {
	bytes := oversized
	if first {
		bytes = max(bytes, a.size)
		for _, list := range a.Headers {
			bytes += header.Bytes(list)
		}
	}
	group.bytes += int64(bytes)
	n.host.Intake().Add(int64(bytes))
}

func (n *ingestor) discharge(group *decoded) { n.host.Intake().Add(-group.bytes) }

func (n *ingestor) takeGroup() *decoded {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.newGroup()
}

// newGroup begins a group; the caller holds the lock.
func (n *ingestor) newGroup() *decoded {
	var group *decoded
	if last := len(n.idle) - 1; last >= 0 {
		group = n.idle[last]
		n.idle = n.idle[:last]
	} else {
		group = new(decoded)
		group.note = func(record int, err error) {
			group.bad = append(group.bad, connector.Refusal{Record: record, Err: err})
		}
	}
	if last := len(n.spare) - 1; last >= 0 {
		group.decoder = n.spare[last]
		n.spare = n.spare[:last]
	} else {
		group.decoder = n.first.Another()
	}
	return group
}

// returnDecoder lets another group use the decoder of a complete one; the caller holds the lock.
func (n *ingestor) returnDecoder(group *decoded) {
	n.spare = append(n.spare, group.decoder)
	group.decoder = nil
}

// mostIdle bounds the groups that are kept for their memory.
const mostIdle = 16

// forget ends a group that nobody uses any more.
func (n *ingestor) forget(group *decoded) {
	clear(group.acks)
	clear(group.positions)
	*group = decoded{
		note: group.note, acks: group.acks[:0], counts: group.counts[:0], positions: group.positions[:0],
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if len(n.idle) < mostIdle && cap(group.acks) <= groupRows && cap(group.positions) <= groupRows {
		n.idle = append(n.idle, group)
	}
}

// forgive forgets the failures of the payloads before.
func (d *decoded) forgive() { d.bad = nil }

// abandon settles the rows of a group that was not admitted.
func (n *ingestor) abandon(group *decoded, err error) {
	n.mu.Lock()
	n.returnDecoder(group)
	n.mu.Unlock()
	n.discharge(group)
	for _, set := range group.acks {
		set.Resolve(err)
	}
	for i := range group.refused {
		group.refused[i].share.Resolve(err)
	}
}
