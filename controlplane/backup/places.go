package backup

import (
	"cmp"
	"fmt"
	"slices"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/violation"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/runtime/execution/holdings"
	"nervix/runtime/store/nodestate"
)

// place is the state of a step, with where the schedule has that.
type place struct {
	nodestate.Place
	*record.ScheduledNode
}

func placeOf(domain string, key model.Key) nodestate.Place {
	return holdings.PlaceOf(domain, planner.Identity(key))
}

// placesOf lists those of a domain. One that has never run has none.
func placesOf(d *state.Domain) (places []place) {
	for _, m := range d.Schedule.Models {
		if scheduler.Saves(m) && d.Record.StartVersion > 0 {
			for _, entry := range scheduler.Entries(d.Schedule, m.ModelKey()) {
				places = append(places, place{placeOf(d.Record.Name, entry.Key), entry})
			}
		}
	}
	return places
}

// strandings counts the failovers that have left the state behind.
func (p place) strandings() uint64 { return p.Failovers - p.Recoveries }

// inFlowOrder sorts places so that a row which has left one is in a later one. It fails with failure.CutFailed when two lie on a cycle.
func inFlowOrder(graph *registry.Graph, places []place) error {
	reached := map[model.Key]map[model.Key]bool{}
	for i, p := range places {
		reached[p.Key] = downstream(graph, scheduler.Declared(p.Key))
		for _, earlier := range places[:i] {
			if reached[p.Key][scheduler.Declared(earlier.Key)] && reached[earlier.Key][scheduler.Declared(p.Key)] {
				reason := fmt.Sprintf("%s and %s lie on a cycle, so it needs a pause", violation.Owner(earlier.Key), violation.Owner(p.Key))
				return &failure.CutFailed{Domain: graph.Domain(), Reason: reason}
			}
		}
	}
	// A step reaches all that one behind it does, and itself too.
	for key, behind := range reached {
		behind[scheduler.Declared(key)] = true
	}
	slices.SortStableFunc(places, func(a, b place) int { return cmp.Compare(len(reached[b.Key]), len(reached[a.Key])) })
	return nil
}

// downstream returns all that the rows of a step can come to. On a cycle that is the step too.
func downstream(graph *registry.Graph, from model.Key) map[model.Key]bool {
	reached := map[model.Key]bool{}
	for open := []model.Key{from}; len(open) > 0; open = open[1:] {
		for _, r := range slices.Concat(graph.Relations(open[0]), graph.Met(open[0])) {
			if r.From == open[0] && r.Carries() && r.Kind != record.EdgeKindState && !reached[r.To] {
				reached[r.To], open = true, append(open, r.To)
			}
		}
	}
	return reached
}
