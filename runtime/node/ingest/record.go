package ingest

import (
	"context"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/codec/format"
	"nervix/runtime/columnar"
)

// admitRecord queues rows that came as columns. Their attempt begins only once they have room, so either all enter or none.
func (n *ingestor) admitRecord(ctx context.Context, a *arrivals) error {
	if err := n.awaitSpace(ctx); err != nil {
		return err
	}
	defer n.mu.Unlock()
	group, rows := n.newGroup(), int(a.Record.NumRows())
	n.returnDecoder(group)
	n.announce(a, rows)
	group.columns, group.run = slices.Clone(a.Record.Columns()), a.run(0, rows)
	for row := 0; n.positions && row < rows; row++ {
		group.positions = append(group.positions, n.position(&a.Payloads, row))
	}
	group.add(ack.Records(a.root), rows, n.arrival(a.Payloads))
	n.charge(group, a, true, 0)
	n.sealed = append(n.sealed, group)
	n.queued, n.bytes = n.queued+rows, n.bytes+group.bytes
	n.host.WakeUp()
	return nil
}

// compileShown prepares a client ingestor for sending refused rows on.
func (n *ingestor) compileShown(schema *revision.Schema) (err error) {
	if _, is := n.plan.Source.(*revision.ClientSource); is && n.refusals != nil {
		n.shown, err = format.Encoder(n.codec, schema, n.host.Env().Files())
	}
	return err
}

// originalOf returns a row as it arrived. That of a producer becomes JSON, or stays empty if JSON cannot hold it.
func (n *ingestor) originalOf(group *decoded, row int) original {
	if len(group.originals) > 0 {
		return group.originals[row]
	}
	text, ends, _ := n.shown.Encode(columnar.TakeAll(group.columns, []int32{int32(row)}), 1, nil)
	return original{record: row, payload: slices.Clone(text[:ends[0]])}
}
