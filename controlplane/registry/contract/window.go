package contract

import (
	"slices"
	"time"

	"nervix/controlplane/registry/typing"
	"nervix/generated/bound"
	"nervix/generated/clause"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/text/instant"
)

// VisitWindowProcessor checks the window bounds and that every route aggregates.
func (r *resolver) VisitWindowProcessor(m *model.WindowProcessor) Contract {
	r.extent(m)
	r.emit(m)
	r.timestampAtEnd(m)
	forms := make([]form, len(m.Routes))
	for i := range m.Routes {
		route, path := &m.Routes[i], at("", "routes", i)
		forms[i] = form{path: path, relay: route.Relay, construction: model.Construction{Set: route.Set, Where: route.Where}, constructionPath: path, failed: route.MessageError}
		forms[i].late, forms[i].ranking = m.Alignment != nil || m.Session != nil || m.Latest != nil, route.Ranking
	}
	before := r.report.Count()
	resolved := r.processor(
		&common{m.Detached, m.Inputs, m.Collect, m.Filter, m.Branching.Branch, m.States, forms},
		func(f *frame) Operation {
			f.updating = m.Emit != nil || m.Latest != nil
			f.latest = m.Latest != nil
			window := &Window{
				Width: m.Width, Step: m.Step, Alignment: m.Alignment, Session: m.Session, Calendar: m.Calendar, Emit: m.Emit,
				UntilEnd: m.All && m.Emit == nil || m.Alignment != nil && m.Alignment.LatenessAll, Groups: r.groups(m.Groups, f),
				Latest: r.latest(m, f), TimestampAtEnd: m.TimestampAtEnd,
			}
			if m.Calendar != nil {
				window.Width.Duration = &model.Duration{Nanoseconds: calendarDays[m.Calendar.Unit] * int64(24*time.Hour)}
				window.Step = window.Width
			}
			return window
		},
		func(f *frame, relay *Relay) *site {
			return &site{frame: *f, node: "a window processor", output: relay.Shape, set: clause.WindowSet, where: clause.WindowWhere}
		},
	)
	if window, ok := resolved.(*Processor); ok && r.report.Count() == before && !r.incomplete {
		r.aggregated(window)
	}
	return resolved
}

var calendarDays = map[model.CalendarUnit]int64{model.CalendarUnitDay: 1, model.CalendarUnitWeek: 7, model.CalendarUnitMonth: 31, model.CalendarUnitYear: 366}

// extent checks that the windows are of one kind, and the bounds of that.
func (r *resolver) extent(m *model.WindowProcessor) {
	if len(m.Groups) > 0 && m.Alignment == nil && !m.All {
		advice := "to give each key sessions or windows of its own, make it the key of a branch"
		if m.Session == nil && m.Width.Messages == 0 {
			advice = "add ALIGNED before GROUP BY; or, to give each key windows of its own, make it the key of a branch"
		}
		r.report.Add("groups", &failure.MisplacedGroups{Advice: advice})
	}
	stepless := m.Step == model.WindowBound{} && m.Width.Messages == 0 && m.Alignment == nil
	switch {
	case m.Calendar != nil:
		r.calendar(m)
	case m.All && (!stepless || m.Width.Duration != nil || m.Session != nil):
		r.report.Add("all", &failure.OutOfRange{Subject: "WIDTH ALL", Requirement: "takes no other bound"})
	case m.All:
	case m.Session != nil && (!stepless || m.Width.Duration == nil):
		r.report.Add("session", &failure.OutOfRange{Subject: "GAP", Requirement: "needs a WIDTH of DURATION, and no other bound"})
	case m.Session != nil:
		r.positive("session.gap", "GAP", m.Session.Gap.Nanoseconds)
		r.bound("width", "WIDTH", &m.Width)
	default:
		r.bound("width", "WIDTH", &m.Width)
		r.bound("step", "STEP", &m.Step)
		r.withinWidth(&m.Width, &m.Step)
		r.aligned(m)
	}
}

