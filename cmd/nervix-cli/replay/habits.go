package replay

import (
	"slices"
	"strings"

	"nervix/controlplane/registry/typing"
	"nervix/controlplane/registry/violation"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/grammar"
	"nervix/runtime/text/instant"
)

// People bring the habits of SQL to the flags. This file takes those that have one meaning, and refuses those that
// would mean something else.

// judgeQuotes refuses a test of constants that was meant to test a field, as "First Name" = 'Ann' is.
func (s *route) judgeQuotes(flag, text string, e model.Expression) (err error) {
	quoted := textOrPath.FindAllString(text, -1)
	model.WalkExpression("", e, func(path string, part model.Expression) bool {
		compared := grammar.Compared(part)
		constant := (len(compared) > 0 || path == "" && flag == "--where") && len(fieldsOf(part)) == 0
		if _, isText := part.(*model.StringLiteral); !constant && !isText {
			return err == nil
		}
		model.WalkExpression("", part, func(_ string, part model.Expression) bool {
			literal, is := part.(*model.StringLiteral)
			if !is || err != nil {
				return true
			}
			field, double := s.drawn.input.headed(literal.Value), slices.Contains(quoted, `"`+literal.Value+`"`)
			if at, missing := s.drawn.input.field(flag, literal.Value); field == "" && missing == nil {
				field = s.input[at].Name
			}
			switch {
			case constant && field != "" && (double || flag == "--where"):
				err = usage("%s tests only constants: quotes make '%s' a text; write the field as %s", flag, literal.Value, field)
			case constant && double && flag == "--where" && len(compared) > 0 && part == compared[0]:
				_, err = s.drawn.input.field("--where compares two constants, because double quotes make a text; it also", literal.Value)
			case field != "" && double:
				s.drawn.remark(`"%s" in double quotes is a text; the field is written %s`, literal.Value, field)
			}
			return true
		})
		return err == nil
	})
	return err
}

var orderings = []model.BinaryOperator{model.BinaryOperatorLess, model.BinaryOperatorLessOrEqual, model.BinaryOperatorGreater, model.BinaryOperatorGreaterOrEqual}

func fieldsOf(e model.Expression) (fields []*model.FieldReference) {
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		if field, is := part.(*model.FieldReference); is {
			fields = append(fields, field)
		}
		return true
	})
	return fields
}

// noteReads notes the fields of the input that an expression reads.
func (s *route) noteReads(e model.Expression) {
	untyped := map[model.Expression]bool{}
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		switch part := part.(type) {
		case *model.Cast:
			untyped[part.Operand] = part.Target == datatype.KindString
		case *model.Call:
			if len(part.Arguments) == 1 {
				untyped[part.Arguments[0]] = part.Function == "count" || part.Function == "is_null"
			}
		}
		return true
	})
	for _, field := range fieldsOf(e) {
		// An output that has got no value is inherited, and one of a window may be its key.
		isKey := slices.Contains(s.groups, field.Field)
		if field.Scope == model.ScopeInput && !s.keys[field] || field.Scope == model.ScopeOutput && (isKey || !slices.Contains(s.assigned, field.Field)) {
			s.drawn.used[field.Field] = true
			s.drawn.typed[field.Field] = s.drawn.typed[field.Field] || !untyped[field]
		}
	}
}

// noteOrder tells of dates and numbers that an expression orders as texts.
func (s *route) noteOrder(e model.Expression) {
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		var operands []model.Expression
		switch part := part.(type) {
		case *model.Binary:
			if slices.Contains(orderings, part.Operator) {
				operands = []model.Expression{part.Left, part.Right}
			}
		case *model.Between:
			operands = grammar.Compared(part)
		case *model.Call:
			if slices.Contains([]string{"min", "max", "least", "greatest"}, part.Function) {
				operands = part.Arguments
			} else if (part.Function == "arg_min" || part.Function == "arg_max") && len(part.Arguments) == 2 {
				operands = part.Arguments[1:]
			}
		}
		if s.noteTexts(operands); operands == nil {
			s.noteEquality(part)
		}
		return true
	})
}

// noteEquality tells of instants that are compared as texts, with each other or with a constant that has a time of day.
func (s *route) noteEquality(e model.Expression) {
	if _, isCall := e.(*model.Call); isCall {
		return
	}
	operands := grammar.Compared(e)
	instants := slices.DeleteFunc(s.columnsOf(operands), func(at int) bool {
		kind, has := s.drawn.short.columns[at].OrderedAs()
		return !has || kind != datatype.KindDatetime || s.input[at].Type.Kind != datatype.KindString
	})
	timed := slices.ContainsFunc(operands, func(operand model.Expression) bool {
		literal, is := operand.(*model.StringLiteral)
		return is && strings.Contains(literal.Value, ":")
	})
	if len(instants) > 1 || len(instants) == 1 && timed {
		s.drawn.remark("the texts of '%s' are compared letter by letter, so two spellings of one instant differ; --type %[1]s=DATETIME compares their values",
			s.drawn.short.columns[instants[0]].field)
	}
}

