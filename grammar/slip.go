package grammar

import (
	"regexp"
	"strings"
	"sync"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/nspl"
	"nervix/grammar/follow"
)

// A slip is a habit of SQL within a statement, with what NSPL writes instead.
//
// Its pattern is matched against the outline of the statement: words in lower case and marks, with a blank behind each. A string
// is ', a number is 0, and @ stands before the token at which the statement cannot go on.
type slip struct {
	pattern *regexp.Regexp
	// where is a token that must be possible at the mistake; 0 for any.
	where int
	// instead may name the groups of the pattern, as in ${1}.
	instead string
}

func habitual(pattern string, where int, instead string) slip {
	return slip{regexp.MustCompile(pattern), where, instead}
}

// These patterns begin a statement of one kind.
const (
	creating   = `^create (?:or replace |if not exists )?(?:attached |detached )?`
	inJoin     = creating + `join .*`
	inWindow   = creating + `window processor .*`
	inIngestor = creating + `ingestor .*`
	inEmitter  = creating + `emitter .*`
	inJunction = creating + `junction .*`
)

const (
	windowForms = "WIDTH 1m ALIGNED GROUP BY k for each minute, or WIDTH ALL GROUP BY k EMIT EACH 1s for totals that update"
	joinSides   = "a bare name for a field of the left row, and right.name for one of the right row"
	assigning   = "SET name = expression, since AS only casts; INHERIT a, b copies fields"
)

