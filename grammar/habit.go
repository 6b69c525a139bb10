package grammar

import (
	"cmp"
	"slices"
	"strings"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/nspl"
	"nervix/grammar/follow"
)

const (
	derivingSteps = "CREATE JUNCTION name FROM relay INTO result SET field = … for single rows, CREATE WINDOW PROCESSOR for GROUP BY, or CREATE JOIN"
	enteringRows  = "CREATE INGESTOR name FROM ENDPOINT '/path' DECODE JSON (field TYPE, …) INTO relay, by which rows enter"
	joinForm      = "CREATE JOIN name FROM a WITH b ON k = right.k MATCH LATEST ON MISSING NULL INTO result"
)

// openings are the first words of statements of SQL, with what NSPL writes instead. The first that fits counts.
var openings = []struct {
	words   []string
	instead string
}{
	{[]string{"SELECT"}, "CREATE SUBSCRIPTION name TO relay WHERE …, which shows the rows of a relay, or " + derivingSteps},
	{[]string{"WITH"}, "a step for each part of the query: " + derivingSteps},
	{[]string{"INSERT", "COPY"}, "CREATE INGESTOR, by which rows enter a relay from an endpoint or a broker"},
	{[]string{"UPDATE"}, "CREATE JUNCTION … TO relay INHERIT ALL SET field = …, which rewrites rows as they pass"},
	{[]string{"DELETE FROM"}, "CREATE JUNCTION … TO relay INHERIT ALL WHERE …, which filters rows as they pass"},
	{[]string{"SHOW DOMAINS", "SHOW DATABASES", "LIST DATABASES"}, "LIST DOMAINS"},
	{
		[]string{
			"SHOW TABLES", "SHOW STREAMS", "SHOW VIEWS", "SHOW SCHEMAS", "SHOW RELAYS", "SHOW INGESTORS", "SHOW JUNCTIONS", "SHOW EMITTERS",
			"SHOW CODECS", "SHOW CLIENTS", "SHOW ENDPOINTS", "SHOW RESOURCES", "LIST MODELS", "LIST TABLES", "LIST STREAMS", "LIST RELAYS",
		},
		"SHOW MODELS",
	},
	{[]string{"CREATE TABLE", "CREATE STREAM"}, "CREATE RELAY name (field TYPE, …), or " + enteringRows},
	{[]string{"CREATE SOURCE"}, enteringRows},
	{[]string{"CREATE SINK"}, "CREATE EMITTER name FROM relay TO …"},
	{[]string{"CREATE FUNCTION", "CREATE MACRO"}, "CREATE UDF name ARGS (x F64) RETURNS F64 AS x * 2, which is called as udf::name(x)"},
	{
		[]string{"CREATE LEFT", "CREATE RIGHT", "CREATE INNER", "CREATE OUTER", "CREATE FULL", "CREATE ASOF", "CREATE LOOKUP"},
		joinForm + ", in which ON MISSING NULL makes a left join and ON MISSING DROP an inner one",
	},
	{[]string{"CREATE VIEW", "CREATE MATERIALIZED VIEW"}, derivingSteps},
	{[]string{"CREATE DATABASE"}, "CREATE DOMAIN"},
	{[]string{"DROP DATABASE"}, "DROP DOMAIN"},
	{[]string{"DROP TABLE", "DROP STREAM"}, "DROP RELAY"},
	{[]string{"ALTER TABLE", "ALTER STREAM"}, "ALTER SCHEMA for fields, or ALTER RELAY"},
	{[]string{"DESCRIBE TABLE", "DESCRIBE STREAM", "DESC"}, "DESCRIBE RELAY name, or SHOW CREATE SCHEMA name for fields"},
	{[]string{"SHOW CREATE TABLE", "SHOW CREATE STREAM"}, "SHOW CREATE RELAY"},
	{[]string{"ROLLBACK", "ABORT"}, "REVERT"},
	{[]string{"START TRANSACTION", "BEGIN TRANSACTION"}, "BEGIN"},
}

// sqlTypes are the usual names of types, with the words of NSPL for them. The first word that may stand at a place
// counts, because schemas, JSON wire schemas and AVRO wire schemas each have their own.
var sqlTypes = []struct {
	names   string
	instead []int
}{
	{"TINYINT", []int{nspl.NsplLexerI8, nspl.NsplLexerINTEGER, nspl.NsplLexerINT}},
	{"SMALLINT INT2 INT16 SHORT", []int{nspl.NsplLexerI16, nspl.NsplLexerINTEGER, nspl.NsplLexerINT}},
	{"INT INTEGER INT4 INT32 MEDIUMINT SERIAL I32", []int{nspl.NsplLexerI32, nspl.NsplLexerINTEGER, nspl.NsplLexerINT}},
	{"BIGINT LONG INT64 BIGSERIAL I64", []int{nspl.NsplLexerI64, nspl.NsplLexerINTEGER, nspl.NsplLexerLONG}},
	{"REAL FLOAT4 FLOAT32 F32", []int{nspl.NsplLexerF32, nspl.NsplLexerNUMBER, nspl.NsplLexerFLOAT}},
	{"FLOAT DOUBLE FLOAT8 FLOAT64 DECIMAL NUMERIC NUMBER F64", []int{nspl.NsplLexerF64, nspl.NsplLexerNUMBER, nspl.NsplLexerDOUBLE}},
	{"VARCHAR NVARCHAR VARCHAR2 CHAR CHARACTER TEXT CLOB UUID STR", []int{nspl.NsplLexerSTRING}},
	{"BOOL BOOLEAN BIT", []int{nspl.NsplLexerBOOL, nspl.NsplLexerBOOLEAN}},
	{"TIMESTAMP TIMESTAMPTZ DATE DATETIME", []int{nspl.NsplLexerDATETIME, nspl.NsplLexerSTRING}},
}

