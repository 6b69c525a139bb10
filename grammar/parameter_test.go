package grammar_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar"
	"nervix/grammar/format"
)

func TestParametersStandOutsideOfStringsAndComments(t *testing.T) {
	values := map[string]string{"a": "it's", "n": "-1.5", "w": "5m", "r": "orders"}
	for text, want := range map[string]string{
		"x = ${a} AND y = 1 -${n:number}":                               `x = "it's" AND y = 1 -(-1.5)`,
		"CONFIG {'k' = ${r}}":                                           "CONFIG {'k' = 'orders'}",
		"FROM ${r:name} WIDTH ${w:duration};":                           "FROM orders WIDTH 5m;",
		"'${a}' $$ ${a} $$ /* ${a} */ // ${a}":                          "",
		"STOP; -- ${a}":                                                 "",
		"r_${r:name} ${n:number}s ${a}'b' ${a:text} ${A} ${a":           "",
		"CREATE SUBSCRIPTION s TO r WHERE ${n:number} --1 = $$\n${a}$$": "CREATE SUBSCRIPTION s TO r WHERE (-1.5) --1 = $$\n${a}$$",
	} {
		filled, err := grammar.Fill(text, values)
		require.NoError(t, err, text)
		if want == "" {
			want = text
		}
		require.Equal(t, want, filled)
	}
	for _, text := range []string{"${missing}", "${a:name}", "${w:number}", "${n:duration}", "${r:size}"} {
		_, err := grammar.Fill(text, values)
		require.ErrorIs(t, err, failure.CodeUnfitParameter, text)
	}
	_, err := grammar.Parse("CREATE DOMAIN ${r:name}")
	require.ErrorIs(t, err, failure.CodeLexicalError, "a server fills nothing")
}

func TestParametersAreFormattedWithoutValues(t *testing.T) {
	formatted, err := format.Text("create vhost ${v:name} ${host};create branch b schema s ttl ${t:duration};create subscription s to r where a>${n:number}")
	require.NoError(t, err)
	require.Equal(t, "CREATE VHOST ${v:name} ${host};\nCREATE BRANCH b SCHEMA s TTL ${t:duration};\nCREATE SUBSCRIPTION s TO r WHERE a > ${n:number};\n", formatted)
}

// Whatever a value holds, it is refused or stays one value of one statement.
func FuzzParameterValues(f *testing.F) {
	for _, value := range []string{"", "'; DROP RELAY r; --", `"' $nspl$; STOP; $nspl`, "a\n$nspl$", "${v}", "1; STOP", "-1", "x--", "a\rb'", "\x00", "5s\n"} {
		f.Add(value)
	}
	f.Fuzz(func(t *testing.T, value string) {
		for _, kind := range []string{"", ":number", ":name", ":duration"} {
			filled, err := grammar.Fill("CREATE CLIENT c TYPE HTTP CONFIG {'a' = ${v"+kind+"}, 'b' = 'end'};", map[string]string{"v": value})
			if err != nil {
				require.ErrorIs(t, err, failure.CodeUnfitParameter)
				continue
			}
			request, err := grammar.Parse(filled)
			if err != nil && kind != "" {
				continue
			}
			require.NoError(t, err)
			require.Len(t, request.Statements, 1)
			config := request.Statements[0].Statement.(*statement.CreateModel).Model.(*model.Client).Config
			require.Equal(t, []string{value, "end"}, []string{config[0].Value, config[1].Value})
		}
		grammar.Masked(value)
	})
}
