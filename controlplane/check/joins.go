package check

import (
	"slices"
	"strings"

	"nervix/controlplane/registry"
	"nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
)

// joinWarnings tells where a step may combine its rows with other ones than its text suggests.
func joinWarnings(graph *registry.Graph, m model.Model) []error {
	warnings := racingStates(graph, m.ModelKey())
	switch m := m.(type) {
	case *model.WindowProcessor:
		if m.Latest != nil {
			t := table{graph: graph, key: m.Latest.Keys, deletes: m.Latest.Delete != nil, totalled: true, place: "latest", seen: map[model.Key]bool{}}
			t.tested(m.ModelKey(), predicates(m, ""))
			warnings = append(warnings, t.judge(m.Inputs)...)
		} else if m.All && m.Emit != nil {
			warnings = append(warnings, staleGroups(graph, m)...)
		}
	case *model.Join:
		warnings = append(warnings, undatedSources(graph, m)...)
		inputs := registry.TableInputs(m)
		if inputs == nil {
			break
		}
		t := table{graph: graph, key: fieldsOf(m.Condition, model.ScopeRight), deletes: len(expressionsAt(m, "match.table.delete")) > 0, place: "right", seen: map[model.Key]bool{}}
		for _, input := range inputs {
			t.tested(m.ModelKey(), []model.Expression{input.Where})
		}
		warnings = append(warnings, t.judge(inputs)...)
		if _, latest := m.Match.(*model.MatchLatest); latest {
			warnings = slices.Concat(warnings, joinedTable(graph, m), committedTable(graph, m), unpausedSources(graph, m))
		}
	}
	return warnings
}

// racingStates finds the materialized states that a step reads as they are now, although a join could go by the times of the rows.
func racingStates(graph *registry.Graph, step model.Key) (warnings []error) {
	for _, read := range graph.Relate(step) {
		if read.Kind != record.EdgeKindState {
			continue
		}
		// A step that feeds its own state keeps something that no join can.
		rows, state := graph.Upstream(step), graph.Upstream(read.From)
		if dated(graph, rows) && dated(graph, state) && !slices.Contains(state, step) {
			warnings = append(warnings, &failure.RacingState{Relay: read.From.Name, Place: failure.AtPath(read.Path)})
		}
	}
	return warnings
}

// dated reports whether there are ingestors among some steps, and all have TIMESTAMP AT.
func dated(graph *registry.Graph, steps []model.Key) (all bool) {
	for _, key := range steps {
		found, _ := graph.Find(key)
		if ingestor, is := found.(*model.Ingestor); is {
			if _, all = ingestor.Timestamp.(*model.TimestampAt); !all {
				return false
			}
		}
	}
	return all
}

// undatedSources finds the ingestors that declare no time, although the other side of a join by time does.
func undatedSources(graph *registry.Graph, m *model.Join) (warnings []error) {
	if _, latest := m.Match.(*model.MatchLatest); latest {
		return nil
	}
	sides := [2][]model.Key{graph.Upstream(registry.Relays(m.Left.Inputs)...), graph.Upstream(registry.Relays(m.Right.Inputs)...)}
	for side, place := range []string{"left", "right"} {
		// The table of an earlier join gives no result its time.
		if !dated(graph, sides[1-side]) || slices.ContainsFunc(sides[side], func(step model.Key) bool { return dated(graph, []model.Key{step}) }) {
			continue
		}
		for _, step := range sides[side] {
			found, _ := graph.Find(step)
			if ingestor, is := found.(*model.Ingestor); is && ingestor.Timestamp == nil {
				warnings = append(warnings, &failure.UndatedSide{Ingestor: step.Name, Place: failure.AtPath(place)})
			}
		}
	}
	return warnings
}

// joinedTable warns of a join or a running total before the table of MATCH LATEST. The rows that wait there count as arrived.
func joinedTable(graph *registry.Graph, m *model.Join) []error {
	for _, step := range graph.Upstream(registry.Relays(m.Right.Inputs)...) {
		found, _ := graph.Find(step)
		window, aggregates := found.(*model.WindowProcessor)
		if aggregates && window.Emit != nil {
			return []error{&failure.IncompleteTable{
				Reason: "on a server, MATCH LATEST does not wait for the next emission of window processor '" + step.Name + "', so a left row may get an earlier total or none",
				Advice: "join with final results where they must be exact", Place: failure.AtPath("right"),
			}}
		}
		if graph.JoinsSides(step) {
			return []error{&failure.IncompleteTable{
				Reason: "MATCH LATEST does not wait for the rows that wait in join '" + step.Name + "'",
				Advice: "chain the joins on their left sides, so that each has a table of its own", Place: failure.AtPath("right"),
			}}
		}
	}
	return nil
}