// notePaddedOperands tells of outer blanks in the fields that an expression compares as they are.
func (s *route) notePaddedOperands(e model.Expression) {
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		operands := grammar.Compared(part)
		if call, is := part.(*model.Call); is {
			if operands = nil; slices.Contains(edgeFunctions, call.Function) {
				operands = call.Arguments
			}
		}
		for _, operand := range operands {
			if _, is := operand.(*model.FieldReference); is {
				s.drawn.notePadding(s.columnsOf([]model.Expression{operand})...)
			}
		}
		return true
	})
}

// edgeFunctions tell a text from the same one with outer blanks.
var edgeFunctions = strings.Fields("like ilike starts_with ends_with count_distinct")

// notePadding tells of outer blanks in columns of text, which nobody sees in a spreadsheet.
func (d *Drawn) notePadding(columns ...int) {
	for _, at := range columns {
		if column := &d.short.columns[at]; column.Padded() != "" && d.input.schema[at].Type.Kind == datatype.KindString {
			d.remark("blanks around a text of '%s' make it another value: %s; trim(%[1]s) removes them, and --type %[1]s=STRING confirms them",
				column.field, column.Padded())
		}
	}
}

// noteTexts tells of the dates and numbers among the operands of an ordering.
func (s *route) noteTexts(operands []model.Expression) {
	var names, types []string
	further := ""
	for _, at := range s.columnsOf(operands) {
		column := &s.drawn.short.columns[at]
		if kind, has := column.OrderedAs(); has && s.input[at].Type.Kind == datatype.KindString {
			names, types = append(names, column.field), append(types, column.field+"="+kind.String())
			if column.Zone != "" {
				further = ", with --zone for their zone"
			} else if column.Ambiguous && !column.Instants {
				further = ", with --time-format for their spelling"
			}
		}
	}
	if len(names) > 0 {
		s.drawn.remark("the texts of '%s' are ordered letter by letter; --type %s orders their values%s", strings.Join(names, "' and '"), strings.Join(types, ","), further)
	}
	for _, at := range s.columnsOf(operands, textFunctions...) {
		if column := &s.drawn.short.columns[at]; column.Figured() && s.input[at].Type.Kind == datatype.KindString && !slices.Contains(names, column.field) {
			s.drawn.remark("the texts of '%s' are ordered letter by letter, so 10 comes before 9; a number that is cut out and cast, "+
				"as in replace(%[1]s, '$', '') AS F64, has its own order, and --type %[1]s=STRING confirms the letters", column.field)
		}
	}
}

// noteDivisions tells of a division that drops its fraction only because the sample had none.
func (s *route) noteDivisions(e model.Expression, env *typing.Environment) {
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		binary, is := part.(*model.Binary)
		if !is || binary.Operator != model.BinaryOperatorDivide {
			return true
		}
		whole := func(env *typing.Environment) bool {
			return env != nil && !slices.ContainsFunc([]model.Expression{binary.Left, binary.Right}, func(side model.Expression) bool {
				typed := typing.Check(new(violation.Report), env, "", side)
				return typed == nil || typed.Facts().Type.Kind >= datatype.KindF32
			})
		}
		if names := s.guessedIntegers(binary); len(names) > 0 && (whole(env) || whole(env.Aggregates)) {
			s.drawn.remark("/ drops the fraction, because the first records have only whole numbers in '%s'; --type %s=F64 keeps it, and --type %s=I64 confirms it",
				strings.Join(names, "' and '"), names[0], strings.Join(names, "=I64,"))
		}
		return true
	})
}

// guessedIntegers returns the columns that would make an expression a float if one of their values had a fraction.
func (s *route) guessedIntegers(e model.Expression) (names []string) {
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		switch part := part.(type) {
		case *model.Cast, *model.TryCast, *model.In, *model.Between:
			return false
		case *model.Call:
			return part.Function != "count" && part.Function != "count_if"
		case *model.Binary:
			return grammar.Compared(part) == nil
		case *model.FieldReference:
			found, assigned := s.guessed[part.Field]
			if part.Scope != model.ScopeOutput || !assigned {
				found = nil
				if slices.ContainsFunc(s.drawn.short.columns, func(c inferred) bool { return c.field == part.Field && c.GuessedInteger() }) {
					found = []string{part.Field}
				}
			}
			for _, name := range found {
				if !slices.Contains(names, name) {
					names = append(names, name)
				}
			}
		}
		return true
	})
	return names
}

// zoned has the index of the zone among the arguments of the functions that take one.
var zoned = map[string]int{"parse_time": 2, "try_parse_time": 2, "format_time": 2, "time_floor": 2, "date_part": 2, "date_trunc": 2, "date_add": 3}

