package junction

import (
	"context"
	"math"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// selector is a junction with ORDER BY or LIMIT. Only a replay runs it, so it saves nothing.
type selector struct {
	junction
	// keys is nil without ORDER BY.
	keys  *program.Values
	order columnar.RowOrder
	// limit is the number of rows that may still pass, and width that of the columns of the input.
	limit, width int
	// parts have the rows that may be among the first, with their keys behind their columns; held counts them.
	parts []*batch.Batch
	held  int
	// bound is the key of the last row within the limit, once there are so many.
	bound []byte
	// sorted lists the rows of the only part that have yet to leave, after the input has ended.
	sorted    []int32
	concluded bool
}

var _ operator.Concluding = (*selector)(nil)

func newSelector(host operator.Host, b operator.Builder, plan *revision.Ranking) operator.Transform {
	schemas := b.Input()
	s := &selector{junction: junction{host: host}, limit: math.MaxInt, width: len(schemas.Input.Fields)}
	if plan.Limit > 0 {
		s.limit = int(min(plan.Limit, math.MaxInt))
	}
	if len(plan.Keys.Blocks) > 0 {
		s.keys, s.order = b.Values(&plan.Keys, schemas, program.OperationReorder), operator.OrderOfRanking(plan, 0)
	}
	b.Routes(schemas, host.Clock())
	return s
}

func (*selector) SameAs(operator.Transform) bool { return false }

func (s *selector) Process(ctx context.Context, r *operator.Rows) {
	if s.keys == nil {
		s.pass(ctx, r)
		return
	}
	result, whole := s.host.KeepValues(ctx, r, s.keys, program.OperationReorder, s)
	if !whole {
		return
	}
	r.Acks.Resolve(nil)
	if r.Count() == 0 {
		return
	}
	rows := operator.Ascending(r.Count())
	if s.bound != nil {
		rows = s.order.Before(result.Columns, s.bound)
	}
	if len(rows) == 0 {
		return
	}
	keys := columnar.TakeAll(result.Columns, rows)
	for i, row := range rows {
		rows[i] = batch.RowAt(r.Frame.Selection, int(row))
	}
	part := &batch.Batch{Columns: slices.Concat(columnar.TakeAll(r.Frame.Input, rows), keys), Rows: len(rows), Origins: r.Origins.Take(rows)}
	part.Low, part.High = batch.TakeTimes(r.Low, r.High, rows)
	s.parts, s.held = append(s.parts, part), s.held+part.Rows
	if s.held/2 >= s.limit {
		s.prune()
	}
}

// pass gives the routes the rows that are within the limit.
func (s *selector) pass(ctx context.Context, r *operator.Rows) {
	if r.Count() > s.limit {
		kept := make([]int32, s.limit)
		for i := range kept {
			kept[i] = batch.RowAt(r.Frame.Selection, i)
		}
		r.DropOthers(kept)
		r.Frame.Selection = kept
	}
	if count := r.Count(); count > 0 {
		s.limit -= count
		s.host.FanOut(ctx, r)
	}
}

// sort joins the parts, and returns their first rows in order.
func (s *selector) sort() []int32 {
	all, err := batch.Concat(s.parts)
	if err != nil {
		s.host.Internal(err, s.held)
		s.parts, s.held = nil, 0
		return nil
	}
	s.parts = []*batch.Batch{all}
	rows := operator.Ascending(all.Rows)
	s.order.Sort(all.Columns[s.width:], rows)
	return rows[:min(len(rows), s.limit)]
}

// prune forgets the rows beyond the limit.
func (s *selector) prune() {
	if rows := s.sort(); rows != nil {
		s.parts, s.held = s.parts[0].Split(rows), len(rows)
		s.bound = s.order.Key(s.parts[0].Columns[s.width:], int32(len(rows)-1))
	}
}

// Conclude passes on some of the sorted rows, and reports whether more are left.
func (s *selector) Conclude(ctx context.Context) (more bool) {
	if s.sorted == nil && s.held > 0 {
		s.sorted = s.sort()
	}
	if count := min(len(s.sorted), operator.MergedRows); count > 0 {
		next := s.parts[0].Split(s.sorted[:count])[0]
		next.Columns, s.sorted = next.Columns[:s.width], s.sorted[count:]
		r := &operator.Rows{}
		r.Load(next, s.host.Clock().Now())
		s.host.FanOut(ctx, r)
	}
	if s.concluded = len(s.sorted) == 0; s.concluded {
		s.parts, s.held = nil, 0
	}
	return !s.concluded
}

func (s *selector) AwaitsEnd() bool             { return s.keys != nil && !s.concluded }
func (*selector) NextStop(int64) (int64, bool)  { return 0, false }
func (*selector) Shortcuts() operator.Shortcuts { return operator.Shortcuts{} }
