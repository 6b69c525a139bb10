package contract

import (
	"iter"

	"nervix/generated/model"
	"nervix/generated/statement"
)

// step points to the parts of a model that a short statement may leave open. It is empty for a model that is no step.
type step struct {
	// input is the first relay that it reads; empty for an ingestor.
	input string
	// branching is nil where each route has its own.
	branching *model.Branching
	routes    []outlet
}

// outlet points to the parts of a route of any kind.
type outlet struct {
	// path leads to the route, and built to its construction.
	path, built string
	relay       *string
	// construction and inherit are nil where a route has only SET.
	construction *model.Construction
	inherit      *model.Inherit
	set          []model.Assignment
	// finished are the expressions that read the finished row.
	finished []model.Expression
	// ranking is that of a window's route; it may be nil.
	ranking *model.Ranking
	// entry is nil unless the route chooses its branch.
	entry *model.EntryRoute
}

func stepOf(m model.Model) step {
	switch m := m.(type) {
	case *model.Ingestor:
		return step{routes: outlets(m.Routes, entryOutlet)}
	case *model.Reingestor:
		return step{input: firstInput(m.Inputs), routes: outlets(m.Routes, entryOutlet)}
	case *model.Junction:
		return step{firstInput(m.Inputs), &m.Branching, outlets(m.Routes, routeOutlet)}
	case *model.Deduplicator:
		return step{firstInput(m.Inputs), &m.Branching, outlets(m.Routes, routeOutlet)}
	case *model.Reorderer:
		return step{firstInput(m.Inputs), &m.Branching, outlets(m.Routes, routeOutlet)}
	case *model.Inferencer:
		return step{firstInput(m.Inputs), &m.Branching, outlets(m.Routes, routeOutlet)}
	case *model.WindowProcessor:
		return step{firstInput(m.Inputs), &m.Branching, outlets(m.Routes, windowOutlet)}
	case *model.Correlator:
		return step{firstInput(m.Left.Inputs), &m.Branching, outlets(m.Routes, setOutlet)}
	case *model.Join:
		return step{firstInput(m.Left.Inputs), &m.Branching, outlets(m.Routes, routeOutlet)}
	case *model.LookupJoin:
		return step{firstInput(m.Left.Inputs), &m.Branching, outlets(m.Routes, routeOutlet)}
	case *model.Generator:
		return step{m.State, &m.Branching, outlets(m.Routes, setOutlet)}
	case *model.WASMProcessor:
		return step{firstInput(m.Inputs), &m.Branching, outlets(m.Routes, guestOutlet)}
	case *model.Emitter:
		if len(m.Inputs) > 0 {
			return step{input: m.Inputs[0].Relay}
		}
	}
	return step{}
}

func firstInput(inputs []model.Input) string {
	if len(inputs) == 0 {
		return ""
	}
	return inputs[0].Relay
}

func outlets[R any](routes []R, of func(path string, route *R) outlet) []outlet {
	all := make([]outlet, len(routes))
	for i := range routes {
		all[i] = of(at("", "routes", i), &routes[i])
	}
	return all
}

func constructing(path, built string, relay *string, m *model.Construction) outlet {
	route := outlet{path: path, built: built, relay: relay, construction: m, inherit: &m.Inherit, set: m.Set, finished: []model.Expression{m.Where}}
	for _, call := range m.Invoke {
		route.finished = append(route.finished, call.Arguments...)
	}
	return route
}

func routeOutlet(path string, m *model.Route) outlet {
	return constructing(path, path+".construction", &m.Relay, &m.Construction)
}

func entryOutlet(path string, m *model.EntryRoute) outlet {
	route := constructing(path, path+".construction", &m.Relay, &m.Construction)
	route.entry = m
	return route
}

func setOutlet(path string, m *model.SetRoute) outlet {
	return outlet{path: path, built: path, relay: &m.Relay, set: m.Set}
}

func guestOutlet(path string, m *model.GuestRoute) outlet {
	return outlet{path: path, built: path, relay: &m.Relay, set: m.Set}
}

func windowOutlet(path string, m *model.WindowRoute) outlet {
	return outlet{path: path, built: path, relay: &m.Relay, set: m.Set, finished: []model.Expression{m.Where}, ranking: m.Ranking}
}

// opened returns the routes that leave something open. Both lists are in written order.
func (s step) opened(open *statement.Abbreviation) iter.Seq2[outlet, statement.OpenRoute] {
	return func(yield func(outlet, statement.OpenRoute) bool) {
		left := open.Routes
		for _, route := range s.routes {
			if len(left) > 0 && left[0].Path == route.path {
				if !yield(route, left[0]) {
					return
				}
				left = left[1:]
			}
		}
	}
}
