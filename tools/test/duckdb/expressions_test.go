package duckdb

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
)

// expression is computed for every row. theirs is empty where DuckDB reads ours.
type expression struct{ ours, theirs string }

func computing(name string, expressions ...expression) question {
	q := question{name: name, labels: map[string]string{}}
	var fields, selected []string
	for i, e := range expressions {
		field := fmt.Sprint("v", i)
		q.flags, q.labels[field] = append(q.flags, "--set", field+" = "+e.ours), e.ours
		fields, selected = append(fields, field), append(selected, cmp.Or(e.theirs, e.ours)+" AS "+field)
	}
	q.flags = append(q.flags, "--fields", "id,"+strings.Join(fields, ","))
	q.query = "SELECT id, " + strings.Join(selected, ", ") + " FROM rows ORDER BY id"
	return q
}

func alike(texts ...string) (expressions []expression) {
	for _, text := range texts {
		expressions = append(expressions, expression{ours: text})
	}
	return expressions
}

func filtering(condition string) question {
	return question{name: condition, flags: []string{"--where", condition, "--fields", "id"}, query: "SELECT id FROM rows WHERE " + condition + " ORDER BY id"}
}

func TestOperators(t *testing.T) {
	compare(t, []question{
		computing("comparisons", alike(
			"n <> 2", "k == 'ann'", "x IS NULL", "n + m IS NOT NULL", "l IS NULL",
			"n IN (1, -2, 3)", "n NOT IN (0)", "k IN ('ann', 'cy')", "x IN (0.5, -1, 2.25)", "b IN (TRUE)", "n IN (m, 1)", "s NOT IN (p, k, 'tea')",
			"n BETWEEN -1 AND 3", "x NOT BETWEEN y AND 10", "s BETWEEN 'a' AND p", "t BETWEEN '2026-01-01' AND ts", "n BETWEEN -0.5 AND x",
			"n IS DISTINCT FROM 2", "s IS NOT DISTINCT FROM p", "b IS DISTINCT FROM NULL", "b IS DISTINCT FROM (n > 0)",
			"NOT n = 2", "NOT n IN (1, 2) AND b", "NOT x > y OR NOT k LIKE 'a%'", "NOT n + 1 BETWEEN 0 AND 2", "NOT s IS NULL",
		)...),
		computing("patterns", append(alike(
			"s LIKE 'tea'", "s LIKE 'a%'", "s LIKE '%a'", "s NOT LIKE '%e%'", "s LIKE '%'", "s LIKE '_e%t'", "s ILIKE 'TEA%'", "s NOT ILIKE '%Ö_e'",
		),
			// The backslash escapes, as in PostgreSQL. DuckDB has no escape unless it is named.
			expression{"s LIKE p", `s LIKE p ESCAPE '\'`}, expression{"s ILIKE p", `s ILIKE p ESCAPE '\'`},
		)...),
		computing("casts",
			expression{"CAST(n + m AS STRING)", ""}, expression{"CAST(n IS NULL AS I64)", "CAST(n IS NULL AS BIGINT)"},
			expression{"TRY_CAST(m * 2 AS I8)", "TRY_CAST(m * 2 AS TINYINT)"},
			// DuckDB rounds a fraction that becomes an integer. We cut that of a float, and refuse that of a text.
			expression{"TRY_CAST(x AS U8)", "TRY_CAST(trunc(x) AS UTINYINT)"}, expression{"TRY_CAST(s AS I64)", "TRY_CAST(nullif(s, '1.5') AS BIGINT)"},
			expression{"n * x", ""},
		),
		filtering("n NOT IN (1, 2) AND s LIKE '%a%' OR x BETWEEN 1 AND 2"),
		filtering("NOT k IS DISTINCT FROM 'bob' AND y IS NOT NULL"),
	})
}