// addZone gives the zone of --zone to the calls that name none.
func (s *route) addZone(e model.Expression) {
	zone := s.drawn.short.Times.Zone
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		if call, is := part.(*model.Call); is && zone != nil && len(call.Arguments) > 0 {
			if called, known := function.Lookup(call.Function); known && len(call.Arguments) == zoned[called.Name] {
				call.Arguments = append(call.Arguments, &model.StringLiteral{Value: zone.Name()})
			}
		}
		return true
	})
}

// textFunctions give a text that may still have the numbers of their argument.
var textFunctions = strings.Fields("lower upper replace regexp_replace regexp_substr regexp_extract split_part substr substring left right ltrim rtrim concat nullif")

// columnsOf returns the indexes of the columns whose values expressions may have as they are, or through some functions.
func (s *route) columnsOf(expressions []model.Expression, through ...string) (columns []int) {
	for _, e := range expressions {
		switch e := e.(type) {
		case *model.FieldReference:
			if at := slices.IndexFunc(s.input, func(f revision.Field) bool { return f.Name == e.Field }); at >= 0 && e.Scope == model.ScopeInput {
				columns = append(columns, at)
			}
		case *model.Call:
			if e.Function == "coalesce" || e.Function == "trim" || slices.Contains(through, e.Function) {
				columns = append(columns, s.columnsOf(e.Arguments, through...)...)
			}
		}
	}
	return columns
}

// readInstant makes an instant of a text that is compared with one, as in at > '2026-02-01'. A column with years that
// DATETIME cannot hold is rather compared as text, which fails no row.
func (s *route) readInstant(sides []*model.Expression) bool {
	wide := slices.ContainsFunc(s.columnsOf(valuesAt(sides)), func(at int) bool { return s.drawn.short.columns[at].Wide() })
	for _, side := range sides {
		if literal, is := (*side).(*model.StringLiteral); is && !wide {
			if at, is := s.drawn.short.Times.Literal(literal.Value); is {
				*side = &model.Cast{Operand: &model.StringLiteral{Value: string(instant.Append(nil, at))}, Target: datatype.KindDatetime}
				return true
			}
		}
	}
	return false
}

// widen adds the casts with which an operator takes numbers of two types, as in q * p, or an instant and a text.
// check types the expression.
func (s *route) widen(e model.Expression, check func(*violation.Report)) {
	first := func() (*failure.TypeMismatch, string) {
		var report violation.Report
		if check(&report); report.Count() == 0 {
			return nil, ""
		}
		mismatch, _ := report.Violations()[0].Failure.(*failure.TypeMismatch)
		return mismatch, failure.Project(report.Violations()[0].Failure)[0].Place.Path
	}
	for mismatch, path := first(); mismatch != nil; mismatch, path = first() {
		var sides []*model.Expression
		model.WalkExpression("", e, func(at string, part model.Expression) bool {
			if at == path {
				sides = sidesOf(part)
			}
			return true
		})
		expected, known := datatype.ParseKind(mismatch.Expected)
		found, other := datatype.ParseKind(mismatch.Found)
		if known && other && (expected == datatype.KindDatetime || found == datatype.KindDatetime) && s.readInstant(sides) {
			continue
		}
		if sides == nil || !known || !other || max(expected, found) > datatype.KindF64 {
			return
		}
		wider, written := typing.Wider(typing.Scalar(expected), typing.Scalar(found)).Kind, valuesAt(sides)
		// The fewest casts come first: that of the first side, of the second, and of all.
		if !slices.ContainsFunc([][2]int{{0, 1}, {1, 2}, {0, len(sides)}}, func(cast [2]int) bool {
			for i, side := range sides {
				if *side = written[i]; i >= cast[0] && i < cast[1] {
					*side = &model.Cast{Operand: written[i], Target: wider}
				}
			}
			still, at := first()
			return still == nil || at != path
		}) {
			for i, side := range sides {
				*side = written[i]
			}
			return
		}
	}
}

// sidesOf returns the places of the operands that must have one type.
func sidesOf(e model.Expression) (sides []*model.Expression) {
	var list []model.Expression
	switch e := e.(type) {
	case *model.Binary:
		sides = []*model.Expression{&e.Left, &e.Right}
	case *model.Between:
		sides = []*model.Expression{&e.Operand, &e.Low, &e.High}
	case *model.In:
		sides, list = []*model.Expression{&e.Operand}, e.Items
	case *model.Call:
		if e.Function == "greatest" || e.Function == "least" || e.Function == "clamp" {
			list = e.Arguments
		}
	}
	for i := range list {
		sides = append(sides, &list[i])
	}
	return sides
}

func valuesAt(sides []*model.Expression) (values []model.Expression) {
	for _, side := range sides {
		values = append(values, *side)
	}
	return values
}
