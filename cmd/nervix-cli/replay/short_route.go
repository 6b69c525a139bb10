package replay

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	clauses "nervix/generated/clause"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/grammar"
)

// route writes the expressions of flags for one route. The registry derives its fields; here each expression is judged by
// itself, so that a mistake is shown in its flag.
type route struct {
	*contract.Derivation
	// set is the clause of the assignments, and groups are the fields of --by.
	set    *clauses.Clause
	groups []string
	input  []revision.Field
	// assigned are the names that have got a value, and assignments the texts.
	assigned, assignments []string
	// hidden are the last of them, which only --having and --order read.
	hidden []string
	// spelled are the assigned names as they were typed.
	spelled []string
	// guessed holds, for each assigned name, the guessed integers that its value is made of.
	guessed map[string][]string
	// keys are the references that only pass a field of --by on, so that its type does not matter.
	keys  map[*model.FieldReference]bool
	drawn *Drawn
}

// newRoute begins the route of a junction.
func newRoute(d *Drawn) *route {
	s := &route{set: clauses.RouteSet, input: d.input.schema, guessed: map[string][]string{}, keys: map[*model.FieldReference]bool{}, drawn: d}
	fields := make([]typing.Field, len(s.input))
	for i, field := range s.input {
		fields[i] = typing.Field{Name: field.Name, Facts: typing.Facts{Type: field.Type, Nullable: field.Nullable}}
	}
	s.Derivation = contract.DeriveRows("result", typing.NewShape("the input", fields), noLibrary{})
	return s
}

// window begins the route of a window processor that reads the rows of this one.
func (s *route) window(groups []string) *route {
	next := newRoute(s.drawn)
	next.set, next.groups = clauses.WindowSet, groups
	next.Derivation = contract.DeriveWindows("result", typing.NewShape("the input", s.Fields()), groups, noLibrary{})
	return next
}

type noLibrary struct{}

func (noLibrary) UDF(string) *typing.UDF         { return nil }
func (noLibrary) HashMap(string) *typing.HashMap { return nil }

// respell takes the scopes that only flags have: message for any field, and branch for one of --by.
func (s *route) respell(_ string, e model.Expression) bool {
	switch name, is := e.(*model.FieldReference); {
	case !is:
	case name.Scope == model.ScopeMessage:
		name.Scope = model.ScopeBare
	case name.Scope == model.ScopeBranch && len(s.groups) > 0:
		name.Scope, s.keys[name] = model.ScopeInput, true
	}
	return true
}

type checker func(*violation.Report, *typing.Environment, string, model.Expression) typing.Expression

// check types the text of an expression, and returns it with scopes.
func (s *route) check(flag, text string, clause *clauses.Clause, check checker) (string, typing.Expression, error) {
	expression, spans, err := grammar.ParseExpr(text)
	if err != nil {
		return "", nil, &Mistake{flag, text, unknownPath(text, err)}
	}
	if model.WalkExpression("", expression, s.respell); clause != s.set && clause != clauses.IngestorWhere {
		readOutput(expression)
	} else {
		s.Qualify(expression)
	}
	if err := s.judgeQuotes(flag, text, expression); err != nil {
		return "", nil, err
	}
	env := s.Environment(clause)
	s.noteReads(expression)
	s.noteOrder(expression)
	s.notePaddedOperands(expression)
	s.addZone(expression)
	s.noteDivisions(expression, env)
	s.widen(expression, func(report *violation.Report) { check(report, env, "", expression) })
	var report violation.Report
	typed := check(&report, env, "", expression)
	if found := report.Violations(); len(found) > 0 {
		mistake := s.ungrouped(found[0].Failure, clause)
		spans.Resolve(mistake)
		return "", nil, &Mistake{flag, text, mistake}
	}
	if typed == nil {
		return "", nil, usage("%s calls what only a graph can declare", flag)
	}
	if clause == clauses.WindowSet {
		s.noteSums(expression)
		model.WalkExpression("", expression, sumFromZero)
		typed = cmp.Or(check(&report, env, "", expression), typed)
	}
	return grammar.RenderExpr(expression), typed, nil
}

// unknownPath explains the syntax error at a path that leads to no value of the first records.
func unknownPath(text string, err error) error {
	at := failure.Project(err)[0].Place.Start
	for _, span := range textOrPath.FindAllStringIndex(text, -1) {
		if span[0] < at && at < span[1] && text[at] == '.' {
			return &failure.UnknownIdentifier{Name: text[span[0]:span[1]], Place: failure.AtSpan(span[0], span[1])}
		}
	}
	return err
}

