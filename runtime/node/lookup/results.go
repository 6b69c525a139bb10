package lookup

import (
	"context"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// resultBytes bounds the answers in one batch of results, in which every row has a copy of its own.
const resultBytes = 8 << 20

// send settles the rows of a round by their answers, whose records are right.
func (l *Lookup) send(ctx context.Context, b *batch.Batch, right []arrow.Array) {
	all := &operator.Rows{Low: b.Low, High: b.High, Marks: b.Marks, Origins: b.Origins, Keys: b.Keys, Acks: b.Acks}
	all.Frame.Rows, all.Frame.Now = b.Rows, l.host.Env().Clock.Now()
	rest := b.Columns[len(l.plan.KeyTypes):]
	all.Frame.Input, all.Frame.State = rest[:l.inputs], rest[l.inputs:]
	part := func(rows []int32) *operator.Rows {
		if len(rows) == b.Rows {
			return all
		}
		return all.Part(rows, 0)
	}

	r, bytes, withNulls := &l.round, 0, false
	joined, records := make([]int32, 0, b.Rows), make([]int32, 0, b.Rows)
	var missing, failed []int32
	var causes []program.RowError
	nullRow := int32(right[0].Len())
	publish := func() {
		result := part(joined)
		if result.Frame.Right = l.take(right, records, withNulls); result.Frame.Right == nil {
			l.host.Abandon(ctx, result.Gather(nil, nil, nil))
		} else {
			l.addBranch(result)
			l.host.FanOut(ctx, result)
		}
		joined, records, bytes, withNulls = joined[:0], records[:0], 0, false
	}
	misses := 0
	for row, first := range r.first {
		switch outcome := r.answers.Outcome(first); {
		case outcome == connector.Found:
			joined, records, bytes = append(joined, int32(row)), append(records, r.records[first]), bytes+int(r.sizes[first])
		case outcome == connector.Failed:
			causes = append(causes, program.RowError{Row: int32(len(failed)), Index: -1, Operation: program.OperationJoin, Failure: r.answers.Cause(first)})
			failed = append(failed, int32(row))
		case l.plan.KeepsMissing:
			joined, records, bytes = append(joined, int32(row)), append(records, nullRow), bytes+l.decoder.Swelling().NullRow
			misses, withNulls = misses+1, true
		default:
			missing = append(missing, int32(row))
		}
		if bytes >= resultBytes {
			publish()
		}
	}
	l.counts.missing.add(misses + len(missing))
	if len(joined) > 0 {
		publish()
	}
	if len(missing) > 0 && l.missingTo != nil {
		result := part(missing)
		l.missingTo.Add(ctx, result.Gather(l.missingTo.Relay().Schema, result.Frame.Input, nil))
	} else if len(missing) > 0 {
		all.Acks.Copy(missing).Resolve(nil)
	}
	if len(failed) > 0 {
		result := part(failed)
		result.Frame.Right = l.nulls
		l.addBranch(result)
		l.host.FailRoutes(ctx, result, &program.Result{Errors: causes})
	}
}

// take gathers records. With nulls, the one behind the last is a row of nulls. It returns nil after a defect.
func (l *Lookup) take(right []arrow.Array, records []int32, withNulls bool) []arrow.Array {
	taken := make([]arrow.Array, len(right))
	for i, column := range right {
		if withNulls {
			var err error
			if column, err = columnar.Concat([]arrow.Array{column, l.nulls[i]}); err != nil {
				l.host.Internal(err, len(records))
				return nil
			}
		}
		taken[i] = columnar.Take(column, records)
	}
	return taken
}
