package planner_test

import (
	"errors"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/revision"
	"nervix/generated/statement"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/program"
	"nervix/runtime/text/pattern"
)

const priced = `
CREATE SCHEMA s (gross F64, name STRING, alias STRING OPTIONAL);
CREATE RELAY r SCHEMA s UNBRANCHED;
CREATE RELAY q SCHEMA s UNBRANCHED;
CREATE UDF net ARGS (gross F64, rate F64) RETURNS F64 AS round(gross / (1.0 + rate));
CREATE UDF folded ARGS (name STRING) RETURNS STRING AS lower(trim(name));
CREATE UDF square ARGS (x F64) RETURNS F64 AS round(x * x);
`

func setting(assignment string) string {
	return "CREATE JUNCTION j FROM r UNBRANCHED TO q INHERIT ALL SET " + assignment + " FLUSH IMMEDIATE ON MESSAGE ERROR LOG;"
}

func nodeNamed(planned *revision.ExecutionRevision, name string) *revision.Node {
	for i := range planned.Nodes {
		if planned.Nodes[i].Identity.Name == name {
			return &planned.Nodes[i]
		}
	}
	return nil
}

func TestAnInlinedFunctionHasTheStepsOfItsExpression(t *testing.T) {
	steps := func(assignment string) (kinds []string) {
		operations := nodeNamed(plan(t, priced+setting(assignment)), "j").Plan.(*revision.Processor).Routes[0].Construction.Operations
		for _, instruction := range operations[len(operations)-1].(*revision.AssignColumn).Value.Instructions {
			kinds = append(kinds, strings.Split(step(instruction.Step), " r")[0])
		}
		return kinds
	}
	require.ElementsMatch(t, steps("gross = round(input.gross / (1.0 + 0.19))"), steps("gross = udf::net(input.gross, 0.19)"))
	require.ElementsMatch(t, steps("alias = lower(trim(input.alias))"), steps("alias = udf::folded(input.alias)"))
	require.ElementsMatch(t, steps("gross = round(round(input.gross * input.gross) / (1.0 + 0.19))"), steps("gross = udf::net(udf::square(input.gross), 0.19)"))
}

// selects runs a condition over two rows, of which the second has no alias. It returns what becomes of each.
func selects(t *testing.T, functions, condition string) []string {
	graph := registrytest.Graph(t, priced+functions)
	lowered, err := planner.Subscription(graph, "r", registrytest.Statements(t, "CREATE SUBSCRIPTION s TO r WHERE "+condition+";")[0].(*statement.CreateSubscription).Where)
	require.NoError(t, err)
	filter, err := program.CompileFilter("s", lowered, program.Schemas{Input: planner.RelaySchema(graph, "r")}, program.OperationSourceWhere)
	require.NoError(t, err)
	frame := program.Frame{Rows: 2}
	for i, values := range []string{`[1, 0]`, `["a", "b"]`, `["x", null]`} {
		column, _, err := array.FromJSON(memory.DefaultAllocator, columnar.ArrowType(planner.RelaySchema(graph, "r").Fields[i].Type), strings.NewReader(values))
		require.NoError(t, err)
		frame.Input = append(frame.Input, column)
	}
	result, err := filter.Run(new(program.Machine), &frame)
	require.NoError(t, err)
	fates := []string{"drops", "drops"}
	for i := range result.Rows(&frame) {
		fates[batch.RowAt(result.Selected, i)] = "passes"
	}
	for _, failed := range result.Errors {
		fates[failed.Row] = failed.Failure.Error()
	}
	return fates
}

