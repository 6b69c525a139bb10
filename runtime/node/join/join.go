package join

import (
	"context"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/table"
	"nervix/runtime/program"
)

const left, right = operator.Left, operator.Right

// join pairs the left rows with the right rows of their key, within each concrete branch.
type join struct {
	operator.NoHooks
	*state
	programs
	host  operator.Host
	sides Sides
	plan  *revision.Join
	// leftInputs counts the inputs of the task that belong to the left side, and side is that of the batch in process.
	leftInputs, side int
	layouts          [2]*table.Layout
	missingTo        operator.Route // nil unless ON MISSING sends

	// waiting has the rows of a side in the order in which they leave, unless it is a table. unpaired has those of WITHIN that have
	// yet to look for their partners, in the order of arrival.
	waiting, unpaired [2]table.Queue
	// earliest is the least time of the left rows of LATEST; none when it must be searched for.
	earliest int64
	results  results
	// unfinished tells that the last change has left work that is due.
	unfinished bool
	// unpublished keeps that work from going on before the results of the change have left. They would pile up behind a slow write.
	unpublished func() bool
	// LATEST keeps a deletion from its arrival, or from when the task has started. deletionsSince is the first such arrival, and
	// committing the time of the next look at their logs.
	started, deletionsSince, committing int64

	waitingFor WaitingFor
	slowest    [2]string
	gauges     gauges
}

// programs are what a hot change replaces.
type programs struct {
	keys          [2]*program.Values
	where, delete *program.Filter
	// unread marks the columns of each side that no result needs. They are stored all the same, because the routes may change.
	unread [2][]bool
	// keySchema is the branch schema when some route reads the key; nil otherwise.
	keySchema *revision.Schema
}

var (
	errNullKey = &failure.NullKey{}
	errLate    = &failure.LateRow{Reason: "the horizon of the join had passed its time, and no partner is stored"}
)

// Place lets programs read a right row as RIGHT too.
func (j *join) Place(input int, frame *program.Frame) {
	if j.side = left; input >= j.leftInputs {
		j.side, frame.Right = right, frame.Input
	}
}

func (j *join) Process(ctx context.Context, r *operator.Rows) {
	j.taken = j.taken || j.host.WriteAhead().Taking()
	j.admit(ctx, r)
	j.work(ctx, r.Frame.Now)
}

// admit stores the rows of a batch, and settles them.
func (j *join) admit(ctx context.Context, r *operator.Rows) {
	deleted, err := j.deletions(ctx, r)
	var keys program.Result
	if err == nil {
		keys, err = j.keys[j.side].Run(j.host.Machine(), &r.Frame)
	}
	if err != nil {
		for _, part := range j.host.Halves(r, err) {
			j.admit(ctx, part)
		}
		return
	}
	if refused := j.host.RefuseOversized(r, keys.Columns, program.OperationJoin); refused != nil {
		keys = *refused
	}
	if j.failArrivals(ctx, r, &keys); r.Count() > 0 {
		j.store(ctx, r, keys.Columns, deleted)
	}
	r.Acks.Resolve(nil)
}

// deletions tells for each row of the frame whether it deletes its key; nil if none can. It leaves the rows out that fail.
func (j *join) deletions(ctx context.Context, r *operator.Rows) ([]bool, error) {
	if j.side == left || j.delete == nil {
		return nil, nil
	}
	result, err := j.delete.Run(j.host.Machine(), &r.Frame)
	if err != nil {
		return nil, err
	}
	deleted := make([]bool, r.Frame.Rows)
	for i := range result.Rows(&r.Frame) {
		deleted[batch.RowAt(result.Selected, i)] = true
	}
	if failed := result.Errors; len(failed) > 0 {
		result.Selected = make([]int32, 0, r.Count())
		for i := range r.Count() {
			if row := batch.RowAt(r.Frame.Selection, i); len(failed) > 0 && failed[0].Row == row {
				failed = failed[1:]
			} else {
				result.Selected = append(result.Selected, row)
			}
		}
		j.failArrivals(ctx, r, &result)
	}
	return deleted, nil
}

// failArrivals gives the failed rows of a batch to the routes, which find nulls in place of the other side.
func (j *join) failArrivals(ctx context.Context, r *operator.Rows, result *program.Result) {
	own := r.Frame.Input
	if len(result.Errors) > 0 {
		*columnsOf(&r.Frame, 1-j.side) = j.rows[1-j.side].Take(make([]table.ID, r.Frame.Rows))
		j.addBranch(r)
	}
	j.host.FailRoutes(ctx, r, result)
	r.Frame.Input = own
}

func columnsOf(frame *program.Frame, side int) *[]arrow.Array {
	if side == left {
		return &frame.Input
	}
	return &frame.Right
}

