package offline

import (
	"reflect"
	"slices"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/node"
)

// leaveOut tells the decoders of the texts that nothing reads. A server cannot know those, because anybody may subscribe to
// a relay. Where time matters, so does the size of a row: it fills the buffers.
func (r *Replay) leaveOut(cursors []*cursor) {
	if !node.Timeless(r.tasks) {
		return
	}
	graph := r.domain.Snapshot().Revision
	for _, c := range cursors {
		at := slices.IndexFunc(graph.Nodes, func(n revision.Node) bool { return n.Identity == c.ingestor.Identity() })
		plan := graph.Nodes[at].Plan.(*revision.Ingestor)
		fields := graph.Schemas[graph.Codecs[plan.Codec].Schema].Fields
		unread := make([]bool, len(fields))
		for i := range unread {
			unread[i] = fields[i].Type.Kind == datatype.KindString && plan.GeneralRoute == nil && !r.stepReads(plan, plan.Routes, uint32(i), map[relayColumn]bool{})
		}
		c.ingestor.LeaveOut(unread)
		if c.LeaveOut != nil {
			c.LeaveOut(unread)
		}
	}
}

type relayColumn struct{ relay, column uint32 }

// stepReads reports whether a step with some routes reads a column of its input, or passes it to one that does.
func (r *Replay) stepReads(plan revision.Plan, routes []revision.Route, column uint32, seen map[relayColumn]bool) bool {
	for i := range routes {
		route := &routes[i]
		if route.OnError.Construction != nil || route.Keys != nil && inherits(route.Keys, column) != nil {
			return true
		}
		for _, output := range inherits(&route.Construction, column) {
			if loads(reflect.ValueOf(route), output, revision.ColumnSourceOutput) || r.relayReads(relayColumn{route.Relay, output}, seen) {
				return true
			}
		}
	}
	return loads(reflect.ValueOf(plan), column, revision.ColumnSourceInput, revision.ColumnSourceLeft, revision.ColumnSourceRight)
}

// relayReads reports whether a column of a relay may be read. It is, unless all consumers are known to go by their programs alone.
func (r *Replay) relayReads(of relayColumn, seen map[relayColumn]bool) bool {
	graph := r.domain.Snapshot().Revision
	if seen[of] {
		return false
	}
	seen[of] = true
	if relay := &graph.Relays[of.relay]; relay.Materialized || len(relay.Partitions) > 0 || r.config.Relays[relay.Name] != nil {
		return true
	}
	consumes := func(inputs []revision.Input) bool {
		return slices.ContainsFunc(inputs, func(in revision.Input) bool { return in.Relay == of.relay })
	}
	return slices.ContainsFunc(graph.Nodes, func(n revision.Node) bool {
		switch plan := n.Plan.(type) {
		case *revision.Emitter:
			return consumes(plan.Inputs)
		case *revision.Processor:
			return consumes(plan.Inputs) && (!byProgramsAlone(plan.Operation) || r.stepReads(plan, plan.Routes, of.column, seen))
		}
		return false
	})
}

func byProgramsAlone(operation revision.ProcessorOperation) bool {
	switch o := operation.(type) {
	case *revision.Junction:
		return len(o.Unnest) == 0
	case *revision.WindowProcessor:
		return o.Latest == nil
	case *revision.Join:
		return o.MissingRelay == nil
	case *revision.Deduplicator, *revision.Reorderer, *revision.Reingest, *revision.Correlator, *revision.Generator, *revision.Guest,
		*revision.Inference, *revision.Lookup:
	}
	return false
}

// inherits returns the outputs that are a column of the input.
func inherits(c *revision.Construction, column uint32) (outputs []uint32) {
	for _, operation := range c.Operations {
		if inherited, is := operation.(*revision.InheritColumn); is && inherited.Input == column {
			outputs = append(outputs, inherited.Output)
		}
	}
	return outputs
}

// loads reports whether any program in a part of a plan loads a column of one of some sources. It goes through all fields,
// so that it cannot miss a clause that is added later.
func loads(part reflect.Value, column uint32, sources ...revision.ColumnSource) bool {
	switch part.Kind() {
	case reflect.Pointer, reflect.Interface:
		return loads(part.Elem(), column, sources...)
	case reflect.Slice:
		for i := 0; i < part.Len() && part.Type().Elem().Kind() != reflect.Uint8; i++ {
			if loads(part.Index(i), column, sources...) {
				return true
			}
		}
	case reflect.Struct:
		if part.Type() == reflect.TypeFor[revision.Load]() {
			load := part.Interface().(revision.Load)
			return load.Column == column && slices.Contains(sources, load.Source)
		}
		for i := range part.NumField() {
			if loads(part.Field(i), column, sources...) {
				return true
			}
		}
	}
	return false
}
