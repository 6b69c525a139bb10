package script_test

import (
	"fmt"
	"math"
	"math/big"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/columnar"
	"nervix/runtime/program"
)

var scalars = []string{"u8", "i8", "u16", "i16", "u32", "i32", "u64", "i64", "f32", "f64", "bool", "String", "Timestamp"}

func columnName(t datatype.Type) string {
	if t.Element != nil {
		return "Vec" + columnName(*t.Element)
	}
	name := t.Kind.String()
	return name[:1] + strings.ToLower(name[1:]) + "Column"
}

// samples returns values at the edges of a type.
func samples(t datatype.Type) []any {
	switch size := 8 * columnar.Width(t.Kind); t.Kind {
	case datatype.KindVec:
		return []any{[]any{}, []any{"a"}, []any{"ab", ""}, []any{"b", "c", "a"}}
	case datatype.KindString:
		return []any{"", "a", " ab\t", "é 12 b345", "\u00a0b"}
	case datatype.KindBool:
		return []any{true, false}
	case datatype.KindF32:
		return []any{0.0, math.Copysign(0, -1), 3.0, -0.5, float64(math.MaxFloat32), math.Inf(-1), math.NaN()}
	case datatype.KindF64:
		return []any{0.0, math.Copysign(0, -1), 3.0, 0.1, math.MaxFloat64, math.Inf(1), math.NaN()}
	case datatype.KindU8, datatype.KindU16, datatype.KindU32, datatype.KindU64:
		return []any{uint64(0), uint64(1), uint64(3), uint64(100), uint64(math.MaxUint64) >> (64 - size)}
	default:
		return []any{int64(0), int64(-1), int64(3), int64(100), int64(math.MaxInt64) >> (64 - size), int64(math.MinInt64) >> (64 - size)}
	}
}

// columnCase is a body over the columns a, b and c, with what it means for one row: a value or a failure.Code. The oracle
// also gets the first argument of all rows that the function sees.
type columnCase struct {
	body      string
	returns   datatype.Type
	arguments []datatype.Type
	oracle    func(row, first []any) any
}

func (c columnCase) function() *model.UDF {
	var parameters []string
	for i, t := range c.arguments {
		parameters = append(parameters, fmt.Sprintf("%c: %s", 'a'+i, columnName(t)))
	}
	m := function(fmt.Sprintf("fn f(%s) -> %s { %s }", strings.Join(parameters, ", "), columnName(c.returns), c.body), c.returns, true, c.arguments...)
	m.Volatile = true
	return m
}

func strict(oracle func(row []any) any) func(row, first []any) any {
	return func(row, _ []any) any {
		if slices.ContainsFunc(row, func(value any) bool { return value == nil }) {
			return nil
		}
		return oracle(row)
	}
}

func exact(value any) *big.Int {
	if unsigned, is := value.(uint64); is {
		return new(big.Int).SetUint64(unsigned)
	}
	return big.NewInt(value.(int64))
}

// compute is the oracle of the methods of numbers.
func compute(t datatype.Type, name string, a, b any) any {
	if x, isFloat := a.(float64); isFloat {
		y := b.(float64)
		if name == "div" && y == 0 {
			return failure.CodeDivisionByZero
		}
		return map[string]any{"add": x + y, "sub": x - y, "mul": x * y, "div": x / y, "eq": x == y, "lt": x < y, "gt": x > y}[name]
	}
	x, y, beyond := exact(a), exact(b), failure.CodeOverflow
	switch name {
	case "add":
		x.Add(x, y)
	case "sub":
		x.Sub(x, y)
	case "mul":
		x.Mul(x, y)
	case "div":
		if beyond = failure.CodeDivisionByZero; y.Sign() == 0 {
			return beyond
		}
		x.Quo(x, y)
	default:
		return x.Cmp(y) == map[string]int{"lt": -1, "gt": 1}[name]
	}
	edges := samples(t)
	if _, unsigned := a.(uint64); unsigned && x.Sign() >= 0 && x.Cmp(exact(edges[4])) <= 0 {
		return x.Uint64()
	} else if !unsigned && x.Cmp(exact(edges[5])) >= 0 && x.Cmp(exact(edges[4])) <= 0 {
		return x.Int64()
	}
	return beyond
}

func numberCases(t datatype.Type) (cases []columnCase) {
	for _, name := range []string{"add", "sub", "mul", "div", "eq", "lt", "gt"} {
		returns := t
		if len(name) == 2 {
			returns = truth
		}
		cases = append(cases, columnCase{"a." + name + "(b)", returns, []datatype.Type{t, t}, strict(func(row []any) any { return compute(t, name, row[0], row[1]) })})
		for _, value := range samples(t)[:4] {
			literal := fmt.Sprint(value)
			if _, isFloat := value.(float64); isFloat {
				literal = fmt.Sprintf("%f", value)
			}
			cases = append(cases, columnCase{"a." + name + "_s(" + literal + ")", returns, []datatype.Type{t}, strict(func(row []any) any { return compute(t, name, row[0], value) })})
		}
	}
	isNaN := func(value any) bool { return compute(t, "eq", value, value) == false }
	for name, better := range map[string]string{"min": "lt", "max": "gt"} {
		cases = append(cases, columnCase{"match a." + name + "() { Some(n) => a.eq_s(n), None => a.eq(a) }", truth, []datatype.Type{t}, func(row, first []any) any {
			if row[0] == nil {
				return nil
			}
			return !isNaN(row[0]) && !slices.ContainsFunc(first, func(other any) bool {
				return other != nil && (compute(t, better, other, row[0]) == true || name == "max" && isNaN(other))
			})
		}})
	}
	return cases
}