func TestNullsAndErrorsOfCalls(t *testing.T) {
	const functions = `
CREATE UDF filled ARGS (s STRING) RETURNS STRING AS coalesce(s, 'none');
CREATE UDF sees ARGS (s STRING OPTIONAL) RETURNS STRING AS coalesce(s, 'none');
CREATE UDF passes ARGS (s STRING OPTIONAL) RETURNS STRING OPTIONAL AS udf::filled(s);
CREATE UDF found ARGS (s STRING) RETURNS STRING OPTIONAL AS regexp_substr(s, 'a');
CREATE UDF share ARGS (s STRING, n F64) RETURNS I64 AS 1 / (n AS I64);
CREATE UDF like ARGS (s STRING, pattern STRING) RETURNS BOOL AS regexp_like(s, pattern);
CREATE UDF rows WITH ROTO_0_13 ARGS (n I64 OPTIONAL) RETURNS BOOL CODE 'fn rows(n: I64Column) -> BoolColumn { if n.len() > 1 { 1 / 0; } n.eq(n) }';`
	const divided = "UDF 'share': division by zero"
	for condition, wanted := range map[string][]string{
		"is_null(udf::filled(alias))":                         {"drops", "passes"},
		"udf::sees(alias) = 'none'":                           {"drops", "passes"},
		"is_null(udf::passes(alias))":                         {"drops", "passes"},
		"is_null(udf::filled(regexp_substr(name, 'a')))":      {"drops", "passes"},
		"is_null(udf::filled(udf::found(name)))":              {"drops", "passes"},
		"udf::filled(name) != udf::filled('a')":               {"drops", "passes"},
		"udf::share(name, gross) = 1":                         {"passes", divided},
		"udf::share(alias, gross) = 1":                        {"passes", "drops"},
		"udf::rows(udf::share(name, gross))":                  {"passes", divided},
		"IF name = 'a' THEN udf::rows(1) ELSE false END":      {"passes", "drops"},
		"udf::like(name, '^b') AND udf::like(name, '^b')":     {"drops", "passes"},
		"udf::like(alias, '(?:abcdefghijk){1000}') AND false": {"UDF 'like': invalid argument of regexp_like: invalid regular expression: " + pattern.ErrUnrolled.Error(), "drops"},
	} {
		require.Equal(t, wanted, selects(t, functions, condition), condition)
	}
}

// A few lines call a function a thousand times. Its pattern takes its memory once.
func TestInlinedCallsShareTheirPattern(t *testing.T) {
	functions := strings.Replace(doubled(10, "udf::f(udf::f(x))"), "x AND x", "regexp_like(x AS STRING, '^true$|(?:abcdefg){1000}')", 1)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	require.Equal(t, []string{"passes", "drops"}, selects(t, functions, "udf::f10(name = 'a')"))
	runtime.ReadMemStats(&after)
	require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(400<<20))
}

// doubled declares functions of which each calls the one before twice.
func doubled(count int, body string) string {
	text := "CREATE UDF f0 ARGS (x BOOL) RETURNS BOOL AS x AND x;"
	for i := 1; i <= count; i++ {
		text += fmt.Sprintf("CREATE UDF f%d ARGS (x BOOL) RETURNS BOOL AS %s;", i, strings.ReplaceAll(body, "udf::f", fmt.Sprint("udf::f", i-1)))
	}
	return text
}

func TestACorrelatorFindsKeysInsideOfFunctions(t *testing.T) {
	shared := "CREATE UDF both ARGS (x BOOL) RETURNS BOOL AS x AND x;"
	condition := "udf::folded(left.name) = udf::folded(right.name)"
	graph := priced + shared + "CREATE RELAY other SCHEMA s UNBRANCHED; CREATE CORRELATOR c LEFT FROM r RIGHT FROM other CORRELATE WHERE udf::both(" + condition + `)
		MATCH EARLIEST MAX TIME 5s ON CORRELATION TIMEOUT DROP, DROP UNBRANCHED TO q SET gross = left.gross, name = right.name FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`
	left, right := program.EqualityKeys(&nodeNamed(plan(t, graph), "c").Plan.(*revision.Processor).Operation.(*revision.Correlator).Where)
	require.Len(t, left.Blocks, 1)
	require.Len(t, right.Blocks, 1)
}

func refusal(t *testing.T, base *registry.Graph, text string) error {
	_, err := base.Apply(registrytest.Statements(t, text), registry.Options{})
	return err
}