// calendar checks that the unit is the only bound of a calendar window, and that its zone is known.
func (r *resolver) calendar(m *model.WindowProcessor) {
	var none model.WindowBound
	if m.All || m.Session != nil || m.Width != none || m.Step != none || m.Alignment == nil || m.Alignment.Offset != nil {
		r.report.Add("calendar", &failure.OutOfRange{Subject: "WIDTH " + m.Calendar.Unit.String(), Requirement: "is ALIGNED, and takes no other bound"})
	}
	if zone := m.Calendar.Zone; zone != nil {
		if _, known := instant.LoadZone(*zone); !known {
			r.report.Add("calendar.zone", &failure.OutOfRange{Subject: "the time zone", Requirement: "is unknown; write " + typing.ZoneRequirement})
		}
	}
}

// emit checks that a window with EMIT EACH has each row in one group, from which it never leaves.
func (r *resolver) emit(m *model.WindowProcessor) {
	if m.Emit == nil {
		return
	}
	r.positive("emit.each", "EMIT EACH", m.Emit.Each.Nanoseconds)
	refuse := func(requirement string) {
		r.report.Add("emit", &failure.MisplacedClause{Clause: "EMIT EACH", Requirement: requirement})
	}
	switch width, step := m.Width.Duration, m.Step.Duration; {
	case m.All:
	case m.Session != nil || m.Width.Messages > 0:
		refuse("needs WIDTH ALL, a calendar window or ALIGNED windows; sessions and windows of MESSAGES emit only when they close")
	case m.Alignment == nil:
		refuse("needs windows that do not start at their first row; add ALIGNED behind the WIDTH")
	case width != nil && step != nil && step.Nanoseconds < width.Nanoseconds:
		refuse("needs windows that do not overlap; leave out STEP, or leave out EMIT EACH and get a result with each STEP")
	}
	switch {
	case m.Emit.TTL == nil:
	case m.All:
		r.positive("emit.ttl", "TTL", m.Emit.TTL.Nanoseconds)
	default:
		r.report.Add("emit.ttl", &failure.MisplacedClause{Clause: "TTL", Requirement: "needs WIDTH ALL; leave it out, because other groups end with their window"})
	}
}

// released refuses a clause that a node of the cluster may not know yet, so that a preview tells of it in its own words.
func (r *resolver) released(path, clause string) {
	if r.report.Upgrading {
		r.report.Add(path, &failure.ReleasePending{Feature: clause})
	}
}

// latest checks that LATEST BY has a key, and a window whose groups can be emitted again.
func (r *resolver) latest(m *model.WindowProcessor, f *frame) *Latest {
	if m.Latest == nil {
		return nil
	}
	switch {
	case !m.All:
		r.report.Add("latest", &failure.MisplacedClause{Clause: "LATEST BY", Requirement: "needs WIDTH ALL, because a key has no time; for the newest value in each window, write GROUP BY and last(x)"})
	case m.Emit == nil:
		r.report.Add("latest", &failure.MisplacedClause{Clause: "LATEST BY", Requirement: "needs totals that update; add EMIT EACH 1s before the routes"})
	case len(m.Latest.Keys) == 0:
		r.report.Add("latest.keys", &failure.MissingPart{Part: "field"})
	}
	return &Latest{Key: r.keyFields("latest.keys", "LATEST BY", m.Latest.Keys, f), Delete: r.predicate("latest.delete", clause.LatestDelete, f, m.Latest.Delete)}
}

// timestampAtEnd checks that the windows have an end which the watermark passes.
func (r *resolver) timestampAtEnd(m *model.WindowProcessor) {
	if !m.TimestampAtEnd {
		return
	}
	r.released("timestamp_at_end", "TIMESTAMP AT END")
	if m.Alignment == nil && m.Session == nil {
		r.report.Add("timestamp_at_end", &failure.MisplacedClause{Clause: "TIMESTAMP AT END", Requirement: "needs ALIGNED windows, a calendar window or sessions"})
	}
}