func columnCases() []columnCase {
	one := func(t datatype.Type) []datatype.Type { return []datatype.Type{t} }
	either := func(condition bool, yes, no any) any {
		if condition {
			return yes
		}
		return no
	}
	digits := regexp.MustCompile(`(\d)\d+`)
	cases := []columnCase{
		{"a.cast_f64()", scalar(datatype.KindF64), one(i64), strict(func(row []any) any { return float64(row[0].(int64)) })},
		{"a.and(b)", truth, []datatype.Type{truth, truth}, strict(func(row []any) any { return row[0] == true && row[1] == true })},
		{"a.or(b)", truth, []datatype.Type{truth, truth}, strict(func(row []any) any { return row[0] == true || row[1] == true })},
		{"a.not()", truth, one(truth), strict(func(row []any) any { return row[0] == false })},
		{"a.select(b, c)", text, []datatype.Type{truth, text, text}, func(row, _ []any) any { return either(row[0] == true, row[1], row[2]) }},
		{"a.trim()", text, one(text), strict(func(row []any) any { return strings.TrimSpace(row[0].(string)) })},
		{`a.contains_s("b")`, truth, one(text), strict(func(row []any) any { return strings.Contains(row[0].(string), "b") })},
		{`a.contains_s("")`, truth, one(text), strict(func([]any) any { return true })},
		{`a.regexp_replace("(\\d)\\d+", "<${1}>")`, text, one(text), strict(func(row []any) any { return digits.ReplaceAllString(row[0].(string), "<${1}>") })},
		{`a.contains_s("a")`, truth, one(vec(text)), strict(func(row []any) any { return slices.Contains(row[0].([]any), "a") })},
		{"coalesce(a, b)", text, []datatype.Type{text, text}, func(row, _ []any) any { return either(row[0] != nil, row[0], row[1]) }},
		{"coalesce(a.trim(), b).trim()", text, []datatype.Type{text, text}, func(row, _ []any) any {
			return strict(func(row []any) any { return strings.TrimSpace(row[0].(string)) })([]any{either(row[0] != nil, row[0], row[1])}, nil)
		}},
		{`when_s(a, "a").when_s(b, "").otherwise_s("c")`, text, []datatype.Type{truth, truth}, func(row, _ []any) any {
			return either(row[0] == true, "a", either(row[1] == true, "", "c"))
		}},
		{`reject_where_s(a, "no"); b`, text, []datatype.Type{truth, text}, func(row, _ []any) any { return either(row[0] == true, failure.CodeInvalidArgument, row[1]) }},
		{
			`let out = ColumnBuilder.bool(a.len()); let i = 0;
			while i < a.len() { match a.get(i) { Some(s) => out.push(s.ends_with("b")), None => out.push_null() } i += 1; }
			if a.get(i) != None { 1 / 0; }
			out.finish()`,
			truth, one(text), strict(func(row []any) any { return strings.HasSuffix(row[0].(string), "b") }),
		},
	}
	for kind := range datatype.KindF64 + 1 {
		cases = append(cases, numberCases(scalar(kind))...)
	}
	// Only now() makes a Timestamp.
	instants := columnCase{"a.lt_s(now())", truth, one(scalar(datatype.KindDatetime)), strict(func(row []any) any { return row[0].(int64) < 42 })}
	return append(cases, instants)
}

// Each method of a column gives for each row what its oracle gives for that row alone: with nulls, with rows that the
// function does not see, with constant arguments, and on a machine that has run all others before.
func TestColumnMethodsAgreeWithOracle(t *testing.T) {
	random, machine := rand.New(rand.NewPCG(1, 2)), new(program.Machine)
	for _, c := range columnCases() {
		for round, rows := range []int{1, 3, 64, 65, 130, 200, 9, 70} {
			m := c.function()
			subject := call{m: m, machine: machine}
			for i, t := range c.arguments {
				m.Arguments[i].Optional = round&1 == 0
				choices, column := samples(t), make([]any, rows)
				if round != 2 && round != 3 {
					choices = append(choices, nil)
				}
				if i > 0 && round >= 6 {
					column = column[:1]
				}
				for row := range column {
					column[row] = choices[random.IntN(len(choices))]
				}
				subject.columns = append(subject.columns, column)
			}
			var selected [][]any
			var first []any
			for row := range rows {
				if round >= 4 && round <= 6 {
					if row > 0 && random.IntN(4) == 0 {
						continue
					}
					subject.selection = append(subject.selection, int32(row))
				}
				var values []any
				for _, column := range subject.columns {
					values = append(values, column[row%len(column)])
				}
				if round&1 == 1 && slices.ContainsFunc(values, func(value any) bool { return value == nil }) {
					values = nil
				} else {
					first = append(first, values[0])
				}
				selected = append(selected, values)
			}
			var wanted []string
			for _, values := range selected {
				var result any
				if values != nil {
					result = c.oracle(values, first)
				}
				if code, fails := result.(failure.Code); fails {
					wanted = append(wanted, string(code))
				} else {
					wanted = append(wanted, shown(c.returns, result)...)
				}
			}
			results, _, err := subject.run(t)
			require.NoError(t, err, m.Code)
			require.Equal(t, wanted, results, "%s in round %d", m.Code, round)
		}
	}
}
