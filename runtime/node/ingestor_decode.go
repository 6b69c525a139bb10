package node

import (
	"errors"

	"nervix/generated/failure"
	"nervix/runtime/ack"
	"nervix/runtime/codec"
	"nervix/runtime/connector"
)

// decode appends the next part of the payloads to a group, and charges the group with it.
func (n *ingestor) decode(group *decoded, a *arrivals) {
	defer group.forgive()
	swelling := group.decoder.Swelling()
	from, before, size, oversized := a.next, group.decoder.Rows(), group.size(), swelling.Bytes
	records := len(a.Records)
	if n.turns != nil {
		n.decodePart(group, a)
	} else {
		n.decodeRecords(group, a, records)
	}
	if a.Lines != nil {
		records = group.decoder.AppendLines(a.Lines, group.note)
		a.next = records
	}
	rows := group.decoder.Rows() - before
	for n.positions && len(group.positions) < group.decoder.Rows() { // lines have none of their own
		group.positions = append(group.positions, n.position(&connector.Payloads{}, 0))
	}
	if n.headers && rows > 0 && len(a.Headers) <= 1 {
		group.addHeaders(shared(a.Headers), rows)
	}
	if from == 0 {
		n.announce(a, records)
	}
	if n.track(group, a, from, rows); group.size() > size {
		n.charge(group, a, from == 0, swelling.Bytes-oversized)
	}
}

// decodePart decodes records until the group has grown to its size, or the work has ended.
func (n *ingestor) decodePart(group *decoded, a *arrivals) {
	swelling := group.decoder.Swelling()
	swelling.Work = a.work
	for a.next < len(a.Records) && swelling.Bytes < codec.PartBytes && !a.stopped {
		bad := len(group.bad)
		if a.asLines {
			group.decoder.AppendLines(a.Records[a.next], group.note)
			a.next++
		} else {
			n.decodeRecords(group, a, a.next+1)
		}
		if len(group.bad) == bad {
			continue
		}
		group.bad[bad].Record = a.next - 1
		if a.stopped = errors.Is(group.bad[bad].Err, failure.CodeExecutionStopped); a.stopped {
			group.bad, a.next = group.bad[:bad], a.next-1
		}
	}
	a.work = swelling.Work
}

// decodeRecords decodes the records before an end.
func (n *ingestor) decodeRecords(group *decoded, a *arrivals, end int) {
	for i := a.next; i < end; i++ {
		if err := group.decoder.Append(a.Records[i]); err != nil {
			group.note(i, err)
			continue
		}
		if n.positions || n.plan.TimestampColumn != nil && a.Positions != nil {
			group.positions = append(group.positions, n.position(&a.Payloads, i))
		}
		if group.verdict != nil || n.checksTime && n.refusals != nil {
			group.originals = append(group.originals, n.original(a, i))
		}
		if n.headers && len(a.Headers) > 1 {
			group.addHeaders(a.Headers[i], 1)
		}
	}
	a.next = end
}

// announce counts all records of the payloads and opens their attempt.
func (n *ingestor) announce(a *arrivals, records int) {
	n.received.arrive(records, a.size)
	if a.Piece != nil {
		a.Piece.Records = records
	}
	if n.acknowledges() {
		a.root = ack.NewRoot(records, n.task.env.Tracker)
		n.follow(a.root, a.Positions)
	}
}

// track gives shares to the last count rows of a group, and refuses the other records of the part that began at from.
func (n *ingestor) track(group *decoded, a *arrivals, from, count int) {
	bad, arrived := group.bad, n.arrival(a.Payloads)
	if a.root == nil {
		for _, refusal := range bad {
			n.refuseUndecodable(group, a, refusal, ack.Share{})
		}
		if count > 0 {
			group.add(ack.Uniform(ack.NewRoot(1, n.task.env.Tracker), count), count, arrived)
		}
		return
	}
	shares := make([]ack.Share, 0, count)
	for record := from; record < a.next; record++ {
		if len(bad) > 0 && bad[0].Record == record {
			n.refuseUndecodable(group, a, bad[0], a.root.Share(record))
			bad = bad[1:]
			continue
		}
		shares = append(shares, a.root.Share(record))
	}
	if count > 0 {
		group.add(ack.Shares(shares), count, arrived)
	}
}

// shared is the list that all records of a group share; nil without one.
func shared(headers [][]connector.Header) []connector.Header {
	if len(headers) == 0 {
		return nil
	}
	return headers[0]
}
