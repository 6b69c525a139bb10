package grammar

import (
	"fmt"
	"math"
	"strings"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/grammar/quantity"
)

// extent gives a window processor its bounds, its groups and its emissions.
func (b *builder) extent(m *model.WindowProcessor, tree nspl.IWindowExtentContext) {
	switch {
	case tree.WindowSession() != nil:
		b.session(m, tree.WindowSession())
	case b.flag("all", tree.ALL()):
		m.All = true
	case tree.WindowCalendar() != nil:
		b.calendar(m, tree.WindowCalendar())
	default:
		m.Width = b.windowBound("width", tree.WindowBounds())
		if step := tree.WindowStep(); step != nil {
			m.Step = b.windowBound("step", step.WindowBounds())
			b.checkStep(m, tree)
		} else {
			b.mark("step", tree.WindowBounds())
			m.Step = *m.Width.Clone()
		}
		m.Alignment = b.alignment(tree.WindowAlignment())
	}
	if latest := tree.LatestBy(); latest != nil {
		b.mark("latest", latest)
		m.Latest = &model.WindowLatest{}
		for i, field := range latest.AllField() {
			m.Latest.Keys = append(m.Latest.Keys, b.folded(list("latest", "keys", i), field))
		}
		m.Latest.Delete = b.deleteWhen("latest.delete", latest.DeleteWhen())
	}
	if groups := tree.GroupBy(); groups != nil {
		b.mark("groups", groups)
		for i, field := range groups.AllField() {
			m.Groups = append(m.Groups, b.folded(list("", "groups", i), field))
		}
	}
	if emit := tree.EmitEach(); emit != nil {
		b.mark("emit", emit)
		m.Emit = &model.WindowEmit{Each: b.duration("emit.each", emit.Duration())}
		if ttl := emit.GroupTtl(); ttl != nil {
			m.Emit.TTL = new(b.duration("emit.ttl", ttl.Duration()))
		}
	}
	if clause := tree.TimestampAtEnd(); clause != nil {
		b.mark("timestamp_at_end", clause)
		m.TimestampAtEnd = true
	}
}

func (b *builder) calendar(m *model.WindowProcessor, tree nspl.IWindowCalendarContext) {
	b.mark("calendar", tree)
	m.Calendar, m.Alignment = &model.WindowCalendar{}, b.lateness(tree)
	m.Calendar.Unit, _ = model.ParseCalendarUnit(strings.ToUpper(b.tokenText(tree.GetStart())))
	if zone := tree.QUOTED(); zone != nil {
		b.markToken("calendar.zone", zone)
		m.Calendar.Zone = new(b.unquoted(zone.GetSymbol()))
	}
}

func (b *builder) session(m *model.WindowProcessor, tree nspl.IWindowSessionContext) {
	b.mark("session", tree)
	ofWidth, width := filled(b, tree.SessionWidth(), &nspl.DefaultSessionWidth)
	ofLateness, lateness := filled(b, tree.WindowLateness(), &nspl.DefaultSessionLateness)
	m.Session = &model.WindowSession{Gap: b.duration("session.gap", tree.Duration()), Lateness: ofLateness.duration("session.lateness", lateness.Duration())}
	m.Width.Duration = new(ofWidth.duration("width.duration", width.DurationBound().Duration()))
}

func (b *builder) ranking(path string, tree nspl.IRankingContext) *model.Ranking {
	if tree == nil {
		return nil
	}
	b.mark(path, tree)
	result := &model.Ranking{}
	for i, key := range tree.AllRankingKey() {
		at := list(path, "keys", i)
		b.mark(at, key)
		result.Keys = append(result.Keys, model.RankingKey{Value: b.expr(join(at, "value"), key.Expr(), 0), Descending: b.flag(join(at, "descending"), key.DESC())})
	}
	if tree.Count() != nil {
		result.Limit = b.count(join(path, "limit"), tree.Count())
	}
	if tree.FreshField() != nil {
		result.Field = b.folded(join(path, "field"), tree.FreshField())
	}
	return result
}

func (b *builder) windowBound(path string, tree nspl.IWindowBoundsContext) model.WindowBound {
	b.mark(path, tree)
	var bound model.WindowBound
	if messages := tree.MessageBound(); messages != nil {
		b.mark(join(path, "messages"), messages)
		value, err := quantity.Count(b.source(messages.Unsigned()))
		if err != nil {
			b.invalid("number", messages.Unsigned(), err)
		}
		bound.Messages = value
	}
	if span := tree.DurationBound(); span != nil {
		if unit := b.tokenText(span.Duration().GetStop()); path == "width" && b.compact(span.Duration()) == "1"+unit {
			if _, is := model.ParseCalendarUnit(unit); is {
				b.invalid("duration", span.Duration(), fmt.Errorf("write WIDTH %s to follow the calendar, or 1 %s for a fixed span", unit, strings.ToLower(unit)))
				bound.Duration = &model.Duration{Nanoseconds: math.MaxInt64} // so that no STEP is a second mistake
				return bound
			}
		}
		duration := b.duration(join(path, "duration"), span.Duration())
		bound.Duration = &duration
	}
	return bound
}

func (b *builder) alignment(tree nspl.IWindowAlignmentContext) *model.WindowAlignment {
	if tree == nil {
		return nil
	}
	result := b.lateness(tree)
	if offset := tree.WindowOffset(); offset != nil {
		result.Offset = new(b.duration("alignment.offset", offset.Duration()))
	}
	return result
}

// closing is a clause of windows that the watermark closes.
type closing interface {
	antlr.ParserRuleContext
	ALL() antlr.TerminalNode
	WindowLateness() nspl.IWindowLatenessContext
}

func (b *builder) lateness(tree closing) *model.WindowAlignment {
	b.mark("alignment", tree)
	result := &model.WindowAlignment{LatenessAll: b.flag("alignment.lateness_all", tree.ALL())}
	if lateness := tree.WindowLateness(); lateness != nil {
		result.Lateness = new(b.duration("alignment.lateness", lateness.Duration()))
	}
	return result
}

// checkStep refuses a STEP of a kind that WIDTH does not have, or beyond it.
func (b *builder) checkStep(window *model.WindowProcessor, tree nspl.IWindowExtentContext) {
	step := tree.WindowStep().WindowBounds()
	refuse := func(reason string) {
		b.fault(&failure.InvalidClause{Clause: "STEP", Reason: reason, Place: b.place(step)})
	}
	switch width := window.Width; {
	case step.MessageBound() != nil && tree.WindowBounds().MessageBound() == nil:
		refuse("uses MESSAGES, which WIDTH does not")
	case window.Step.Messages > width.Messages && width.Messages > 0:
		refuse("has more MESSAGES than WIDTH")
	}
	switch width := window.Width; {
	case window.Step.Duration == nil:
	case width.Duration == nil:
		refuse("uses DURATION, which WIDTH does not")
	case window.Step.Duration.Nanoseconds > width.Duration.Nanoseconds:
		refuse("has a longer DURATION than WIDTH")
	}
}