func (j *join) store(ctx context.Context, r *operator.Rows, key []arrow.Array, deleted []bool) {
	rows, tabled := j.rows[j.side], j.side == right && j.table != nil
	if tabled && j.plan.Match == revision.JoinMatchLatest {
		j.table.Dated = j.sides.Dated(right)
	}
	horizon := j.horizon
	if tabled && j.released != none {
		horizon = max(horizon, j.released+1)
	}
	var failed []program.RowError
	ids := rows.Add(table.Arrivals{Columns: j.kept(r), Branches: r.Keys, Selection: r.Frame.Selection, Key: key})
	for i, id := range ids {
		rows.Expect(rows, ids, i)
		row, at := rows.At(id), batch.RowAt(r.Frame.Selection, i)
		if r.Low[at] <= r.Frame.Now {
			j.latest[j.side] = max(j.latest[j.side], r.Low[at])
		}
		if j.side == right && row.Flags&table.Keyless != 0 {
			if rows.Remove(id); tabled {
				failed = append(failed, rowError(at, errNullKey))
			}
			continue
		}
		if row.Time, row.Arrival = r.Low[at], r.Frame.Now; row.Time < horizon {
			row.Flags |= table.Late
			j.late++
		}
		if !tabled {
			row.Detail = r.High[at]
			j.link(j.side, id)
			j.enqueue(j.side, id, row)
			continue
		}
		if r.Positions != nil {
			rows.Locate(row, r.Positions[at])
		}
		if deleted != nil && deleted[at] {
			row.Flags |= table.Deleted
		}
		if loser := j.table.Put(id); loser != 0 {
			rows.Remove(loser)
		}
	}
	j.waitingFor.Rows[j.side] += uint64(r.Count())
	j.failArrivals(ctx, r, &program.Result{Errors: failed})
}

// kept returns the columns to store. A replay never changes its routes, and leaves out the texts that they do not read.
func (j *join) kept(r *operator.Rows) []arrow.Array {
	if !j.host.Env().Replayed {
		return r.Frame.Input
	}
	columns := slices.Clone(r.Frame.Input)
	for i, unread := range j.unread[j.side] {
		if unread && columns[i].DataType().ID() == arrow.STRING {
			columns[i] = columnar.Strings(r.Frame.Rows, nil, make([]int32, r.Frame.Rows+1), nil)
		}
	}
	return columns
}

func rowError(row int32, cause failure.Failure) program.RowError {
	return program.RowError{Row: row, Index: -1, Operation: program.OperationJoin, Failure: cause}
}

// enqueue lets a row wait that is not one of a table.
func (j *join) enqueue(side int, id table.ID, row *table.Row) {
	if j.plan.Match == revision.JoinMatchLatest {
		j.waiting[side].Push(j.rows[side], row.Arrival, id)
		j.earliest = min(j.earliest, row.Time)
		return
	}
	if j.waiting[side].Push(j.rows[side], row.Time, id); j.table == nil && row.Serial >= j.cursor.row && row.Flags&table.Keyless == 0 {
		j.unpaired[side].Push(j.rows[side], row.Serial, id)
	}
}

// work does what is due, as far as one change may. Nothing is forgotten before all rows have had their turn.
func (j *join) work(ctx context.Context, now int64) {
	defer j.settle()
	if j.braked() {
		return
	}
	j.results.begin(now)
	j.unfinished = !j.pair(ctx) || !j.release(ctx)
	if j.unfinished {
		published := j.host.WriteAhead().Results().Fence()
		j.unpublished = func() bool { return !published() }
	} else {
		j.unpublished = nil
		j.forget(now)
		j.compact()
	}
}

func (j *join) braked() bool { return j.unpublished != nil && j.unpublished() }

func (j *join) compact() {
	for side, rows := range j.rows {
		if side == right && j.table != nil {
			j.table.Compact()
		} else if renamed := rows.Compact(1); renamed != nil {
			j.waiting[side].Rename(rows, renamed)
			j.unpaired[side].Rename(rows, renamed)
		}
	}
}

// settle ends a change.
func (j *join) settle() {
	j.shared.Settle()
	j.taken = j.taken && j.rows[left].Len() > 0
	j.planWaiting()
	j.show()
}

func (j *join) Drop(keys []*branch.Key) {
	if dropped := j.rows[left].Drop(keys) + j.rows[right].Drop(keys); dropped > 0 {
		j.host.Discarded(dropped, ack.ErrEvicted)
		j.earliest = none
		j.settle()
	}
}

func (j *join) Holds() (int, int64) {
	size := j.Size()
	for side := range j.rows {
		size.Bytes += j.waiting[side].Bytes() + j.unpaired[side].Bytes()
	}
	return size.Rows, size.Bytes
}

// StoresResults is true for all branched rows too. The TTL of a branch may have passed, and only a stored result pins it on its way.
func (j *join) StoresResults() bool {
	return j.taken || j.host.Branches() != nil && j.rows[left].Len() > 0
}

// Delays tells of the rows that wait for a LATEST table to catch up. The other joins may keep a row for days.
func (j *join) Delays(arrived int64) bool {
	id, at := j.waiting[left].First(j.rows[left])
	return j.plan.Match == revision.JoinMatchLatest && id != 0 && at <= arrived
}

// Earliest is that of the left rows, because results have their times.
func (j *join) Earliest() int64 {
	id, at := j.waiting[left].First(j.rows[left])
	switch {
	case id == 0:
		return end
	case j.plan.Match != revision.JoinMatchLatest:
		return at
	case j.earliest == none:
		j.earliest = end
		for _, row := range j.rows[left].All {
			j.earliest = min(j.earliest, row.Time)
		}
	}
	return j.earliest
}

func (j *join) Pace() operator.Pace { return operator.ByBatch }