// What is accepted plans and compiles, up to the bounds.
func TestBoundsOfInlining(t *testing.T) {
	calling := func(count int) string {
		return setting(fmt.Sprintf("gross = (udf::f%d(input.alias = 'a') AND false) AS F64 WHERE true", count))
	}
	optional := strings.Replace(priced, "gross F64,", "gross F64 OPTIONAL,", 1)
	for _, c := range []struct {
		body string
		most int
		code failure.Code
	}{
		{"udf::f(udf::f(x))", 11, failure.CodeCallsTooLarge},
		{"udf::f(coalesce(nullif(x, true), false)) OR x", 99, failure.CodeExpressionTooDeep},
	} {
		require.NotZero(t, compile(t, plan(t, optional+doubled(c.most, c.body)+calling(c.most))))
		require.ErrorIs(t, refusal(t, registrytest.Empty(t), optional+doubled(c.most+1, c.body)+calling(c.most+1)), c.code)
	}
	require.ErrorIs(t, refusal(t, registrytest.Empty(t), doubled(90, "udf::f(udf::f(x))")), failure.CodeCallsTooLarge)
}

func TestStateIsNamedByWhatItsFunctionsCompute(t *testing.T) {
	const keyed = `CREATE UDF key ARGS (name STRING) RETURNS STRING AS udf::folded(name);
		CREATE DEDUPLICATOR d FROM r DEDUPLICATE ON udf::key(input.name) MAX TIME 1m UNBRANCHED TO q INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`
	before := registrytest.Graph(t, priced+keyed)
	for change, continues := range map[string]bool{
		"CREATE OR REPLACE UDF folded ARGS (other STRING) RETURNS STRING AS lower(trim(other));":                                     true,
		"CREATE OR REPLACE UDF folded ARGS (name STRING) RETURNS STRING AS upper(trim(name));":                                       false,
		"CREATE OR REPLACE UDF folded WITH ROTO_0_13 ARGS (name STRING) RETURNS STRING CODE 'fn folded(s: String) -> String { s }';": false,
	} {
		_, goesOn := planner.Continues(before, registrytest.Apply(t, before, change), model.Key{Kind: model.KindDeduplicator, Name: "d"})
		require.Equal(t, continues, goesOn, change)
	}
}

// A release has stored code unchecked. Such a domain opens and can be changed; only a step that calls the code is refused.
func TestStoredCodeThatCannotRun(t *testing.T) {
	const function = "UDF bad WITH ROTO_0_11 ARGS (a F64) RETURNS F64 CODE "
	stored := func(text string) *registry.Graph {
		models := registrytest.Graph(t, priced).Models()
		for _, s := range registrytest.Statements(t, "CREATE "+function+"$$\nno code at all$$;"+text) {
			models = append(models, s.(*statement.CreateModel).Model)
		}
		graph, err := registry.NewGraph("shop", models)
		require.NoError(t, err)
		require.NoError(t, graph.Validate(registry.Options{}))
		return graph
	}
	caller := setting("gross = udf::bad(input.gross)")

	unused := stored("")
	_, err := planner.Plan(schedule(t, unused, record.DomainStatusRunning), 7, nil)
	require.NoError(t, err)
	require.ErrorIs(t, refusal(t, unused, caller), failure.CodeFunctionUnusable)
	require.ErrorIs(t, refusal(t, unused, "CREATE UDF g ARGS (a F64) RETURNS F64 AS udf::bad(a);"), failure.CodeFunctionUnusable)
	_, err = planner.Subscription(unused, "r", registrytest.Statements(t, "CREATE SUBSCRIPTION s TO r WHERE udf::bad(gross) > 1.0;")[0].(*statement.CreateSubscription).Where)
	require.ErrorIs(t, err, failure.CodeFunctionUnusable)

	used := registrytest.Apply(t, stored(caller), "ALTER SCHEMA s ADD FIELD more I64 OPTIONAL; ALTER JUNCTION j SET FILTER WHERE gross > 1.0;")
	passive, err := planner.Plan(schedule(t, used, record.DomainStatusStopped), 7, nil)
	require.NoError(t, err)
	require.Nil(t, nodeNamed(passive, "j"))
	require.EqualError(t, errors.Join(planner.Missing(used)...),
		`junction 'j': the stored code of udf 'bad' cannot run: line 2: unexpected "no", expected fn, const or test`)
	require.Empty(t, planner.Missing(registrytest.Apply(t, used, "CREATE OR REPLACE "+function+"'fn bad(a: f64) -> f64 { a }';")))
}
