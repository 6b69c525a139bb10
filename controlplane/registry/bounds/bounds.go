package bounds

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nervix/controlplane/registry/violation"
	"nervix/generated/bound"
	"nervix/generated/connector"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// Check returns a failure.OutOfRange, placed by its path, for every number, list and pattern of a statement beyond its bound.
// A statement with a jaq program that is too large gets only that failure.
func Check(s statement.Statement) error {
	if err := largePrograms(s); err != nil {
		return err
	}
	faults := append(largePatterns(s), longLists(s)...)
	note := beyond(func(n bound.Number) { faults = append(faults, excess(n)) })
	if create, is := s.(*statement.CreateModel); is {
		visitModel(create.Model, note) // the paths of a CREATE are those of its Model
		faults = append(faults, impliedFaults(create)...)
	} else {
		bound.VisitStatement(s, "", note)
	}
	return errors.Join(faults...)
}

// impliedFaults checks the Models that the text of a short statement gives.
func impliedFaults(s *statement.CreateModel) (faults []error) {
	if s.Short == nil {
		return nil
	}
	for i, m := range s.Short.Implied {
		if excess, is := errors.AsType[*failure.OutOfRange](Check(&statement.CreateModel{Model: m})); is {
			excess.Locate(failure.AtPath(fmt.Sprintf("implied[%d].%s", i, excess.Where().Path)))
			faults = append(faults, excess)
		}
	}
	return faults
}

// Lower returns Models with the bound in place of every number beyond it, and a violation for each such number.
// The Models that are passed stay as they are.
func Lower(stored []model.Model) (lowered []model.Model, excesses []error) {
	lowered = slices.Clone(stored)
	for i, m := range stored {
		before := len(excesses)
		visitModel(m, beyond(func(n bound.Number) {
			excesses = append(excesses, &violation.Violation{Key: m.ModelKey(), Failure: excess(n)})
		}))
		if len(excesses) > before {
			lowered[i] = model.CloneModel(m)
			visitModel(lowered[i], beyond(func(n bound.Number) { n.Set(n.Most) }))
		}
	}
	return lowered, excesses
}

// LowerClock is Lower for the clock of a domain, which may be nil.
func LowerClock(stored *record.DomainClock) (lowered *record.DomainClock, excesses []error) {
	if stored == nil {
		return nil, nil
	}
	pace := &statement.Pace{Period: model.Duration{Nanoseconds: stored.Period}, Skew: model.Duration{Nanoseconds: stored.Skew}}
	at := &statement.StartPoint{Rate: stored.Rate}
	lower := beyond(func(n bound.Number) {
		excesses = append(excesses, fmt.Errorf("the clock: %w", excess(n)))
		n.Set(n.Most)
	})
	bound.VisitStatement(&statement.CreateDomain{Pace: pace}, "", lower)
	bound.VisitStatement(&statement.StartDomain{At: at}, "", lower)
	lowered = stored.Clone()
	lowered.Period, lowered.Skew, lowered.Rate = pace.Period.Nanoseconds, pace.Skew.Nanoseconds, at.Rate
	return lowered, excesses
}

// excess never shows the number: it may be the value of a setting.
func excess(n bound.Number) *failure.OutOfRange {
	return &failure.OutOfRange{Subject: n.Subject, Requirement: "must not exceed " + n.Text, Place: failure.AtPath(n.Path)}
}

// beyond passes on the numbers that exceed their bounds. The bound of an ARRAY is what its inner dimensions leave.
func beyond(visit func(bound.Number)) func(bound.Number) {
	return func(n bound.Number) {
		if array, is := n.Record.(*datatype.Type); is {
			for inner := array.Element; inner != nil && inner.Kind == datatype.KindArray; inner = inner.Element {
				n.Most = max(n.Most/uint64(max(inner.Length, 1)), 1)
			}
		}
		if n.Above(n.Most) {
			visit(n)
		}
	}
}

// visitModel visits the numbers of a Model, with those that a client holds as text.
func visitModel(m model.Model, visit func(bound.Number)) {
	bound.VisitModel(m, "", visit)
	client, is := m.(*model.Client)
	if !is {
		return
	}
	for i := range client.Config {
		entry := &client.Config[i]
		name := strings.ToLower(entry.Key)
		most, numeric := connector.Most[connector.Setting{Client: client.Type, Name: name}]
		if !numeric {
			continue
		}
		// Too many digits give infinity. What is no number gives 0 and is left to the connector.
		value, _ := strconv.ParseFloat(strings.TrimSpace(entry.Value), 64)
		visit(bound.Number{
			Bound: bound.Bound{Subject: "setting '" + name + "'", Text: strconv.FormatUint(most, 10), Most: most},
			Path:  fmt.Sprintf("config[%d].value", i), Record: entry,
			Above: func(most uint64) bool { return value > float64(most) },
			Set:   func(to uint64) { entry.Value = strconv.FormatUint(to, 10) },
		})
	}
}
