package ingest

import (
	"context"
	"slices"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/budget"
	"nervix/runtime/codec"
	"nervix/runtime/columnar"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
)

// Decoding is a group of payloads that a replay decodes before it feeds them, because their times say when.
type Decoding struct {
	of   *ingestor
	left arrivals
	done bool
	// base is added to the line of each row, which gives its origin.
	base int64
}

// Records are decoded records that wait to be fed.
type Records struct {
	group *decoded
	// before holds for each refused record the number of rows in front of it.
	before []int
}

// LeaveOut tells of the columns of the codec that no result depends on, before anything is decoded.
func (n *Ingestor) LeaveOut(unread []bool) {
	if decoder, is := n.work.first.(codec.Sparing); is {
		decoder.LeaveOut(unread)
	}
}

// SpareShares lets one counter stand for the rows that are fed together, whatever the mode.
func (n *Ingestor) SpareShares() { n.work.shareless = true }

// Decode begins to decode payloads. Their memory is free when Next has returned nil. A Record is taken as their rows;
// it must not be given where refused records are sent on. The origin of a row is its line plus base.
func (n *Ingestor) Decode(ctx context.Context, payloads connector.Payloads, base int64) *Decoding {
	if payloads.Record != nil {
		if payloads.Lines != nil || len(payloads.Records) > 0 {
			decoded := arrivals{Payloads: payloads, starts: payloads.Piece.Starts, next: int(payloads.Record.NumRows())}
			payloads.Piece.Rows = decoded.lines(0)
		}
		payloads.Lines, payloads.Records = nil, nil
	}
	d := &Decoding{of: n.work, left: n.work.arrivals(payloads), base: base}
	d.left.work, d.left.replayed = budget.Work{Done: ctx.Done()}, true
	return d
}

// Next decodes the next records: all of them, unless their rows swell. It returns nil after the last ones.
func (d *Decoding) Next() *Records {
	if d.done {
		return nil
	}
	n := d.of
	if record := d.left.Record; record != nil {
		d.done = true
		group := n.groupOf(record)
		group.origins = d.left.Piece.Rows.Plus(d.base)
		return &Records{group: group}
	}
	group, from := n.newGroup(), d.left.next
	n.decode(group, &d.left)
	group.origins = d.left.lines(from).Plus(d.base)
	d.done = d.left.stopped || d.left.next >= len(d.left.Records)
	group.columns, _ = group.decoder.Finish()
	n.returnDecoder(group)
	r := &Records{group: group}
	for i := range group.refused {
		r.before = append(r.before, group.refused[i].before)
	}
	return r
}

// Done reports whether Next would return nil.
func (d *Decoding) Done() bool { return d.done }

// groupOf returns rows that need no decoder, and have neither positions nor headers.
func (n *ingestor) groupOf(record arrow.RecordBatch) *decoded {
	group := &decoded{columns: record.Columns(), rows: int(record.NumRows())}
	if n.positions {
		group.positions = appendTimes(nil, n.position(&connector.Payloads{}, 0), group.rows)
	}
	if n.headers {
		group.addHeaders(nil, group.rows)
	}
	return group
}

// Rows is the number of records that were decoded.
func (r *Records) Rows() int { return r.group.rows }

// Column returns a column of the codec's schema.
func (r *Records) Column(index uint32) arrow.Array { return r.group.columns[index] }

// Feed processes the rows from an index on, one for each time of arrival, and the refused records up to the next row.
// The turns may be nil.
func (n *Ingestor) Feed(ctx context.Context, r *Records, from int, arrived []int64, turns []batch.Turn) {
	to := from + len(arrived)
	if to > from {
		part := r.group.slice(from, to)
		part.arrived, part.origins.Turns, part.counts = arrived, turns, []int{part.rows}
		n.work.describeFed(part)
		if n.work.acknowledges() && !n.work.shareless {
			part.acks = []ack.Set{ack.Records(ack.NewRoot(part.rows, nil))}
		} else {
			part.acks = []ack.Set{ack.Uniform(ack.NewRoot(1, nil), part.rows)}
		}
		n.work.process(ctx, part)
		n.work.sendRefused(ctx, part.refused)
	}
	count, _ := slices.BinarySearch(r.before, to+1)
	n.work.sendRefused(ctx, r.group.refused[:count])
	r.before, r.group.refused = r.before[count:], r.group.refused[count:]
	n.work.host.WakeUp()
}

