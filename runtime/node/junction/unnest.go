package junction

import (
	"context"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/operator"
	"nervix/runtime/program"
)

// The rows of elements are made in parts of at most so many rows and about so many bytes. A part is published before
// the next is made, so a full relay holds a long list back as it holds back a source.
const (
	UnnestedRows  = 1024
	UnnestedBytes = 1 << 20
)

var errUneven = &failure.InvalidArgument{Operation: "UNNEST", Reason: "the lists differ in length"}

// unnester is a junction whose routes get one row for each element of some lists.
type unnester struct {
	junction
	// lists are columns of the input.
	lists []uint32
	// unread are the other columns that no route reads. They are not repeated.
	unread []uint32
}

func newUnnester(host operator.Host, b operator.Builder, lists []uint32) operator.Transform {
	schemas := b.Input()
	schemas.Input = &revision.Schema{Fields: slices.Clone(schemas.Input.Fields)}
	for _, column := range lists {
		field := &schemas.Input.Fields[column]
		field.Type = *field.Type.Element
	}
	b.Routes(schemas, host.Clock())
	u := &unnester{junction: junction{host: host}, lists: lists}
	for column := range uint32(len(schemas.Input.Fields)) {
		if !slices.Contains(lists, column) && !b.RoutesRead(revision.ColumnSourceInput, column) {
			u.unread = append(u.unread, column)
		}
	}
	return u
}

func (u *unnester) SameAs(next operator.Transform) bool {
	other, same := next.(*unnester)
	return same && slices.Equal(u.lists, other.lists)
}

func (u *unnester) Adopt(next operator.Transform) { u.unread = next.(*unnester).unread }

// elements names the rows of a part: each by the row that holds its lists, and by its number in them.
type elements struct {
	parents []int32
	numbers []uint32
	bytes   int
}

func (u *unnester) Process(ctx context.Context, r *operator.Rows) {
	repeated := r.Frame
	repeated.Input = slices.Clone(r.Frame.Input)
	for _, column := range slices.Concat(u.lists, u.unread) {
		repeated.Input[column] = nil
	}
	var part elements
	for _, row := range slices.Concat(r.Frame.Halves()...) {
		length, bytes, even := u.measure(r, row)
		if !even {
			u.publish(ctx, r, &repeated, &part)
			u.fail(ctx, r, &repeated, row)
			continue
		}
		bytes += rowBytes(&repeated, int(row))
		for number := range uint32(length) {
			part.parents, part.numbers, part.bytes = append(part.parents, row), append(part.numbers, number), part.bytes+bytes
			if len(part.parents) < UnnestedRows && part.bytes < UnnestedBytes {
				continue
			}
			if u.publish(ctx, r, &repeated, &part); ctx.Err() != nil {
				u.host.FailAll(r, &failure.ExecutionStopped{})
				return
			}
		}
	}
	u.publish(ctx, r, &repeated, &part)
	r.Acks.Resolve(nil)
}

// measure returns the length of the lists of a row and the mean bytes of an element of each together. A null is an
// empty list.
func (u *unnester) measure(r *operator.Rows, row int32) (length, bytes int, even bool) {
	for i, column := range u.lists {
		list, count := r.Frame.Input[column].(array.ListLike), 0
		if list.IsValid(int(row)) {
			from, to := list.ValueOffsets(int(row))
			count = int(to - from)
		}
		if i > 0 && count != length {
			return 0, 0, false
		}
		length, bytes = count, bytes+columnar.RangeBytes(list, int(row), 1)/max(1, count)
	}
	return length, bytes, true
}

// rowBytes returns the size of what every element of a row gets a copy of.
func rowBytes(frame *program.Frame, row int) (bytes int) {
	for _, columns := range [...][]arrow.Array{frame.Input, frame.Branch, frame.State} {
		for _, column := range columns {
			if column != nil && column.Len() == frame.Rows {
				bytes += columnar.RangeBytes(column, row, 1)
			}
		}
	}
	return bytes
}

// publish runs the routes over a part and begins the next.
func (u *unnester) publish(ctx context.Context, r *operator.Rows, repeated *program.Frame, part *elements) {
	if len(part.parents) == 0 {
		return
	}
	made := u.repeat(r, repeated, part.parents)
	made.Acks = r.Acks.Items(part.parents, part.numbers)
	places := make([]int32, len(part.parents))
	for _, column := range u.lists {
		list := r.Frame.Input[column].(array.ListLike)
		for i, parent := range part.parents {
			first, _ := list.ValueOffsets(int(parent))
			places[i] = int32(first) + int32(part.numbers[i])
		}
		made.Frame.Input[column] = columnar.Take(list.ListValues(), places)
	}
	*part = elements{} // the shares keep the numbers
	u.host.FanOut(ctx, made)
	u.host.MakeRoom(ctx)
	r.Acks.Alive()
}

// repeat returns copies of rows, without their shares and lists.
func (u *unnester) repeat(r *operator.Rows, repeated *program.Frame, parents []int32) *operator.Rows {
	made := &operator.Rows{Frame: repeated.Take(parents), Marks: batch.TakeMarks(r.Marks, parents), Origins: r.Origins.Take(parents), Keys: r.Keys.Take(parents)}
	made.Low, made.High = batch.TakeTimes(r.Low, r.High, parents)
	for _, column := range u.unread {
		made.Frame.Input[column] = columnar.Nulls(arrow.FixedWidthTypes.Boolean, len(parents))
	}
	return made
}

// fail hands a row whose lists differ in length to the error policy of every route, with nulls for the elements.
func (u *unnester) fail(ctx context.Context, r *operator.Rows, repeated *program.Frame, row int32) {
	failed := u.repeat(r, repeated, []int32{row})
	failed.Acks = r.Acks.Copy([]int32{row})
	failed.Acks.Fork(1)
	for _, column := range u.lists {
		failed.Frame.Input[column] = columnar.Nulls(r.Frame.Input[column].(array.ListLike).ListValues().DataType(), 1)
	}
	u.host.FailRoutes(ctx, failed, &program.Result{
		Errors: []program.RowError{{Index: -1, Operation: program.OperationUnnest, Failure: errUneven}},
	})
}
