package typing

import (
	"slices"
	"strings"

	"nervix/generated/failure"
)

// habits are the names that people bring from SQL, with what NSPL writes instead. NAME stands for the one that was written.
var habits = []struct{ names, advice string }{
	{"cast try_cast convert", "a cast is written n AS STRING, CAST(a + b AS STRING) or TRY_CAST(text AS I64)"},
	{"secret", "secret('name') stands only as the first argument of hmac_sha256"},
	{"lag lead", "in a window processor with WIDTH 2 MESSAGES STEP 1 MESSAGES, first(x) is the earlier value and last(x) the later one; a branch takes the place of PARTITION BY"},
	{"row_number rank dense_rank", "the route of a window processor numbers its groups with ORDER BY x DESC LIMIT 3 RANK AS place; a deduplicator keeps the first row of each key"},
	{"first_value any_value arbitrary", "write first(x) in a window processor"},
	{"last_value", "write last(x) in a window processor"},
	{"max_by argmax", "write arg_max(x, by)"},
	{"min_by argmin", "write arg_min(x, by)"},
	{"variance", "write var_samp(x) or var_pop(x)"},
	{"quantile quantile_cont quantile_disc percentile_cont percentile_disc approx_quantile", "write percentile(x, 95) or approx_percentile(x, 95)"},
	{"string_agg group_concat listagg", "write join(collect(x), ',')"},
	{"array_agg list collect_list", "write collect(x)"},
	{"unnest explode", "a junction makes a row of each element with FROM relay UNNEST list AS element"},
	{"array_length list_length cardinality size", "write count(list)"},
	{"len", "write length(text) or count(list)"},
	{"ifnull nvl isnull", "write coalesce(x, y), or x IS NULL"},
	{"iif iff", "write IF p THEN x ELSE y END"},
	{"mod", "write x % y"},
	{"log10", "write log(x)"},
	{"instr position locate charindex", "write strpos(text, part)"},
	{"regexp_matches rlike regexp", "write regexp_like(text, 'pattern')"},
	{"string_split str_split", "write split(text, ',')"},
	{"json_extract json_extract_string get_json_object json_query", "write JSON_VALUE(doc, '$.key' AS STRING)"},
	{"extract datepart", "write date_part('hour', t)"},
	{"year quarter month week day hour minute second", "write date_part('NAME', t)"},
	{"dayofweek weekday", "write date_part('dow', t), in which Sunday is 0"},
	{"date to_date", "write date_trunc('day', t) for the start of a day, or parse_time(text, '%F') to read one"},
	{"datediff date_diff timestampdiff timestamp_diff age", "write time_diff(later, earlier, '1s'), which counts whole spans"},
	{"dateadd timestampadd date_sub", "write time_add(t, '1h'), time_sub(t, '1h') or date_add('month', 1, t)"},
	{"to_char date_format", "write format_time(t, '%Y-%m-%d')"},
	{"to_timestamp from_unixtime", "write from_epoch(seconds) or parse_time(text, '%Y-%m-%d %H:%M:%S')"},
	{"epoch epoch_ms unix_timestamp", "write to_epoch(t), to_epoch_ms(t), from_epoch(n) or from_epoch_ms(n)"},
	{"time_bucket date_bin tumble tumble_start hop", "write time_floor(t, '5m'), or window_start() in a window processor with WIDTH 5m ALIGNED"},
	{"current_timestamp getdate", "write now()"},
	{"current_date today", "write date_trunc('day', now())"},
	{"uuid gen_random_uuid", "write uuid_v4()"},
}

// habit returns the advice for a name of SQL; empty for any other.
func habit(name string) string {
	for _, known := range habits {
		if slices.Contains(strings.Fields(known.names), name) {
			return strings.ReplaceAll(known.advice, "NAME", name)
		}
	}
	return ""
}

// listedFields bounds the names in one advice.
const listedFields = 12

// unknownField returns the failure of a name with the nearest one, or else with those that can be read.
func unknownField(name, near string, readable []string) *failure.UnknownIdentifier {
	fault := &failure.UnknownIdentifier{Name: name, Suggestion: near}
	switch {
	case near != "":
		fault.Advice = "did you mean '" + near + "'?"
	case strings.HasPrefix(name, "current_") && habit(name) != "":
		fault.Advice = habit(name)
	case len(readable) > listedFields:
		fault.Advice = "fields here: " + strings.Join(readable[:listedFields], ", ") + ", …"
	case len(readable) > 0:
		fault.Advice = "fields here: " + strings.Join(readable, ", ")
	}
	return fault
}
