package ingest

import (
	"errors"
	"slices"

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
	if floats, is := group.decoder.(codec.FloatReader); is && a.Piece != nil {
		a.Piece.ShortFloats = !floats.TakeLong() && (from == 0 || a.Piece.ShortFloats)
	}
	rows := group.decoder.Rows() - before
	for n.positions && len(group.positions) < group.decoder.Rows() { // lines have none of their own
		group.positions = append(group.positions, n.position(&connector.Payloads{}, 0))
	}
	if n.headers && rows > 0 && len(a.Headers) <= 1 {
		group.addHeaders(shared(a.Headers), rows)
	}
	group.run = a.run(from, a.next)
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
	swelling.Work, a.made = a.work, a.made[:0]
	for a.next < len(a.Records) && swelling.Bytes < codec.PartBytes && !a.stopped {
		bad, before := len(group.bad), group.decoder.Rows()
		if a.asLines {
			group.decoder.AppendLines(a.Records[a.next], group.note)
			a.next++
		} else {
			n.decodeRecords(group, a, a.next+1)
		}
		if a.made = append(a.made, group.decoder.Rows()-before); len(group.bad) == bad {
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
	if a.File != nil && a.File.Damage != nil {
		group.note(a.next, a.File.Damage)
		a.next = end
	}
	for i := a.next; i < end; i++ {
		rows, err := n.append(group.decoder, a.Records[i])
		if err != nil && a.Undecodable != nil {
			if substitute := a.Undecodable(i); substitute != nil {
				rows, err = n.append(group.decoder, substitute)
			}
		}
		if err != nil {
			group.note(i, err)
			continue
		}
		if n.positions || n.plan.TimestampColumn != nil && a.Positions != nil {
			group.positions = appendTimes(group.positions, n.position(&a.Payloads, i), rows)
		}
		if group.verdict != nil || n.checksTime && n.refusals != nil {
			group.originals = appendTimes(group.originals, n.original(a, i), rows)
		}
		if n.headers && len(a.Headers) > 1 && rows > 0 {
			group.addHeaders(a.Headers[i], rows)
		}
	}
	a.next = end
}

// append decodes a payload and returns the number of its rows.
func (n *ingestor) append(to codec.Decoder, payload []byte) (rows int, err error) {
	if n.turns == nil {
		return 1, to.Append(payload)
	}
	before := to.Rows()
	err = to.Append(payload)
	return to.Rows() - before, err
}

func appendTimes[T any](list []T, value T, times int) []T {
	for range times {
		list = append(list, value)
	}
	return list
}

// announce counts all records of the payloads and opens their attempt.
func (n *ingestor) announce(a *arrivals, records int) {
	n.received.Arrive(records, a.size)
	if a.Piece != nil {
		a.Piece.Records = records
	}
	if n.acknowledges() && !a.replayed {
		a.root = ack.NewRoot(records, n.host.Env().Tracker)
		a.root.Patient = a.File != nil && a.File.Patient
		n.limit.Add(a.root, a.size)
		n.follow(a.root, &a.Payloads)
	}
}

// track gives shares to the last count rows of a group, and refuses the failed records of the part that began at from.
func (n *ingestor) track(group *decoded, a *arrivals, from, count int) {
	bad, arrived := group.bad, n.arrival(a.Payloads)
	if a.root == nil {
		before, record := group.rows, from
		for _, refusal := range bad {
			for ; record < refusal.Record; record++ {
				before += a.rowsOf(record - from)
			}
			record++
			n.refuseUndecodable(group, a, refusal, ack.Share{}, before)
		}
		if a.replayed {
			group.rows += count
		} else if count > 0 {
			group.add(ack.Uniform(ack.NewRoot(1, n.host.Env().Tracker), count), count, arrived)
		}
		return
	}
	// shares are those of the latest records, each of which is one row.
	shares := make([]ack.Share, 0, min(count, a.next-from))
	flush := func() {
		if len(shares) > 0 {
			group.add(ack.Shares(slices.Clip(shares)), len(shares), arrived)
			shares = shares[len(shares):]
		}
	}
	for record := from; record < a.next; record++ {
		switch share, rows := a.root.Share(record), a.rowsOf(record-from); {
		case len(bad) > 0 && bad[0].Record == record:
			n.refuseUndecodable(group, a, bad[0], share, group.rows+len(shares))
			bad = bad[1:]
		case rows == 1:
			shares = append(shares, share)
		case rows == 0:
			share.Resolve(nil)
		default:
			flush()
			group.add(itemsOf(share, rows), rows, arrived)
		}
	}
	flush()
}

// rowsOf returns the rows of a record of the part that did not fail.
func (a *arrivals) rowsOf(record int) int {
	if len(a.made) == 0 {
		return 1
	}
	return a.made[record]
}

// itemsOf divides the share of a payload among its rows. They are numbered as the elements of a list are, so that state
// knows each of them when the payload comes again.
func itemsOf(share ack.Share, rows int) ack.Set {
	numbers := make([]uint32, rows)
	for i := range numbers {
		numbers[i] = uint32(i)
	}
	whole := ack.Shares([]ack.Share{share})
	defer whole.Resolve(nil)
	return whole.Items(make([]int32, rows), numbers)
}

// shared is the list that all records of a group share; nil without one.
func shared(headers [][]connector.Header) []connector.Header {
	if len(headers) == 0 {
		return nil
	}
	return headers[0]
}
