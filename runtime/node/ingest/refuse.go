package ingest

import (
	"cmp"
	"context"
	"slices"

	"nervix/generated/failure"
	"nervix/runtime/ack"
	"nervix/runtime/budget"
	"nervix/runtime/codec/format"
	"nervix/runtime/connector"
)

// original is a record as it arrived. It is kept as long as the ingestor may still refuse the record.
type original struct {
	record   int // among the payloads of its admission
	start    connector.Start
	payload  []byte // nil without SEND TO
	position *connector.Position
	headers  []connector.Header
}

// same reports whether two rows are of one payload.
func (o *original) same(other *original) bool {
	return len(o.payload) > 0 && len(other.payload) > 0 && &o.payload[0] == &other.payload[0]
}

// refusedRecord waits for ON GENERAL ERROR SEND TO.
type refusedRecord struct {
	original
	operation string
	reason    error
	arrived   int64
	share     ack.Share
	// before counts the rows of its group in front of a record that did not decode.
	before int
}

// arrivals are payloads with the place of each record in the sender's body.
type arrivals struct {
	connector.Payloads
	starts []connector.Start // nil for Lines, and for records that are no part of a body
	// asLines tells that Records are decoded as the lines that they were.
	asLines bool
	size    int // of the payloads as they came
	// next is the first of Records that is not decoded yet.
	next int
	// made has the rows of each record of the part in decoding; it is empty for a codec that always makes one.
	made []int
	// root covers all records; it is nil before the first part, and without acknowledgement.
	root *ack.Root
	// replayed records get their shares and times when they are fed, so that no watermark waits for those whose time has not come.
	replayed bool
	// work is that of jaq programs, and stopped tells that it has ended.
	work    budget.Work
	stopped bool
}

// arrivals returns the payloads for decoding. Lines become single records where originals are needed, or
// where the batch may have to be cut.
func (n *ingestor) arrivals(payloads connector.Payloads) arrivals {
	a := arrivals{Payloads: payloads, size: payloads.Size()}
	if a.Lines == nil && a.Piece != nil {
		a.starts = a.Piece.Starts
	}
	if a.File != nil {
		a.starts = a.File.Starts
	}
	needsOriginals := n.refusals != nil || n.checksTime
	if a.Lines == nil || !needsOriginals && n.turns == nil {
		return a
	}
	a.asLines = !needsOriginals
	a.Records, a.starts = splitLines(a.Lines, a.start(0))
	a.Lines = nil
	return a
}

// start returns the place from which the decoder counted the lines of a record.
func (a *arrivals) start(record int) connector.Start {
	switch {
	case a.starts != nil:
		return a.starts[record]
	case a.Piece != nil:
		return connector.Start{Lines: a.Piece.LinesBefore}
	}
	return connector.Start{}
}

// run returns where some records lie in the log of their files.
func (a *arrivals) run(from, to int) run {
	if a.File == nil {
		return run{}
	}
	return run{a.Offset + int64(from), a.Offset + int64(to-1), a.File.Unordered}
}

// original copies what a refusal needs: the source reuses the memory of its payloads.
func (n *ingestor) original(a *arrivals, record int) original {
	kept := original{record: record, start: a.start(record)}
	if n.refusals == nil {
		return kept
	}
	kept.payload = slices.Clone(a.Records[record])
	if a.Positions != nil || a.File != nil {
		kept.position = new(n.position(&a.Payloads, record))
	}
	if len(a.Headers) > 0 {
		kept.headers = a.Headers[min(record, len(a.Headers)-1)]
	}
	return kept
}

// refuseUndecodable applies the policy to a record that did not decode. Its share is settled under every
// policy, because another delivery would fail in the same way.
func (n *ingestor) refuseUndecodable(group *decoded, a *arrivals, bad connector.Refusal, share ack.Share, before int) {
	bad.Err = a.start(bad.Record).Locate(bad.Err)
	if a.Piece != nil {
		a.Piece.Refused = append(a.Piece.Refused, bad)
	}
	if n.refusals == nil {
		n.general(n.failures.decode, n.undecodable(a.File, bad.Err))
		n.host.CountDropped(1)
		share.Resolve(nil)
		return
	}
	n.countFailure(n.failures.decode)
	group.refused = append(group.refused, refusedRecord{n.original(a, bad.Record), "decode", bad.Err, n.arrival(a.Payloads), share, before})
}

// undecodable returns what is logged of a record that did not decode. The file may be nil.
func (n *ingestor) undecodable(file *connector.FilePart, cause error) error {
	switch {
	case file == nil:
	case file.Damage != nil:
		return cause
	default:
		cause = (&failure.ReadFailed{Path: file.Path}).WithCause(cause)
	}
	return (&failure.DecodeFailed{Format: format.Name(n.codec), Ingestor: n.host.Identity().Name}).WithCause(cause)
}

// refuseUntimely applies the policy to a row without a usable event time.
func (n *ingestor) refuseUntimely(group *decoded, row int, err error, share ack.Share) {
	if v := group.verdict; v != nil {
		kept := &group.originals[row]
		v.refused = append(v.refused, connector.Refusal{Record: kept.record, Err: kept.start.Locate(err)})
	}
	if n.refusals == nil {
		n.general(n.failures.timestamp, err)
		n.host.CountDropped(1)
		share.Resolve(nil)
		return
	}
	n.countFailure(n.failures.timestamp)
	kept := n.originalOf(group, row)
	if last := len(group.refused) - 1; last >= 0 && group.refused[last].same(&kept) {
		share.Resolve(nil) // its payload is sent once, and keeps the record open until then
		return
	}
	group.refused = append(group.refused, refusedRecord{kept, "timestamp", err, group.arrived[row], share, 0})
}

// timeVerdict tells a waiting sender which rows the task refused for their event time. The task checks them,
// because rows that FILTER WHERE drops need no time.
type timeVerdict struct {
	refused []connector.Refusal
	given   chan struct{} // closed when refused is complete
}

// awaitVerdict adds the refusals of a queued group to its piece.
func (n *ingestor) awaitVerdict(ctx context.Context, v *timeVerdict, piece *connector.Piece) {
	select {
	case <-v.given:
		piece.Refused = append(piece.Refused, v.refused...)
	case <-cmp.Or(piece.Gone, ctx.Done()):
	case <-n.host.Ended():
	}
}