func TestFunctions(t *testing.T) {
	compare(t, []question{
		computing("numbers", append(alike(
			// DuckDB rounds the product with a power of ten. That is exact for x, and never near a half for y.
			"round(x, 1)", "round(y, 2)", "round(y, -1)", "round(m, -2)", "trunc(x)", "trunc(n)", "sign(x)", "sign(n)", "sin(y)", "atan2(x, n)", "log2(abs(m) + 1)",
			"greatest(n, m)", "least(x, y, 0)", "greatest(s, k)", "least(t, ts)", "greatest(n, x)",
		),
			// least and greatest skip a null, and clamp does not.
			expression{"clamp(m, -100, 250)", "CASE WHEN m IS NOT NULL THEN least(greatest(m, -100), 250) END"},
			expression{"is_nan(TRY_CAST(s AS F64))", "isnan(TRY_CAST(s AS DOUBLE))"}, expression{"is_finite(TRY_CAST(s AS F64))", "isfinite(TRY_CAST(s AS DOUBLE))"},
		)...),
		computing("texts", append(alike(
			"s || '-' || k", "concat_ws(p, s, k, 'end')", "split(s, ',')", "url_decode(url_encode(s))", "url_decode('%41+' || k)", "sha256(s)",
		),
			expression{"join(split(s, ','), '+')", "array_to_string(split(s, ','), '+')"},
			// An empty delimiter leaves the text whole, as it does in split_part. DuckDB gives its characters, and the whole text for null.
			expression{"split(s, p)", "CASE WHEN p = '' AND s IS NOT NULL THEN [s] WHEN p IS NOT NULL THEN split(s, p) END"},
			// Without a match DuckDB gives an empty text.
			expression{"regexp_extract(s, '([a-z]+)-?([0-9]+)', 2)", "nullif(regexp_extract(s, '([a-z]+)-?([0-9]+)', 2), '')"},
		)...),
		computing("lists",
			expression{"contains(l, n)", ""}, expression{"contains(split(s, ','), 'b')", ""},
			expression{"min(l)", "list_min(l)"}, expression{"max(split(s, ','))", "list_max(split(s, ','))"}, expression{"mean(l)", "list_avg(l)"},
			// Lists count from 0, and the last argument is a length.
			expression{"slice(l, 1, abs(n))", "list_slice(l, 2, 1 + abs(n))"},
		),
	})
}

func TestDates(t *testing.T) {
	units := []string{"year", "quarter", "month", "week", "day", "hour", "minute", "second"}
	var questions []question
	for _, zone := range []string{"UTC", "Europe/Berlin", "Asia/Kathmandu"} {
		var expressions []expression
		for _, part := range append([]string{"dow", "isodow", "doy", "isoyear"}, units...) {
			expressions = append(expressions, expression{fmt.Sprintf("date_part('%s', t, '%s')", part, zone), fmt.Sprintf("date_part('%s', t)", part)})
		}
		for _, unit := range units {
			start, added := fmt.Sprintf("date_trunc('%s', t)", unit), fmt.Sprintf("t + n * INTERVAL 1 %s", unit)
			if unit == "hour" {
				// An hour that the clocks show twice is two hours for us. DuckDB lets the first begin with the second.
				start = fmt.Sprintf("CASE WHEN %[1]s > t THEN %[1]s - INTERVAL 1 hour ELSE %[1]s END", start)
			}
			if unit != "hour" && unit != "minute" && unit != "second" {
				// Of a time that the clocks show twice we take the first, and DuckDB the second.
				added = fmt.Sprintf("CASE WHEN n != 0 AND (%[1]s - INTERVAL 1 hour)::TIMESTAMP = (%[1]s)::TIMESTAMP THEN %[1]s - INTERVAL 1 hour ELSE %[1]s END", added)
			}
			expressions = append(expressions,
				expression{fmt.Sprintf("date_trunc('%s', t, '%s')", unit, zone), "timezone('UTC', " + start + ")"},
				expression{fmt.Sprintf("date_add('%s', n, t, '%s')", unit, zone), "timezone('UTC', " + added + ")"})
		}
		q := computing(zone, expressions...)
		q.zone = zone
		questions = append(questions, q)
	}
	compare(t, questions)
}
