package kinds

import (
	"time"

	"nervix/generated/revision"
	"nervix/runtime/node/flush"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
)

// NeedsOf returns what any step asks of the steps upstream.
func NeedsOf(plan revision.Plan) operator.Needs {
	switch plan := plan.(type) {
	case *revision.Processor:
		return Of(plan).Needs()
	case *revision.Emitter:
		return operator.EmitterNeeds(plan)
	}
	return 0
}

// Saves reports whether a step is a processor with saved state.
func Saves(in *revision.ExecutionRevision, planned *revision.Node) bool {
	return Restore(in, planned) != nil
}

// Restore returns what collects the saved state of a processor, and nil for a step that has no such state.
func Restore(in *revision.ExecutionRevision, planned *revision.Node) operator.RestoredTransform {
	plan, is := planned.Plan.(*revision.Processor)
	if !is {
		return nil
	}
	_, part := partition.Parse(planned.Identity.Name)
	return Of(plan).Restore(operator.Planned{Revision: in, Input: &in.Schemas[plan.Schema], Part: part})
}

// WaitOf returns the longest time for which a step keeps an awaited row back for a clock, and whether the source of the
// row also awaits the steps behind it.
func WaitOf(plan revision.Plan) (longest time.Duration, onward bool) {
	note := func(interval int64) {
		if interval > flush.Brief {
			longest = max(longest, time.Duration(interval))
		}
	}
	var inputs []revision.Input
	var routes []revision.Route
	switch plan := plan.(type) {
	case *revision.Ingestor:
		routes, onward = plan.Routes, true
	case *revision.Processor:
		if plan.Detached {
			return 0, false
		}
		inputs, onward = plan.Inputs, NeedsOf(plan)&operator.NeedsPositions == 0
		if onward { // or its state takes the rows over
			routes = plan.Routes
		}
	case *revision.Emitter:
		if plan.Detached {
			return 0, false
		}
		commit, _ := operator.CommitOf(plan.Sink)
		note(max(commit.Interval, plan.Flush.Interval))
		inputs, onward = plan.Inputs, true
	}
	for _, in := range inputs {
		if in.Collect != nil {
			note(in.Collect.For)
		}
	}
	for _, route := range routes {
		if route.Flush != nil {
			note(route.Flush.Interval)
		}
	}
	return longest, onward
}
