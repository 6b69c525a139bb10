package wasm

import (
	"errors"
	"fmt"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/columnar/arrowipc"
	"nervix/runtime/guest"
	"nervix/runtime/guest/wire"
)

// Route is what the rules need to know of one.
type Route struct {
	Relay  string
	Fields []revision.Field
	Schema *arrow.Schema
	// ReadsInput tells that its error records need the input of a row.
	ReadsInput bool
}

// Rules judge the output of the guest of one processor. They keep their memory from one callback to the next.
type Rules struct {
	Input  []revision.Field
	Routes []Route

	output   wire.Output
	decision Decision
	tokens   *Tokens
	last     *Input
	bytes    int      // of the columns that were made
	dropped  []uint64 // tokens of the rows with a stale source
}

// Decision is what a callback has emitted. It holds until the next one.
type Decision struct {
	Outputs []Output
	// Touched are the inputs with rows that it has decided.
	Touched []*Input
	// Refusals are the message errors, and Failures the rows that come again.
	Refusals, Failures []Verdict
	// Single tells that each row stands for one input row, of which its route gets no second. It can take that one's share then.
	Single bool
	// Stale counts the rows and decisions that were dropped, because they name rows of an earlier instance.
	Stale int
}

// Output is rows for a route, without shares and keys.
type Output struct {
	Route int
	*batch.Batch
	// Sources are the input rows, in runs. It is nil if a row has none.
	Sources []Rows
	// Inputs are the columns of those rows, if the route reads them.
	Inputs []arrow.Array
}

// Rows are some of one input.
type Rows struct {
	Input *Input
	Rows  []int32
}

// Verdict is rows that have failed.
type Verdict struct {
	Rows
	Route  int
	Reason string
}

// Decide checks all messages of a callback. An error is the rule that they break; the tokens must be cleared then.
func (r *Rules) Decide(messages [][]byte, id wire.Identifier, tokens *Tokens, now int64) (*Decision, error) {
	r.Forget()
	r.tokens = tokens
	for _, message := range messages {
		if err := r.message(message, id, now); err != nil {
			return nil, err
		}
	}
	// A live row that went into a dropped one must come again too, or it would be acknowledged without its result.
	for _, token := range r.dropped {
		if in, row := tokens.find(token, nil); in != nil && in.Fates[row] == Carried {
			in.Fates[row] = Failed
			r.decision.Failures = addVerdict(r.decision.Failures, in, row, 0, "it was emitted together with a row of an earlier instance")
		}
	}
	return &r.decision, nil
}

// Forget lets go of the rows of the last decision.
func (r *Rules) Forget() {
	d := &r.decision
	clear(d.Outputs)
	clear(d.Touched)
	*d = Decision{Outputs: d.Outputs[:0], Touched: d.Touched[:0], Single: true}
	r.tokens, r.last, r.bytes, r.dropped = nil, nil, 0, nil
}

func (r *Rules) message(message []byte, id wire.Identifier, now int64) error {
	if r.output.Decode(message, id) != nil {
		return errors.New("it is no output message with the identifier " + string(id))
	}
	if len(r.output.Routed) == 0 {
		return errors.New("it has no routed output")
	}
	var pool arrow.RecordBatch
	var used []bool
	if len(r.output.Pool) > 0 {
		var err error
		if pool, err = arrowipc.Decode(r.output.Pool); err != nil {
			return fmt.Errorf("its pool is a %w", err)
		}
		used = make([]bool, pool.NumCols())
		if len(used) == 0 || slices.ContainsFunc(pool.Schema().Fields(), func(f arrow.Field) bool { return f.Name != "" }) {
			return errors.New("its pool has no column, or one with a name")
		}
	}
	for i := range r.output.Routed {
		routed := &r.output.Routed[i]
		route := slices.IndexFunc(r.Routes, func(route Route) bool { return route.Relay == routed.Relay })
		if route < 0 {
			return errors.New("it names a relay that the processor has no route to")
		}
		if err := r.routed(routed, route, pool, used, now); err != nil {
			return fmt.Errorf("for relay '%s', %w", routed.Relay, err)
		}
	}
	if unused := slices.Index(used, false); unused >= 0 {
		return fmt.Errorf("nothing uses column %d of its pool", unused)
	}
	return nil
}

func (r *Rules) routed(routed *wire.Routed, route int, pool arrow.RecordBatch, used []bool, now int64) error {
	readsInput, err := r.references(routed, &r.Routes[route], pool, used)
	if err != nil {
		return err
	}
	out := Output{Route: route, Batch: &batch.Batch{Schema: r.Routes[route].Schema}}
	kept, err := r.rows(routed, &out, now)
	switch {
	case err != nil:
		return err
	case out.Rows > 0 && readsInput && out.Sources == nil:
		return errors.New("a row takes a column of the input, and has no source token")
	case out.Rows > 0:
		if err := r.columns(routed, &out, pool, kept); err != nil {
			return err
		}
		r.decision.Outputs = append(r.decision.Outputs, out)
	}
	for _, token := range routed.Acknowledged {
		if _, _, err := r.choose(token, Acknowledged); err != nil {
			return err
		}
	}
	if r.decision.Failures, err = r.verdicts(r.decision.Failures, routed.Failed, route, Failed); err == nil {
		r.decision.Refusals, err = r.verdicts(r.decision.Refusals, routed.Refused, route, Refused)
	}
	return err
}

