package replay

import (
	"cmp"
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
	"nervix/generated/revision"
	"nervix/grammar"
)

// scope types the expressions of the short form, and so finds the schema of its output. A bare name reads the value
// that was assigned to it before, and else the input. It is written with its scope, because a route could not
// read the input of a field whose type it changes.
type scope struct {
	// key has the fields of --by. It is nil in a junction, and not nil in a window processor.
	input, key, output []revision.Field
	// assigned are the names that have got a value, and assignments the texts.
	assigned, assignments []string
	// spelled are the assigned names as they were typed.
	spelled []string
	// guessed holds, for each assigned name, the guessed integers that its value is made of.
	guessed map[string][]string
	// keys are the references that only pass a field of --by on, so that its type does not matter.
	keys  map[*model.FieldReference]bool
	drawn *Drawn
}

func newScope(d *Drawn, key []revision.Field) *scope {
	return &scope{input: d.input.schema, key: key, guessed: map[string][]string{}, keys: map[*model.FieldReference]bool{}, drawn: d}
}

func view(name string, fields []revision.Field, source revision.ColumnSource, prefix string) typing.View {
	typed := make([]typing.Field, len(fields))
	for i, field := range fields {
		typed[i] = typing.Field{Name: field.Name, Facts: typing.Facts{Type: field.Type, Nullable: field.Nullable}}
	}
	return typing.Rows(typing.NewShape(name, typed), source, prefix)
}

func (s *scope) environment(clause *clauses.Clause) *typing.Environment {
	input := view("the input", s.input, revision.ColumnSourceInput, "input")
	env := &typing.Environment{Clause: clause, Library: noLibrary{}, Scopes: map[model.Scope]typing.View{model.ScopeInput: input}}
	if clause == clauses.AggregateArgument {
		return env
	}
	env.Scopes[model.ScopeOutput] = view("the output", s.output, revision.ColumnSourceOutput, "output")
	if s.key != nil {
		delete(env.Scopes, model.ScopeInput)
	}
	if clause == clauses.WindowSet {
		env.Aggregates = s.environment(clauses.AggregateArgument)
		for _, field := range s.key {
			env.Groups = append(env.Groups, field.Name)
		}
	}
	return env
}

type noLibrary struct{}

func (noLibrary) UDF(string) *typing.UDF         { return nil }
func (noLibrary) HashMap(string) *typing.HashMap { return nil }

// qualify gives bare names their scopes.
func (s *scope) qualify(e model.Expression, aggregated bool) {
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		switch part := part.(type) {
		case *model.FieldReference:
			// The flags name a field of --by as the key of a branch.
			if part.Scope == model.ScopeBranch && len(s.key) > 0 && !aggregated {
				part.Scope = model.ScopeInput
				s.keys[part] = true
			}
			if part.Scope != model.ScopeBare && part.Scope != model.ScopeMessage {
				break
			}
			if part.Scope = model.ScopeInput; !aggregated && (s.key != nil || slices.Contains(s.assigned, part.Field)) {
				part.Scope = model.ScopeOutput
			}
		case *model.Call:
			if _, is := function.LookupAggregate(part.Function); is && s.key != nil && !aggregated {
				for _, argument := range part.Arguments {
					s.qualify(argument, true)
				}
				return false
			}
		}
		return true
	})
}

type checker func(*violation.Report, *typing.Environment, string, model.Expression) typing.Expression

// check types the text of an expression, and returns it with scopes.
func (s *scope) check(flag, text string, clause *clauses.Clause, check checker) (string, typing.Facts, error) {
	expression, spans, err := grammar.ParseExpr(text)
	if err != nil {
		return "", typing.Facts{}, &Mistake{flag, text, err}
	}
	s.qualify(expression, false)
	if err := s.judgeQuotes(flag, text, expression); err != nil {
		return "", typing.Facts{}, err
	}
	s.noteReads(expression)
	s.noteOrder(expression)
	s.addZone(expression)
	s.noteDivisions(expression, s.environment(clause))
	s.widen(expression, func(report *violation.Report) { check(report, s.environment(clause), "", expression) })
	var report violation.Report
	typed := check(&report, s.environment(clause), "", expression)
	if found := report.Violations(); len(found) > 0 {
		spans.Resolve(found[0].Failure)
		return "", typing.Facts{}, &Mistake{flag, text, found[0].Failure}
	}
	if typed == nil {
		return "", typing.Facts{}, usage("%s calls what only a graph can declare", flag)
	}
	if clause == clauses.WindowSet {
		model.WalkExpression("", expression, sumFromZero)
		typed = cmp.Or(check(&report, s.environment(clause), "", expression), typed)
	}
	facts := typed.Facts()
	facts.Nullable = facts.Nullable || typing.MayBeEmpty(typed)
	return grammar.RenderExpr(expression), facts, nil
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

func (s *scope) predicate(text string) (string, error) {
	qualified, _, err := s.check("--where", text, clauses.IngestorWhere, typing.Predicate)
	return qualified, err
}

var (
	target     = regexp.MustCompile(`^\s*([A-Za-z_][A-Za-z0-9_]*)\s*=\s*`)
	nextTarget = regexp.MustCompile(`,\s*[A-Za-z_][A-Za-z0-9_]*\s*=`)
)

// assignAll adds lists of assignments.
func (s *scope) assignAll(lists []string) error {
	for _, text := range lists {
		for {
			name := target.FindStringSubmatch(text)
			if name == nil {
				return &Mistake{"--set", text, &failure.UsageError{Reason: "--set takes assignments, such as 'total = price * 2'"}}
			}
			value, rest := cutValue(text[len(name[0]):])
			if err := s.assign(strings.ToLower(name[1]), value); err != nil {
				return err
			}
			s.spelled = append(s.spelled, name[1])
			if text = rest; text == "" {
				break
			}
		}
	}
	return nil
}

// spell lets new fields be written with the capitals that they were typed with.
func (s *scope) spell(names map[string]revision.WireField) {
	for _, field := range s.output {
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

func (s *scope) assign(name, value string) error {
	if !isField(name) {
		return usage("--set cannot name a field '%s', which is a word of NSPL", name)
	}
	clause := clauses.RouteSet
	if s.key != nil {
		clause = clauses.WindowSet
	}
	qualified, facts, err := s.check("--set", value, clause, typing.Check)
	if err != nil {
		return err
	}
	if e, _, err := grammar.ParseExpr(qualified); err == nil {
		s.guessed[name] = s.guessedIntegers(e)
	}
	field := revision.Field{Name: name, Type: facts.Type, Nullable: facts.Nullable}
	switch at := slices.IndexFunc(s.output, func(f revision.Field) bool { return f.Name == name }); {
	case slices.Contains(s.assigned, name):
		return usage("'%s' gets a value twice; give one of them another name", name)
	case at >= 0:
		s.output[at] = field
	default:
		s.output = append(s.output, field)
	}
	s.assigned, s.assignments = append(s.assigned, name), append(s.assignments, name+" = "+qualified)
	return nil
}
