package replay

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	clauses "nervix/generated/clause"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
	"nervix/grammar"
)

// Aggregates reports whether the flags describe a window processor, as far as that shows without the types of the fields.
func (s *Short) Aggregates() bool { return s.Windowed() || s.totals || len(s.By) > 0 }

// Windowed reports whether the flags describe windows of time.
func (s *Short) Windowed() bool { return s.Window > 0 || s.Calendar != "" }

// callsAggregate reports whether a junction is refused for an aggregate of --set. The name alone does not tell: sum and
// count also take a list.
func callsAggregate(err error) bool {
	mistake, is := errors.AsType[*Mistake](err)
	if !is || mistake.Flag != "--set" ||
		!errors.Is(err, failure.CodeUnknownFunction) && !errors.Is(err, failure.CodeUnsupportedFunction) && !errors.Is(err, failure.CodeInvalidFunctionArity) {
		return false
	}
	return len(aggregatesOf(mistake.Text)) > 0
}

// aggregatesOf returns the aggregates whose names an expression calls; none if it does not parse.
func aggregatesOf(text string) (found []function.ID) {
	e, _, err := grammar.ParseExpr(text)
	if err != nil {
		return nil
	}
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		if call, is := part.(*model.Call); is {
			if called, aggregates := function.LookupAggregate(call.Function); aggregates {
				found = append(found, called.ID)
			}
		}
		return true
	})
	return found
}

var direction = regexp.MustCompile(`(?i)\s+(ASC|DESC)\s*$`)

// ranking returns the clauses of --order and --limit. They read what the route has assigned.
func (s *route) ranking(order string, limit uint64) (string, error) {
	var keys []string
	for rest := order; strings.TrimSpace(rest) != ""; {
		var key string
		key, rest = cutKey(rest)
		value, err := s.finished("--order", direction.ReplaceAllString(key, ""), clauses.RankingKey, typing.Check)
		if err != nil {
			return "", err
		}
		if s.noteTexts(s.passedOn(value)); s.set == clauses.RouteSet { // the next junction sorts its input
			value = textOrPath.ReplaceAllStringFunc(value, func(found string) string { return strings.TrimPrefix(found, "output.") })
		}
		keys = append(keys, value+strings.ToUpper(direction.FindString(key)))
	}
	if limit == 0 {
		return clause("ORDER BY", keys), nil
	}
	return fmt.Sprintf("%s LIMIT %d", clause("ORDER BY", keys), limit), nil
}

// having returns the clause of --having.
func (s *route) having(text string) (string, error) {
	if strings.TrimSpace(text) == "" {
		return "", nil
	}
	where := clauses.RouteWhere
	if s.set == clauses.WindowSet {
		where = clauses.WindowWhere
	}
	condition, err := s.finished("--having", text, where, typing.Predicate)
	return clause("WHERE", []string{condition}), err
}

// finished checks an expression over the finished row. That can have no aggregate, so each becomes a hidden field.
func (s *route) finished(flag, text string, clause *clauses.Clause, check checker) (_ string, err error) {
	e, _, _ := grammar.ParseExpr(text)
	var calls []string
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		call, is := part.(*model.Call)
		if err != nil || !is || !s.aggregates(call, clause) {
			return err == nil
		}
		name := fmt.Sprintf("__0_aggregate_%d", len(s.hidden)+1)
		err = s.assign(flag, name, grammar.RenderExpr(call))
		s.spelled, s.hidden, calls = append(s.spelled, name), append(s.hidden, name), append(calls, name+"()", name)
		*call = model.Call{Function: name}
		return false
	})
	if err != nil {
		return "", err
	}
	if calls != nil {
		text = strings.NewReplacer(calls...).Replace(grammar.RenderExpr(e))
	}
	text, _, err = s.check(flag, text, clause, check)
	return text, err
}

// aggregates reports whether a call is an aggregate of a window, and no function of a list in the finished row.
func (s *route) aggregates(call *model.Call, clause *clauses.Clause) bool {
	if _, is := function.LookupAggregate(call.Function); !is || s.set != clauses.WindowSet {
		return false
	}
	plain := model.CloneExpression(call)
	readOutput(plain)
	return typing.Check(new(violation.Report), s.Environment(clause), "", plain) == nil
}

// passedOn returns the input that a key of --order has as it is, by a group or by an aggregate that chooses a row.
func (s *route) passedOn(key string) []model.Expression {
	name := strings.TrimPrefix(key, "output.")
	if slices.Contains(s.groups, name) || s.set == clauses.RouteSet && !slices.Contains(s.assigned, name) {
		return []model.Expression{&model.FieldReference{Scope: model.ScopeInput, Field: name}}
	}
	if at := slices.Index(s.assigned, name); at >= 0 {
		e, _, _ := grammar.ParseExpr(strings.TrimPrefix(s.assignments[at], name+" = "))
		if call, is := e.(*model.Call); is && slices.Contains([]string{"first", "last", "arg_min", "arg_max"}, call.Function) {
			return call.Arguments[:1]
		}
	}
	return nil
}

// readOutput gives the bare names in --order and --having their scope.
func readOutput(key model.Expression) {
	for _, name := range fieldsOf(key) {
		if name.Scope == model.ScopeBare {
			name.Scope = model.ScopeOutput
		}
	}
}

// byTime reports whether a list of assignments has an aggregate whose result depends on the times of the rows.
func byTime(list string) (found bool) {
	for list != "" {
		var value string
		_, value, list = cutAssignment(list)
		found = found || slices.ContainsFunc(aggregatesOf(value), func(id function.ID) bool { return slices.Contains(timedAggregates, id) })
	}
	return found
}

var timedAggregates = []function.ID{function.First, function.Last, function.Collect, function.WindowStart, function.WindowEnd}

// cutKey cuts a text behind its first key. A comma in quotes or brackets leaves a part that does not parse.
func cutKey(text string) (key, rest string) {
	for at, letter := range text {
		if letter != ',' {
			continue
		}
		if _, _, err := grammar.ParseExpr(direction.ReplaceAllString(text[:at], "")); err == nil {
			return text[:at], text[at+1:]
		}
	}
	return text, ""
}
