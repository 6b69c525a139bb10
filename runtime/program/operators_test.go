package program

import (
	"crypto/hmac"
	"crypto/sha256"
	"fmt"
	"math"
	"math/big"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/function"
)

func testSecret(name string) (string, error) { return "key of " + name, nil }

var (
	likePatterns = []string{"%", "", "%%", "he%", "%o", "%l%", "hello", "_", "h_l%o", "%.%.%", "STRA_E", "日_語", `1\_000`, `%\`, "%a%a", "É%"}
	dateUnits    = []string{"year", "quarter", "month", "week", "day", "hour", "minute", "second"}
	dateParts    = append([]string{"dow", "isodow", "doy", "isoyear"}, dateUnits...)
)

// operator draws an operator of SQL, or one of the functions that came with them.
func (g *generator) operator(kind datatype.Kind, depth int) *expr {
	sub := func(kind datatype.Kind) *expr { return g.expr(kind, depth) }
	either := func(names ...string) string { return names[g.IntN(len(names))] }
	several := func(kind datatype.Kind) (list []*expr) {
		for range 2 + g.IntN(4) {
			list = append(list, sub(kind))
		}
		return list
	}
	other, number := g.pick(scalarKinds), g.pick(numericKinds)
	choices := []func() *expr{
		func() *expr { return &expr{kind: kind, op: "try", args: []*expr{sub(other)}} },
		func() *expr { return call(either("greatest", "least"), several(kind)...) },
		func() *expr { return call(either("min", "max"), g.listOf(kind, depth)) },
	}
	add := func(more ...func() *expr) { choices = append(choices, more...) }
	if kind <= kF64 {
		add(func() *expr { return call(either("trunc", "sign"), sub(kind)) },
			func() *expr { return call("round", sub(kind), g.count()) },
			func() *expr { return call("clamp", sub(kind), sub(kind), sub(kind)) })
	}
	switch kind {
	case kBool:
		ordered := g.pick(orderedKinds)
		add(func() *expr { return call("in", several(other)...) },
			func() *expr {
				return call("in", sub(other), literal(other, g.value(other)), literal(other, g.value(other)))
			},
			func() *expr { return call("between", sub(ordered), sub(ordered), sub(ordered)) },
			func() *expr { return call("is_distinct", sub(other), sub(other)) },
			func() *expr { return call(either("like", "ilike"), sub(kText), text(either(likePatterns...))) },
			func() *expr { return call(either("like", "ilike"), sub(kText), sub(kText)) },
			func() *expr { return call(either("is_nan", "is_finite"), sub(number)) },
			func() *expr { return call("contains", g.listOf(other, depth), sub(other)) })
	case kText:
		add(func() *expr { return call("concatenate", sub(kText), sub(kText)) },
			func() *expr { return call("concat_ws", several(kText)...) },
			func() *expr { return call("join", call("split", sub(kText), g.leaf(kText)), sub(kText)) },
			func() *expr { return call("join", g.listOf(kText, depth), sub(kText)) },
			func() *expr { return call(either("sha256", "lower_unicode", "upper_unicode"), sub(kText)) },
			func() *expr { return call("hmac_sha256", text("hook"), sub(kText)) },
			func() *expr {
				return call("url_decode", call("concatenate", text(either("%", "%4", "%c3", "%C3%A9+")), sub(kText)))
			},
			func() *expr { return call("regexp_extract", sub(kText), g.pattern(sub), g.count()) })
	case kF64:
		add(func() *expr { return call(either("sin", "log2", "radians", "degrees"), sub(number)) }, func() *expr { return call("pi") },
			func() *expr { return call("atan2", sub(number), sub(kF64)) },
			func() *expr { return call("mean", g.listOf(number, depth)) })
	case kI64:
		add(func() *expr { return call("date_part", text(either(dateParts...)), sub(kTime)) })
	case kTime:
		add(func() *expr { return call("date_trunc", text(either(dateUnits...)), sub(kTime)) },
			func() *expr { return call("date_add", text(either(dateUnits...)), g.count(), sub(kTime)) })
	}
	return choices[g.IntN(len(choices))]()
}

// operator evaluates what generator.operator draws.
func (o *oracle) operator(e *expr, args []any) (value any, known bool) {
	test := func(op string, a, b any) any {
		if a == nil || b == nil {
			return nil
		}
		return compare(op, a, b)
	}
	present := func(list []any) []any {
		return slices.DeleteFunc(slices.Clone(list), func(v any) bool { return v == nil })
	}
	switch id := e.function.ID; id {
	case function.In:
		value = false
		for _, item := range args[1:] {
			value = kleene("OR", value, test("=", args[0], item))
		}
		return value, true
	case function.Between:
		return kleene("AND", test(">=", args[0], args[1]), test("<=", args[0], args[2])), true
	case function.IsDistinct:
		return test("!=", args[0], args[1]) == true || (args[0] == nil) != (args[1] == nil), true
	case function.Greatest, function.Least:
		return extremeValue(present(args), id == function.Greatest), true
	case function.ConcatWS:
		if args[0] == nil {
			return nil, true
		}
		return joinedTexts(present(args[1:]), args[0]), true
	}
	if e.function.ID == function.Pi {
		return math.Pi, true
	}
	if slices.ContainsFunc(args, func(v any) bool { return v == nil }) || len(args) == 0 {
		return nil, false
	}
	return o.strictOperator(e, args)
}

func (o *oracle) strictOperator(e *expr, args []any) (value any, known bool) {
	list, isList := args[0].([]any)
	s, _ := args[0].(string)
	switch id := e.function.ID; id {
	case function.Concatenate:
		return s + args[1].(string), true
	case function.Like, function.ILike:
		return likeByRegexp(s, args[1].(string), id == function.ILike), true
	case function.LowerUnicode:
		return strings.ToLower(s), true
	case function.UpperUnicode:
		return strings.ReplaceAll(strings.ToUpper(s), "ß", "ẞ"), true
	case function.Split:
		if args[1] == "" {
			return []any{s}, true
		}
		for part := range strings.SplitSeq(s, args[1].(string)) {
			list = append(list, part)
		}
		return list, true
	case function.Join:
		return joinedTexts(list, args[1]), true
	case function.URLDecode:
		if plain, err := url.PathUnescape(s); err == nil && utf8.ValidString(plain) {
			return plain, true
		}
		return o.fail("invalid_argument"), true
	case function.SHA256:
		return fmt.Sprintf("%x", sha256.Sum256([]byte(s))), true
	case function.HMACSHA256:
		hash := hmac.New(sha256.New, []byte("key of "+s))
		hash.Write([]byte(args[1].(string)))
		return fmt.Sprintf("%x", hash.Sum(nil)), true
	case function.RegexpExtract:
		pattern, err := regexp.Compile(args[1].(string))
		group := small(args[2])
		if err != nil || group < 0 || group > pattern.NumSubexp() {
			return o.fail("invalid_argument"), true
		}
		if at := pattern.FindStringSubmatchIndex(s); at != nil && at[2*group] >= 0 {
			return s[at[2*group]:at[2*group+1]], true
		}
		return nil, true
	case function.Contains:
		return isList && slices.ContainsFunc(list, func(v any) bool { return compare("=", v, args[1]) == true }), isList
	case function.ListMin, function.ListMax:
		return extremeValue(list, id == function.ListMax), true
	case function.ListMean:
		if len(list) == 0 {
			return nil, true
		}
		sum := 0.0
		for _, element := range list {
			sum += asFloat(element)
		}
		return o.finite(sum/float64(len(list)), kF64), true
	case function.Slice:
		return sliced(list, args[1], args[2]), true
	case function.DatePart, function.DateTrunc, function.DateAdd:
		return o.calendar(id, s, args), true
	}
	return o.numberOperator(e, args)
}

func (o *oracle) numberOperator(e *expr, args []any) (value any, known bool) {
	switch e.function.ID {
	case function.Radians:
		return o.finite(asFloat(args[0])*(math.Pi/180), kF64), true
	case function.Degrees:
		return o.finite(asFloat(args[0])*(180/math.Pi), kF64), true
	case function.Sin:
		return o.finite(math.Sin(asFloat(args[0])), kF64), true
	case function.Log2:
		return o.finite(logarithm(2, asFloat(args[0])), kF64), true
	case function.Atan2:
		return o.finite(math.Atan2(asFloat(args[0]), asFloat(args[1])), kF64), true
	case function.IsNaN:
		return notNumber(args[0]), true
	case function.IsFinite:
		return !notNumber(args[0]) && !math.IsInf(asFloat(args[0]), 0), true
	case function.Trunc:
		if !isFloat(e.kind) {
			return args[0], true
		}
		return o.finite(math.Trunc(asFloat(args[0])), e.kind), true
	case function.Sign:
		if notNumber(args[0]) {
			return o.fail("invalid_argument"), true
		}
		return o.cast(int64(big.NewFloat(asFloat(args[0])).Sign()), kI64, e.kind), true
	case function.Clamp:
		if slices.ContainsFunc(args, notNumber) || compare(">", args[1], args[2]) == true {
			return o.fail("invalid_argument"), true
		}
		if isFloat(e.kind) {
			return floatOf(math.Min(math.Max(asFloat(args[0]), asFloat(args[1])), asFloat(args[2])), e.kind), true
		}
		return extremeValue([]any{extremeValue(args[:2], true), args[2]}, false), true
	case function.Round:
		if len(args) == 2 {
			return o.rounded(args[0], small(args[1]), e.kind), true
		}
	}
	return nil, false
}

func notNumber(value any) bool {
	single, _ := value.(float32)
	double, _ := value.(float64)
	return math.IsNaN(float64(single)) || math.IsNaN(double)
}

func extremeValue(list []any, greatest bool) (best any) {
	less := func(a, b any) bool {
		if _, truth := a.(bool); truth {
			return a == false && b == true
		}
		return compare("<", a, b) == true || notNumber(b) && !notNumber(a)
	}
	for _, value := range list {
		if best == nil || greatest && less(best, value) || !greatest && less(value, best) {
			best = value
		}
	}
	return best
}

func joinedTexts(list []any, separator any) string {
	texts := make([]string, len(list))
	for i := range list {
		texts[i] = list[i].(string)
	}
	return strings.Join(texts, separator.(string))
}

func sliced(list []any, first, count any) []any {
	from, _ := asInteger(first)
	n, _ := asInteger(count)
	if !n.IsInt64() {
		n.SetInt64(math.MaxInt64)
	}
	kept := []any{}
	for i, element := range list {
		if at := big.NewInt(int64(i)); at.Cmp(from) >= 0 && at.Cmp(new(big.Int).Add(from, n)) < 0 {
			kept = append(kept, element)
		}
	}
	return kept
}

// rounded rounds the decimal digits of a number, of which a float has at most 1,074 behind the point.
func (o *oracle) rounded(value any, digits int, kind datatype.Kind) any {
	var written string
	if n, whole := asInteger(value); whole {
		written = n.String() + "." + strings.Repeat("0", 1100)
	} else if x := asFloat(value); x-x != 0 {
		return o.fail("invalid_argument")
	} else {
		written = strconv.FormatFloat(x, 'f', 1100, 64)
	}
	written, negative := strings.CutPrefix(written, "-")
	all := strings.Repeat("0", 500) + strings.Replace(written, ".", "", 1)
	digits = min(max(digits, -400), 1090)
	cut := len(all) - 1100 + digits
	kept, _ := new(big.Int).SetString(all[:cut], 10)
	if all[cut] >= '5' {
		kept.Add(kept, big.NewInt(1))
	}
	result := fmt.Sprintf("%s%se%d", map[bool]string{true: "-"}[negative], kept, -digits)
	if isFloat(kind) {
		x, _ := strconv.ParseFloat(result, 64)
		return o.finite(x, kind)
	}
	exact, _ := new(big.Rat).SetString(result)
	return o.fit(exact.Num(), kind, "overflow")
}

// calendar evaluates the functions about dates in UTC; tools/test/duckdb and package instant have the zones.
func (o *oracle) calendar(id function.ID, unit string, args []any) any {
	at := time.Unix(0, args[len(args)-1].(int64)).UTC()
	year, month, day := at.Date()
	isoYear, week := at.ISOWeek()
	monday := (int(at.Weekday()) + 6) % 7
	date := func(month time.Month, day int) time.Time { return time.Date(year, month, day, 0, 0, 0, 0, time.UTC) }
	switch id {
	case function.DatePart:
		return int64(map[string]int{
			"year": year, "quarter": int(month-1)/3 + 1, "month": int(month), "week": week, "day": day, "hour": at.Hour(), "minute": at.Minute(),
			"second": at.Second(), "dow": int(at.Weekday()), "isodow": monday + 1, "doy": at.YearDay(), "isoyear": isoYear,
		}[unit])
	case function.DateTrunc:
		at = map[string]time.Time{
			"year": date(1, 1), "quarter": date((month-1)/3*3+1, 1), "month": date(month, 1), "week": date(month, day-monday), "day": date(month, day),
			"hour": at.Truncate(time.Hour), "minute": at.Truncate(time.Minute), "second": at.Truncate(time.Second),
		}[unit]
	default:
		n := small(args[1])
		if n > 1000 || n < -1000 {
			return o.fail("overflow")
		}
		if months := map[string]int{"year": 12, "quarter": 3, "month": 1}[unit]; months > 0 {
			for at = at.AddDate(0, n*months, 0); at.Day() != day && at.Day() < 4; {
				at = at.AddDate(0, 0, -1)
			}
		}
		at = at.Add(time.Duration(n) * map[string]time.Duration{"week": 168 * time.Hour, "day": 24 * time.Hour, "hour": time.Hour, "minute": time.Minute, "second": time.Second}[unit])
	}
	n := new(big.Int).Mul(big.NewInt(at.Unix()), big.NewInt(1e9))
	return o.fit(n.Add(n, big.NewInt(int64(at.Nanosecond()))), kI64, "overflow")
}

func likeByRegexp(text, pattern string, caseless bool) bool {
	if caseless {
		text, pattern = strings.ToLower(text), strings.ToLower(pattern)
	}
	translated := regexp.MustCompile(`(?s)\\.|.`).ReplaceAllStringFunc(pattern, func(part string) string {
		switch {
		case part == "%":
			return ".*"
		case part == "_":
			return "."
		case part != `\`:
			part = strings.TrimPrefix(part, `\`)
		}
		return regexp.QuoteMeta(part)
	})
	return regexp.MustCompile("(?s)^" + translated + "$").MatchString(text)
}

func FuzzLike(f *testing.F) {
	for _, pattern := range likePatterns {
		f.Add(`hello.1_000.a\`, pattern, len(pattern)%2 == 0)
	}
	f.Fuzz(func(t *testing.T, text, pattern string, caseless bool) {
		if fits, _ := like([]byte(text), []byte(pattern), caseless); utf8.ValidString(text) && utf8.ValidString(pattern) {
			require.Equal(t, likeByRegexp(text, pattern, caseless), fits)
		}
	})
}

func TestLikeGivesUpOnQuadraticWork(t *testing.T) {
	_, steps := like([]byte(strings.Repeat("a", 1<<20)), []byte("%"+strings.Repeat("a", 1<<19)+"b"), false)
	require.Greater(t, steps, maximumLikeSteps)
	require.Less(t, steps, maximumLikeSteps+1<<20)
}

func TestRoundTakesTheStoredValue(t *testing.T) {
	for _, x := range []float64{2.675, 0.125, 1.005, 0.285, 1250, 2.5e-5, 1e23, 4503599627370497.0 / 1024, 0.49999999999999994, 5e-324, math.MaxFloat64} {
		for digits := -25; digits <= 25; digits++ {
			for _, x := range []float64{x, -x, math.Nextafter(x, 0)} {
				require.Equal(t, new(oracle).rounded(x, digits, kF64), roundDecimals(x, int64(digits)), "round(%v, %d)", x, digits)
			}
		}
	}
}

func operatorBenchmarks() map[function.ID]measured {
	n, x, at, zone := leftOf(kI64), leftOf(kF64), leftOf(kTime), text("Europe/Berlin")
	all := map[function.ID]measured{}
	for id, arguments := range map[function.ID][]*expr{
		function.Concatenate: {words(), words()}, function.In: {rightOf(kI64), i64(1), i64(5), i64(7)}, function.Between: {n, i64(0), rightOf(kI64)},
		function.IsDistinct: {n, rightOf(kI64)}, function.Like: {words(), text("%jumps%")}, function.ILike: {words(), text("%JUMPS_over%")},
		function.Trunc: {x}, function.Sign: {x}, function.Sin: {x}, function.Atan2: {x, unit()}, function.Log2: {x},
		function.Greatest: {n, rightOf(kI64)}, function.Least: {words(), foreign()}, function.Clamp: {x, f64(20), f64(90)},
		function.IsNaN: {x}, function.IsFinite: {x}, function.Radians: {x}, function.Degrees: {x}, function.Pi: nil,
		function.LowerUnicode: {words()}, function.UpperUnicode: {words()},
		function.Split: {words(), text(" ")}, function.Join: {tags(), text(",")}, function.ConcatWS: {text(","), words(), digits()},
		function.URLDecode: {words()}, function.SHA256: {words()}, function.HMACSHA256: {text("hook"), words()},
		function.RegexpExtract: {words(), text("([0-9]+) lazy"), i64(1)},
		function.ListMin:       {numbers()}, function.ListMax: {tags()}, function.ListMean: {numbers()}, function.Slice: {numbers(), i64(1), i64(2)},
		function.DatePart: {text("hour"), at, zone}, function.DateTrunc: {text("month"), at, zone}, function.DateAdd: {text("month"), i64(1), at, zone},
	} {
		all[id] = measured{arguments: arguments}
	}
	return all
}
