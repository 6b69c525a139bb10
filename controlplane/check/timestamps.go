package check

import (
	"cmp"
	"slices"
	"time"

	"nervix/controlplane/registry"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/text/instant"
)

// timestampWarnings tells where a step depends on the times of results that a window dates at their earliest rows.
func timestampWarnings(graph *registry.Graph, m model.Model) (warnings []error) {
	warn := func(window *model.WindowProcessor, path, effect string) {
		warnings = append(warnings, &failure.EarlyTimestamp{
			Window: window.Name, Effect: effect, Advice: "write TIMESTAMP AT END before the routes of '" + window.Name + "'", Place: failure.AtPath(path),
		})
	}
	if second, is := m.(*model.WindowProcessor); is && (second.Width.Duration != nil || second.Calendar != nil) {
		for _, first := range earlyWindows(graph, second.Inputs) {
			if !nests(first, second) {
				warn(first, "name", "the times of those rows decide in which of these windows a result counts")
			}
		}
	}
	join, is := m.(*model.Join)
	if !is {
		return warnings
	}
	if _, latest := join.Match.(*model.MatchLatest); latest {
		return nil
	}
	for _, window := range earlyWindows(graph, join.Left.Inputs) {
		warn(window, "left", "this join looks for the partners of that row instead of those of the window's end")
	}
	for _, window := range earlyWindows(graph, join.Right.Inputs) {
		warn(window, "right", "a left row may get the result of a window that had not ended at its time")
	}
	return warnings
}

// earlyWindows lists the windows that give the rows of some inputs their times, and that lack a possible TIMESTAMP AT END.
func earlyWindows(graph *registry.Graph, inputs []model.Input) (windows []*model.WindowProcessor) {
	seen := map[model.Key]bool{}
	for way := registry.Relays(inputs); len(way) > 0; way = way[1:] {
		if seen[way[0]] {
			continue
		}
		seen[way[0]] = true
		found, _ := graph.Find(way[0])
		window, aggregates := found.(*model.WindowProcessor)
		if !aggregates {
			way = append(way, leftFeeds(graph, way[0])...)
		} else if !window.TimestampAtEnd && (window.Alignment != nil || window.Session != nil) {
			windows = append(windows, window)
		}
	}
	return windows
}

// nests reports whether no bound of the outer windows cuts an inner window. The bounds are tried in each month of a
// year, which covers the lengths of the months and daylight saving time.
func nests(inner, outer *model.WindowProcessor) bool {
	if inner.Alignment == nil || outer.Alignment == nil || nanoseconds(inner.Step.Duration) != nanoseconds(inner.Width.Duration) {
		return false
	}
	for month := time.January; month <= time.December; month++ {
		start := windowStart(outer, time.Date(2026, month, 15, 0, 0, 0, 0, time.UTC).UnixNano())
		bounds := []int64{start, windowStart(outer, start-1), start + nanoseconds(outer.Width.Duration)}
		if slices.ContainsFunc(bounds, func(bound int64) bool { return windowStart(inner, bound) != bound }) {
			return false
		}
	}
	return true
}

var calendarParts = map[model.CalendarUnit]instant.Part{
	model.CalendarUnitDay: instant.Day, model.CalendarUnitWeek: instant.Week, model.CalendarUnitMonth: instant.Month, model.CalendarUnitYear: instant.Year,
}

// windowStart returns the start of the last ALIGNED or calendar window that covers a time.
func windowStart(m *model.WindowProcessor, at int64) int64 {
	if m.Calendar != nil {
		zone, _ := instant.LoadZone(*cmp.Or(m.Calendar.Zone, new("UTC")))
		start, _ := zone.Truncate(at, calendarParts[m.Calendar.Unit])
		return start
	}
	return at - (at-nanoseconds(m.Alignment.Offset))%max(nanoseconds(m.Step.Duration), 1)
}

func nanoseconds(span *model.Duration) int64 { return cmp.Or(span, &model.Duration{}).Nanoseconds }