// habit tells how NSPL says a statement that is written in the manner of SQL; empty when it is not. Expected is what
// could have stood at the mistake.
func (r *reader) habit(tokens []antlr.Token, expected []follow.Item) string {
	words := make([]string, 0, r.mistake+4)
	for _, token := range tokens[:min(len(tokens)-1, r.mistake+4)] {
		word := ""
		if nspl.IsWord(token.GetTokenType()) {
			word = strings.ToUpper(r.text[token.GetStart() : token.GetStop()+1])
		}
		words = append(words, word)
	}
	if instead := opening(words, r.mistake); instead != "" {
		return instead
	}
	if instead := existence(words, r.mistake); instead != "" {
		return instead
	}
	if r.mistake == 0 || r.mistake >= len(words) {
		return ""
	}
	before, found := tokens[r.mistake-1], tokens[r.mistake]
	if before.GetTokenType() == nspl.NsplLexerQUOTED && found.GetTokenType() == nspl.NsplLexerQUOTED && before.GetStop()+1 == found.GetStart() {
		return `a string in the other quotes or between $$, such as "it's" or $$it's$$ (a quote is never doubled)`
	}
	if words[r.mistake] == "IN" && slices.Contains(words[max(0, r.mistake-4):r.mistake], "WIDTH") && expects(expected, nspl.NsplLexerEMIT) {
		return "WIDTH DAY, WEEK, MONTH or YEAR without a number, directly followed by IN"
	}
	return cmp.Or(r.slip(slips(), tokens, expected), fieldHabit(words[r.mistake:], expected))
}

// opening finds the statement of SQL within whose first words the mistake lies.
func opening(words []string, mistake int) string {
	for _, clause := range [][]string{{"OR", "REPLACE"}, {"IF", "NOT", "EXISTS"}, {"IF", "EXISTS"}} {
		if mistake > len(clause) && begins(words[1:], clause...) {
			words, mistake = slices.Concat(words[:1], words[1+len(clause):]), mistake-len(clause)
		}
	}
	for _, known := range openings {
		for _, text := range known.words {
			if first := strings.Fields(text); mistake < len(first) && begins(words, first...) {
				return known.instead
			}
		}
	}
	return ""
}

// existence finds IF NOT EXISTS behind the kind, where IF was read as the name, and IF EXISTS behind the name.
func existence(words []string, mistake int) string {
	switch {
	case mistake < 3 || slices.Contains(words[:mistake], ""):
	case words[0] == "CREATE" && words[1] != "IF" && words[1] != "OR" && begins(words[mistake-1:], "IF", "NOT", "EXISTS"):
		return "CREATE IF NOT EXISTS " + strings.Join(words[1:mistake-1], " ") + " …"
	case words[0] == "DROP" && begins(words[mistake:], "IF", "EXISTS") && !slices.Contains(words[:mistake], "FOR"):
		return strings.Join(words[:mistake-1], " ") + " IF EXISTS …"
	}
	return ""
}

// fieldHabit finds a type or a constraint of SQL.
func fieldHabit(words []string, expected []follow.Item) string {
	may := func(token int) bool { return expects(expected, token) }
	switch {
	case may(nspl.NsplLexerOPTIONAL) && begins(words, "NOT", "NULL"):
		return "the type alone, which is never null without OPTIONAL"
	case may(nspl.NsplLexerOPTIONAL) && (words[0] == "NULL" || words[0] == "NULLABLE"):
		return "OPTIONAL"
	case !may(nspl.NsplLexerSTRING):
		return ""
	}
	for _, known := range sqlTypes {
		if at := slices.IndexFunc(known.instead, may); at >= 0 && slices.Contains(strings.Fields(known.names), words[0]) {
			return nspl.TokenOf(known.instead[at]).Text
		}
	}
	return ""
}

func expects(expected []follow.Item, token int) bool {
	return slices.ContainsFunc(expected, func(item follow.Item) bool { return item.Slot == nil && item.Token == token })
}

func begins(words []string, first ...string) bool {
	return len(words) >= len(first) && slices.Equal(words[:len(first)], first)
}