// references checks the columns of a routed output, and reports whether any is one of the input.
func (r *Rules) references(routed *wire.Routed, route *Route, pool arrow.RecordBatch, used []bool) (readsInput bool, _ error) {
	if len(routed.Columns) != len(route.Fields) {
		return false, fmt.Errorf("it has %d column(s) for %d field(s)", len(routed.Columns), len(route.Fields))
	}
	for i, reference := range routed.Columns {
		field, at, fault := &route.Fields[i], int(reference.Index), ""
		switch {
		case reference.Origin == wire.FromInput && at < len(r.Input):
			readsInput = true
			if from := &r.Input[at]; !from.Type.Equal(&field.Type) || from.Nullable != field.Nullable {
				fault = "takes the input field '" + from.Name + "', which has another type or differs in OPTIONAL"
			} else if from.Sensitive && !field.Sensitive {
				fault = "is not SENSITIVE, and takes the input field '" + from.Name + "', which is"
			}
		case reference.Origin == wire.FromPool && at < len(used):
			used[at] = true
			from, column := pool.Schema().Field(at), pool.Column(at)
			if !columnar.IsOf(column, route.Schema.Field(i).Type) || from.Nullable != field.Nullable {
				fault = "takes a column of the pool that has another type or differs in OPTIONAL"
			} else if column.Len() != len(routed.Sources) {
				fault = fmt.Sprintf("takes a column of the pool with %d value(s) for %d row(s)", column.Len(), len(routed.Sources))
			} else if !field.Nullable && column.NullN() > 0 || hasNullElements(column) {
				fault = "takes a column of the pool with nulls where there can be none"
			}
		case reference.Origin != wire.Uninitialised || at != 0:
			fault = "names a column that does not exist"
		}
		if fault != "" {
			return false, fmt.Errorf("field '%s' %s", field.Name, fault)
		}
	}
	return readsInput, nil
}

// hasNullElements looks at collections. Elements below a null row may be null themselves.
func hasNullElements(column arrow.Array) bool {
	list, is := column.(interface {
		ListValues() arrow.Array
		ValueOffsets(int) (int64, int64)
	})
	if !is {
		return false
	}
	elements := list.ListValues()
	for row := 0; row < column.Len() && elements.NullN() > 0; row++ {
		for at, end := list.ValueOffsets(row); at < end && column.IsValid(row); at++ {
			if elements.IsNull(int(at)) {
				return true
			}
		}
	}
	return hasNullElements(elements)
}

// choose gives the row of a token its fate. It returns no input for a stale one.
func (r *Rules) choose(token uint64, fate Fate) (*Input, int32, error) {
	in, row := r.tokens.find(token, r.last)
	switch {
	case in == nil && token < r.tokens.stale:
		if fate != Carried {
			r.decision.Stale++
		}
		return nil, 0, nil
	case in == nil:
		return nil, 0, errors.New("a token is not that of a row which the guest holds")
	case in.Fates[row] == Live:
		if in.decided++; in.decided == 1 {
			r.decision.Touched = append(r.decision.Touched, in)
		}
		in.Fates[row] = fate
	case fate != Carried || in.Fates[row] != Carried:
		return nil, 0, errors.New("a row is decided twice; it may be emitted many times, or else be acknowledged, refused or failed once")
	}
	r.last = in
	return in, row, nil
}

// rows follows the tokens of each row. It returns those that are not stale; nil for all.
func (r *Rules) rows(routed *wire.Routed, out *Output, now int64) (kept []int32, _ error) {
	count, sourced := len(routed.Sources), true
	times, sources := make([]int64, 2*count), make([]int32, count)
	out.Low, out.High = times[:0:count], times[count:count]
	for i, source := range routed.Sources {
		var from *Input
		var at int32
		tokens, live, named := routed.TokensOf(i), 0, source == wire.NoSource
		for _, token := range tokens {
			in, row, err := r.choose(token, Carried)
			if err != nil {
				return nil, err
			}
			if in != nil {
				live++
			}
			if token == source {
				from, at, named = in, row, true
			}
		}
		switch {
		case !named:
			return nil, errors.New("the source token of a row is not among its tokens")
		case from == nil && source != wire.NoSource, live == 0 && len(tokens) > 0:
			if live > 0 {
				r.dropped = append(r.dropped, tokens...)
			}
			if r.decision.Stale++; kept == nil {
				kept = firstRows(out.Rows, count)
			}
			continue
		case from == nil:
			sourced, out.Low, out.High = false, append(out.Low, now), append(out.High, now)
		default:
			out.Low, out.High, sources[out.Rows] = append(out.Low, from.Low[at]), append(out.High, from.High[at]), at
			if last := len(out.Sources) - 1; last >= 0 && out.Sources[last].Input == from {
				out.Sources[last].Rows = out.Sources[last].Rows[:len(out.Sources[last].Rows)+1]
			} else {
				out.Sources = append(out.Sources, Rows{from, sources[out.Rows : out.Rows+1]})
			}
		}
		if r.decision.Single && (from == nil || len(tokens) != 1 || !from.carry(at, out.Route, len(r.Routes))) {
			r.decision.Single = false
		}
		if out.Rows++; kept != nil {
			kept = append(kept, int32(i))
		}
	}
	if !sourced {
		out.Sources = nil
	}
	return kept, nil
}