// slips are tried in their order.
var slips = sync.OnceValue(func() []slip {
	return []slip{
		// Expressions.
		habitual(`@ :: `, 0, "x AS I64 or CAST(x AS I64), with a type such as I64, F64, STRING or DATETIME"),
		habitual(`as @ date `, nspl.NsplLexerUINT8, "date_trunc('day', t) for the day of an instant, or parse_time(text, '%F') for a text"),
		habitual(`\b(?:width|step|gap|within|lateness|max time|each|ttl) @ (?:interval|') `, 0, "a duration without quotes, such as 10m or 1h"),
		habitual(inJoin+`interval @ ['0] `, 0, "MATCH WITHIN 10m AFTER or BEFORE behind ON for the span of the join, or time_add(t, '1h') for an instant"),
		habitual(`interval @ ['0] `, 0, "time_add(t, '1h') or time_sub(t, '1h'), or date_add('month', 1, t)"),
		habitual(`\b(?:date|timestamp|timestamptz) @ ' `, nspl.NsplLexerPLUS, "'2026-03-01T00:00:00Z' AS DATETIME"),
		habitual(`extract \( epoch @ from `, 0, "to_epoch(t)"),
		habitual(`extract \( (\w+) @ from `, 0, "date_part('${1}', t)"),
		habitual(`substring \( [^()]*@ from `, 0, "substr(text, start, length)"),
		habitual(`position \( \S+ in @ `, 0, "strpos(text, part)"),
		habitual(`@ at time zone `, 0, "the zone as the last argument, as in date_trunc('day', t, 'Europe/Berlin')"),
		habitual(`\bif \( .*@ , `, nspl.NsplLexerRIGHT_PARENTHESIS, "IF p THEN x ELSE y END"),
		habitual(`[\w)] @ \[ `, nspl.NsplLexerPLUS, "nth(list, 0), which counts from 0"),
		habitual(`- @ > `, 0, "JSON_VALUE(doc, '$$.key' AS STRING)"),
		habitual(`\* @ \* `, 0, "pow(x, y)"),
		habitual(`\) @ over `, 0, "a window processor, since there is no OVER: WIDTH 20 MESSAGES STEP 1 MESSAGES gives the last 20 rows of a branch, "+
			"WIDTH 2 MESSAGES STEP 1 MESSAGES with first(x) gives lag(x), and ORDER BY x DESC RANK AS place numbers groups"),
		habitual(`\) (?:@ filter|filter @) \( where `, 0, "count_if(p), or sum(IF p THEN x ELSE 0 END)"),
		habitual(`\) @ within group `, 0, "percentile(x, 95)"),
		habitual(`\( select (?:@ |\* @ |\w+ @ )`, 0, "a step of its own for the subquery, and CREATE JOIN to read its rows"),

		// Names of relays and aliases.
		habitual(inJoin+`inherit (?:\w+ , )*\w+ @ \. (\w+) `, 0, "INHERIT ${1} for a field of the left row, or SET ${1} = right.${1}"),
		habitual(inJoin+`@ \. (\w+) `, nspl.NsplLexerPLUS, "${1} for a field of the left row, or right.${1}, since a relay or alias never qualifies a field"),
		habitual(`(\w+) @ \. (\w+) `, nspl.NsplLexerPLUS,
			"${2} alone, since a relay never qualifies a field; a member of a JSON field is JSON_VALUE(${1}, '$$.${2}' AS STRING)"),
		habitual(inJoin+`(?:from|with) \w+ @ (?:as )?\w+ (?:with|on|(?:\w+ )*join) `, nspl.NsplLexerCOLLECT, "FROM a WITH b without aliases, then "+joinSides),
		habitual(`from \w+ @ (?:\w+ ){0,4}join `, 0, joinForm),
		habitual(inJoin+`@ using \( (\w+) `, 0, "ON ${1} = right.${1}"),

		// Joins.
		habitual(inJoin+`@ (?:into|to|on missing|delete when|within|asof|latest) `, nspl.NsplLexerMATCH,
			"MATCH LATEST for the newest row of a table, MATCH ASOF for the row at that time, or MATCH WITHIN 10m AFTER for two streams"),
		habitual(inJoin+`(?:match|decode) .*@ (?:into|to) `, nspl.NsplLexerON, "ON MISSING NULL for a left join, or ON MISSING DROP for an inner one"),

		// Windows.
		habitual(`lateness @ all `, 0, "a span such as LATENESS 365d, since only ALIGNED and calendar windows take LATENESS ALL"),
		habitual(`width all @ (?:lateness|aligned|step) `, 0, "WIDTH ALL alone, since it never closes and no row is late"),
		habitual(inWindow+`@ lateness `, nspl.NsplLexerALIGNED, "ALIGNED LATENESS, since only a window that follows the clock has late rows"),
		habitual(inWindow+`@ (?:group by|latest by|emit|into|to|tumble|hop|window) `, nspl.NsplLexerGAP, windowForms),
		habitual(`group by (?:\w+ , )*(?:@ 0|\w+ @ [-(+*/%]) `, 0, "the name of a field; SET computes it in the step before, and WIDTH DAY or WIDTH 1h ALIGNED groups by time"),
		habitual(inWindow+`(?:into|to) \w+ @ inherit `, 0, "SET with aggregates alone, since the fields of GROUP BY come by themselves"),
		habitual(`@ having `, 0, "WHERE behind the SET of a window processor, which reads the fields that SET has named"),
		habitual(`@ qualify `, 0, "ORDER BY x DESC LIMIT 3 behind the SET of a window processor"),

		// Routes and fields.
		habitual(`(?:\bas @ |@ as |@ )select `, 0, "FROM relay INTO result INHERIT a, b SET c = a + b, since a step has no SELECT"),
		habitual(`inherit @ \* `, 0, "INHERIT ALL"),
		habitual(`inherit (?:\w+ , )*(\w+) @ as (\w+) `, 0, "SET ${2} = ${1}"),
		habitual(`\bset @ \* `, 0, "INHERIT ALL SET name = expression"),
		habitual(`into (\w+) @ \( `, 0, "INTO ${1} alone, which derives the fields, or CREATE RELAY ${1} (…) and then TO ${1}"),
		habitual(`(?:set|,) @ (\w+) = `, nspl.NsplLexerOUTPUT, "another name than ${1}, which is reserved in expressions"),
		habitual(inIngestor+`[(,] (\w+) @ \. (\w+) `, nspl.NsplLexerDATETIME, "${2} with its type and PATH '$$.${1}.${2}'"),
		habitual(inIngestor+`from @ ' `, 0, "FROM ENDPOINT '/path', which nervix-cli run feeds from a file with --in name=FILE"),
		habitual(`@ union `, 0, "FROM a, b, which reads the rows of both relays"),
		habitual(`@ primary key `, 0, "the type alone; a key is named by the step that needs it, with LATEST BY or the ON of a join"),
		habitual(`watermark @ for (\w+) `, 0, "TIMESTAMP AT ${1} behind the fields"),
	}
})