// noteSums tells of the columns whose sums sumFromZero may change, unless a count shows which groups have no value.
func (s *route) noteSums(e model.Expression) {
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		call, is := part.(*model.Call)
		if !is || call.Function != "sum" || len(call.Arguments) != 1 {
			return true
		}
		if _, bare := call.Arguments[0].(*model.FieldReference); !bare {
			return true
		}
		for _, at := range s.columnsOf(call.Arguments) {
			column := &s.drawn.short.columns[at]
			counted := strings.Contains(s.drawn.input.flatten(strings.Join(s.drawn.short.Set, ",")), "count("+column.field+")")
			if column.Sparse && !counted && (len(s.groups) > 0 || s.drawn.short.Windowed() || column.Undecided()) {
				s.drawn.remark("the sum of a group whose '%s' is always null is 0 here, and null in SQL; sum(coalesce(%[1]s, 0)) confirms that", column.field)
			}
		}
		return true
	})
}

// ungrouped explains a field of the input that stands outside of an aggregate. Without groups, a window knows no such name.
func (s *route) ungrouped(mistake error, clause *clauses.Clause) error {
	unknown, is := mistake.(*failure.UnknownIdentifier)
	if is && clause == clauses.WindowSet && slices.ContainsFunc(s.input, func(f revision.Field) bool { return f.Name == unknown.Name }) {
		mistake = &failure.UngroupedField{Name: unknown.Name, Place: unknown.Place}
	}
	if field, is := mistake.(*failure.UngroupedField); is {
		s.drawn.remark("with --by, --window or an aggregate, --set computes a row for each group; what is computed for each record stands inside "+
			"an aggregate, as in sum(%s * 2)", field.Name)
	}
	return mistake
}

// sumFromZero makes the sum of a window that has only nulls 0, where that of a graph is null. Scripts read that
// number from the short form, whose inferred fields are all optional.
func sumFromZero(_ string, e model.Expression) bool {
	call, is := e.(*model.Call)
	if !is || call.Function != "sum" || len(call.Arguments) != 1 {
		return true
	}
	if sum, _, err := grammar.ParseExpr(fmt.Sprintf("sum(coalesce(%s, 0))", grammar.RenderExpr(call.Arguments[0]))); err == nil {
		*call = *sum.(*model.Call)
	}
	return false
}

var (
	target     = regexp.MustCompile(`^\s*([A-Za-z_][A-Za-z0-9_]*)\s*=\s*`)
	nextTarget = regexp.MustCompile(`,\s*[A-Za-z_][A-Za-z0-9_]*\s*=`)
)

// cutAssignment cuts a list behind its first assignment. The name is empty if the text begins with none.
func cutAssignment(text string) (name, value, rest string) {
	found := target.FindStringSubmatch(text)
	if found == nil {
		return "", "", ""
	}
	value, rest = cutValue(text[len(found[0]):])
	return found[1], value, rest
}

// assignAll adds lists of assignments.
func (s *route) assignAll(lists []string) error {
	for _, text := range lists {
		for {
			name, value, rest := cutAssignment(text)
			if name == "" {
				return &Mistake{"--set", text, &failure.UsageError{Reason: "--set takes assignments, such as 'total = price * 2'"}}
			}
			if err := s.assign("--set", strings.ToLower(name), value); err != nil {
				return err
			}
			s.spelled = append(s.spelled, name)
			if text = rest; text == "" {
				break
			}
		}
	}
	return nil
}

// spell lets new fields be written with the capitals that they were typed with.
func (s *route) spell(names map[string]revision.WireField) {
	for _, field := range s.Fields() {
		at := slices.Index(s.assigned, field.Name)
		if _, named := names[field.Name]; !named && at >= 0 {
			names[field.Name] = computed(s.spelled[at], &field.Type)
		}
	}
}

// cutValue cuts a text behind its first expression. A comma in quotes or brackets leaves a part that does not parse.
func cutValue(text string) (value, rest string) {
	for _, comma := range nextTarget.FindAllStringIndex(text, -1) {
		if _, _, err := grammar.ParseExpr(text[:comma[0]]); err == nil {
			return text[:comma[0]], text[comma[0]+1:]
		}
	}
	return text, ""
}

func (s *route) assign(flag, name, value string) error {
	if !isField(name) {
		return usage("%s cannot name a field '%s', which is a word of NSPL", flag, name)
	}
	qualified, typed, err := s.check(flag, value, s.set, typing.Check)
	if err != nil {
		return err
	}
	if slices.Contains(s.assigned, name) {
		return usage("'%s' gets a value twice; give one of them another name", name)
	}
	if e, _, err := grammar.ParseExpr(qualified); err == nil {
		s.guessed[name] = s.guessedIntegers(e)
	}
	s.Assign(name, typed)
	s.assigned, s.assignments = append(s.assigned, name), append(s.assignments, name+" = "+qualified)
	return nil
}
