package bounds_test

import (
	"math"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/bounds"
	"nervix/controlplane/registry/registrytest"
	"nervix/generated/bound"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/grammar"
	"nervix/tools/harness/effort"
)

// judge returns the message of a refusal and the text that it points at; nothing for a statement within the bounds.
func judge(t *testing.T, text string, parsed grammar.Parsed) (message, at string) {
	err := bounds.Check(parsed.Statement)
	if err == nil {
		return "", ""
	}
	parsed.Spans.Resolve(err)
	var refusal *failure.OutOfRange
	require.ErrorAs(t, err, &refusal)
	return refusal.Message(), text[refusal.Where().Start:refusal.Where().End]
}

func TestBoundIsTheLastAcceptedValue(t *testing.T) {
	for _, test := range []struct{ text, most, beyond, message string }{
		{"CREATE BRANCH b SCHEMA s TTL ?", "292y", "292y1ns", "a duration must not exceed 292y"},
		{"CREATE PACED DOMAIN d WITH PERIOD 1s SKEW ?", "292y", "292y1ns", "a duration must not exceed 292y"},
		{"ALTER RELAY r SET CAPACITY ?", "9223372036854775807", "9223372036854775808", "a count must not exceed 9223372036854775807"},
		{"ALTER EMITTER e SET FLUSH EACH 1s MAX BATCH SIZE ?", "7EiB", "8070450532247928833B", "a size must not exceed 7EiB"},
		{"CREATE SCHEMA s (a VEC<ARRAY<U8, 1, ?>>)", "2097152", "2097153", "the number of elements must not exceed 2097152"},
		{"CREATE SCHEMA s (a ARRAY<ARRAY<U8, 1024>, ?, 1024>)", "2", "3", "the number of elements must not exceed 2097152"},
		{"CREATE CLIENT c TYPE KAFKA CONFIG {'Metadata.max.age.ms' = ?}", "'86400000'", "'1e999'", "setting 'metadata.max.age.ms' must not exceed 86400000"},
	} {
		for number, want := range map[string][2]string{test.most: {}, test.beyond: {test.message, test.beyond}} {
			text := strings.Replace(test.text, "?", number, 1)
			request, err := grammar.Parse(text)
			require.NoError(t, err, text)
			message, at := judge(t, text, request.Statements[0])
			require.Equal(t, want, [2]string{message, at}, text)
		}
	}
}

// Every number of the corpus of the language takes extreme values. A refusal points at the number, and what is
// refused is accepted once it is lowered.
func TestExtremeNumbersInAllStatements(t *testing.T) {
	corpus, err := os.ReadFile("../../../grammar/testdata/parses.nspl")
	require.NoError(t, err)
	extremes := []string{"0", "2147483648", "4294967295", "9223372036854775808", "18446744073709551615", "9223372036854775807ns", "15EiB"}
	number, refused := regexp.MustCompile(`\b\d[\w.]*`), 0
	for _, source := range regexp.MustCompile(`(?m)^// P.*$`).Split(string(corpus), -1) {
		for _, span := range number.FindAllStringIndex(source, -1) {
			for _, extreme := range effort.Sample(3, extremes) {
				text := source[:span[0]] + extreme + source[span[1]:]
				request, _ := grammar.Parse(text) // what the grammar refuses has no statements
				for _, parsed := range request.Statements {
					message, at := judge(t, text, parsed)
					if message == "" {
						continue
					}
					refused++
					require.Regexp(t, `^('|TIME RATE )?`+extreme+`('| MESSAGES| MiB)?$`, at, text)
					if create, is := parsed.Statement.(*statement.CreateModel); is {
						lowered, excesses := bounds.Lower([]model.Model{create.Model})
						require.NotEmpty(t, excesses, text)
						require.NoError(t, bounds.Check(&statement.CreateModel{Model: lowered[0]}), text)
						require.Error(t, bounds.Check(create), "what is stored stays")
					}
				}
			}
		}
	}
	require.Greater(t, refused, effort.Times(50, 200))
}

func TestLower(t *testing.T) {
	const text = "CREATE SCHEMA s (a ARRAY<U8, 4096, 1024>); CREATE CLIENT c TYPE KAFKA CONFIG {'metadata.max.age.ms' = '97000000', 'other' = '97000000'};"
	lowered, excesses := bounds.Lower(registrytest.Graph(t, text).Models())
	require.Len(t, excesses, 2)
	require.Equal(t, registrytest.Graph(t, strings.NewReplacer("4096", "2048", "97000000',", "86400000',").Replace(text)).Models(), lowered)

	clock, excesses := bounds.LowerClock(&record.DomainClock{Period: 5, Skew: math.MaxInt64, Wall: 7, Rate: 1e300})
	require.Len(t, excesses, 2)
	require.Equal(t, &record.DomainClock{Period: 5, Skew: int64(bound.Span.Most), Wall: 7, Rate: 1e18}, clock)
}