// vagueSlips count only where no word was misspelled.
var vagueSlips = sync.OnceValue(func() []slip {
	const clause = `@ (?:where|filter|set|inherit|group by|latest by|emit each|width|aligned|lateness|order by|limit|timestamp|branched|match|on missing|delete when|ttl|decode|encode|unnest) `
	return []slip{
		habitual(`\bset .*as @ \w+ `, nspl.NsplLexerUINT8, assigning),
		habitual(`\bset (?:[^()]* , |.*\) , )?\w+ @ (?:[-(+*/,]|as|from|$)`, nspl.NsplLexerEQUAL, assigning),
		habitual(inWindow+clause, 0, "the order FROM r WHERE …, WIDTH … ALIGNED LATENESS …, LATEST BY … DELETE WHEN …, GROUP BY …, EMIT EACH …, TIMESTAMP AT END, INTO r SET … WHERE … ORDER BY … LIMIT …"),
		habitual(`@ group by `, 0, "CREATE WINDOW PROCESSOR, which alone groups rows: "+windowForms),
		habitual(`@ (?:order by|limit) `, 0, "ORDER BY behind the SET of a window processor, or CREATE JUNCTION name FROM r ORDER BY x LIMIT 3 INTO result for a whole file"),
		habitual(inJoin+clause, 0, "the order FROM a WHERE …, WITH b WHERE …, ON …, MATCH … LATENESS … DELETE WHEN … TTL …, ON MISSING …, INTO r INHERIT … SET … WHERE …"),
		habitual(inIngestor+clause, 0, "the order FROM …, DECODE …, TIMESTAMP AT …, FILTER WHERE …, INTO r INHERIT … SET … WHERE … BRANCHED BY …"),
		habitual(inJunction+clause, 0, "the order FROM r WHERE …, UNNEST …, INTO r INHERIT … SET … WHERE …"),
		habitual(inEmitter+clause, 0, "the order FROM r WHERE …, TO …, ENCODE …, INHERIT … SET … WHERE …"),
	}
})

// The outline has the first tokens of a statement, and those around its mistake.
const outlinedFirst, outlinedBefore, outlinedAfter = 8, 200, 8

// slip returns what NSPL writes instead of the first slip that fits the mistake; empty for none.
func (r *reader) slip(known []slip, tokens []antlr.Token, expected []follow.Item) string {
	if confidential(tokens) {
		return ""
	}
	var outline strings.Builder
	for i, token := range tokens[:min(len(tokens), r.mistake+outlinedAfter)] {
		if i == r.mistake {
			outline.WriteString("@ ")
		}
		switch kind := token.GetTokenType(); {
		case kind == antlr.TokenEOF, i >= outlinedFirst && i < r.mistake-outlinedBefore:
		case kind == nspl.NsplLexerQUOTED:
			outline.WriteString("' ")
		case kind == nspl.NsplLexerNUMERAL:
			outline.WriteString("0 ")
		default:
			outline.WriteString(clip(strings.ToLower(r.text[token.GetStart():token.GetStop()+1])) + " ")
		}
	}
	text := outline.String()
	for _, each := range known {
		if groups := each.pattern.FindStringSubmatchIndex(text); groups != nil && (each.where == 0 || expects(expected, each.where)) {
			return string(each.pattern.ExpandString(nil, each.instead, text, groups))
		}
	}
	return ""
}