// inserted are the properties of a change that comes from a file.
var inserted = []connector.Header{{Name: "operation", Value: "insert"}}

// describeFed gives records from a file the metadata that they cannot do without. They were written when they arrived.
func (n *ingestor) describeFed(part *decoded) {
	if _, files := n.plan.Source.(*revision.FileSource); files {
		for i := range part.positions {
			n.fed++
			part.positions[i].Offset = n.fed
		}
	}
	_, captured := n.plan.Source.(*revision.PostgresSource)
	if !captured && !n.plan.TimestampMetadata {
		return
	}
	for i := range part.positions {
		part.positions[i].Time, part.positions[i].Properties = time.Unix(0, part.arrived[i]), inserted
	}
}

// FeedMisdated is Feed for rows whose times are wrong, and which the clock has passed all the same. They move no watermark.
func (n *Ingestor) FeedMisdated(ctx context.Context, r *Records, from int, arrived []int64) {
	n.work.misdated = true
	n.Feed(ctx, r, from, arrived, nil)
	n.work.misdated = false
}

// Unread tells that one more of its feeds has records to read, or one fewer. The source catches up only without any.
func (n *Ingestor) Unread(more bool) {
	if more {
		n.work.unread++
	} else {
		n.work.unread--
	}
}

func (n *ingestor) sendRefused(ctx context.Context, refused []refusedRecord) {
	if len(refused) == 0 {
		return
	}
	for i := range refused {
		refused[i].arrived, refused[i].share = n.host.Clock().Now(), ack.Share{}
	}
	n.refusals.send(ctx, refused)
}

// slice returns some rows of a group, without their shares and times.
func (d *decoded) slice(from, to int) *decoded {
	part := &decoded{columns: d.columns, rows: to - from, origins: d.origins.Range(from, to)}
	if part.rows < d.rows {
		part.columns = make([]arrow.Array, len(d.columns))
		for i, column := range d.columns {
			part.columns[i] = columnar.Slice(column, from, to)
		}
	}
	if len(d.positions) > 0 {
		part.positions = d.positions[from:to]
	}
	if len(d.originals) > 0 {
		part.originals = d.originals[from:to]
	}
	if d.headers != nil {
		part.headers = &header.Rows{Lists: d.headers.Lists, Row: d.headers.Row[from:to]}
	}
	return part
}

// Pace follows the clock where FILTER WHERE hides times from the watermark, which then goes on as that of an idle source.
func (n *ingestor) Pace() operator.Pace {
	if n.filter != nil && n.host.NeedsMarks() {
		return operator.ByInstant
	}
	return operator.ByBatch
}

// LogsRefusals reports whether the policy for records that do not decode is LOG.
func (n *Ingestor) LogsRefusals() bool {
	return n.work.refusals == nil && n.work.plan.GeneralError == revision.ErrorActionLog
}

// DatedOtherwise reports whether TIMESTAMP AT names another column than the given one.
func (n *Ingestor) DatedOtherwise(column uint32) bool {
	own := TimeField(n.work.plan)
	return own != nil && *own != column
}

// DatedBy reports whether TIMESTAMP AT names a column.
func (n *Ingestor) DatedBy(column uint32) bool {
	return TimeField(n.work.plan) != nil && !n.DatedOtherwise(column)
}

// TimeField returns the decoded column that TIMESTAMP AT names; nil without one.
func TimeField(plan *revision.Ingestor) *uint32 {
	if plan.TimestampMetadata {
		return nil
	}
	return plan.TimestampColumn
}