func firstRows(count, room int) []int32 {
	rows := make([]int32, count, room)
	for i := range rows {
		rows[i] = int32(i)
	}
	return rows
}

// carry reports whether a route gets a row for the first time.
func (in *Input) carry(row int32, route, routes int) bool {
	if in.routes == nil {
		in.routes = make([]uint64, (in.Rows*routes+63)/64)
	}
	bit := int(row)*routes + route
	before := in.routes[bit/64]
	in.routes[bit/64] |= 1 << (bit % 64)
	return in.routes[bit/64] != before
}

var errTooLarge = errors.New("the rows of one callback have more than 256 MiB")

// columns makes those of an output. A few bytes of references could stand for any number of bytes, so they are counted first.
func (r *Rules) columns(routed *wire.Routed, out *Output, pool arrow.RecordBatch, kept []int32) (err error) {
	route := &r.Routes[out.Route]
	out.Columns = make([]arrow.Array, len(routed.Columns))
	for i, reference := range routed.Columns {
		switch reference.Origin {
		case wire.FromInput:
			out.Columns[i], err = r.gather(out.Sources, int(reference.Index))
		case wire.FromPool:
			out.Columns[i] = columnar.Take(pool.Column(int(reference.Index)), kept)
			r.bytes += columnar.RangeBytes(out.Columns[i], 0, out.Rows)
		case wire.Uninitialised:
			if r.bytes += out.Rows * (1 + columnar.NullBytes(&route.Fields[i].Type)); r.bytes <= guest.MaximumEmitted {
				out.Columns[i] = columnar.Nulls(route.Schema.Field(i).Type, out.Rows)
			}
		}
		if err != nil || r.bytes > guest.MaximumEmitted {
			return errTooLarge
		}
	}
	for i := 0; i < len(r.Input) && route.ReadsInput && out.Sources != nil; i++ {
		column, err := r.gather(out.Sources, i)
		if err != nil {
			return errTooLarge
		}
		out.Inputs = append(out.Inputs, column)
	}
	return nil
}

// gather returns a column of the input for some rows. A whole input in its order shares it.
func (r *Rules) gather(sources []Rows, column int) (arrow.Array, error) {
	parts := make([]arrow.Array, len(sources))
	for i, run := range sources {
		whole := run.Input.Columns[column]
		ascends := true
		for at := 1; at < len(run.Rows) && ascends; at++ {
			ascends = run.Rows[at] > run.Rows[at-1]
		}
		for at := 0; at < len(run.Rows) && !ascends; at++ { // rows may be repeated
			if r.bytes += columnar.RangeBytes(whole, int(run.Rows[at]), 1); r.bytes > guest.MaximumEmitted {
				return nil, errTooLarge
			}
		}
		if parts[i] = whole; !ascends || len(run.Rows) < whole.Len() {
			parts[i] = columnar.Take(whole, run.Rows)
		}
		if ascends {
			if r.bytes += runCost + columnar.RangeBytes(parts[i], 0, len(run.Rows)); r.bytes > guest.MaximumEmitted {
				return nil, errTooLarge
			}
		}
	}
	if len(parts) == 1 {
		return parts[0], nil
	}
	return columnar.Concat(parts)
}

// runCost is what an array has beside its values.
const runCost = 256

func (r *Rules) verdicts(to []Verdict, reasons []wire.Reason, route int, fate Fate) ([]Verdict, error) {
	for _, reason := range reasons {
		for _, token := range reason.Tokens {
			in, row, err := r.choose(token, fate)
			if err != nil {
				return nil, err
			}
			if in != nil {
				to = addVerdict(to, in, row, route, reason.Text)
			}
		}
	}
	return to, nil
}

func addVerdict(to []Verdict, in *Input, row int32, route int, reason string) []Verdict {
	if last := len(to) - 1; last >= 0 && to[last].Input == in && to[last].Route == route && to[last].Reason == reason {
		to[last].Rows.Rows = append(to[last].Rows.Rows, row)
		return to
	}
	return append(to, Verdict{Rows{in, []int32{row}}, route, reason})
}
