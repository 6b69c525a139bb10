package bounds_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/grammar"
	"nervix/tools/harness/effort"
)

const jaqCodec = "CREATE CODEC c FROM JSON TO SCHEMA s WITH JAQ TRANSFORMATIONS ON INGESTION '%s';"

// judgeProgram returns the refusal of a statement that holds a jaq program, and checks that it points at the program.
func judgeProgram(t *testing.T, form, program string) string {
	t.Helper()
	text := fmt.Sprintf(form, program)
	parsed, err := grammar.Parse(text)
	require.NoError(t, err)
	message, at := judge(t, text, parsed.Statements[0])
	require.Equal(t, message != "", strings.HasSuffix(at, "'"+program+"'"))
	return message
}

func TestJaqProgramsThatWouldExhaustTheCompilerAreRefused(t *testing.T) {
	const operations = "a jaq program must not exceed 32768 operations together with the others of its statement"
	for _, shape := range effort.Sample(6, [][3]string{
		{".+", ".", ""},
		{"1,", "1", ""},
		{".|", ".", ""},
		{"[", "", "]"},
		{"(", "1", ")"},
		{"{a:", "1", "}"},
		{"- ", "1", ""},
		{"", ".", "[]"},
		{"", ".a", "?"},
		{"def f:1;", "1", ""},
		{"1 as $a|", "1", ""},
		{"try ", "1", ""},
	}) {
		for count, want := range map[int]string{4000: "", 33_000: operations} {
			program := strings.Repeat(shape[0], count) + shape[1] + strings.Repeat(shape[2], count)
			require.Equal(t, want, judgeProgram(t, jaqCodec, program), shape)
		}
	}
	for program, want := range map[string]string{
		strings.Repeat("1+", 32768) + "1":                                 "",
		strings.Repeat("1+", 32769) + "1":                                 operations,
		"if 1 then 1 " + strings.Repeat("elif 1 then 1 ", 33_000) + "end": operations,
		"{" + strings.Repeat(`"key":"value",`, 50_000) + "a:1}":           "",
		"1 as $a|{" + strings.Repeat("$a,", 33_000) + "a:1}":              operations,
		`"` + strings.Repeat(`\(1)`, 1024) + `"`:                          "",
		`"` + strings.Repeat(`\(1)`, 1025) + `"`:                          "a jaq program must not exceed 1024 parts in an interpolated string",
		strings.Repeat(" ", 2<<20) + ".":                                  "a jaq program must not exceed 2 MiB together with the others of its statement",
	} {
		require.Equal(t, want, judgeProgram(t, jaqCodec, program))
	}
}

func TestEveryJaqProgramOfAStatementIsBounded(t *testing.T) {
	half := strings.Repeat("1,", 17_000) + "1"
	for _, form := range []string{
		"CREATE CODEC c FROM JSON TO SCHEMA s WITH JAQ TRANSFORMATIONS ON INGESTION '? ' ON EMITTING '%s';",
		"CREATE CODEC c FROM PROTOBUF USING RESOURCE r CONFIG {} MESSAGE 'm' TO SCHEMA s WITH JAQ TRANSFORMATIONS ON INGESTION '? ' ON EMITTING '%s';",
		"CREATE SIGNALING PROTOCOL p FORMAT JSON FAIL JAQ '? ' ON CONNECT SEND JAQ '1', '%s' WAIT JAQ '1' TIMEOUT 1s;",
		"CREATE SIGNALING PROTOCOL p FORMAT JSON ON CONNECT SEND JAQ '1' WAIT JAQ '? ' FAIL JAQ '%s' TIMEOUT 1s;",
		"CREATE SIGNALING PROTOCOL p FORMAT JSON ON CONNECT SEND JAQ '1' WAIT JAQ '? ' CAPTURE '%s' TIMEOUT 1s;",
	} {
		require.Empty(t, judgeProgram(t, strings.Replace(form, "?", "1", 1), half))
		require.Contains(t, judgeProgram(t, strings.Replace(form, "?", half, 1), half), "32768 operations")
	}
}
