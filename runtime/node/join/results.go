package join

import (
	"context"

	"nervix/generated/failure"
	"nervix/runtime/batch"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/table"
	"nervix/runtime/program"
)

// Bounds of the results of one batch, and of those of one change, which are stored in one write.
const (
	batchRows, batchBytes   = 1 << 12, 8 << 20
	changeRows, changeBytes = 1 << 16, 64 << 20
)

// results are the stored rows that the next batches are made of.
type results struct {
	now int64
	// pairs are rows of both sides; a right one is 0 for ON MISSING NULL. ended are all left rows that leave.
	pairs                [2][]table.ID
	missing, late, ended []table.ID
	// rows and bytes count over the change, and sent is what they were at the last batch.
	rows, bytes         int
	sentRows, sentBytes int
}

func (r *results) begin(now int64) { r.now, r.rows, r.bytes, r.sentRows, r.sentBytes = now, 0, 0, 0, 0 }
func (r *results) count(bytes int) { r.rows, r.bytes = r.rows+1, r.bytes+bytes }
func (r *results) spent() bool     { return r.rows >= changeRows || r.bytes >= changeBytes }

func (r *results) full() bool {
	return r.rows-r.sentRows >= batchRows || r.bytes-r.sentBytes >= batchBytes
}

func (j *join) addPair(own, partner table.ID) {
	r := &j.results
	r.pairs[left], r.pairs[right] = append(r.pairs[left], own), append(r.pairs[right], partner)
	r.count(j.rows[left].Size(own) + j.rows[right].Size(partner))
}

// addReleased decides what becomes of a left row that leaves, and has a partner in the table or none.
func (j *join) addReleased(id table.ID, row *table.Row, partner table.ID) {
	r := &j.results
	switch r.ended = append(r.ended, id); {
	case partner != 0:
		j.addPair(id, partner)
	case row.Flags&table.Matched != 0:
		r.count(0)
	case row.Flags&table.Late != 0:
		r.late = append(r.late, id)
		r.count(j.rows[left].Size(id) + j.rows[right].Size(0))
	case j.plan.KeepsMissing:
		j.missing++
		j.addPair(id, 0)
	default:
		j.missing++
		r.missing = append(r.missing, id)
		r.count(j.rows[left].Size(id))
	}
}

// rowsOf returns rows with the times and the branches of those of one side. The other side may have the row 0.
func (j *join) rowsOf(side int, ids [2][]table.ID) *operator.Rows {
	count := len(ids[side])
	times := make([]int64, 2*count)
	r := &operator.Rows{Low: times[:count:count], High: times[count:], Keys: j.rows[side].Branches(ids[side])}
	for i, id := range ids[side] {
		row := j.rows[side].At(id)
		r.Low[i], r.High[i] = row.Time, row.Detail
	}
	r.Frame.Rows, r.Frame.Now = count, j.results.now
	for each, list := range ids {
		if list != nil {
			*columnsOf(&r.Frame, each) = j.rows[each].TakeRead(list, j.unread[each])
		}
	}
	j.addBranch(r)
	return r
}

func (j *join) addBranch(r *operator.Rows) {
	if j.keySchema != nil {
		r.Frame.Branch = operator.BranchColumns(j.keySchema, r.Keys, r.Frame.Rows)
	}
}

// sendPairs runs the routes over those pairs of WITHIN that meet its further conditions.
func (j *join) sendPairs(ctx context.Context) {
	if r := j.takePairs(); r != nil {
		j.judge(ctx, r, j.results.pairs[left][:r.Frame.Rows])
	}
}

// takePairs returns the pairs so far; nil for none. Their lists are empty afterwards, but not overwritten yet.
func (j *join) takePairs() (r *operator.Rows) {
	results := &j.results
	if len(results.pairs[left]) > 0 {
		r = j.rowsOf(left, results.pairs)
	}
	results.pairs = [2][]table.ID{results.pairs[left][:0], results.pairs[right][:0]}
	results.sentRows, results.sentBytes = results.rows, results.bytes
	return r
}

// judge gets the left row of each pair. One whose pair has failed is not missing: its routes have heard of it.
func (j *join) judge(ctx context.Context, r *operator.Rows, own []table.ID) {
	rows := j.rows[left]
	if j.where != nil {
		result, err := j.where.Run(j.host.Machine(), &r.Frame)
		if err != nil {
			for _, part := range j.host.Halves(r, err) {
				j.judge(ctx, part, own[:part.Frame.Rows])
				own = own[part.Frame.Rows:]
			}
			return
		}
		for i := range result.Errors {
			rows.Match(rows.At(own[result.Errors[i].Row]))
		}
		j.host.FailRoutes(ctx, r, &result)
	}
	for i := range r.Count() {
		rows.Match(rows.At(own[batch.RowAt(r.Frame.Selection, i)]))
	}
	if r.Count() > 0 {
		j.host.FanOut(ctx, r)
	}
}

// sendReleased sends the left rows that leave on their ways, and removes them.
func (j *join) sendReleased(ctx context.Context) {
	results := &j.results
	if r := j.takePairs(); r != nil {
		j.host.FanOut(ctx, r)
	}
	if j.missingTo != nil && len(results.missing) > 0 {
		r := j.rowsOf(left, [2][]table.ID{left: results.missing})
		j.missingTo.Add(ctx, r.Gather(j.missingTo.Relay().Schema, r.Frame.Input, nil))
	}
	if len(results.late) > 0 {
		j.fail(ctx, left, results.late, errLate)
	}
	for i, id := range results.ended {
		j.rows[left].Expect(j.rows[left], results.ended, i)
		j.rows[left].Remove(id)
		j.earliest = none
	}
	results.missing, results.late, results.ended = results.missing[:0], results.late[:0], results.ended[:0]
}

// fail gives stored rows of one side to the error policy of every route.
func (j *join) fail(ctx context.Context, side int, ids []table.ID, cause failure.Failure) {
	var both [2][]table.ID
	both[side], both[1-side] = ids, make([]table.ID, len(ids))
	failed := make([]program.RowError, len(ids))
	for i := range failed {
		failed[i] = rowError(int32(i), cause)
	}
	j.host.FailRoutes(ctx, j.rowsOf(side, both), &program.Result{Errors: failed})
}