// groups lets the routes read the fields of GROUP BY.
func (r *resolver) groups(names []string, f *frame) (values []*typing.Aggregate) {
	for _, column := range r.keyFields("groups", "GROUP BY", names, f) {
		values = append(values, typing.Grouped(column))
		f.groups = append(f.groups, f.input.Fields[column.Index].Name)
	}
	return values
}

// keyFields checks that a clause names scalar fields of the input, each once. Those at fault are left out.
func (r *resolver) keyFields(list, construct string, names []string, f *frame) (columns []*typing.Column) {
	env := r.environment(clause.AggregateArgument, f)
	for i, name := range names {
		path := at("", list, i)
		switch column, known := typing.Check(r.report, env, path, &model.FieldReference{Scope: model.ScopeInput, Field: name}).(*typing.Column); {
		case !known:
		case slices.ContainsFunc(columns, func(earlier *typing.Column) bool { return earlier.Index == column.Index }):
			r.report.Add(path, &failure.DuplicateField{Name: name, Construct: construct})
		case !typing.HasEquality(column.Facts().Type):
			r.report.Add(path, &failure.UnsupportedType{Construct: construct, Type: typing.TypeText(column.Facts().Type)})
		default:
			columns = append(columns, column)
		}
	}
	return columns
}

// aggregated checks that every route reads an aggregate.
func (r *resolver) aggregated(m *Processor) {
	for i := range m.Routes {
		if !aggregates(&m.Routes[i].Construction) {
			r.report.Add(at("", "routes", i), &failure.MissingAggregate{Name: m.Routes[i].Relay.Model.Name})
		}
	}
}

// bound checks that a window bound is above zero in every kind it declares.
func (r *resolver) bound(path, subject string, m *model.WindowBound) {
	if m.Duration != nil {
		r.positive(path+".duration", subject+" DURATION", m.Duration.Nanoseconds)
	} else {
		r.atLeastOne(path+".messages", subject+" MESSAGES", m.Messages)
	}
}

// withinWidth checks that STEP uses only the kinds of WIDTH and does not exceed it.
func (r *resolver) withinWidth(width, step *model.WindowBound) {
	switch {
	case step.Messages > 0 && width.Messages == 0:
		r.report.Add("step.messages", &failure.OutOfRange{Subject: "STEP", Requirement: "must not use MESSAGES, which WIDTH does not declare"})
	case step.Messages > width.Messages:
		r.report.Add("step.messages", &failure.OutOfRange{Subject: "STEP", Requirement: "must not exceed WIDTH"})
	}
	switch {
	case step.Duration == nil:
	case width.Duration == nil:
		r.report.Add("step.duration", &failure.OutOfRange{Subject: "STEP", Requirement: "must not use DURATION, which WIDTH does not declare"})
	case step.Duration.Nanoseconds > width.Duration.Nanoseconds:
		r.report.Add("step.duration", &failure.OutOfRange{Subject: "STEP", Requirement: "must not exceed WIDTH"})
	}
}

// aligned checks that ALIGNED windows have durations only, and that few enough of them cover one row.
func (r *resolver) aligned(m *model.WindowProcessor) {
	switch width, step := m.Width.Duration, m.Step.Duration; {
	case m.Alignment == nil:
	case m.Width.Messages > 0 || width == nil || step == nil:
		r.report.Add("alignment", &failure.OutOfRange{Subject: "ALIGNED", Requirement: "needs WIDTH and STEP of DURATION only, without MESSAGES"})
	case step.Nanoseconds > 0 && width.Nanoseconds/step.Nanoseconds > int64(bound.Overlap.Most):
		r.report.Add("width.duration", &failure.OutOfRange{Subject: "WIDTH of ALIGNED windows", Requirement: "must be at most " + bound.Overlap.Text + " times STEP"})
	}
}

func aggregates(c *Construction) bool {
	found := false
	for _, step := range c.Steps {
		if step.Value != nil {
			typing.Walk(step.Value, func(e typing.Expression) {
				switch e.(type) {
				case *typing.Aggregate, *typing.Percentile:
					found = true
				}
			})
		}
	}
	return found
}