// staleGroups warns of a running total whose groups come from the table of MATCH LATEST. Fields are followed by their names alone.
func staleGroups(graph *registry.Graph, m *model.WindowProcessor) []error {
	groups := func(route model.Route) bool {
		return slices.ContainsFunc(route.Construction.Set, func(a model.Assignment) bool {
			return slices.Contains(m.Groups, a.Target) && len(fieldsOf(a.Value, model.ScopeRight)) > 0
		})
	}
	for _, step := range leftUpstream(graph, m.ModelKey()) {
		found, _ := graph.Find(step)
		join, is := found.(*model.Join)
		if !is {
			continue
		}
		if _, latest := join.Match.(*model.MatchLatest); latest && slices.ContainsFunc(join.Routes, groups) {
			return []error{&failure.IncompleteTable{
				Reason: "join '" + step.Name + "' does not revise its results, so a row stays in its group when its partner changes",
				Advice: "group by the key of the join, or write MATCH ASOF if a row belongs to the group of its own time", Place: failure.AtPath("groups"),
			}}
		}
	}
	return nil
}

// committedTable warns of a commit that a source of the table waits for. The source has not caught up before it.
func committedTable(graph *registry.Graph, m *model.Join) (warnings []error) {
	for _, step := range graph.Upstream(registry.Relays(m.Right.Inputs)...) {
		found, _ := graph.Find(step)
		ingestor, is := found.(*model.Ingestor)
		if !is || !connector.UseSource(ingestor.Source).SeesBacklog {
			continue
		}
		for _, emitter := range awaitedEmitters(graph, step, map[model.Key]bool{}) {
			if commitOf(emitter.Sink) != nil {
				warnings = append(warnings, &failure.IncompleteTable{
					Reason: "ingestor '" + step.Name + "' catches up only at each commit of emitter '" + emitter.Name + "', and the left rows wait for that",
					Advice: "feed the emitter from a second ingestor, or make it DETACHED", Place: failure.AtPath("right"),
				})
			}
		}
	}
	return warnings
}

// unpausedSources finds the left sources of MATCH LATEST that also feed such a table. Pausing them could stop both joins.
func unpausedSources(graph *registry.Graph, m *model.Join) (warnings []error) {
	left := leftUpstream(graph, m.ModelKey())
	for _, other := range graph.Models() {
		join, is := other.(*model.Join)
		if !is {
			continue
		}
		if _, latest := join.Match.(*model.MatchLatest); !latest {
			continue
		}
		for _, step := range graph.Upstream(registry.Relays(join.Right.Inputs)...) {
			if at := slices.Index(left, step); at >= 0 && step.Kind == model.KindIngestor {
				left = slices.Delete(left, at, at+1)
				warnings = append(warnings, &failure.UnpausedSource{Ingestor: step.Name, Join: join.Name, Place: failure.AtPath("left")})
			}
		}
	}
	return warnings
}

// leftFeeds lists what brings rows to a step or relay, without the right side of a join.
func leftFeeds(graph *registry.Graph, key model.Key) (feeds []model.Key) {
	for _, feed := range graph.Feeds(key) {
		if key.Kind != model.KindJoin || !strings.HasPrefix(feed.Path, "right") {
			feeds = append(feeds, feed.From)
		}
	}
	return feeds
}

// leftUpstream lists a step and all that reaches it, without the right sides of joins.
func leftUpstream(graph *registry.Graph, step model.Key) []model.Key {
	list, seen := []model.Key{step}, map[model.Key]bool{step: true}
	for i := 0; i < len(list); i++ {
		for _, before := range leftFeeds(graph, list[i]) {
			if !seen[before] {
				list, seen[before] = append(list, before), true
			}
		}
	}
	return list
}

// expressionsAt lists the expressions of a model whose paths begin with a prefix.
func expressionsAt(m model.Model, prefix string) (list []model.Expression) {
	model.Expressions(m, func(path string, e model.Expression) {
		if strings.HasPrefix(path, prefix) {
			list = append(list, e)
		}
	})
	return list
}

// fieldsOf lists the fields that an expression reads in some scopes.
func fieldsOf(e model.Expression, scopes ...model.Scope) (fields []string) {
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		if name, is := part.(*model.FieldReference); is && slices.Contains(scopes, name.Scope) {
			fields = append(fields, name.Field)
		}
		return true
	})
	return fields
}
