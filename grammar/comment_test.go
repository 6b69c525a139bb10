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
