package guest

import (
	"slices"
	"time"

	"nervix/runtime/guest/wire"
)

// Output takes what one callback emits and decides. Nothing of it counts if the callback fails.
type Output struct {
	init   *wire.Init
	routes []*Route
	batch  *Batch
	next   int // the route whose message is read next
}

// Timer names one that Output.After has set.
type Timer int64

func (o *Output) begin(init *wire.Init) {
	o.init = init
	for len(o.routes) < len(init.Outputs) {
		o.routes = append(o.routes, &Route{output: o})
	}
	o.routes, o.next = o.routes[:len(init.Outputs)], len(init.Outputs)
	for i, route := range o.routes {
		route.schema = &init.Outputs[i]
	}
}

func (o *Output) open(in *Batch) {
	o.batch, o.next = in, len(o.routes)
	for _, route := range o.routes {
		route.open()
	}
}

// close acknowledges the rows that were not mentioned, and checks the routes.
func (o *Output) close() {
	first := &o.routes[0].routed
	for row, mentioned := range o.batch.mentioned {
		if !mentioned {
			first.Acknowledged = append(first.Acknowledged, o.batch.input.First+uint64(row))
		}
	}
	for _, route := range o.routes {
		route.close()
	}
	o.next = 0
}

// take returns the next route that has anything to say; nil after the last.
func (o *Output) take() *Route {
	for o.next < len(o.routes) {
		route := o.routes[o.next]
		if o.next++; len(route.routed.Sources)+len(route.routed.Acknowledged)+len(route.routed.Failed)+len(route.routed.Refused) > 0 {
			return route
		}
	}
	return nil
}

// Route returns the one to a relay.
func (o *Output) Route(relay string) *Route {
	for _, route := range o.routes {
		if route.schema.Relay == relay {
			return route
		}
	}
	refuse("the processor has no route to relay '%s'", relay)
	return nil
}

// Acknowledge ends a held row without an output.
func (o *Output) Acknowledge(row Row) {
	o.batch.mention(row)
	first := &o.routes[0].routed
	first.Acknowledged = append(first.Acknowledged, uint64(row))
}

// Fail makes a row a message error of the first route.
func (o *Output) Fail(row Row, reason string) { o.routes[0].Fail(row, reason) }

// Retry fails a row, so that its source delivers it again. One of a source without acknowledgement is lost.
func (o *Output) Retry(row Row, reason string) {
	o.batch.mention(row)
	first := &o.routes[0].routed
	first.Failed = append(first.Failed, wire.Reason{Tokens: []uint64{uint64(row)}, Text: reason})
}

// Now returns the domain time, as time.Now does. It stands still during a callback.
func (*Output) Now() time.Time { return time.Unix(0, domainTime()).UTC() }

// After sets a timer on the domain clock. It fires once, is saved, and cannot be cancelled.
func (*Output) After(delay time.Duration) Timer { return Timer(timeoutAfter(int64(max(delay, 0)))) }

// Reset lets the branch begin anew. The output of this callback is dropped. Its rows fail as by Retry, and so do
// those that are held.
func (*Output) Reset() { requestReset() }

// Route takes rows for one relay. A field has the values that are appended to its column, one for each row. Without a
// column it has that of the input field with its name, and else it is null.
type Route struct {
	output  *Output
	schema  *wire.Schema
	routed  wire.Routed
	columns []*column // by field; nil until one is asked for
	omitted []bool
	fields  []wire.Field
	pool    []wire.Column
}

func (r *Route) open() {
	r.routed.Clear()
	count := len(r.schema.Fields)
	r.omitted = append(r.omitted[:0], make([]bool, count)...)
	r.columns = append(r.columns, make([]*column, max(0, count-len(r.columns)))...)
	for _, c := range r.columns {
		if c != nil {
			c.used = false
		}
	}
}

// Emit adds a row that stands for one of the input, and has its times. That may be emitted many times.
func (r *Route) Emit(row Row) {
	r.output.batch.mention(row)
	r.routed.Add(uint64(row))
}

// Add adds a row of the guest's own, which has the domain time and no field of the input. It may stand for any rows.
// One callback cannot both add and emit rows to a route that takes fields of the input.
func (r *Route) Add(rows ...Row) {
	s := &r.routed.Sidecar
	for _, row := range rows {
		r.output.batch.mention(row)
		s.Tokens = append(s.Tokens, uint64(row))
	}
	s.Sources, s.Ends = append(s.Sources, wire.NoSource), append(s.Ends, int32(len(s.Tokens)))
}

// Fail makes a row a message error of this route.
func (r *Route) Fail(row Row, reason string) {
	r.output.batch.mention(row)
	r.routed.Refused = append(r.routed.Refused, wire.Reason{Tokens: []uint64{uint64(row)}, Text: reason})
}

// Omit leaves a field null, or to the SET of the route, although the input has one of its name.
func (r *Route) Omit(name string) {
	at := slices.IndexFunc(r.schema.Fields, func(f wire.Field) bool { return f.Name == name })
	if at < 0 {
		refuse("relay '%s' has no field '%s'", r.schema.Relay, name)
	}
	r.omitted[at] = true
}

// close chooses the column of each field.
func (r *Route) close() {
	sources, input := r.routed.Sources, r.output.init.Input.Fields
	emitted := slices.ContainsFunc(sources, func(source uint64) bool { return source != wire.NoSource })
	r.routed.Relay, r.routed.Columns, r.fields, r.pool = r.schema.Relay, r.routed.Columns[:0], r.fields[:0], r.pool[:0]
	for i, field := range r.schema.Fields {
		reference := wire.Reference{Origin: wire.Uninitialised}
		switch c := r.columns[i]; {
		case c != nil && c.used && c.Rows != len(sources):
			refuse("field '%s' of relay '%s' has %d value(s) for %d row(s)", field.Name, r.schema.Relay, c.Rows, len(sources))
		case c != nil && c.used && c.Rows > 0:
			reference = wire.Reference{Origin: wire.FromPool, Index: uint32(len(r.pool))}
			r.fields, r.pool = append(r.fields, wire.Field{Type: field.Type, Optional: field.Optional}), append(r.pool, c.finish())
		case emitted && !r.omitted[i]:
			at := slices.IndexFunc(input, func(f wire.Field) bool { return f.Name == field.Name })
			if at < 0 {
				break
			}
			if !input[at].Type.Equal(field.Type) || input[at].Optional != field.Optional {
				refuse("field '%s' of relay '%s' has another type than that of the input, or differs in OPTIONAL; append its values, or Omit it", field.Name, r.schema.Relay)
			}
			if slices.Contains(sources, wire.NoSource) {
				refuse("relay '%s' gets rows by Emit and by Add, and takes field '%s' from the input", r.schema.Relay, field.Name)
			}
			reference = wire.Reference{Origin: wire.FromInput, Index: uint32(at)}
		}
		r.routed.Columns = append(r.routed.Columns, reference)
	}
}

func (r *Route) encode(buffer []byte) []byte {
	return wire.EncodeOutput(buffer, wire.Earlier, &r.routed, r.fields, r.pool)
}
