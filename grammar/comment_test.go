package grammar_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/grammar"
	"nervix/grammar/format"
)

func TestCommentsDoNotEndOrContinueStatements(t *testing.T) {
	for text, ended := range map[string]bool{
		"STOP; -- it's over": true, "STOP; /* ; */": true, "STOP -- ;": false, "STOP /* ;\n": false, "STOP; /* a;\n": false,
		"-- a;\r\nSTOP;\r\n": true,
	} {
		require.Equal(t, ended, grammar.Ended(text), text)
	}
	for text, completes := range map[string]bool{
		"DROP -- RE": false, "DROP /* RE": false, "DROP /* http://a */ RE": true, "DROP -- a\n": true, "/**/": true,
	} {
		_, ok := grammar.Tail(text)
		require.Equal(t, completes, ok, text)
	}
}

func TestFormatKeepsAllComments(t *testing.T) {
	const want = "-- it's; first\n/* two\n   lines */\nSTOP; -- behind\nCREATE SCHEMA s (\n  a I64, /* one */\n  --b I64,\n  c I64\n);\n"
	for _, text := range []string{"-- it's; first\r\n/* two\r\n   lines */ stop; -- behind\r\ncreate schema s (a i64, /* one */\r\n--b I64,\r\nc i64);", want} {
		formatted, err := format.Text(text)
		require.NoError(t, err)
		require.Equal(t, want, formatted)
	}
}

func TestDefaultsTurnNoCommentIntoMinusSigns(t *testing.T) {
	const junction, ending = "CREATE JUNCTION j FROM a UNBRANCHED TO b INHERIT ALL WHERE x > 1 ", "FLUSH IMMEDIATE ON MESSAGE ERROR LOG"
	for text, comments := range map[string]int{
		junction + "-- large;\n" + ending:         1,
		junction + "--sent to billing\n" + ending: 1,
		junction + "--depends on\n" + ending:      1,
		junction + "--y " + ending:                0,
		junction + "--to " + ending:               0,
		junction + "-- y " + ending + ";":         0,
		"CREATE JUNCTION j FROM a WHERE x --sent to billing\nUNBRANCHED TO b INHERIT ALL " + ending:        1,
		"CREATE EMITTER e FROM a WHERE x > 1 --y TO KAFKA k TOPIC t\nMODE NO_ACK ENCODE USING c " + ending: 0,
		"CREATE SUBSCRIPTION s TO r WHERE x > 1 -- y;":                                                     0,
	} {
		_, err := grammar.Parse(text)
		require.NoError(t, err, text)
		require.Len(t, grammar.Comments(text), comments, text)
	}
}
